import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { SessionLog } from '../../../../keeper/src/session/stream/session-records.js'
import { version } from '../room.js'
import { open as openDeployed } from './deployed.js'
import { openScene, restartKeepers } from './scene.js'

const IN_STEPS = 'rollout: { steps: [1, 80%], watch: 10s }'

/** Rooms without agents. `isIll` decides their health. */
async function open(file, count, isIll = () => false) {
  const fleet = await openScene(version(1, file))
  const rooms = fleet.add(count)
  for (const room of rooms) room.onJoin = (keeper) => keeper.health(() => (isIll(room) ? new Error('ill') : true))
  await fleet.join(rooms)
  await fleet.pass(20_000)
  return {
    fleet,
    rooms,
    having: () => rooms.filter(({ value }) => value?.own === 2).length,
    verdict: async () => (await fleet.ask('rollouts', 'List', {}))[0].rollouts[0].verdict,
  }
}

test('one failure among many halts a rollout, also over an election, until two operators resume it', async () => {
  const { fleet, having, verdict } = await open(
    IN_STEPS,
    10,
    ({ name, value }) => name === 'room-5' && value?.own === 2,
  )
  await fleet.apply(version(2, IN_STEPS))
  await fleet.pass(60_000)
  fleet.leader.crash('kill')
  await fleet.pass(50_000)
  expect(await verdict()).toMatchObject({
    state: 'inconclusive',
    cause: 'lone-failure',
    doubted: ['room-5'],
    changedWell: 7,
    unchangedWell: 2,
  })
  const [{ problems }] = await fleet.ask('problems', 'List', {})
  expect(problems.find(({ kind }) => kind === 'rollout-stuck').advice).toMatch(/keeper rollout resume.*keeper undo/)
  expect(having()).toBe(8)
  const resume = () => fleet.operator.call('rollouts', 'Pause', { target: 'push/room', paused: false })
  await fleet.awaited(Promise.all([resume(), resume()]))
  expect([await fleet.rolloutsEnded(), having()]).toEqual(['done', 10])
})

test('a sick canary does not cost the last healthy process', async () => {
  const { fleet, having, verdict } = await open(IN_STEPS, 2, ({ name }) => name === 'room-1')
  await fleet.apply(version(2, IN_STEPS))
  await fleet.pass(60_000)
  expect(await verdict()).toMatchObject({ state: 'inconclusive', cause: 'no-evidence', sickBefore: ['room-1'] })
  expect(having()).toBe(1)
})

test('a change goes back when its second canary vanishes', async () => {
  const { fleet, rooms } = await open(IN_STEPS, 6)
  const dead = new Set()
  for (const room of rooms) room.onValue = (n) => n === 2 && dead.add(room) && room.kill()
  await fleet.apply(version(2, IN_STEPS))
  expect([await fleet.rolloutsEnded(), dead.size]).toEqual([
    expect.stringMatching(/^reverted .*one after the other/),
    2,
  ])
})

test('pods with new names get a canary of their own', async () => {
  const { fleet, rooms } = await open(IN_STEPS, 2)
  await fleet.ask('operations', 'SetPaused', { paused: true })
  await fleet.apply(version(2, IN_STEPS))
  for (const room of rooms) room.kill()
  const pods = await fleet.join(fleet.add(3))
  await fleet.pass(20_000)
  await fleet.ask('operations', 'SetPaused', { paused: false })
  await fleet.until('a canary', () => pods.some(({ value }) => value.own === 2))
  await fleet.pass(5_000)
  expect(pods.filter(({ value }) => value.own === 2)).toHaveLength(1)
  expect(await fleet.rolloutsEnded()).toBe('done')
})

test.each([
  ['an older sickness', ({ name }) => name === 'room-1', { state: 'good', sickBefore: ['room-1'] }],
  ['a new one', ({ value }) => value?.own === 2, { state: 'bad', cause: 'failed', role: 'push/room' }],
  ['nothing but sickness', () => true, { state: 'inconclusive', cause: 'no-evidence' }],
])('a change without steps is judged beside %s', async (_, isIll, expected) => {
  const { fleet } = await open('{}', 3, isIll)
  const { revision } = await fleet.apply(version(2, '{}'))
  const request = { names: ['push/room'], revision, share: 1, settled: true, watchMs: 10_000 }
  let verdict = { state: 'pending' }
  for (let seconds = 0; seconds < 90 && verdict.state === 'pending'; seconds++) {
    await fleet.pass(1_000)
    verdict = (await fleet.ask('changes', 'Follow', request))[0].verdict
  }
  expect(verdict).toMatchObject(expected)
})

