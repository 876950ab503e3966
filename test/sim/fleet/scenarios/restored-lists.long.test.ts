import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { restore } from '../../archivist.js'
import { Computer } from '../computer.js'
import { Service } from '../service.js'
import { open, roleFile } from './deployed.js'
import { backUp, openScene } from './scene.js'

/** Starts a caller. `seen` has each list that it could pick from since `reach`. */
async function follow(fleet) {
  let peers
  const seen = []
  const list = () =>
    peers
      ?.pickMany(9)
      .map(({ name, addresses }) => addresses.tcp ?? name)
      .sort()
      .join()
  new Service(new Computer(fleet, 'gate'), 'gate').run(async (service) => {
    peers = await (await service.join({ cluster: 'push', role: 'gate', instance: 'gate' })).discover('push/room')
    peers.onChange(() => seen.at(-1) !== list() && seen.push(list()))
  })
  const reach = async (wanted) => {
    await fleet.until(wanted, () => list() === wanted)
    seen.splice(0, seen.length, wanted)
  }
  return { seen, reach }
}

function startRoom(fleet, address) {
  const [instance] = address.split(':')
  return new Service(new Computer(fleet, address), instance).run(async (service) => {
    const options = { cluster: 'push', role: 'room', instance, ttlMs: limits.sessionTtlMs, addresses: { tcp: address } }
    ;(await service.join(options)).run()
  })
}

/** Restores the keepers, and lets the computers reach them only 5 s later. */
const returnLate =
  (computers) =>
  async (keepers, ...rest) => {
    for (const computer of computers()) computer.isCutOff = true
    await restore(keepers, ...rest)
    const [{ fleet }] = computers()
    await fleet.pass(5_000)
    for (const computer of computers()) computer.isCutOff = false
  }

test('through a restore, a caller keeps all that serve, gets none that left before, and loses one that died', async () => {
  const fleet = await openScene({ 'push/common.yaml': 'a: 1' })
  const [same, moved, gone] = ['same:1', 'moved:1', 'gone:1'].map((address) => startRoom(fleet, address))
  const gate = await follow(fleet)
  await gate.reach('gone:1,moved:1,same:1')
  const restored = await backUp(fleet, async (...args) => {
    dying.exit()
    await returnLate(() => [same, ...later].map(({ computer }) => computer))(...args)
  })
  for (const room of [moved, gone]) await fleet.awaited(room.keeper.leave())
  const [dying, ...later] = ['dying:1', 'moved:2', 'new:1'].map((address) => startRoom(fleet, address))
  await gate.reach('dying:1,moved:2,new:1,same:1')

  await restored()
  expect(gate.seen).toEqual(['dying:1,moved:2,new:1,same:1', 'moved:2,new:1,same:1'])
  expect(fleet.records('restored')).toEqual([])
})

test('through a restore, the keepers list each room of the snapshot that serves, also one that was restarted', async () => {
  const { fleet, room } = await open(roleFile('v1'), { ttlMs: limits.sessionTtlMs })
  const listed = new Set()
  const ask = async () => {
    const [{ processes }] = await fleet.ask('operations', 'Discover', { role: 'push/room' })
    listed.add(
      processes
        .map(({ name }) => name)
        .sort()
        .join(),
    )
  }
  const restored = await backUp(fleet, async (...args) => {
    // Its agent is back before it, and reports the end of the snapshot's process.
    room(0).service.pause(7_000)
    await restore(...args)
    await fleet.settle(() => fleet.keepers.unwell())
    const { time } = fleet.keepers
    for (const end = time.now + 10_000; time.now < end; ) await ask()
  })
  room(0).service.exit(1)
  await fleet.until('its successor', () => room(0))
  await fleet.pass(1_000)

  await restored()
  expect([...listed]).toEqual(['room-0,room-1,room-2'])
})
