import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { ManualClock } from '../testing/manual-clock.js'
import { settled } from '../testing/test-client.js'
import { AdmissionQueue } from './admission-queue.js'

const { admissionTickMs: tickMs, admissionBatchMax: batchMax, admissionBacklogBatch: backlogBatch } = limits

function made() {
  const clock = new ManualClock()
  const queue = new AdmissionQueue(clock, limits)
  const state = { isStuck: false }
  const come = (count, more = {}) =>
    Array.from({ length: count }, () => {
      const client = { enteredAt: undefined, gone: false, aheads: [], retryAfterMs: undefined }
      queue.add({
        isReturning: false,
        hasGivenUp: () => client.gone,
        enter() {
          client.enteredAt = clock.monotonic()
          return state.isStuck ? new Promise(() => {}) : Promise.resolve(true)
        },
        reportProgress: (ahead) => client.aheads.push(ahead),
        refuse(ms) {
          client.retryAfterMs = ms
        },
        ...more,
      })
      return client
    })
  /** Lets the timer fire `lateMs` late. Gives how many left the queue. */
  const tick = async (lateMs = 0) => {
    const before = queue.waiting
    await settled()
    clock.advance(tickMs + lateMs)
    return before - queue.waiting
  }
  const ticks = async (count, lateMs = 0) => {
    const sizes = []
    while (sizes.length < count) sizes.push(await tick(lateMs))
    return sizes
  }
  return { clock, queue, state, come, tick, ticks }
}

test('a client that comes alone enters at once, and no timer stays', async () => {
  const { clock, come } = made()
  expect(come(1)[0].enteredAt).toBe(clock.monotonic())
  expect(clock.pending).toBe(0)
})

test('a crowd that is accepted one by one enters in batches, in its order', async () => {
  const { clock, come, ticks } = made()
  const clients = []
  while (clients.length < 500) {
    clients.push(...come(1))
    clock.advance(1)
    if (clients.length % 25 === 0) await settled()
  }
  await ticks(2)
  const times = clients.map(({ enteredAt }) => enteredAt)
  expect(times).toEqual(times.toSorted((a, b) => a - b))
  expect(new Set(times).size).toBeLessThan(50)
  expect([times.includes(undefined), clock.pending]).toEqual([false, 0])
})

test('batches shrink while the event loop is late, never to nothing, and grow again', async () => {
  const { come, ticks } = made()
  come(5_000)
  expect(await ticks(3, 200)).toEqual([128, 64, 64])
  expect((await ticks(7)).at(-1)).toBe(batchMax)
})

test('while connections wait in the kernel, few enter, until a hello has waited too long', async () => {
  const { queue, come, tick } = made()
  come(2_000)
  const sizes = []
  while (sizes.length < limits.backlogYieldMs / tickMs) {
    queue.yieldToBacklog()
    sizes.push(await tick())
  }
  expect(sizes.pop()).toBe(batchMax)
  const batches = sizes.filter((size) => size > 0)
  expect(new Set(batches)).toEqual(new Set([backlogBatch]))
  expect(batches.length).toBeLessThanOrEqual(limits.backlogYieldMs / limits.helloQueueMs)
})

test('nothing is done for a client that has given up', async () => {
  const { queue, come, tick } = made()
  const gone = come(2_000).slice(batchMax)
  for (const client of gone) client.gone = true
  const [next] = come(1)
  await tick()
  expect([gone.filter(({ enteredAt }) => enteredAt), queue.waiting]).toEqual([[], 0])
  expect(next.enteredAt).toBeDefined()
})

test('a returning client goes before one that gives up soon, and that before the rest', async () => {
  const { come, tick } = made()
  come(batchMax)
  const groups = [come(batchMax), come(batchMax, { maxWaitMs: 500 }), come(batchMax, { isReturning: true })]
  const entered = () => groups.map((group) => group.filter(({ enteredAt }) => enteredAt).length)
  await tick()
  expect(entered()).toEqual([0, 0, batchMax])
  await tick()
  expect(entered()).toEqual([0, batchMax, batchMax])
})

test('a waiting client hears that the queue moves, and hears nothing of a keeper that is stuck', async () => {
  const { state, come, ticks } = made()
  const last = come(2_000).at(-1)
  await ticks(25, 175)
  expect(last.aheads).toHaveLength(3)
  expect(last.aheads).toEqual(last.aheads.toSorted((a, b) => b - a))
  state.isStuck = true
  await ticks(26, 175)
  const heard = last.aheads.length
  await ticks(25, 175)
  expect(last.aheads).toHaveLength(heard)
})

test('clients that would give up are sent away, each with a time of its own', async () => {
  const { come, tick } = made()
  const clients = come(1_000, { maxWaitMs: 500 })
  await tick(500)
  const times = clients.flatMap(({ retryAfterMs }) => retryAfterMs ?? [])
  expect([times.length, new Set(times).size]).toEqual([616, 616])
  expect(times.at(-1)).toBe((616 * 1000) / limits.comeBackPerSecond)
})

test('a burst that enters in one batch is no crowd, and a crowd lasts beyond its queue', async () => {
  const { clock, queue, come, tick, ticks } = made()
  come(100)
  await tick()
  expect(queue.crowd).toBe(0)
  come(3 * batchMax)
  await tick()
  expect(queue.crowd).toBe(batchMax)
  await ticks(3)
  expect([queue.waiting, queue.crowd]).toEqual([0, 1])
  clock.advance(limits.reconnectStormOverMs)
  expect(queue.crowd).toBe(0)
})
