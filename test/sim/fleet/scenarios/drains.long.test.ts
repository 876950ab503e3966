import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { Computer } from '../computer.js'
import { endpointOf } from '../keeper.js'
import { Service } from '../service.js'
import { open } from './deployed.js'
import { openScene } from './scene.js'

/** Starts a process at one keeper, with the default TTL. It learns the other keepers there. */
async function joinAt(fleet, keeper, role, instance, options = {}) {
  const service = new Service(new Computer(fleet, instance), instance)
  await fleet.awaited(service.join({ cluster: 'push', role, instance, endpoints: [endpointOf(keeper)], ...options }))
  return service
}

/** A caller at each keeper. The result names those that may pick an instance. */
async function callersOf(fleet) {
  const lists = []
  for (const keeper of fleet.keepers.processes) {
    const gate = await joinAt(fleet, keeper, 'gate', `gate-${keeper.name}`)
    lists.push([gate.name, await fleet.awaited(gate.keeper.discover('push/room'))])
  }
  return (room) => lists.flatMap(([gate, peers]) => (peers.pickMany(99).some(({ name }) => name === room) ? gate : []))
}

/** A room at `keeper`. `drains` has the time of each drain, and who could pick the room then. */
async function roomAt(fleet, keeper, name, pickersOf = () => []) {
  const [drains, warnings] = [[], []]
  const logger = { info() {}, warn: (_, line) => warnings.push(line) }
  const service = await joinAt(fleet, keeper, 'room', name, { logger })
  service.keeper.run({ drain: () => drains.push({ atMs: fleet.keepers.time.now, pickers: pickersOf(name) }) })
  await fleet.pass(500)
  /** Leaves, and gives the time until the drain began. */
  const leave = async () => {
    const startMs = fleet.keepers.time.now
    await fleet.awaited(service.keeper.leave())
    return drains[0].atMs - startMs
  }
  return { service, drains, leave, unconfirmed: () => warnings.filter((line) => line.includes('may still pick')) }
}

const openFleet = () => openScene({ 'push/common.yaml': 'a: 1' })
const followerOf = (fleet) => fleet.keepers.processes.find((one) => one !== fleet.leader)

const faults = {
  'is paused': (_fleet, sick) => sick.pause(10_000),
  'hears nobody': ({ keepers }, sick) => {
    for (const { id } of keepers.processes) if (id !== sick.id) keepers.network.cut(id, sick.id)
  },
}
const cases = Object.keys(faults).flatMap((fault) => ['a follower', 'the leader'].map((who) => [who, fault]))

test.each(cases)('%s %s: no caller can pick a room when its drain begins', async (who, fault) => {
  const fleet = await openFleet()
  const pickersOf = await callersOf(fleet)
  const rooms = []
  for (const keeper of fleet.keepers.processes) rooms.push(await roomAt(fleet, keeper, `at-${keeper.name}`, pickersOf))
  expect(pickersOf(rooms[0].service.name)).toHaveLength(3)
  faults[fault](fleet, who === 'the leader' ? fleet.leader : followerOf(fleet))
  await fleet.awaited(Promise.all(rooms.map(({ service }) => service.keeper.leave())))
  expect(rooms.map(({ drains }) => drains.map(({ pickers }) => pickers))).toEqual([[[]], [[]], [[]]])
  expect(rooms.flatMap(({ unconfirmed }) => unconfirmed())).toEqual([])
})

test.each(cases)('%s %s: agents restart their rooms, and stop none that a caller can pick', async (who, fault) => {
  const { fleet, all, room } = await open()
  const pickersOf = await callersOf(fleet)
  const first = [...all]
  const pickable = new Set()
  await fleet.ask('deploy', 'Restart', { target: 'push/room' })
  faults[fault](fleet, who === 'the leader' ? fleet.leader : followerOf(fleet))
  await fleet.until('the restart', () => {
    for (const { name } of first) if (!room(Number(name.at(-1))) && pickersOf(name).length > 0) pickable.add(name)
    return first.every(({ service }) => !service.isAlive)
  })
  expect([...pickable]).toEqual([])
})

test('a drain names the keeper that it waits for, and begins with a warning at its limit', async () => {
  const fleet = await openFleet()
  const sick = followerOf(fleet)
  const stuck = await joinAt(fleet, sick, 'gate', 'stuck', { ttlMs: 60_000 })
  const { service, drains, leave, unconfirmed } = await roomAt(fleet, fleet.leader, 'a')
  stuck.hang()
  sick.pause(60_000)
  const startMs = fleet.keepers.time.now
  void service.keeper.leave()
  await fleet.pass(2_000)
  expect(fleet.record('life', 'push/room/a').awaitedKeepers).toEqual([sick.name])
  await leave()
  expect(Math.round((drains[0].atMs - startMs) / 1_000)).toBe(limits.hiddenWaitMsMax / 1_000)
  expect(unconfirmed()).toEqual([expect.stringContaining(`${sick.name} did not confirm`)])
})

