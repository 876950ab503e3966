/** The shell scripts of `keeper init`, as far as they need no host. */

import { spawnSync } from 'node:child_process'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readlinkSync,
  rmSync,
  statfsSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createCluster } from '../../keeper/src/cli/init/cluster.js'
import { launcherScript } from '../../keeper/src/cli/install/layout.js'
import { hasToolSets, linkTools, toolSets } from '../harness/tool-sets.js'

let folder: string
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-scripts-'))
  await createCluster(join(folder, 'cluster'), { keepers: ['n1=10.0.0.1'], agents: ['10.0.0.1'] }, 1)
  put('a version/bin/keeper', launcherScript)
  put('a version/node/bin/node', '#!/bin/sh\nprintf "%s\\n" "$0" "$@" "$PATH"')
  symlinkSync(join(folder, 'a version/bin/keeper'), join(folder, 'link'))
})
afterAll(() => rmSync(folder, { recursive: true }))

function put(path: string, text: string) {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text, { mode: 0o755 })
}

test.skipIf(spawnSync('shellcheck', ['--version']).error)('shellcheck accepts the scripts', () => {
  const scripts = ['cluster/n1/install.sh', 'cluster/n1/keeper-backup', 'a version/bin/keeper']
  expect(spawnSync('shellcheck', scripts, { cwd: folder, encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' })
})

describe.skipIf(!hasToolSets).each(toolSets)('with the tools of %s', (tools) => {
  const path = () => `${join(folder, tools)}:/usr/bin:/bin`
  const sh = (...args: string[]) => spawnSync('sh', args, { cwd: folder, env: { PATH: path() }, encoding: 'utf8' })
  beforeAll(() => linkTools(tools, join(folder, tools)))

  test('the launcher runs the Node of its real folder, and leaves the PATH alone', () => {
    const inVersion = ['node/bin/node', 'lib/keeper/bin/keeper.js'].map((file) => join(folder, 'a version', file))
    expect(sh('link', 'a b').stdout.trim().split('\n')).toEqual([...inVersion, 'a b', path()])
  })

  test('the backup keeps the newest snapshots that fit, and deletes none when it fails', () => {
    const backups = join(folder, `${tools}-backups`)
    const older = [1, 2, 3, 4].map((day) => `keeper-1999010${day}T000000Z.snapshot`)
    for (const name of older) put(`${tools}-backups/${name}`, '')
    const backup = (...words: string[]) => sh('cluster/n1/keeper-backup', backups, ...words)
    const kept = () => readdirSync(backups).filter((name) => older.includes(name))

    put(`${tools}/keeper`, '#!/bin/sh\nexit 1')
    expect([backup('1').status, backup('0').status, backup('1', 'x').status, kept()]).toEqual([1, 2, 2, older])
    put(`${tools}/keeper`, '#!/bin/sh\necho snapshot > "$3"')
    expect(backup('4')).toMatchObject({ status: 0, stderr: '' })
    expect(kept()).toEqual(older.slice(1))
    // A file with a hole takes no space.
    const { blocks, bsize } = statfsSync(backups)
    truncateSync(join(backups, older[2]), Math.ceil((blocks * bsize) / 50))
    expect(backup('9', '1')).toMatchObject({ status: 0, stderr: '' })
    expect(kept()).toEqual(older.slice(3))
    expect(readlinkSync(join(backups, 'latest.snapshot'))).toMatch(/^keeper-2/)
  })
})
