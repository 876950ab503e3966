/**
 * Sets hosts with systemd up as a release did, with its own page, command and install.sh. Then it follows
 * docs/operating/upgrading.md, takes Node away, and reboots.
 */

import { cpSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { readBlocks } from '../docs/blocks.js'
import { blocksFor } from '../docs/tested-blocks.js'
import { buildRelease, newestRelease, releaseOf } from '../harness/older-keeper.js'
import { nodePrograms, SystemdHosts } from '../harness/systemd-hosts.js'
import { writeTree } from '../harness/tree.js'
import {
  archiveName,
  archiveTop,
  bootsHosts,
  fillNpmCache,
  forThisMachine,
  pack,
  packageName,
  packThisTree,
} from './archives.js'
import { Fleet, helloRole, keepers } from './fleet.js'
import { installMs } from './packages.js'

const blocks = blocksFor('docs/operating/upgrading.md', import.meta.filename).map(forThisMachine)
const [prepare, upgrade, back, together] = blocks
const upgraded = [...keepers, 4]
const ARCHIVE_NODE = /^\/opt\/keeper\/versions\/[^/]+-linux-[^/]+\/node\/bin\/node$/

test('the page has the blocks that the hosts follow', () => {
  expect(blocks).toHaveLength(4)
  expect(upgrade).toContain(archiveName)
})

let hosts: SystemdHosts
let fleet: Fleet
let programs: number[]

/** Boots hosts, and runs a service there with the npm package of a release. Then the new command is on the PATH. */
function withHostsOf(release) {
  beforeAll(async () => {
    hosts = new SystemdHosts()
    fleet = new Fleet(hosts)
    const old = await buildRelease(release)
    const [fresh, npmHome] = ['new', 'npm'].map((name) => join(hosts.home, name))
    mkdirSync(npmHome)
    await Promise.all([pack(old.folder, hosts.home), packThisTree(fresh)])
    await fillNpmCache(npmHome, [join(hosts.home, `keeper-${old.version}.tgz`), join(fresh, packageName)])
    for (const host of [...upgraded, 5]) {
      await hosts.add(host, { hasNode: true })
      cpSync(npmHome, hosts.pathOn(host, '/root'), { recursive: true })
    }
    hosts.link('keeper', old.program)

    const page = readFileSync(join(old.folder, 'docs/operating/production.md'), 'utf8')
    const [install, access, , deploy] = readBlocks(page).map(({ text }) => text)
    await hosts.type(install.replace('-linux-x64.tar.gz*', '.tgz').replace('*.tar.gz', '*.tgz'))
    await fleet.untilKeepersReady()
    await hosts.type(access)
    await writeTree(join(hosts.home, 'config'), { '_keeper/roles/shop/hello.yaml': helloRole })
    await fleet.eventually('test "$(keeper host list | grep -c " up ")" = 2')
    await fleet.admin(`${deploy}\nkeeper kv put job kept`)
    programs = await fleet.programsOn(4)
    expect(programs).toHaveLength(1)

    await hosts.type(`mv new/${archiveName}* .; tar -xzf ${archiveName}`)
    hosts.link('keeper', join(hosts.home, archiveTop, 'bin/keeper'))
  }, 3 * installMs)
  afterAll(() => hosts?.close(), installMs)
}

describe.runIf(bootsHosts)('hosts of an older release', { timeout: 400_000 }, () => {
  withHostsOf(releaseOf('0.12.0'))

  test('refuse to roll before anything stops, also with --force', async () => {
    const twoWays = /0\.14\.0 first.*stop all keepers and upgrade them together/s
    expect((await hosts.attempt('. cluster/admin/env; keeper upgrade check')).output).toMatch(twoWays)
    await fleet.admin('keeper snapshot save --out before-upgrade.snapshot; keeper init renew cluster')
    for (const host of [1, 4]) {
      const pid = await fleet.pidOf(host)
      await fleet.copy(host, [archiveName, `${archiveName}.sha256`])
      for (const force of ['', '--force'])
        expect(await fleet.install(host, `${force} ${archiveName}`)).toEqual({
          code: 1,
          output: expect.stringMatching(twoWays),
        })
      expect(await fleet.pidOf(host)).toBe(pid)
    }
  })

  test('upgrade together by the page, which names the agent that it left out', async () => {
    const { code, output } = await hosts.attempt(`. cluster/admin/env\n${together}`)
    expect([code, output]).toEqual([
      1,
      expect.stringMatching(/too old · agent 0\.12\.0, which gets no orders: 10\.0\.0\.5 /),
    ])
    for (const host of upgraded) expect(await fleet.nodeOf(host)).toMatch(ARCHIVE_NODE)
    expect(await fleet.programsOn(4)).toEqual(programs)
    expect(await fleet.admin('keeper kv get job')).toBe('kept\n')
    await hosts.on(1, 'systemctl start keeper-backup; test -s /var/lib/keeper-backup/latest.snapshot')
  })

  test('keep a keeper on the new version if the old one refuses its data', async () => {
    const ran = await fleet.install(1, '--back')
    expect(ran).toEqual({ code: 1, output: expect.stringMatching(/E_DATA_VERSION.*This host runs \S+ again/s) })
  })

  test('restart no keeper while an agent is connected that would get no orders', async () => {
    const pid = await fleet.pidOf(2)
    await fleet.copy(2, [`new/${packageName}`])
    const ran = await fleet.install(2, `new/${packageName}`)
    expect(ran).toEqual({ code: 1, output: expect.stringMatching(/too old · agent 0\.12\.0.*upgrade them first/s) })
    expect(await fleet.pidOf(2)).toBe(pid)
  })
})

describe.runIf(bootsHosts)('hosts of the previous release', { timeout: 400_000 }, () => {
  withHostsOf(newestRelease)

  test('take the new archive with the released install.sh', async () => {
    await fleet.copy(5, [archiveName, `${archiveName}.sha256`])
    const pid = await fleet.pidOf(5)
    expect(await fleet.install(5, archiveName)).toEqual({
      code: 0,
      output: expect.stringContaining('is connected'),
    })
    expect(await fleet.pidOf(5)).not.toBe(pid)
  })

  test('take renewed certificates without a new version', async () => {
    await hosts.type(prepare)
    const pid = await fleet.pidOf(1)
    await fleet.copy(1, [archiveName, `${archiveName}.sha256`])
    expect(await fleet.install(1, '')).toMatchObject({ code: 0 })
    expect(await fleet.pidOf(1)).toBe(pid)
  })

  test('keep the quorum of released keepers, and go back while one of those runs', async () => {
    await hosts.on(2, 'systemctl stop keeper')
    expect(await fleet.install(1, archiveName)).toEqual({
      code: 1,
      output: expect.stringContaining('E_QUORUM_AT_RISK'),
    })
    await hosts.on(2, 'systemctl start keeper')
    await fleet.untilKeepersReady()
    expect(await fleet.install(1, archiveName)).toEqual({ code: 0, output: expect.stringMatching(/is ready\n$/) })
    expect(await fleet.install(1, '--back')).toEqual({ code: 0, output: expect.stringMatching(/is ready\n$/) })
    expect(await fleet.nodeOf(1)).not.toMatch(ARCHIVE_NODE)
  })

  test('upgrade by the page, and the program runs on', async () => {
    const startMs = performance.now()
    const output = await fleet.admin(upgrade)
    console.log(`${output}upgrading four hosts took ${((performance.now() - startMs) / 1000).toFixed(1)} s`)
    expect(output.match(/ and is ready$| and is connected, with 1 of 1 processes adopted$/gm)).toHaveLength(4)
    for (const host of upgraded) expect(await fleet.nodeOf(host)).toMatch(ARCHIVE_NODE)
    expect(await fleet.programsOn(4)).toEqual(programs)
  })

  test('an agent goes back, and returns', async () => {
    expect(await hosts.type(back)).toContain('1 of 1 processes adopted')
    expect(await fleet.nodeOf(4)).not.toMatch(ARCHIVE_NODE)
    await hosts.type(back)
    expect(await fleet.programsOn(4)).toEqual(programs)
  })

  test('an npm package runs with a Node from a home folder, and fails quickly without a registry', async () => {
    await fleet.copy(5, [`new/${packageName}`])
    const hidden = nodePrograms.map((name) => `/usr/bin/${name}`).join(' ')
    await hosts.on(5, `mkdir .nvm; cp /usr/bin/node .nvm; ln -s $(readlink -f /usr/bin/npm) .nvm/npm; rm -f ${hidden}`)
    const install = `PATH=/root/.nvm:$PATH sh cluster/*/install.sh new/${packageName}`
    const online = await hosts.attemptOn(5, `npm_config_offline=false npm_config_cache=/root/empty ${install}`)
    expect(online).toEqual({
      code: 1,
      output: expect.stringContaining('the npm registry does not answer: use keeper-'),
    })
    expect(await hosts.on(5, install)).toMatch(
      /is connected, with 1 of 1 processes adopted\ninstall\.sh: removed the unused version npm-\w+$/,
    )
    expect(await fleet.nodeOf(5)).toMatch(/^\/opt\/keeper\/versions\/npm-/)
  })

  test('come back after a reboot without Node', async () => {
    for (const host of upgraded) await hosts.on(host, `cd /usr/bin; rm -f ${nodePrograms.join(' ')}`)
    await Promise.all(upgraded.map((host) => hosts.reboot(host)))
    await fleet.untilKeepersReady()
    await fleet.untilHello(4)
    expect(await fleet.admin('keeper kv get job')).toBe('kept\n')
    for (const host of keepers)
      await hosts.on(host, 'systemctl is-active keeper-backup.timer; systemctl start keeper-backup')
  })
})
