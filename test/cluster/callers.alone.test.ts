/** What operators and callers over HTTP see while a keeper or a path to it fails. test/sim/fleet/scenarios/ has the rules. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { Keeper } from '@keeper/sdk'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { ServiceProcess } from '../harness/service-process.js'
import { shortTtlMs } from '../harness/short-timings.js'

const folder = mkdtempSync(join(tmpdir(), 'keeper-callers-'))
let keepers
let leader

beforeAll(async () => {
  keepers = await KeeperCluster.begin(folder, 3, ['--listen-http', '127.0.0.1:0'])
  leader = keepers.process(await keepers.leader())
})
afterAll(async () => {
  await keepers.end()
  rmSync(folder, { recursive: true, force: true })
})

const printed = async (...args) => (await keeperCommand(args, { KEEPER_ENDPOINTS: leader.endpoint })).stdout

async function joinAt({ endpoint }, role, options = {}) {
  const identity = { cluster: 'push', role, instance: `${role}-1` }
  const keeper = await Keeper.join({
    ...identity,
    endpoints: [endpoint],
    stateDir: false,
    profiling: false,
    ...options,
  })
  onTestFinished(() => keeper.leave())
  return keeper
}

test('`ps` names the paused keeper that a drain waits for, and the drain begins once its caller has the change', async () => {
  const name = await keepers.follower()
  // With this TTL the caller stays with the paused keeper.
  const rooms = await (await joinAt(keepers.process(name), 'gate', { ttlMs: 300_000 })).discover('push/room')
  const picksAtDrain = []
  ;(await joinAt(leader, 'room')).run({ drain: () => picksAtDrain.push(rooms.pickMany(1)) })
  await expect.poll(() => rooms.pick()?.name).toBe('room-1')
  keepers.process(name).signal('SIGSTOP')
  onTestFinished(() => keepers.process(name).signal('SIGCONT'))
  await printed('stop', 'room-1')
  await expect.poll(() => printed('ps', 'room-1')).toContain(`its drain waits for ${name}`)
  expect(picksAtDrain).toEqual([])
  keepers.process(name).signal('SIGCONT')
  await expect.poll(() => picksAtDrain).toEqual([[]])
})

test('a drain waits for a paused keeper that has no session, but holds a long poll', async () => {
  const paused = keepers.process(await keepers.follower())
  // After its pause the keeper would close a kept connection as idle, before it reads the poll.
  const get = (query = '', headers = {}) =>
    fetch(`http://${paused.ready.http}/v1/discover/push/polled${query}`, {
      headers: { ...headers, connection: 'close' },
    })
  let hasDrained = false
  ;(await joinAt(leader, 'polled')).run({ drain: () => (hasDrained = true) })
  await expect.poll(async () => (await get()).json()).toHaveLength(1)
  const known = { 'if-none-match': (await get()).headers.get('etag') }
  // When this poll ends, the keeper has long told the others of it.
  await get('?wait=500ms', known)
  const poll = get('?wait=60s', known)
  paused.signal('SIGSTOP')
  onTestFinished(() => paused.signal('SIGCONT'))
  await printed('stop', 'polled-1')
  await expect.poll(() => printed('ps', 'polled-1')).toContain('its drain waits for')
  await setTimeout(limits.callersSentAwayMs + 1_500)
  expect(hasDrained).toBe(false)
  paused.signal('SIGCONT')
  await poll
  await expect.poll(() => hasDrained).toBe(true)
})

test('a silent process is unknown over HTTP and in `discover`, until `keeper stop` ends a long poll', async () => {
  const get = (query = '', headers = {}) =>
    fetch(`http://${leader.ready.http}/v1/discover/push/saver${query}`, { headers })
  const listed = async () => (await get()).json()
  const options = {
    cluster: 'push',
    role: 'saver',
    instance: 'saver-1',
    endpoints: [leader.endpoint],
    ttlMs: shortTtlMs(),
  }
  const saver = ServiceProcess.start(options, ({ keeper }) => keeper.run())
  onTestFinished(() => saver.kill())
  await expect.poll(listed).toHaveLength(1)
  saver.signal('SIGSTOP')
  await expect.poll(listed).toMatchObject([{ name: 'saver-1', state: 'active', unknown: true }])
  expect(await printed('discover', 'push/saver')).toMatch(/saver-1 +push\/saver +unknown/)
  const poll = get('?wait=60s', { 'if-none-match': (await get()).headers.get('etag') })
  await printed('stop', 'saver-1')
  expect(await (await poll).json()).toEqual([])
})
