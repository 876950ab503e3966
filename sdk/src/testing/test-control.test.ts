import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import { createTestKeeper } from './index.js'

let keepers

beforeEach(() => {
  keepers = createTestKeeper()
})
afterEach(() => keepers.close())

function life(calls = []) {
  const note = (name) => (task) => void calls.push(task.slot ? `${name} ${task.slot.number}` : name)
  return { calls, start: note('start'), drain: note('drain'), stop: note('stop') }
}

test('a process knows its name, role, labels and addresses', async () => {
  const place = { labels: { zone: 'bj' }, addresses: { tcp: '127.0.0.1:443' } }
  const keeper = await keepers.join({ cluster: 'push', role: 'room', instance: 'room-7', ...place })
  expect(keeper.self).toEqual({ name: 'room-7', role: 'push/room', ...place })
})

test('a process that needs a slot starts when the test gives it one, and stops when it loses it', async () => {
  const keeper = await keepers.join()
  const { calls, ...callbacks } = life()
  let held
  keeper.run({
    needsSlot: true,
    ...callbacks,
    start(task) {
      held = task.slot
      callbacks.start(task)
    },
  })
  await keepers.start(keeper, { slot: 2, epoch: 7 })
  held.check(7)
  await keepers.lose(keeper)
  expect(() => held.check()).toThrow('lost slot 2')
  await keepers.start(keeper, { slot: 0, epoch: 8 })
  await keepers.drain(keeper)
  expect(calls).toEqual(['start 2', 'stop', 'start 0', 'drain', 'stop'])
})

test('a process without a slot starts by itself; start tells why it failed', async () => {
  const [fine, broken] = [await keepers.join(), await keepers.join()]
  const { calls, ...callbacks } = life()
  fine.run(callbacks)
  await keepers.start(fine)
  await keepers.drain(fine)
  expect(calls).toEqual(['start', 'drain', 'stop'])
  broken.run({
    needsSlot: true,
    start() {
      throw new Error('no redis')
    },
  })
  await expect(keepers.start(broken, { slot: 0 })).rejects.toThrow('start failed: no redis')
  await expect(keepers.start(await keepers.join())).rejects.toThrow('has not called run')
})

test('peers, answers and locks are those of the test', async () => {
  const keeper = await keepers.join()
  keepers.peers('push/room', [{ name: 'room-1' }, { name: 'room-2', state: 'draining' }])
  const rooms = await keeper.discover('push/room')
  expect(rooms.pick()?.name).toBe('room-1')
  keepers.peers('push/room', [])
  await expect.poll(() => rooms.pick()).toBeUndefined()
  expect(await keeper.command('push/room', 'reflush')).toEqual([])
  keepers.answer('reflush', (args, to) => [{ instance: 'room-1', state: 'done', result: { args, to } }])
  expect(await keeper.command('push/room', 'reflush', { epoch: 1 })).toEqual([
    { instance: 'room-1', state: 'done', result: { args: { epoch: 1 }, to: 'push/room' } },
  ])
  const lock = await keeper.lock('job')
  const next = (await keepers.join()).lock('job')
  await lock.release()
  expect((await next).epoch).toBeGreaterThan(lock.epoch)
})

test('play and fire wait for the handler of one process, and reject when it throws or is missing', async () => {
  const seen = []
  for (const keeper of [await keepers.join(), await keepers.join()]) {
    keeper.onEvent({ kind: 'instance.lost', role: 'push/room' }, async ({ labels }) => {
      await keeper.kv.put('a', 'b')
      seen.push(labels.zone.toUpperCase())
    })
    keeper.onSchedule('30 4 * * *', { timeZone: 'Asia/Shanghai' }, ({ at }) => seen.push(at.getTime()))
  }
  await keepers.play({ kind: 'instance.lost', role: 'push/room', labels: { zone: 'bj' } })
  await keepers.fire('30 4 * * *', new Date(7))
  expect(seen).toEqual(['BJ', 7])
  await expect(keepers.play({ kind: 'instance.lost', role: 'push/room' })).rejects.toThrow('toUpperCase')
  await expect(keepers.play({ kind: 'instance.lost', role: 'push/gate' })).rejects.toThrow('no process handles')
})

test('a test sends a command and gets the answer', async () => {
  const keeper = await keepers.join()
  keeper.onCommand('double', ({ n }) => 2 * n)
  keeper.run()
  expect(await keepers.command(keeper, 'double', { n: 2 })).toMatchObject({ state: 'done', result: 4 })
  expect(await keepers.command(keeper, 'double')).toMatchObject({ state: 'failed' })
  expect(await keepers.command(keeper, 'halve')).toMatchObject({ state: 'refused' })
})

test('strategies choose among the peers of the test, and never a stranger', async () => {
  const keeper = await keepers.join()
  keepers.peers('push/room', [{ name: 'a' }, { name: 'b' }])
  keeper.strategy('last', (rooms) => rooms.reverse())
  const rooms = await keeper.discover('push/room', { strategy: 'last' })
  expect([await rooms.pick(), await rooms.pick()]).toMatchObject([{ name: 'b' }, { name: 'b' }])
  const strange = await keeper.discover('push/room', { strategy: () => [{ name: 'c' }] })
  expect(() => strange.pick()).toThrow(expect.objectContaining({ code: 'E_STRATEGY' }))
})

test('a watch gets the changes of its keys, also after a lost connection', async () => {
  const { kv } = await keepers.join()
  const watch = kv.watch({ prefix: 'jobs/' })
  const first = watch.next()
  await kv.put('other', '0')
  await kv.put('jobs/a', '1')
  await keepers.disconnect()
  await keepers.reconnect()
  await kv.delete('jobs/a')
  expect([(await first).value.type, (await watch.next()).value.type]).toEqual(['put', 'delete'])
  await watch.return()
})

test('a directory gives a process its overlays and audiences, and names the line of an error', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'keeper-testing-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  mkdirSync(join(directory, 'push'))
  const write = (name, text) => writeFileSync(join(directory, 'push', name), text)
  write('room.yaml', 'max: 1\nport: 2\n')
  write('room@zone=bj.yaml', 'max: 3\n')
  write('gate.yaml', 'max: 4\n')
  await keepers.close()
  keepers = createTestKeeper({ directory })
  const keeper = await keepers.join({ cluster: 'push', role: 'room', labels: { zone: 'bj' } })
  const room = await keeper.config('push/room')
  expect(room.value).toEqual({ max: 3, port: 2 })
  await expect(keeper.config('push/gate')).rejects.toMatchObject({ code: 'E_NOT_IN_AUDIENCE' })
  await keepers.set('push/room', { max: 5 })
  expect(room.value).toEqual({ max: 5 })
  write('room.yaml', 'max: 1\nmax: 2\n')
  await expect(keepers.join()).rejects.toThrow('push/room.yaml:2')
})
