import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { Computer } from '../computer.js'
import { Service } from '../service.js'
import { open, roleFile } from './deployed.js'
import { openScene } from './scene.js'

/** Starts a caller. `list` marks an unknown instance with `?`, and `fewest` is the least that it could ever pick. */
async function follow(fleet, name = 'gate', at = 0) {
  let peers
  let fewest = Number.POSITIVE_INFINITY
  const pickable = () => peers.pickMany(9).map(({ name }) => name)
  new Service(new Computer(fleet, name), name).run(async (service) => {
    const endpoints = [fleet.endpoints[at]]
    peers = await (await service.join({ cluster: 'push', role: 'gate', instance: name, endpoints })).discover(
      'push/room',
    )
    peers.onChange(() => {
      fewest = Math.min(fewest, pickable().length)
    })
  })
  await fleet.until('the list', () => peers)
  const list = () => peers.all.map(({ name, unknown }) => (unknown ? `${name}?` : name)).sort()
  const reach = (...wanted) => fleet.until(`[${wanted}]`, () => list().join() === wanted.join(), 20_000)
  return { list, reach, pickable, fewest: () => fewest }
}

async function openRooms(names, files = { 'push/common.yaml': 'a: 1' }) {
  const fleet = await openScene(files)
  const start = (instance, address = `${instance}:1`) =>
    new Service(new Computer(fleet, instance), instance).run(async (service) => {
      const options = { cluster: 'push', role: 'room', instance, ttlMs: fleet.ttlMs, addresses: { tcp: address } }
      ;(await service.join(options)).run()
    })
  const rooms = Object.fromEntries(names.map((name) => [name, start(name)]))
  const gate = await follow(fleet)
  await fleet.until('all rooms', () => gate.pickable().length === names.length)
  const setCutOff = (isCutOff, ...some) => {
    for (const name of some) rooms[name].computer.isCutOff = isCutOff
  }
  return { fleet, rooms, start, setCutOff, gate: await follow(fleet, 'gate-2') }
}

test('rooms that are cut off stay with every caller, through restarts of all keepers, until they are back', async () => {
  const { fleet, rooms, gate, setCutOff } = await openRooms(['a', 'b', 'c'])
  setCutOff(true, 'a', 'b', 'c')
  await gate.reach('a?', 'b?', 'c?')
  for (const keeper of fleet.keepers.processes) {
    keeper.crash('kill')
    await fleet.settle(() => fleet.keepers.unwell())
  }
  await fleet.pass(limits.silentMinorityMs + 5_000)
  const late = await follow(fleet, 'late', 2)
  for (const caller of [gate, late]) expect(caller.list()).toEqual(['a?', 'b?', 'c?'])
  const [{ processes }] = await fleet.ask('operations', 'Discover', { role: 'push/room' })
  expect(processes.map(({ name, unknown }) => `${name} ${unknown}`)).toEqual(['a true', 'b true', 'c true'])

  setCutOff(false, 'a')
  await gate.reach('a', 'b?', 'c?')
  setCutOff(false, 'b')
  await gate.reach('a', 'b')
  expect(gate.fewest()).toBeGreaterThan(0)
  await fleet.awaited(rooms.a.keeper.leave())
  await fleet.pass(limits.silentMinorityMs + 5_000)
  expect([gate.list(), fleet.records('silent')]).toEqual([['b'], []])
})

test('a single room is never missing between its expiry and its return', async () => {
  const { gate, setCutOff } = await openRooms(['a'])
  setCutOff(true, 'a')
  await gate.reach('a?')
  setCutOff(false, 'a')
  await gate.reach('a')
  expect(gate.fewest()).toBe(1)
})

test('rooms that die one at a time go at their TTL, and never add up to a majority', async () => {
  const { fleet, rooms, gate } = await openRooms(['a', 'b', 'c'])
  rooms.a.exit()
  await gate.reach('b', 'c')
  await fleet.pass(limits.silentMinorityMs + 5_000)
  rooms.b.exit()
  await gate.reach('c')
  await fleet.pass(2 * limits.silentCheckMs)
  await fleet.awaited(rooms.c.keeper.leave())
  await fleet.pass(2 * limits.silentCheckMs)
  expect(gate.list()).toEqual([])
})

test('an unknown room goes with a successor of its name or address, or with `keeper stop`', async () => {
  const names = ['a', 'b', 'c', 'd', 'e', 'f']
  const { fleet, rooms, start, gate } = await openRooms(names)
  for (const room of Object.values(rooms)) room.exit()
  await gate.reach(...names.map((name) => `${name}?`))
  start('a')
  start('g', 'b:1')
  await fleet.ask('operations', 'SetStopped', { target: 'c', stopped: true })
  await gate.reach('a', 'd?', 'e?', 'f?', 'g')
})

test('a holder goes at its TTL, though it is all of its role', async () => {
  const files = { '_keeper/roles/push/room.yaml': 'slots: 1\nwhenCutOff: keep' }
  const { fleet, gate, setCutOff } = await openRooms(['a'], files)
  setCutOff(true, 'a')
  await gate.reach()
  expect(fleet.records('silent')).toEqual([])
})

test('a room whose exit its agent saw goes at once, also if the report comes after its TTL', async () => {
  const { fleet, room } = await open(roleFile('v1', 1), { hosts: 1, count: 1 })
  const gate = await follow(fleet)
  const { service } = room(0)
  service.computer.isCutOff = true
  await gate.reach('room-0?')
  service.exit(1)
  service.computer.isCutOff = false
  await gate.reach()
})
