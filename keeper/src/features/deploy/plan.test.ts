import { describe, expect, test } from 'vitest'
import { healthIn, isUp } from './fleet.js'
import { brakeOf, changedHosts } from './hosts.js'
import { plan } from './plan.js'
import { hang, live, MINUTE, world } from './testing/plan-world.js'

describe('placing', () => {
  test('processes are apart by zone, then by host', () => {
    expect(world('aab', { count: 4 }).places()).toEqual(['h0', 'h2', 'h1', 'h2'])
  })

  test('a name that lives without an agent is placed on its machine', () => {
    const { names, step, places } = world('aaa', { count: 1 })
    names[0] = { path: names[0].path, holder: { machine: 'm2' } }
    step()
    expect(places()).toEqual(['h2'])
  })

  test('a large role is placed a hundred at a time', () => {
    const { names, step } = world('ab', { count: 250 })
    for (const name of names) name.placement = undefined
    expect([step(), step(), step()].map(({ length }) => length)).toEqual([100, 100, 50])
  })

  test('a smaller count stops the last names, and a removed deploy stops none', () => {
    const { fleet, role, settle, step, places } = world('a', { count: 3 })
    role.count = 1
    settle()
    expect(places()).toEqual(['h0', undefined, undefined])
    fleet.roles.clear()
    expect(step()).toEqual([])
  })

  test('the last host keeps its processes when it is drained', () => {
    const { fleet, hosts, step } = world('a', { count: 1 })
    hosts.get('h0').drained = {}
    expect(step()).toEqual([])
    expect(plan(fleet).waits.get('push/room/room-0').why).toContain('cannot leave h0')
  })
})

