import { describe, expect, test } from 'vitest'
import { tokenHash } from '../../../../keeper/src/model/records/access.js'
import { version } from '../room.js'
import { open, roleFile } from './deployed.js'
import { openScene } from './scene.js'

const listOf = async (fleet) => (await fleet.ask('problems', 'List', {}))[0].problems
const kindsOf = async (fleet) => (await listOf(fleet)).map(({ kind }) => kind)
const EXPECTING = 'expect: { latency_ms: { below: 200 } }\n'
const IN_STEPS = 'rollout: { steps: [1], watch: 1s }\n'

/** Three rooms without agents. `latencyOf` gives the gauge of a room; undefined removes it from the sample. */
async function measured(file, latencyOf, prepare = () => {}) {
  const fleet = await openScene(version(1, file))
  const rooms = fleet.add(3)
  for (const room of rooms) {
    room.usage = () => ({ cores: 0, rssBytes: 1, lagMs: room.lagMs ?? 0 })
    room.errors = () => room.errorRate ?? 0
    room.onJoin = (keeper) => {
      keeper.metric('latency_ms', () => latencyOf(room))
      return prepare(keeper, room)
    }
  }
  await fleet.join(rooms)
  await fleet.pass(40_000)
  return { fleet, rooms }
}

const slowWith = (n) => (room) => (room.value?.own === n ? 7_000 : 3)

describe('a role with `expect`', () => {
  test('takes a slow change back in its first step, and lets a good one through', async () => {
    const file = EXPECTING + IN_STEPS
    const { fleet, rooms } = await measured(file, slowWith(3))
    await fleet.apply(version(2, file))
    expect(await fleet.rolloutsEnded(120_000)).toBe('done')
    await fleet.apply(version(3, file))
    expect(await fleet.rolloutsEnded(60_000)).toMatch(/^reverted room-\d: latency_ms is 7000, and should be below 200$/)
    expect(rooms.filter(({ seen }) => seen.includes(3))).toHaveLength(1)
  })

  test('lets a change through while every process misses for another reason', async () => {
    const file = EXPECTING + IN_STEPS
    const { fleet } = await measured(file, () => 300)
    expect(await listOf(fleet)).toMatchObject([{ kind: 'unmet', count: 3 }])
    await fleet.apply(version(2, file))
    expect(await fleet.rolloutsEnded(120_000)).toBe('done')
  })

  test.each([
    ['never arrives', undefined, 'latency_ms does not arrive'],
    ['is NaN', Number.NaN, 'latency_ms is NaN or infinite'],
  ])('names a metric that %s, and ends no step without it', async (_, value, reason) => {
    const file = EXPECTING + IN_STEPS
    const { fleet } = await measured(file, () => value)
    await fleet.apply(version(2, file))
    await fleet.pass(60_000)
    expect(await listOf(fleet)).toMatchObject([
      { kind: 'rollout-stuck', reason: expect.stringContaining(reason) },
      { kind: 'no-metric', reason, count: 3 },
    ])
    expect(fleet.rollouts[0].record).toMatchObject({ roles: [{ step: 1 }] })
  })

  test('lets `--wait` end only with a sample from after the change', async () => {
    const { fleet } = await measured(EXPECTING, slowWith(3))
    const wait = async (n) => {
      const { revision } = await fleet.apply(version(n, EXPECTING), { now: true })
      fleet.operator.timeoutMs = 70_000
      const request = { names: ['push/room'], revision, share: 1, settled: true, timeoutMs: 60_000 }
      return (await fleet.ask('changes', 'Follow', request)).at(-1)
    }
    expect(await wait(2)).toMatchObject({ enough: true, applied: 3 })
    const slow = await wait(3)
    expect(slow).toMatchObject({ enough: false, applied: 0 })
    expect(slow.settling.unsettled[0]).toMatchObject({
      state: 'unmet',
      reason: 'latency_ms is 7000, and should be below 200',
    })
    await fleet.pass(15_000)
    expect(await listOf(fleet)).toMatchObject([{ kind: 'unmet', count: 3, undo: expect.stringMatching(/^r\d+$/) }])
  })
})

