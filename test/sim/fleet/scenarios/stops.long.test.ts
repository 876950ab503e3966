import { expect, test } from 'vitest'
import { Computer } from '../computer.js'
import { Service } from '../service.js'
import { open } from './deployed.js'
import { openScene } from './scene.js'

/** Stops the role. The result gives the processes that are not known to have ended, with their states. */
async function stop(fleet) {
  const [{ processes, revision }] = await fleet.ask('operations', 'SetStopped', { target: 'push/room', stopped: true })
  return async () => {
    const [left] = await fleet.ask('operations', 'Stopping', { processes, revision })
    return Object.fromEntries(left.processes.map(({ name, state }) => [name, state]))
  }
}

test('a process of an agent has ended only when its agent says so', async () => {
  const { fleet, hostOf } = await open()
  const cutOff = hostOf(0)
  cutOff.isCutOff = true
  const left = await stop(fleet)
  await fleet.pass(20_000)
  expect(await left()).toEqual({ 'room-0': 'unknown' })
  cutOff.isCutOff = false
  await fleet.pass(20_000)
  expect(await left()).toEqual({})
  await fleet.ask('operations', 'SetStopped', { target: 'push/room', stopped: false })
  expect(await left()).toEqual({ 'room-0': 'started', 'room-1': 'started', 'room-2': 'started' })
})

test('a process without an agent has ended when it stands by or has left, and not when it falls silent', async () => {
  const fleet = await openScene({ 'push/common.yaml': 'a: 1' })
  const start = (instance, run) =>
    new Service(new Computer(fleet, instance), instance).run(async (service) =>
      run(await service.join({ cluster: 'push', role: 'room', instance, ttlMs: fleet.ttlMs }), service),
    )
  start('slow', (keeper, service) => keeper.run({ stop: () => service.sleep(8_000) }))
  const [idle, silent] = [start('idle', () => {}), start('silent', (keeper) => keeper.run())]
  await fleet.pass(2_000)
  silent.computer.isCutOff = true
  const left = await stop(fleet)
  await fleet.pass(6_000)
  expect(await left()).toEqual({ idle: 'stopping', silent: 'lost', slow: 'stopping' })
  await fleet.awaited(idle.keeper.leave())
  await fleet.pass(10_000)
  expect(await left()).toEqual({ silent: 'lost' })
})