describe('the budget', () => {
  test('counts a name as missing until its agent has reported after a restore', () => {
    const { fleet, names, step } = world('abc', { count: 3 })
    fleet.storeEpoch = 2
    for (const name of names.slice(1)) name.placement = { ...name.placement, storeEpoch: 2, restart: 'by li' }
    expect(step()).toEqual([])
    names[0].placement = { ...names[0].placement, storeEpoch: 2 }
    expect(step()).toEqual([1])
  })

  test.each([1, 7, 11, 29])('a drained host and a new program never take more than away (stride %i)', (stride) => {
    const { fleet, names, hosts, step, obey, update, places } = world('aabb', { count: 30, away: 3 })
    update()
    hosts.get('h3').drained = {}
    expect(step().map((at) => places()[at])).toEqual(['h3', 'h3', 'h3'])
    for (let turn = 0; turn < 600; turn++) {
      obey(names[(turn * stride) % 30])
      step()
      expect(names.filter((name) => !isUp(name, healthIn(fleet, name))).length).toBeLessThanOrEqual(3)
    }
    expect(places()).not.toContain('h3')
    expect(names.map(({ placement }) => placement.revision)).toEqual(Array(30).fill(2))
  })

  test('unhealthy processes restart beyond it, and those that only reconnect do not', () => {
    const { names, step, update } = world('a', { count: 5 })
    for (const at of [1, 2]) names[at].run.state = 'backoff'
    for (const at of [3, 4]) Object.assign(names[at], { live, life: { state: 'active', away: true } })
    update()
    expect(step()).toEqual([1, 2])
  })

  test('unhealthy processes that still run go first, and only away at a time', () => {
    const { fleet, names, step, obey, update } = world('a', { count: 5, away: 1 })
    for (const at of [2, 4]) hang(names[at])
    const cure = (at) => obey(Object.assign(names[at], { live: undefined, life: undefined }))
    update()
    expect([step(), step()]).toEqual([[2], []])
    expect(plan(fleet).waits.get('push/room/room-4')).toMatchObject({ isBlocked: false })
    cure(2)
    expect(step()).toEqual([4])
    cure(4)
    expect(step()).toEqual([0])
  })

  test('a wait names the process that will not come back by itself', () => {
    const { fleet, names, update } = world('a', { count: 3 })
    names[2].stopped = { author: 'ops', reason: 'it leaks' }
    update()
    expect(plan(fleet).waits.get('push/room/room-0')).toMatchObject({
      cause: 'waits for room-2 to be up (away: 1); room-2 is stopped by ops: it leaks · keeper start room-2',
      isBlocked: true,
    })
  })

  test('changed files restart processes within away, and none while their rollout is paused', () => {
    const { role, names, step } = world('a', { count: 5, away: 2, isRolloutPaused: true })
    for (const { run } of names) run.restartFor = 'r9 changes app.json'
    expect(step()).toEqual([])
    role.isRolloutPaused = false
    expect([step(), step()]).toEqual([[0, 1], []])
  })

  test('the files of a restored snapshot restart no process until control is resumed', () => {
    const { fleet, names, step } = world('a', { count: 1 })
    const { generation } = names[0].placement
    names[0].placement.claimedWallMs = fleet.nowMs - 5_000
    names[0].run.restartFor = 'r9 changes redis.conf'
    step()
    fleet.restore = {}
    expect([step(), names[0].placement]).toMatchObject([[], { generation, isRestartHeld: true }])
    fleet.restore = undefined
    expect([step(), names[0].placement.generation > generation]).toEqual([[0], true])
  })

  test('a changed config ends a long backoff', () => {
    const { role, names, step } = world('a', { count: 2 })
    Object.assign(names[1].run, {
      state: 'backoff',
      restarts: 7,
      exits: [1, 2].map((wallMs) => ({ wallMs, reason: '' })),
    })
    expect(step()).toEqual([])
    role.isChangedSince = () => true
    expect([step(), step()]).toEqual([[1], []])
  })

  test.each([
    ['is off by default', undefined, 5, [1], []],
    ['waits for its time', 61 * MINUTE, 5, [1], []],
    ['restarts away at a time', MINUTE, 5, [1, 3], [1]],
    ['restarts none while most are unhealthy', MINUTE, 5, [0, 1, 3], []],
    ['restarts one of two that are both unhealthy', MINUTE, 2, [0, 1], [0]],
  ])('restartAfter %s', (_, restartAfterMs, count, hung, restarted) => {
    const { names, step } = world('a', { count, restartAfterMs })
    for (const at of hung) hang(names[at])
    expect([step(), step()]).toEqual([restarted, []])
  })

  test.each([
    ['keeps the sickness that the last restart has not cured', 1_000, 5],
    ['forgets a sickness after which the process was well', 10 * MINUTE, undefined],
  ])('restartAfter %s', (_, wellMs, unhealthySinceMs) => {
    const { names, step } = world('a', { count: 3, restartAfterMs: MINUTE })
    hang(names[0], wellMs).placement.unhealthySinceMs = 5
    expect([step(), names[0].placement.unhealthySinceMs]).toEqual([[0], unhealthySinceMs])
  })

  test('restartAfter does not restart the first of a role that fails together', () => {
    const { fleet, names, step } = world('a', { count: 3, restartAfterMs: 1_000 })
    hang(names[0], fleet.nowMs - 3_000)
    expect(step()).toEqual([])
    hang(names[0])
    for (const { run } of names.slice(1)) run.hasJoined = true
    expect(step()).toEqual([])
  })

  test('a holder of a slot restarts only when a restarted standby can take the slot', () => {
    const { names, step, obey, update } = world('a', { count: 3, away: 3, hasSlots: true })
    for (const at of [0, 1]) names[at].life = { state: 'active', epoch: 1 }
    update()
    expect([step(), step()]).toEqual([[2], []])
    obey(names[2])
    expect([step(), step()]).toEqual([[0], []])
  })

  test('nothing restarts while control is paused', () => {
    const { fleet, step, update } = world('a', { count: 1 })
    fleet.isPaused = true
    update()
    expect(step()).toEqual([])
  })
})

describe('silent hosts', () => {
  test('a host without its agent is not silent while one of its processes answers', () => {
    const { fleet, names } = world('aa', { count: 2 })
    names[0].holder = { state: 'ready' }
    expect([...changedHosts(fleet).values()].map(({ state }) => state)).toEqual(['no agent', 'silent'])
  })

  test('one process of four is replaced after hostLost, but not by a leader that has just begun', () => {
    const { fleet, step, settle, silence, places } = world('aaaa', { count: 4 })
    silence('h3', 9)
    expect(step()).toEqual([])
    silence('h3', 10)
    expect(brakeOf(fleet).reason).toBeUndefined()
    expect(plan(fleet, 1_000).steps.size).toBe(0)
    settle()
    expect(places()).toEqual(['h0', 'h1', 'h2', 'h0'])
  })

  test.each([
    [14, [20, 20, 19], true],
    [15, [20, 20, 19], false],
    [14, [20, 20, 18], false],
    [3, [20, 20], false],
  ])('of %i hosts, silences of %j minutes set the brake: %s', (count, minutes, isOn) => {
    const { fleet, silence } = world('a'.repeat(count), { count })
    for (const [at, age] of minutes.entries()) silence(`h${at}`, age)
    expect(brakeOf(fleet).reason !== undefined).toBe(isOn)
  })

  test('silent hosts without processes do not set the brake', () => {
    const { fleet, silence } = world('aaaaa', { count: 2 })
    for (const name of ['h1', 'h2', 'h3', 'h4']) silence(name, 20)
    expect(brakeOf(fleet).reason).toBeUndefined()
  })

  test('the brake replaces nothing, stays off after resume, and ends when fewer are silent', () => {
    const { fleet, hosts, step, silence } = world('aaaaa', { count: 5 })
    for (const name of ['h0', 'h1', 'h2']) silence(name, 20).braked = true
    expect(brakeOf(fleet).reason).toBeUndefined()
    fleet.brake = {}
    expect([brakeOf(fleet).reason, step()]).toEqual(['3 of 5 hosts are silent', []])
    hosts.get('h0').state = 'up'
    expect(brakeOf(fleet).reason).toBeUndefined()
  })
})

