/** Three keepers with the shipped election timeout: one hangs, then two hang, then two are dead. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { Counter } from '../harness/counter.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { shortElections } from '../harness/short-timings.js'
import { Counting } from './counting.js'

let folder = ''
let cluster: KeeperCluster

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-quorum-'))
  cluster = await KeeperCluster.begin(folder, 3, shortElections())
})
afterAll(async () => {
  await cluster.end()
  await rm(folder, { recursive: true, force: true })
})

test('processes that write and read leave a keeper that hangs, and no call fails', async () => {
  const counting = await Counting.start(cluster.endpoints, 6)
  onTestFinished(() => counting.end())
  await counting.allGoOn()
  const name = cluster.nameAt(counting.keepers[0]?.status.endpoint ?? '')
  const hanging = cluster.process(name)
  hanging.signal('SIGSTOP')
  try {
    await counting.allGoOn()
    const places = counting.keepers.map((keeper) => cluster.nameAt(keeper.status.endpoint))
    expect(places).not.toContain(name)
  } finally {
    hanging.signal('SIGCONT')
  }
  await counting.allGoOn()
  expect(counting.wrong).toEqual([])
})

test('a keeper that is left alone says so first, and answers with what it has, marked as old', async () => {
  const alone = cluster.process('n1')
  const others = cluster.names.filter((name) => cluster.process(name) !== alone).map((name) => cluster.process(name))
  for (const other of others) other.signal('SIGSTOP')
  try {
    const at = ['--endpoints', alone.endpoint]
    const status = await until('a status without a leader', async () => {
      const said = await keeperCommand(['status', ...at])
      return said.stdout.includes('no leader') && said
    })
    expect(status).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^no-leader: .* since .*\n.*slot holders stop.*\n.*half of the keepers must run/),
    })
    for (const command of [['member', 'list'], ['ledger'], ['events']])
      expect(await keeperCommand([...command, ...at]), command.join(' ')).toMatchObject({
        code: 0,
        stderr: expect.stringMatching(/^old · no leader since /),
      })
  } finally {
    for (const other of others) other.signal('SIGCONT')
  }
})

test('commands pass a keeper without a quorum when the next one has it', async () => {
  for (const name of ['n2', 'n3']) await cluster.kill(name, 'SIGKILL')
  const next = await Counter.open()
  onTestFinished(() => next.close())
  await next.run('kv', 'put', 'kept', 'v')
  const endpoints = `${cluster.process('n1').endpoint},${next.keeper.endpoint}`
  const commands = [
    ['kv', 'put', 'passed', 'v'],
    ['kv', 'get', 'kept'],
    ['apply', await next.directory('passed', { 'passed/room.yaml': 'n: 1\n' })],
  ]
  const ended = await Promise.all(commands.map((args) => next.run(...args, '--endpoints', endpoints)))
  for (const { code, stderr } of ended) expect(code, stderr).toBe(0)
})