/** The condition of room-2 in each view. A rollout of the role runs, and has reached only another room. */
async function views(fleet) {
  const ofRoom = (all) => all.find(({ instance }) => instance === 'room-2')?.condition
  const [{ processes }] = await fleet.ask('operations', 'List', { target: 'push/room/room-2' })
  const [{ rollouts }] = await fleet.ask('rollouts', 'List', {})
  const request = { names: ['push/room', '_keeper/roles/push/room'], share: 1, settled: true, timeoutMs: 1 }
  return {
    status: (await listOf(fleet)).find((one) => one.processes.includes('push/room/room-2'))?.kind,
    ps: processes[0].status.condition,
    rollout: ofRoom(rollouts[0].troubled),
    wait: ofRoom((await fleet.ask('changes', 'Follow', request)).at(-1).settling.troubled),
  }
}

const everywhere = (kind) => ({ status: kind, ps: kind, rollout: kind, wait: kind })

describe('status, ps, a rollout and a wait agree on a process', () => {
  const LONG = 'rollout: { steps: [1], watch: 1h }\n'

  test('whose keeper alone sees the fault', async () => {
    const file = EXPECTING + LONG
    const { fleet, rooms } = await measured(file, (room) => ('latency' in room ? room.latency : 3))
    await fleet.apply(version(2, file))
    const scenes = {
      errors: { errorRate: 1 },
      slow: { lagMs: 900 },
      unmet: { latency: 900 },
      'no-metric': { latency: undefined },
    }
    for (const [kind, fault] of Object.entries(scenes)) {
      Object.assign(rooms[2], fault)
      await fleet.pass(50_000)
      expect(await views(fleet)).toEqual(everywhere(kind))
      Object.assign(rooms[2], { errorRate: 0, lagMs: 0, latency: 3 })
      await fleet.pass(25_000)
    }
    expect(await views(fleet)).toEqual({ ...everywhere(undefined), ps: 'joined' })
  })

  test.each([
    ['rejected', (room) => room, { refusedBy: ['room-2'] }],
    ['failed', (room) => Object.assign(room, { onValue: (n) => n === 2 && Promise.reject(new Error('no')) })],
    ['behind', (room) => Object.assign(room, { onValue: (n) => n === 2 && new Promise(() => {}) })],
  ])('that is %s', async (kind, prepare, more = {}) => {
    const keepers = []
    const { fleet, rooms } = await measured(
      '{}',
      () => 3,
      (keeper) => void keepers.push(keeper),
    )
    prepare(rooms[2])
    await fleet.apply({ ...version(2, '{}', more), 'push/room/extra.json': '[1]' }, { now: true })
    await fleet.apply({ ...version(2, LONG, more), 'push/room/extra.json': '[1]' })
    for (const keeper of keepers) void keeper.config('push/room/extra')
    await fleet.pass(1_000)
    await fleet.apply({ ...version(2, LONG, more), 'push/room/extra.json': '[2]' })
    await fleet.pass(30_000)
    expect(await views(fleet)).toEqual(everywhere(kind))
  })

  test.each([
    ['blocked', ({ room }) => room(2).service.hang()],
    ['unknown', ({ hostOf }) => hostOf(2).cutOff(600_000)],
  ])('that an agent runs, and that is %s', async (kind, harm) => {
    const file = roleFile('v1').replace('1s', '1h')
    const scene = await open(file)
    await scene.fleet.apply(version(2, file))
    await scene.reach('v1:2 v1:1 v1:1')
    harm(scene)
    await scene.fleet.pass(60_000)
    expect(await views(scene.fleet)).toEqual(everywhere(kind))
  })
})

describe('the first suspect', () => {
  test.each([
    ['leaves', (cache) => cache.keeper.leave(), 'cache-0 left'],
    ['is killed', (cache) => cache.kill(), 'cache-0 lost its connection'],
  ])('is a discovered role that %s, and no undo is offered', async (_, harm, reason) => {
    const { fleet, rooms } = await measured(
      '{}',
      () => 3,
      (keeper) => keeper.discover('push/cache'),
    )
    const files = (n) => ({ ...version(n, '{}'), 'push/cache.json': '{"n": 1}', 'push/other.json': '{"n": 1}' })
    await fleet.apply(files(1))
    const [[cache], [other]] = [fleet.add(1, 'cache'), fleet.add(1, 'other')]
    cache.onJoin = (keeper) => {
      cache.keeper = keeper
      keeper.run({ start() {} })
    }
    await fleet.join([cache, other])
    const { revision } = await fleet.apply(files(2))
    await fleet.pass(5_000)
    void harm(cache)
    other.kill()
    await fleet.pass(2_000)
    rooms[0].errorRate = 1
    await fleet.pass(20_000)
    const problem = (await listOf(fleet)).find(({ kind }) => kind === 'errors')
    expect(problem.suspects.slice(0, 2)).toMatchObject([
      { action: 'failure', name: 'push/cache', reason },
      { revision },
    ])
    expect(problem.undo).toBe('')
  })
})