test('a job runs once at its time, and skips the firings during its run', () => {
  const { fleet, names, step, obey } = world('a', { count: 1, schedule: { cron: '30 * * * *', timeZone: 'UTC' } })
  const isDueAfter = (minutes) => {
    fleet.nowMs += minutes * MINUTE
    step()
    return names[0].placement.job.isDue
  }
  expect([isDueAfter(29), isDueAfter(1)]).toEqual([false, true])
  obey(names[0])
  expect(isDueAfter(70)).toBe(true)
  names[0].run.state = 'done'
  expect([isDueAfter(0), isDueAfter(49), isDueAfter(1)]).toEqual([false, false, true])
})

describe('the access file', () => {
  const bar = (fleet, ...hosts: string[]) => {
    fleet.rightsOf = (host) => ({ mayRun: () => !hosts.includes(host), bars: () => hosts.includes(host) })
  }

  test.each([
    ['whatever `away` says', () => {}],
    ['while its agent is away', ({ silence }) => silence('h0', 0)],
    ['while control is paused', ({ fleet }) => Object.assign(fleet, { isPaused: true })],
  ])('takes all names of a role off a host at once, %s', (_when, prepare) => {
    const all = world('ab', { count: 4 })
    prepare(all)
    bar(all.fleet, 'h0')
    all.step()
    expect(all.places()).toEqual(['', 'h1', '', 'h1'])
    all.fleet.isPaused = false
    all.settle()
    expect(all.places()).toEqual(['h1', 'h1', 'h1', 'h1'])
  })

  test('is the reason of a name without a host', () => {
    const { fleet, names, settle } = world('a', { count: 1 })
    bar(fleet, 'h0')
    settle()
    expect(plan(fleet).waits.get(names[0].path).why).toMatch(/^the access file lets no host run it/)
    expect(healthIn(fleet, names[0]).reason).toMatch(/^the access file lets no host run it/)
  })

  test('keeps a name with data waiting, and a claim of a barred host draws no name', () => {
    const release = { program: { command: ['db'], data: true }, revision: 1 }
    const { fleet, names, settle, places } = world('ab', { count: 2, releaseFor: () => release })
    const ability = { features: ['data'], users: ['app'], defaultUser: 'app', data: [] }
    fleet.abilities = new Map([
      ['h0', { ...ability, data: names.map(({ path }) => path) }],
      ['h1', ability],
    ])
    names[0].pin = { host: 'h0' }
    bar(fleet, 'h0')
    settle()
    expect(places()).toEqual(['', 'h1'])
    expect(plan(fleet).waits.get(names[0].path).why).toMatch(/^its data is on h0, which may not run push\/room/)
  })
})

test('a name avoids a host whose user is bound to other roles', () => {
  const release = { program: { command: ['one'], user: 'pay' }, revision: 1 }
  const { fleet, names, settle, places } = world('ab', { count: 2, releaseFor: () => release })
  const bound = (roles: string[]) => ({
    features: [],
    users: ['pay'],
    folders: ['/srv'],
    bindings: [{ kind: 'user', name: 'pay', roles }],
  })
  fleet.abilities = new Map([
    ['h0', bound(['billing/'])],
    ['h1', bound(['push/'])],
  ])
  const passed = { wallMs: fleet.nowMs, result: { taken: [] } }
  fleet.preflights = { get: () => passed }
  for (const name of names) name.placement = undefined
  settle()
  expect(places()).toEqual(['h1', 'h1'])
})
