import { expect, test } from 'vitest'
import { ScriptedKeeper } from './testing/scripted-keeper.js'
import { createTestKeeper } from './testing/test-keeper.js'

const untilAborted = (signal) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))

async function withRoom() {
  const keeper = await new ScriptedKeeper().welcomed()
  return { keeper, room: await keeper.config('push/room', 4, 'a') }
}

test('an overtaken call that throws does not count, also when the value changes back', async () => {
  const { keeper, room } = await withRoom()
  const calls = []
  room.onUpdate((next, previous, { signal }) => {
    calls.push(`${previous}→${next}`)
    return next === 'slow' ? untilAborted(signal) : undefined
  })
  for (const [at, value] of ['slow', 'a', 'slow', 'b', 'c'].entries()) await keeper.push(5 + at, { 'push/room': value })
  expect(calls).toEqual(['a→slow', 'a→a', 'a→slow', 'a→b', 'b→c'])
  expect(keeper.acks.slice(-3)).toEqual(['r6 APPLIED', 'r8 APPLIED', 'r9 APPLIED'])
})

test('the test keeper gives no previous value until a first call has completed', async () => {
  const keepers = createTestKeeper({ configs: { 'push/room': 1 } })
  const keeper = await keepers.join()
  const calls = []
  const callback = (next, previous) => {
    if (calls.push([next, previous]) === 1) throw new Error('no redis')
  }
  ;(await keeper.config('push/room')).onUpdate(callback, { initial: true })
  await keeper.ready()
  await keepers.set('push/room', 2)
  await keepers.set('push/room', 3)
  expect(calls).toEqual([
    [1, undefined],
    [2, undefined],
    [3, 2],
  ])
  await keepers.close()
})

test('a callback for several configs hears again of the one that it failed on', async () => {
  const { keeper } = await withRoom()
  await keeper.config('push/common', 4, 'x')
  const calls = []
  keeper.keeper.onChange(['push/room', 'push/common'], ({ changed, previous }) => {
    if (calls.push([[...changed], previous]) === 1) throw new Error('no redis')
  })
  await keeper.push(5, { 'push/room': 'b' })
  await keeper.push(6, { 'push/common': 'y' })
  await keeper.push(7, { 'push/common': 'z' })
  expect(calls.slice(1)).toEqual([
    [['push/room', 'push/common'], { 'push/room': 'a', 'push/common': 'x' }],
    [['push/common'], { 'push/common': 'y' }],
  ])
})

test('the same value under a later revision is not applied before its callback has completed', async () => {
  const { keeper, room } = await withRoom()
  const calls = []
  room.onUpdate(() => new Promise((resolve, reject) => calls.push({ resolve, reject })))
  const before = keeper.acks.length
  await keeper.push(5, { 'push/room': 'b' })
  await keeper.push(6, { 'push/room': 'b' })
  calls[0].reject(new Error('no redis'))
  await keeper.runtime.settle()
  await keeper.push(7, { 'push/room': 'b' })
  expect(keeper.acks.slice(before)).toEqual([])
  calls[1].resolve()
  await keeper.runtime.settle()
  expect([calls.length, keeper.acks.slice(before)]).toEqual([2, ['r7 APPLIED']])
})

test('a call that is given up because its callback is cancelled is reported failed', async () => {
  const { keeper, room } = await withRoom()
  const cancel = room.onUpdate((_next, _previous, { signal }) => untilAborted(signal))
  await keeper.push(5, { 'push/room': 'b' })
  cancel()
  await keeper.runtime.settle()
  expect(keeper.acks.at(-1)).toMatch(/^r5 FAILED the callback was removed before it completed/)
})

test('a call that is given up because the process leaves gets no ack', async () => {
  const { keeper, room } = await withRoom()
  room.onUpdate((_next, _previous, { signal }) => untilAborted(signal))
  await keeper.push(5, { 'push/room': 'b' })
  const left = keeper.keeper.leave()
  await keeper.runtime.settle()
  await left
  expect(keeper.acks.filter((ack) => ack.startsWith('r5'))).toEqual([])
})
