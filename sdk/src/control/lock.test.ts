import { beforeEach, expect, test } from 'vitest'
import { outcomeOf, ScriptedControl, ttlMs } from './testing/scripted-control.js'

const lost = expect.objectContaining({ code: 'E_LOCK_LOST' })
let scene: ScriptedControl

beforeEach(async () => {
  scene = await new ScriptedControl().welcomed()
})

async function hold() {
  const asked = scene.keeper.lock('jobs')
  await scene.answer('lock.acquire', { epoch: 7 })
  return asked
}

test('the signal of a lock reads the clock in a busy loop', async () => {
  const { signal } = await hold()
  scene.runtime.block(0.9 * ttlMs - 1)
  expect(signal.aborted).toBe(false)
  scene.runtime.block(1)
  expect(() => signal.throwIfAborted()).toThrow(lost)
})

test('check of a lock refuses other epochs, and reads the clock', async () => {
  const lock = await hold()
  for (const epoch of [6, 8]) expect(() => lock.check(epoch)).toThrow(lost)
  expect(() => lock.check()).not.toThrow()
  scene.runtime.block(0.9 * ttlMs)
  expect(() => lock.check()).toThrow(lost)
})

test.each([
  ['its session has ended', () => scene.reconnect({ resumed: false })],
  ['its name went to another process', () => scene.fence()],
])('a process loses its lock when %s', async (_, happen) => {
  const lock = await hold()
  await happen()
  expect(lock.signal.reason).toEqual(lost)
})

test.each(['E_NO_SPACE', 'E_TOO_MANY', 'E_UNAVAILABLE'])('a release that meets %s is repeated', async (code) => {
  const released = outcomeOf((await hold()).release())
  await scene.refuse('lock.release', code, code === 'E_UNAVAILABLE')
  await scene.live(100)
  expect([released.now, scene.calls('lock.release').length]).toEqual(['pending', 2])
  await scene.answer('lock.release')
  expect(released.now).toBeUndefined()
})

test('a lock that arrives after an outage counts once a heartbeat is confirmed', async () => {
  const asked = outcomeOf(scene.keeper.lock('jobs'))
  await scene.goDown()
  await scene.runtime.advance(2 * ttlMs)
  await scene.comeBack()
  await scene.answer('lock.acquire', { epoch: 7 })
  expect(asked.now).toBe('pending')
  await scene.live(200)
  await scene.answer('lock.acquire', { epoch: 7 })
  expect(asked.now).toMatchObject({ epoch: 7, signal: { aborted: false } })
})

test('an aborted wait gives back the lock that it may have got', async () => {
  const wait = new AbortController()
  const asked = outcomeOf(scene.keeper.lock('jobs', { signal: wait.signal }))
  await scene.runtime.settle()
  wait.abort()
  await scene.runtime.settle()
  expect([asked.now, scene.calls('lock.release')[0]?.body]).toEqual(['AbortError', { name: 'jobs', epoch: 0 }])
})