test('a rollout whose role is scaled to 0 halts, and goes on by steps when the processes are back', async () => {
  const file = (count) => `${IN_STEPS}\ndeploy: { count: ${count}, command: [room, v1] }`
  const { fleet, reach } = await openDeployed(file(3))
  await fleet.apply(version(2, file(3)))
  await reach('v1:2 v1:1 v1:1')
  await fleet.ask('control', 'Approve', { id: (await fleet.apply(version(2, file(0)))).parked.id })
  await fleet.pass(40_000)
  const [{ rollouts }] = await fleet.ask('rollouts', 'List', {})
  expect(rollouts[0].verdict).toMatchObject({
    state: 'inconclusive',
    reason: 'no process is left to try it',
    doubted: [],
  })
  await fleet.apply(version(2, file(3)))
  await reach('v1:2 v1:1 v1:1')
  expect(await fleet.rolloutsEnded()).toBe('done')
})

test.each([
  [0.9, 'vanished'],
  [0.5, 'proven'],
])('a change that kills half of a role, with a wait for %d, is %s', async (share, cause) => {
  const { fleet, rooms } = await open('{}', 10)
  for (const room of rooms.slice(5)) room.onValue = (n) => n === 2 && room.kill()
  const { revision } = await fleet.apply(version(2, '{}'))
  const request = { names: ['push/room'], revision, share, settled: true, watchMs: 10_000 }
  const verdict = async () => (await fleet.ask('changes', 'Follow', request))[0].verdict
  for (let seconds = 0; seconds < 70; seconds++) await verdict().then(() => fleet.pass(1_000))
  expect((await verdict()).cause).toBe(cause)
})

test('a process that a lifted brake has skipped still gives evidence when it is back', async () => {
  const { fleet, rooms, having } = await open(IN_STEPS, 6)
  for (const room of rooms.slice(3)) room.kill()
  await fleet.apply(version(2, IN_STEPS, { refusedBy: ['room-4'] }))
  await fleet.pass(3_000)
  await fleet.ask('rollouts', 'Pause', { target: 'push/room', paused: false })
  await fleet.until('the canary', () => having() === 1)
  await fleet.join(rooms.slice(3))
  expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-4 refused/)
})

test('a process that lost its slot by ill health comes last for one, until it has been well in it', async () => {
  const fleet = await openScene(version(1, 'slots: 1'))
  const rooms = fleet.add(3)
  let ill: string
  for (const room of rooms) {
    room.onJoin = (keeper) => {
      keeper.health(() => room.name !== ill || new Error('ill'))
      keeper.run({ start() {} })
    }
    await fleet.join([room])
  }
  const holds = (name) => fleet.until(name, () => fleet.record('slot', 'push/room/0')?.instance === name)
  await holds('room-0')
  ill = 'room-0'
  await holds('room-1')
  ill = ''
  await fleet.pass(10_000)
  rooms[1].kill()
  await holds('room-2')
  rooms[2].kill()
  await holds('room-0')
  expect(fleet.record('demoted', 'push/room/room-0')).toBeDefined()
  await fleet.pass(limits.demotedMs + 1_000)
  expect(fleet.record('demoted', 'push/room/room-0')).toBeUndefined()
})

test('a process whose host is lost was not sick, so its failure on the next host counts', async () => {
  const file =
    'rollout: { steps: [1], watch: 60s }\ndeploy: { count: 3, command: [room, v1], place: { hostLost: 10s } }'
  const onStart = (room) => {
    room.onValue = (n) => n === 2 && room.name === 'room-2' && room.service.exit(1)
  }
  const { fleet, hosts, hostOf, reach } = await openDeployed(file, { onStart })
  await fleet.apply(version(2, file))
  await reach('v1:2 v1:1 v1:1')
  await fleet.pass(52_000)
  const host = hosts.find(({ computer }) => computer === hostOf(2))
  host.computer.isCutOff = true
  host.losePower()
  await fleet.pass(60_000)
  expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-2/)
})

test.each([
  [
    'one of 30 dies in its callback',
    30,
    (room, fleet) => new Promise(() => fleet.keepers.time.after(50, () => room.kill())),
  ],
  ['one of 4 dies after its ack', 4, (room, fleet) => void fleet.keepers.time.after(1_000, () => room.kill())],
])('a rollout halts if %s, also over an outage', async (_, count, die) => {
  const { fleet, rooms, verdict } = await open(IN_STEPS, count)
  rooms[2].onValue = () => die(rooms[2], fleet)
  await fleet.apply(version(2, IN_STEPS))
  await fleet.pass(70_000)
  await restartKeepers(fleet)
  expect(await verdict()).toMatchObject({ state: 'inconclusive', cause: 'vanished', doubted: ['room-2'] })
})

