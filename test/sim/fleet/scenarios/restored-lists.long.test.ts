import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { restore } from '../../archivist.js'
import { Computer } from '../computer.js'
import { Service } from '../service.js'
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
  return { seen, reach, list }
}

function startRoom(fleet, address, hooks = {}) {
  const [instance] = address.split(':')
  return new Service(new Computer(fleet, address), instance).run(async (service) => {
    const options = { cluster: 'push', role: 'room', instance, ttlMs: limits.sessionTtlMs, addresses: { tcp: address } }
    ;(await service.join(options)).run(hooks)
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

test('just after a restore, a drain waits until the callers have their new lists', async () => {
  const fleet = await openScene({ 'push/common.yaml': 'a: 1' })
  const listsAtDrain = []
  startRoom(fleet, 'staying:1')
  startRoom(fleet, 'leaving:1', { start() {}, drain: () => void listsAtDrain.push(gate.list()) })
  const gate = await follow(fleet)
  await gate.reach('leaving:1,staying:1')
  const restored = await backUp(fleet, async (...args) => {
    await restore(...args)
    await fleet.pass(6_000)
    await fleet.ask('operations', 'SetStopped', { target: 'push/room/leaving', stopped: true })
  })

  await restored()
  expect(listsAtDrain).toEqual(['staying:1'])
})

test('after a restore, callers keep a majority that has not returned, if the role is that of the snapshot', async () => {
  const fleet = await openScene({ 'push/common.yaml': 'a: 1' })
  const [, ...cutOff] = ['back:1', 'far:1', 'farther:1'].map((address) => startRoom(fleet, address))
  const gate = await follow(fleet)
  await gate.reach('back:1,far:1,farther:1')
  const restored = await backUp(fleet, async (...args) => {
    for (const { computer } of cutOff) computer.isCutOff = true
    await restore(...args)
  })

  await restored()
  expect(gate.seen).toEqual(['back:1,far:1,farther:1'])
  expect(fleet.records('silent')).toHaveLength(2)
})