test('a token in use is a warning before it ends, and the cause after that', async () => {
  const access = '[{ who: "token:ops", may: [all] }, { who: "token:rooms", may: [join], as: push/room }]'
  const fleet = await openScene(version(1, '{}'))
  await fleet.ask('access', 'CreateToken', { name: 'ops', hash: tokenHash('ops') })
  await fleet.ask('access', 'CreateToken', { name: 'rooms', hash: tokenHash('rooms'), ttlMs: 120_000 })
  fleet.operator.token = 'ops'
  await fleet.apply({ ...version(2, '{}'), '_keeper/access.yaml': access })
  await fleet.join(fleet.add(2).map((room) => Object.assign(room, { token: 'rooms' })))
  await fleet.pass(10_000)
  expect(await listOf(fleet)).toMatchObject([{ kind: 'token', role: 'push/room', count: 2 }])
  await fleet.pass(160_000)
  const reason = expect.stringMatching(/token rooms ended at/)
  expect(await listOf(fleet)).toMatchObject([{ kind: 'refused', role: 'push/room', count: 2, reason, suspects: [] }])
  for (const room of fleet.rooms) {
    room.kill()
    room.token = 'ops'
  }
  await fleet.join(fleet.rooms)
  await fleet.pass(10_000)
  expect(await listOf(fleet)).toEqual([])
})

test('a process that takes the name of a connected one has a warning, and is no problem', async () => {
  const fleet = await openScene(version(1, '{}'))
  await fleet.join(fleet.add(1))
  fleet.rooms.length = 0
  await fleet.join(fleet.add(1))
  await fleet.pass(10_000)
  expect(await kindsOf(fleet)).toEqual([])
  const [{ processes }] = await fleet.ask('operations', 'List', {})
  expect(processes).toMatchObject([
    { status: { level: 'fine', warnings: [expect.stringMatching(/took its name from pid/)] } },
  ])
})

test('a deadlocked standby is offered no slot, so the vacancy is a problem', async () => {
  const fleet = await openScene(version(1, 'slots: 1'))
  const rooms = fleet.add(2)
  for (const room of rooms)
    room.onJoin = (keeper) => {
      room.keeper = keeper
      keeper.health(() => room !== rooms[0] || new Promise(() => {}))
      keeper.run({ start() {} })
    }
  for (const room of rooms) await fleet.join([room])
  await fleet.until('the handover', () => fleet.record('slot', 'push/room/0')?.instance === 'room-1')
  const { epoch } = fleet.record('slot', 'push/room/0')
  void rooms[1].keeper.leave()
  await fleet.pass(20_000)
  expect(fleet.record('slot', 'push/room/0').epoch).toBe(epoch)
  expect(await kindsOf(fleet)).toEqual(['unhealthy', 'slot-vacant'])
})

test('a problem says whose reason it shows, offers no undo of a first publish, and no log without an agent', async () => {
  const fleet = await openScene({ 'other/app.json': '{}' })
  await fleet.apply({ 'other/app.json': '{}', ...version(1, '{}') })
  const rooms = fleet.add(2)
  for (const room of rooms) room.onJoin = (keeper) => keeper.health(() => new Error(`${room.name} is ill`))
  await fleet.join(rooms)
  await fleet.pass(25_000)
  const [problem] = await listOf(fleet)
  expect(problem).toMatchObject({ kind: 'unhealthy', count: 2, suspects: [{ action: 'apply' }], undo: '' })
  expect(problem.detail).toMatch(/For (room-\d): “the health function failed: \1 is ill”/)
  expect(problem.command).toEqual(['keeper', 'profile', expect.any(String), '--stack'])
  expect(problem.advice).not.toContain('restartAfter')
})
