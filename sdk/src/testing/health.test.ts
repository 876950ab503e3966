import { afterEach, beforeEach, expect, test } from 'vitest'
import { createTestKeeper } from './index.js'

let keepers

beforeEach(() => {
  keepers = createTestKeeper({ configs: { '_keeper/roles/push/register': { slots: 1 } } })
})
afterEach(() => keepers.close())

test('checkHealth names the fault, and discovery skips the process until it passes', async () => {
  const room = await keepers.join({ cluster: 'push', role: 'room', instance: 'room-1' })
  await expect(keepers.checkHealth(room)).rejects.toThrow('has no health function')
  let isSound = false
  room.health(() => isSound)
  const other = await keepers.join({ cluster: 'push', role: 'room', instance: 'room-2' })
  for (const one of [room, other]) one.run()
  for (const one of [room, other]) await keepers.start(one)
  const rooms = await other.discover('push/room')
  expect(await keepers.checkHealth(room)).toBe('the health function returned false')
  expect(rooms.pickMany(2).map(({ name }) => name)).toEqual(['room-2'])
  isSound = true
  expect(await keepers.checkHealth(room)).toBeUndefined()
  expect(rooms.pickMany(2)).toHaveLength(2)
})

test('an unhealthy holder keeps its slot until a standby joins, and then hands it over', async () => {
  const holder = await keepers.join({ cluster: 'push', role: 'register' })
  const calls = []
  holder.health(() => new Error('no disk'))
  holder.run({ needsSlot: true, stop: () => calls.push('stop') })
  await keepers.start(holder)
  expect(await keepers.checkHealth(holder)).toBe('the health function failed: no disk')
  expect(calls).toEqual([])
  const standby = await keepers.join({ cluster: 'push', role: 'register' })
  standby.run({ needsSlot: true, start: () => calls.push('start') })
  await expect.poll(() => calls).toEqual(['stop', 'start'])
  await expect(keepers.checkHealth(holder)).rejects.toThrow('in the state standby')
})
