/** `keeper init --site NAME` labels all keepers and agents. */

import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parse } from 'yaml'
import { keeperCommand } from '../harness/command-line.js'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-init-site-'))
})
afterEach(() => rm(folder, { recursive: true }))

const init = (...args: string[]) => keeperCommand(['init', ...args], { KEEPER_SITE: 'of-the-pipeline' })
const both = (host: string) => ['--keepers', `${host}=${host}.example`, '--agents', `${host}=${host}.example`]
const read = (...path: string[]) => readFile(join(folder, ...path), 'utf8')
const labelsOf = async (host: string) => ({
  keeper: parse(await read(host, 'keeper.yaml')).label,
  agent: [...(await read(host, 'keeper-agent.service')).matchAll(/--label (\S+)/g)].map(([, label]) => label),
})

test('the first hosts and later ones get the label, and the printed entry has the name', async () => {
  expect((await init(folder, '--site', 'bj', ...both('n1'), '--label', 'disk=ssd')).stdout).toMatch(/sites:\n +bj:/)
  expect(await labelsOf('n1')).toEqual({ keeper: 'site=bj', agent: ['disk=ssd', 'site=bj'] })
  expect(await init('add', folder, ...both('n2'))).toMatchObject({ code: 0 })
  expect(await labelsOf('n2')).toEqual({ keeper: 'site=bj', agent: ['site=bj'] })
  expect(await init('add', folder, ...both('n3'), '--site', 'sh')).toMatchObject({ code: 2 })
  expect(await init('add', folder, ...both('n3'), '--label', 'site=sh')).toMatchObject({ code: 2 })
})

test('a folder without a site gets one by `add`, which says what the other keepers lack', async () => {
  await init(folder, ...both('n1'))
  expect(await labelsOf('n1')).toEqual({ keeper: undefined, agent: [] })
  expect((await init('add', folder, ...both('n2'), '--site', 'bj')).stdout).toContain('Add `label: site=bj`')
  expect(await labelsOf('n2')).toEqual({ keeper: 'site=bj', agent: ['site=bj'] })
})

test('the option may stand before the command, and takes one name', async () => {
  for (const name of ['all', 'bj,sh', ''])
    expect(await init(folder, '--site', name, ...both('n1'))).toMatchObject({ code: 2 })
  expect(await keeperCommand(['--site', 'bj', 'init', folder, ...both('n1')])).toMatchObject({ code: 0 })
  expect((await labelsOf('n1')).keeper).toBe('site=bj')
})
