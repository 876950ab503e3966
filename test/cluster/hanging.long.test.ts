import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { Keeper } from '@keeper/sdk'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'

/** A keeper whose process is stopped: its machine goes on to take connections and to acknowledge what comes. */

const silent = { info() {}, warn() {} }
const hourMs = 3_600_000
let folder = ''
let cluster: KeeperCluster
let idle: Keeper

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-hanging-'))
  cluster = await KeeperCluster.begin(folder)
  const about = { cluster: 'push', role: 'room', instance: 'room-1', stateDir: false as const, logger: silent }
  idle = await Keeper.join({ ...about, endpoints: cluster.endpoints })
})
afterAll(async () => {
  await idle.leave()
  await cluster.end()
  await rm(folder, { recursive: true, force: true })
})

const home = () => cluster.process(cluster.nameAt(idle.status.endpoint))

test('a process that asks for nothing stays with a keeper that stands still for a moment', async () => {
  let moves = 0
  const stop = idle.onConnection(() => void moves++)
  for (let pauses = 0; pauses < 5; pauses++) {
    home().signal('SIGSTOP')
    await setTimeout(300)
    home().signal('SIGCONT')
    await setTimeout(100)
  }
  stop()
  expect(moves).toBe(0)
})

test('and goes to another one when its keeper hangs; so does a command that begins with that one', async () => {
  const hanging = home()
  const from = idle.status.endpoint
  const others = cluster.endpoints.filter((endpoint) => endpoint !== from)
  // A client that waited for the hung keeper's answer would outlast the test.
  const client = new KeeperClient([from, ...others], { deadlineMs: hourMs })
  hanging.signal('SIGSTOP')
  try {
    await until('another keeper', () => idle.status.state === 'live' && idle.status.endpoint !== from)
    const { memberName } = await client.call('cluster', 'Status', {})
    expect(others.map((endpoint) => cluster.nameAt(endpoint))).toContain(memberName)
    const { code } = await keeperCommand(['status', '--endpoints', [from, ...others].join(','), '--output', 'json'])
    expect(code).toBe(0)
  } finally {
    client.close()
    hanging.signal('SIGCONT')
  }
})
