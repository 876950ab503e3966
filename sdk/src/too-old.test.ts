import { expect, test } from 'vitest'
import { outcomeOf, ScriptedControl, ttlMs } from './control/testing/scripted-control.js'
import { noStore } from './edge/last-good-store.js'
import { KeeperClientError } from './errors.js'
import { join } from './join.js'
import { limits } from './limits.js'
import { silentLogger } from './logger.js'
import { resolveOptions } from './options.js'
import { memoryTransport } from './testing/memory-transport.js'
import { VirtualRuntime } from './testing/virtual-runtime.js'

/** `Welcome.serves` of 0.13.0, and the one that a companion gets from 0.14.0. */
const old = 31
const supported = 8 | 32

/** Joins at `endpoints`. `keepers` has the welcome of each keeper that is up. */
async function joining(endpoints, keepers, store = noStore) {
  const runtime = new VirtualRuntime()
  const left = []
  const transport = memoryTransport((peer, endpoint) => {
    if (!keepers[endpoint]) throw new KeeperClientError('E_CONNECTION', `${endpoint} is down`)
    peer.send({ welcome: { clusterId: 'c1', sessionId: '1', ...keepers[endpoint] } })
    return { onFrame: ({ leave }) => leave && left.push(endpoint), onClosed() {} }
  }, runtime.defer)
  const options = resolveOptions({ cluster: 'a', role: 'b', instance: 'c', endpoints, logger: silentLogger }, {})
  const joined = join(options, { runtime, transport, store })
  const outcome = outcomeOf(joined)
  await runtime.settle()
  await runtime.advance(1_000)
  return { runtime, joined, outcome, left }
}

test.each([
  ['without', noStore],
  ['with', { ...noStore, load: async () => ({ clusterId: 'c1', endpoint: 'a:1', good: new Map() }) }],
])('a join %s last good values fails at once if all keepers are too old, and leaves each', async (_, store) => {
  const { joined, left } = await joining(['a:1', 'b:1'], { 'a:1': { serves: old }, 'b:1': { serves: old } }, store)
  await expect(joined).rejects.toMatchObject({
    code: 'E_UNSUPPORTED',
    message: expect.stringMatching(/older than 0\.14\.0: upgrade the keepers first/),
  })
  expect(left.sort()).toEqual(['a:1', 'b:1'])
})

test('a keeper that is too old leads to a newer member', async () => {
  const keepers = { 'a:1': { serves: old, endpoints: ['a:1', 'b:1'] }, 'b:1': { serves: supported } }
  const { client } = await (await joining(['a:1'], keepers)).joined
  expect(client.connection).toMatchObject({ state: 'live', endpoint: 'b:1' })
})

test('a join waits for a keeper that is down, and then names the one that is too old', async () => {
  const { runtime, outcome } = await joining(['a:1', 'b:1'], { 'a:1': { serves: old } })
  expect(outcome.now).toBe('pending')
  await runtime.advance(2 * limits.joinTimeoutMs)
  expect(outcome.now).toBe('E_UNSUPPORTED')
})

test('a running process takes no value from a keeper that is too old, says why once, and comes back', async () => {
  const scene = await new ScriptedControl().welcomed()
  const room = await scene.config('push/room', 4, 'good')
  await scene.runtime.advance(ttlMs)
  for (let time = 0; time < 3; time++) {
    while (scene.now.closed) await scene.runtime.advance(50)
    scene.now.peer.send({ welcome: { serves: old, clusterId: 'other' } })
    await scene.push(5, { 'push/room': 'bad' })
  }
  expect([room.value, scene.keeper.status]).toMatchObject(['good', { state: 'away', error: { code: 'E_UNSUPPORTED' } }])
  expect(scene.lines.filter((line) => line.includes('upgrade the keepers'))).toHaveLength(1)
  await scene.comeBack({})
  await scene.push(6, { 'push/room': 'next' })
  expect(room.value).toBe('next')
})

test('a holder leaves a keeper that is too old only once its lease has run out', async () => {
  const scene = await new ScriptedControl().welcomed()
  const asked = scene.keeper.lock('jobs')
  await scene.answer('lock.acquire', { epoch: 7 })
  const lock = await asked
  await scene.reconnect({ resumed: true, serves: old })
  expect([lock.signal.aborted, scene.sent('leave')]).toEqual([false, []])
  await scene.runtime.advance(ttlMs)
  await scene.comeBack({ resumed: true, serves: old })
  expect([lock.signal.aborted, scene.sent('leave').length]).toEqual([true, 1])
})
