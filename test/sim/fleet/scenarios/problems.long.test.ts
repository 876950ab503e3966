import { describe, expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { Computer } from '../computer.js'
import { ROLE_FILE, version } from '../room.js'
import { Service } from '../service.js'
import { open, roleFile } from './deployed.js'
import { openScene } from './scene.js'

/** These tests need failing changes to stay. */
const stays = { now: true }
const listOf = async (fleet) => (await fleet.ask('problems', 'List', {}))[0].problems
const kindsOf = async (fleet) => (await listOf(fleet)).map(({ kind }) => kind)
const suspectsOf = ({ suspects }) => suspects.map(({ revision }) => revision)
const told = (fleet) =>
  fleet
    .records('event')
    .flatMap(({ record }) => record.entries)
    .flatMap(({ kind, code }) => (kind === 'problem' || kind === 'resolved' ? `${kind} ${code}` : []))

/** Rooms without agents. Those in `failing` report errors. room-0 is in the zone bj. */
async function withRooms(files = version(1, '{}'), count = 3) {
  const fleet = await openScene(files)
  const failing = new Set()
  const rooms = fleet.add(count)
  for (const room of rooms) room.errors = () => (failing.has(room.name) ? 1 : 0)
  await fleet.join(rooms)
  await fleet.pass(15_000)
  return { fleet, rooms, failing }
}

describe('a problem', () => {
  test('keeps its beginning through a new leader and later changes, and its suspects also through a relapse', async () => {
    const { fleet, failing } = await withRooms()
    const { revision } = await fleet.apply(version(2, '{}'), stays)
    failing.add('room-1')
    await fleet.pass(25_000)
    const [first] = await listOf(fleet)
    expect(first).toMatchObject({ kind: 'errors', processes: ['push/room/room-1'], undo: `r${revision}` })
    const same = { sinceMs: first.sinceMs, suspects: first.suspects }

    fleet.leader.crash('kill')
    await fleet.pass(40_000)
    await fleet.apply(version(3, '{}'), stays)
    expect(await listOf(fleet)).toMatchObject([{ ...same, undo: '' }])
    failing.clear()
    await fleet.pass(20_000)
    expect(await listOf(fleet)).toEqual([])
    const { record: ended } = fleet.records('problem').find(({ record }) => record.kind === 'errors')
    failing.add('room-2')
    await fleet.pass(25_000)
    const again = await listOf(fleet)
    expect(again).toMatchObject([{ suspects: first.suspects, processes: ['push/room/room-2'] }])
    expect(Number(again[0].sinceMs)).toBeGreaterThan(ended.endedMs)
    failing.clear()
    await fleet.pass(90_000)
    expect(fleet.records('problem')).toEqual([])
    expect(told(fleet).filter((line) => line.endsWith('errors'))).toEqual(
      ['problem', 'resolved', 'problem', 'resolved'].map((kind) => `${kind} errors`),
    )
  })

  test.each(['open', 'just ended'])(
    'of one process that is %s suspects the change after which it spreads',
    async (state) => {
      const { fleet, failing } = await withRooms()
      failing.add('room-1')
      await fleet.pass(25_000)
      if (state !== 'open') failing.clear()
      await fleet.pass(20_000)
      const files = version(2, '{}')
      const { revision } = await fleet.apply(files, stays)
      await fleet.apply({ ...files, 'push/common/unread.json': '[1]' }, stays)
      for (const name of ['room-0', 'room-1', 'room-2']) failing.add(name)
      await fleet.pass(25_000)
      expect(await listOf(fleet)).toMatchObject([{ kind: 'errors', count: 3, undo: `r${revision}` }])
    },
  )

  test.each([
    [3, ['room-0', 'room-2'], 'bad'],
    [3, [], 'good'],
    [
      limits.problemProcessesMax + 2,
      Array.from({ length: limits.problemProcessesMax + 2 }, (_, at) => `room-${at}`),
      'bad',
    ],
  ])(
    'of one of %i processes excuses no other, also for a watch that begins late (%#)',
    async (count, victims, state) => {
      const { fleet, failing } = await withRooms(version(1, '{}'), count)
      failing.add('room-1')
      await fleet.pass(25_000)
      const { revision } = await fleet.apply(version(2, '{}'))
      for (const name of victims) failing.add(name)
      await fleet.pass(25_000)
      const request = { names: ['push/room'], revision, share: 1, settled: true, watchMs: 20_000, timeoutMs: 1 }
      let verdict = { state: 'pending' }
      for (let looks = 0; looks < 60 && verdict.state === 'pending'; looks++) {
        await fleet.pass(1_000)
        verdict = (await fleet.ask('changes', 'Follow', request)).at(-1).verdict
      }
      expect(verdict).toMatchObject({ state })
    },
  )

  test('suspects only what reached its processes', async () => {
    const files = { ...version(1, '{}'), 'push/gate.json': '[1]', 'push/common/unread.json': '[1]' }
    const { fleet, failing } = await withRooms(files)
    await fleet.pass(limits.suspectAddedAgeMs)
    const publish = async (more) => (await fleet.apply(Object.assign(files, more), stays)).revision
    const shared = await publish({ 'push/common.json': '{"n": 2}' })
    const own = await publish({ 'push/room@zone=sh.json': '{"n": 2}' })
    await publish({ 'push/room@zone=bj.json': '{"n": 3}' })
    await publish({ 'push/gate.json': '[2]' })
    await publish({ 'push/common/unread.json': '[2]' })
    failing.add('room-1')
    await fleet.pass(25_000)
    expect((await listOf(fleet)).map(suspectsOf)).toEqual([[own, shared]])
  })

  test('suspects a rotated secret that its processes get, and offers its undo', async () => {
    const fleet = await openScene(version(1, '{}'))
    const put = (name, text) => fleet.ask('secrets', 'Put', { name, value: Buffer.from(text), author: 'ops' })
    for (const name of ['db', 'other']) await put(name, 'first')
    await fleet.apply(version(1, '{}', { password: `\${secret:db}` }), stays)
    const [room] = fleet.add(1)
    room.errors = () => (room.password === 'second' ? 1 : 0)
    await fleet.join([room])
    for (const name of ['other', 'db']) await put(name, 'second')
    await fleet.pass(25_000)
    const [{ suspects, undo }] = await listOf(fleet)
    expect([suspects.filter(({ action }) => action === 'secret'), suspects[0].name, undo]).toMatchObject([
      [{ name: 'db' }],
      'db',
      `r${suspects[0].revision}`,
    ])
    await fleet.ask('changes', 'Undo', { changeSet: undo })
    await fleet.pass(1_000)
    expect(room.password).toBe('first')
  })

  test('of a crash loop does not begin with a single kill before it', async () => {
    const onStart = (room) => {
      room.onValue = (n) =>
        n === 2 && room.name === 'room-0' && room.service.clock.setTimer(200, () => room.service.exit(1))
    }
    const file = 'deploy: { count: 3, command: [room, v1] }'
    const { fleet, room } = await open(file, { onStart })
    room(0).service.exit(1)
    await fleet.pass(20_000)
    const { revision } = await fleet.apply(version(2, file), stays)
    await fleet.pass(120_000)
    expect(await listOf(fleet)).toMatchObject([{ kind: 'crashing', undo: `r${revision}` }])
    expect(told(fleet)).toEqual(['problem crashing'])
  })

  test('that a rollout brought suspects the rollout, not its way back', async () => {
    const onStart = (room) => {
      room.onValue = (n) => n === 2 && room.service.clock.setTimer(200, () => room.service.pause(86_400_000))
    }
    const { fleet } = await open(roleFile('v1'), { onStart })
    const { revision } = await fleet.apply(version(2, roleFile('v1')))
    await fleet.rolloutsEnded()
    await fleet.pass(20_000)
    const problems = await listOf(fleet)
    expect(problems.map((one) => [one.kind, suspectsOf(one)[0], one.undo])).toEqual([
      ['blocked', revision, ''],
      ['reverted', revision, ''],
    ])
  })

  test('of a process that hangs on a change says blocked, and not also behind', async () => {
    const fleet = await openScene(version(1, '{}'))
    const service = new Service(new Computer(fleet, 'h1'), 'room-0')
    const keeper = await fleet.awaited(
      service.join({ cluster: 'push', role: 'room', instance: 'room-0', ttlMs: 60_000 }),
    )
    const config = await fleet.awaited(keeper.config('push/room'))
    config.onUpdate(() => new Promise(() => service.pause(86_400_000)))
    await fleet.apply(version(2, '{}'), stays)
    await fleet.pass(40_000)
    expect(told(fleet)).toEqual(['problem blocked'])
  })

  test.each([
    ['rejected', { refusedBy: ['room-0'] }],
    ['behind', {}],
  ])('of the kind %s keeps its first suspect when the config changes again', async (kind, more) => {
    const { fleet, rooms } = await withRooms()
    if (kind === 'behind') rooms[0].onValue = () => new Promise(() => {})
    const { revision } = await fleet.apply(version(2, '{}', more), stays)
    for (const n of [3, 4]) {
      await fleet.pass(15_000)
      await fleet.apply(version(n, '{}', more), stays)
    }
    await fleet.pass(10_000)
    expect((await listOf(fleet)).map((one) => [one.kind, suspectsOf(one)[0]])).toEqual([[kind, revision]])
  })

  test('stays open while its process is unknown', async () => {
    const { fleet, room, hostOf } = await open()
    const host = hostOf(0)
    room(0).service.pause(86_400_000)
    await fleet.pass(30_000)
    host.cutOff(40_000)
    await fleet.pass(35_000)
    expect(await kindsOf(fleet)).toEqual(['blocked', 'host-silent', 'unknown'])
    await fleet.pass(60_000)
    expect(await kindsOf(fleet)).toEqual(['blocked'])
    expect(told(fleet)).not.toContain('resolved blocked')
  })

  test('of a lost process outlives its keeper and the leader, and ends when the process returns', async () => {
    const { fleet, rooms } = await withRooms()
    rooms[0].kill()
    for (const process of fleet.keepers.processes) process.crash('kill')
    await fleet.pass(60_000)
    fleet.leader.crash('kill')
    await fleet.pass(60_000)
    expect(await listOf(fleet)).toMatchObject([{ kind: 'lost', processes: ['push/room/room-0'], undo: '' }])
    await fleet.join([rooms[0]])
    await fleet.pass(10_000)
    expect(await listOf(fleet)).toEqual([])
  })

  test('opens and closes when the disks are full', async () => {
    const { fleet, failing } = await withRooms()
    for (const process of fleet.keepers.processes) process.leaveSpace(1_000_000)
    failing.add('room-0')
    await fleet.pass(30_000)
    expect(await kindsOf(fleet)).toEqual(['disk-low', 'disk-low', 'disk-low', 'errors'])
    failing.clear()
    await fleet.pass(20_000)
    expect(await kindsOf(fleet)).not.toContain('errors')
  })

  test('reaches handlers when it opens and when it closes', async () => {
    const { fleet, room } = await open()
    const events = []
    for (const kind of ['problem.opened', 'problem.closed'])
      room(1).service.keeper.onEvent({ kind }, (event) => events.push(event))
    await fleet.pass(limits.changeWatchMs + 20_000)
    room(0).service.pause(30_000)
    await fleet.pass(60_000)
    const problem = { kind: 'blocked', title: 'room-0 does not answer', processes: ['push/room/room-0'], count: 1 }
    expect(events).toMatchObject([
      { kind: 'problem.opened', role: 'push/room', problem },
      { kind: 'problem.closed', role: 'push/room', problem: { ...problem, endedMs: expect.any(Number) } },
    ])
  })
})

test('no problem opens in a rollout and a restart of 30 processes, or when the leader dies', async () => {
  const file = (program) => `slots: 30\n${roleFile(program, 30)}`
  const { fleet } = await open(file('v1'), { hosts: 10, count: 30 })
  await fleet.apply({ ...version(2, ''), [ROLE_FILE]: file('v2') })
  expect(await fleet.rolloutsEnded()).toBe('done')
  await fleet.ask('deploy', 'Restart', { target: 'push/room' })
  await fleet.pass(30_000)
  fleet.leader.crash('kill')
  await fleet.pass(60_000)
  expect(told(fleet)).toEqual([])
})
