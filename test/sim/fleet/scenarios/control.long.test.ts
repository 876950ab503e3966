import { expect, test } from 'vitest'
import { Computer } from '../computer.js'
import { Service } from '../service.js'
import { openScene } from './scene.js'

const ROOMS = 6
const ANSWER_MS = 200

/** Rooms that answer the command `reflush` so slowly that several are asked at a time. */
async function openRooms() {
  const fleet = await openScene({ '_keeper/roles/push/register.yaml': 'slots: 1' })
  const { ttlMs } = fleet
  const start = (role: string, instance: string, program) =>
    new Service(new Computer(fleet, instance), instance).run(async (service) =>
      program(await service.join({ cluster: 'push', role, instance, ttlMs }), service),
    )
  const rooms = Array.from({ length: ROOMS }, () => ({ calls: [], asked: [] }))
  const handlers = { running: 0, most: 0 }
  for (const [at, { calls, asked }] of rooms.entries())
    start('room', `room-${at}`, (keeper, service) => {
      keeper.onCommand('reflush', async (id) => {
        asked.push(id)
        handlers.most = Math.max(handlers.most, ++handlers.running)
        await service.sleep(ANSWER_MS)
        handlers.running--
      })
      keeper.run({ start: () => calls.push('start'), stop: () => calls.push('stop') })
    })
  await fleet.until('all rooms', () => rooms.every(({ calls }) => calls.length > 0))
  await fleet.pass(500)
  const timesAsked = (id) => rooms.map(({ asked }) => asked.filter((one) => one === id).length)
  return { fleet, start, rooms, handlers, timesAsked }
}

const ofEachRoom = (value) => Array(ROOMS).fill(value)
const statesOf = (answers) => answers.map(({ state }) => state)

test('a holder and the leader are killed: one successor asks each room once, two at a time', async () => {
  const { fleet, start, handlers, timesAsked } = await openRooms()
  const epochs = []
  const answered = []
  const register = (keeper) =>
    keeper.run({
      needsSlot: true,
      async start({ slot }) {
        epochs.push(slot.epoch)
        answered.push(statesOf(await keeper.command('push/room', 'reflush', slot.epoch, { atOnce: 2 })))
      },
    })
  const first = start('register', 'register-1', register)
  await fleet.until('the first holder', () => answered.length === 1)
  for (const name of ['register-2', 'register-3']) start('register', name, register)
  await fleet.pass(1_000)
  first.exit()
  await fleet.pass(100)
  fleet.leader.crash('kill')
  await fleet.until('a successor', () => answered.length === 2, 2 * fleet.ttlMs + 2_000 + ROOMS * ANSWER_MS)
  await fleet.pass(fleet.ttlMs)
  expect([answered[1], timesAsked(epochs[1])]).toEqual([ofEachRoom('done'), ofEachRoom(1)])
  expect([epochs.length, handlers.most]).toEqual([2, 2])
})

test('a command goes on when its sender dies, and when the leader dies; each process runs it once', async () => {
  const { fleet, start, timesAsked } = await openRooms()
  let answers
  const send = (id) =>
    start('ops', `ops-${id}`, async (keeper) => {
      answers = await keeper.command('push/room', 'reflush', id, { id, atOnce: 1 })
    })
  const sender = send('a')
  await fleet.until('the first room', () => timesAsked('a').includes(1))
  sender.exit()
  await fleet.until('the other rooms', () => !timesAsked('a').includes(0))
  send('b')
  await fleet.until('the first room again', () => timesAsked('b').includes(1))
  fleet.leader.crash('kill')
  await fleet.until('the answers', () => answers)
  expect(statesOf(answers)).toEqual(ofEachRoom('done'))
  expect([timesAsked('a'), timesAsked('b')]).toEqual([ofEachRoom(1), ofEachRoom(1)])
})

test('while the leader is paused and keepers restart, all rooms can be picked, and none starts again', async () => {
  const PAUSE_MS = 20_000
  const { fleet, start, rooms } = await openRooms()
  const seen = []
  start('gate', 'gate-1', async (keeper) => {
    const peers = await keeper.discover('push/room')
    const note = () => seen.push(peers.all.length, peers.pickMany(ROOMS).length)
    peers.onChange(note)
    note()
  })
  await fleet.until('the list', () => seen.length > 0)
  fleet.leader.pause(PAUSE_MS)
  await fleet.pass(PAUSE_MS + fleet.ttlMs)
  for (const keeper of fleet.keepers.processes) {
    keeper.stop()
    await fleet.until('its end', () => !keeper.running)
    await fleet.settle(() => fleet.keepers.unwell())
  }
  await fleet.pass(fleet.ttlMs)
  expect(Math.min(...seen)).toBe(ROOMS)
  expect(rooms.map(({ calls }) => calls)).toEqual(ofEachRoom(['start']))
})
