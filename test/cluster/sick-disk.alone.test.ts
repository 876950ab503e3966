/** Three keepers with the shipped timings. `npm run sim:ailing` has the other ailments. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { afterAll, beforeAll, expect, onTestFailed, onTestFinished, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { shortElections } from '../harness/short-timings.js'
import { writeTree } from '../harness/tree.js'

let folder = ''
let cluster: KeeperCluster

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-sick-'))
  const nodeFlags = ['--require', join(import.meta.dirname, '../harness/sick-disk.cjs')]
  cluster = await KeeperCluster.begin(folder, 3, shortElections(), { nodeFlags })
})
afterAll(async () => {
  await cluster.end()
  await rm(folder, { recursive: true, force: true })
})

test('a leader whose disk hangs hands over, sends its clients away, is named, and returns with its disk', async () => {
  const name = await cluster.leader()
  const sick = cluster.process(name)
  onTestFailed(() => console.error(sick.errorOutput))
  const get = (path: string) => fetch(`http://${sick.ready.http}${path}`)
  // The operator's first endpoint is the sick keeper.
  const env = { KEEPER_ENDPOINTS: [...new Set([sick.endpoint, ...cluster.endpoints])].join() }
  const publish = async (n: number) => {
    const files = { 'push/room.json': JSON.stringify({ n }), '_keeper/roles/push/room.yaml': 'slots: 1' }
    return await keeperCommand(['apply', await writeTree(join(folder, 'config'), files)], env)
  }
  expect(await publish(1)).toMatchObject({ code: 0 })
  const keeper = await Keeper.join({ cluster: 'push', role: 'room', endpoints: [sick.endpoint], stateDir: false })
  onTestFinished(() => keeper.leave())
  const config = await keeper.config<{ n: number }>('push/room')
  const life: string[] = []
  keeper.run({ start: () => void life.push('start'), stop: () => void life.push('stop') })
  await until('a holder', () => life.length > 0)
  const poll = get(`/v1/configs/push/room?after=${config.status.revision}&wait=60s`)

  await writeFile(`${cluster.dataDirOf(name)}.delay`, 'Infinity')
  expect(await publish(2)).toMatchObject({ code: 0 })
  await expect.poll(() => config.value.n).toBe(2)
  expect(cluster.nameAt(keeper.status.endpoint)).not.toBe(name)
  expect(await cluster.leader()).not.toBe(name)
  expect((await poll).status).toBe(503)
  await expect.poll(async () => await (await get('/readyz')).text()).toMatch(/^disk-hung: a write has not ended/)
  const status = async () => (await keeperCommand(['status'], env)).stdout
  await expect.poll(status).toMatch(new RegExp(`^disk-hung: The disk of keeper ${name} hangs`))
  expect((await keeperCommand(['member', 'list'], env)).stdout).toContain('behind: it has confirmed no write')

  await rm(`${cluster.dataDirOf(name)}.delay`)
  await expect.poll(async () => (await get('/readyz')).status).toBe(200)
  await expect.poll(status).not.toContain('disk-')
  expect(life).toEqual(['start'])
})