test('a drain waits until a keeper that is cut off has sent its callers without a session away', async () => {
  const fleet = await openFleet()
  const [sick, other] = fleet.keepers.processes.filter((one) => one !== fleet.leader)
  const clientsOfSick = () => sick.member.status().trouble?.clients
  const room = await roomAt(fleet, other, 'a', clientsOfSick)
  for (const { id } of [fleet.leader, other]) {
    fleet.keepers.network.cut(id, sick.id)
    fleet.keepers.network.cut(sick.id, id)
  }
  expect(await room.leave()).toBeLessThan(limits.callersSentAwayMs + 1_500)
  expect([room.drains[0].pickers, room.unconfirmed()]).toEqual(['move', []])
})

test.each([
  ['room', 10],
  ['other', limits.callersSentAwayMs / 1_000],
])('with the bridge for push/%s, a drain waits %d s for a paused keeper without sessions', async (role, seconds) => {
  const fleet = await openScene({ '_keeper/zookeeper.yaml': `- { role: push/${role}, to: /rooms, format: address }` })
  const room = await roomAt(fleet, fleet.leader, 'a')
  followerOf(fleet).pause(10_000)
  expect(Math.floor((await room.leave()) / 1_000)).toBe(seconds)
  expect(room.unconfirmed()).toEqual([])
})

test('a keeper that ZooKeeper’s clients must have left holds up no drain of a bridged role', async () => {
  const fleet = await openScene({ '_keeper/zookeeper.yaml': '- { role: push/room, to: /rooms, format: address }' })
  const room = await roomAt(fleet, fleet.leader, 'a')
  followerOf(fleet).pause(120_000)
  await fleet.pass(limits.callersLeaveMs)
  expect(await room.leave()).toBeLessThan(1_000)
})

test('a keeper that its callers have left holds up no drain', async () => {
  const fleet = await openFleet()
  await callersOf(fleet)
  const room = await roomAt(fleet, fleet.leader, 'a')
  followerOf(fleet).pause(60_000)
  await fleet.pass(15_000)
  expect(await room.leave()).toBeLessThan(1_000)
})

test('a drain waits for a caller that is between two streams, but not for one that is dead', async () => {
  const fleet = await openFleet()
  const gate = await joinAt(fleet, fleet.leader, 'gate', 'gate')
  const peers = await fleet.awaited(gate.keeper.discover('push/room'))
  const a = await roomAt(fleet, fleet.leader, 'a', () => peers.pickMany(9))
  gate.computer.reset()
  gate.pause(1_500)
  await a.leave()
  expect(a.drains[0].pickers).toEqual([])
  const b = await roomAt(fleet, fleet.leader, 'b')
  gate.exit()
  expect(await b.leave()).toBeLessThan(limits.callerMoveMs + 1_000)
})

test('callers that keep dying after a drain has begun do not hold it up', async () => {
  const fleet = await openFleet()
  const gates = []
  for (let at = 0; at < 12; at++) {
    gates.push(await joinAt(fleet, fleet.leader, 'gate', `gate-${at}`))
    await fleet.awaited(gates[at].keeper.discover('push/other'))
  }
  const a = await roomAt(fleet, fleet.leader, 'a')
  for (const [at, gate] of gates.entries()) fleet.keepers.time.after(at * 2_000, () => gate.exit())
  await fleet.pass(100)
  expect(await a.leave()).toBeLessThan(limits.callerMoveMs + 1_000)
})

test('`keeper stop --now` ends the wait, and so does a long time without a keeper', async () => {
  const fleet = await openFleet()
  const sick = followerOf(fleet)
  ;(await joinAt(fleet, sick, 'gate', 'stuck', { ttlMs: 60_000 })).hang()
  const [a, b] = [await roomAt(fleet, fleet.leader, 'a'), await roomAt(fleet, fleet.leader, 'b')]
  sick.pause(60_000)
  await fleet.ask('operations', 'SetStopped', { target: 'a', stopped: true })
  await fleet.until('its wait', () => fleet.record('life', 'push/room/a').awaitedKeepers)
  await fleet.ask('operations', 'SetStopped', { target: 'a', stopped: true, atOnce: true })
  await fleet.until('its stop', () => fleet.record('life', 'push/room/a').state === 'standby', 1_000)
  expect([a.drains, a.unconfirmed()]).toEqual([[], []])
  b.service.computer.isCutOff = true
  expect(await b.leave()).toBeLessThan(7_000)
  expect(b.unconfirmed()).toHaveLength(1)
})