/** Kills a holder with its `keeper exec` soon after a change has reached it. It comes back as a standby. */
async function benchHolder(file, count = 4) {
  const fleet = await openScene(version(1, file))
  const rooms = fleet.add(count)
  const holders = []
  for (const room of rooms) {
    room.isSupervisor = true
    room.onJoin = (keeper) => void keeper.run({ start: () => void holders.push(room), stop() {} })
  }
  await fleet.join(rooms)
  await fleet.pass(20_000)
  const { revision } = await fleet.apply(version(2, file))
  await fleet.until('all holders', () => holders.every(({ value }) => value.own === 2))
  const victim = holders.toSorted((a, b) => a.name.localeCompare(b.name))[2]
  await fleet.pass(1_000)
  victim.start()
  await fleet.pass(60_000)
  return { fleet, victim, revision }
}

test('a killed holder that stands by halts a rollout over an outage', async () => {
  const { fleet, victim } = await benchHolder(`slots: 3\n${IN_STEPS}`)
  await restartKeepers(fleet)
  const [{ rollouts }] = await fleet.ask('rollouts', 'List', {})
  expect(rollouts[0].verdict).toMatchObject({ state: 'inconclusive', cause: 'lone-failure', doubted: [victim.name] })
})

test.each([
  [1, 'lone-failure'],
  [0.75, 'proven'],
])('waves with the share %d and such a standby: %s', async (share, cause) => {
  const { fleet, revision } = await benchHolder('slots: 3')
  const request = { names: ['push/room'], revision, share, settled: true, watchMs: 10_000 }
  const verdict = async () => (await fleet.ask('changes', 'Follow', request))[0].verdict
  for (let seconds = 0; seconds < 25; seconds++) await verdict().then(() => fleet.pass(1_000))
  expect((await verdict()).cause).toBe(cause)
})

test('a plain wait fails for such a standby, and counts the idle ones apart', async () => {
  const { fleet, victim, revision } = await benchHolder('slots: 3', 5)
  const request = { names: ['push/room'], revision, share: 1, settled: true }
  expect((await fleet.ask('changes', 'Follow', request)).at(-1)).toMatchObject({
    enough: false,
    verdict: {
      state: 'inconclusive',
      reason: expect.stringContaining(`${victim.name}: it stands by`),
      changed: 4,
      idleStandbys: 1,
    },
  })
})

test('a halt beside a sick canary names the process that has vanished', async () => {
  const { fleet, rooms, verdict } = await open(IN_STEPS, 3, ({ name }) => name === 'room-0')
  rooms[1].onValue = () => rooms[1].kill()
  await fleet.apply(version(2, IN_STEPS))
  await fleet.pass(90_000)
  expect(await verdict()).toMatchObject({ state: 'inconclusive', doubted: ['room-1', 'room-0'] })
})

/** The last room crashes so long after each start with version 2, and an init system starts it again in 2 s. */
async function crashing(afterMs) {
  const file = 'rollout: { steps: [1], watch: 6s }'
  const scene = await open(file, 3)
  const { fleet, rooms } = scene
  const { time } = fleet.keepers
  let isDoomed = false
  rooms[2].onValue = (n) => {
    if (n !== 2 || isDoomed) return
    isDoomed = true
    time.after(afterMs, () => rooms[2].kill())
    time.after(afterMs + 2_000, () => {
      isDoomed = false
      rooms[2].start()
    })
  }
  return { ...scene, ...(await fleet.apply(version(2, file))) }
}

test('the watch of a restarted process begins again before the end of its last session is stored', async () => {
  const { fleet } = await crashing(4_500)
  const { writeFinalState } = SessionLog.prototype
  onTestFinished(() => Object.assign(SessionLog.prototype, { writeFinalState }))
  SessionLog.prototype.writeFinalState = async function (...args) {
    await new Promise((resolve) => fleet.keepers.time.after(500, resolve))
    return writeFinalState.apply(this, args)
  }
  expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-2/)
})

test('a crash with the change during its rollout is no older sickness for the wave', async () => {
  const { fleet, revision, rooms } = await crashing(60_000)
  await fleet.until('the last step', () => rooms[2].value.own === 2)
  rooms[2].start()
  expect(await fleet.rolloutsEnded()).toBe('done')
  const request = { names: ['push/room'], revision, share: 1, settled: true, watchMs: 25_000 }
  expect((await fleet.ask('changes', 'Follow', request))[0].verdict.sickBefore).toEqual([])
})

test('a process that does not recover from a common failure halts a change, and takes none back', async () => {
  const ill = new Set()
  const { fleet, rooms, having, verdict } = await open(IN_STEPS, 3, (room) => ill.has(room))
  await fleet.apply(version(2, IN_STEPS))
  await fleet.until('the canary', () => having() === 1)
  for (const room of rooms) ill.add(room)
  await fleet.pass(40_000)
  for (const room of rooms.slice(0, 2)) ill.delete(room)
  await fleet.pass(200_000)
  expect([having(), await verdict()]).toMatchObject([3, { state: 'inconclusive', doubted: ['room-2'] }])
})
