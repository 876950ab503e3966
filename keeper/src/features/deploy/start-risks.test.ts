import { describe, expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { hang, live, MINUTE, world } from './testing/plan-world.js'

describe('a drained process whose role has refused a config', () => {
  const other = 'push/room/room-1'
  const handed = { hasLastRunFor: () => true }
  const stop = ({ names }) => (names[0].stopped = { author: 'li', reason: '' })
  const started =
    (...some) =>
    ({ names }) => {
      for (const at of some) names[at].run.sinceWallMs = MINUTE
    }
  const crashingFor = (ms) => (all) => {
    fallenBack(all)
    Object.assign(all.names[0].run, { state: 'backoff', failingSinceWallMs: all.fleet.nowMs - ms })
  }
  const fallenBack = ({ fleet: { nowMs }, names }) => {
    const exits = [nowMs - 2_000, nowMs - 1_000].map((wallMs) => ({ wallMs, reason: 'exit 1' }))
    Object.assign(names[0].run, { restarts: 2, exits, sinceWallMs: nowMs })
  }

  test.each([
    ['stays, though another one is healthy', {}, undefined],
    ['leaves if another has served with the value', { appliedBy: [other] }, 'h2'],
    ['stays if that one is unhealthy', { appliedBy: [other] }, undefined, ({ names }) => hang(names[1])],
    ['stays if it has refused at a start what that one got as a push', { appliedBy: [other] }, undefined, started(0)],
    [
      'stays if that one has only just come up',
      { appliedBy: [other] },
      undefined,
      ({ names, fleet }) => (names[1].run.sinceWallMs = fleet.nowMs),
    ],
    [
      'stays if another has refused at a start what it got as a push',
      { appliedBy: ['push/room/room-0'] },
      undefined,
      started(1),
    ],
    ['leaves if that one has started with it too', { appliedBy: [other] }, 'h2', started(0, 1)],
    ['stays while its fallback still counts as a crash loop', {}, undefined, fallenBack],
    ['stays between the exits of its fallback', {}, undefined, crashingFor(2_000)],
    ['leaves if it keeps crashing', {}, 'h2', crashingFor(MINUTE)],
    ['leaves if the keepers hand its value over', handed, 'h2'],
    ['stays if no start has shown that a former secret still works', { ...handed, hasFormerSecrets: true }, undefined],
    ['leaves if its start has', { ...handed, hasFormerSecrets: true }, 'h2', started(0)],
    ['goes to the host whose overlays fit', { hasLastRunFor: ({ zone }) => zone === 'b' }, 'h1'],
    ['stays if its SDK would not take the value', { ...handed, takesLastRun: false }, undefined],
    ['stays if no agent would take it', { ...handed, reader: 'agent' }, undefined],
    ['stays if its next process has another version', handed, undefined, ({ update }) => update()],
    ['leaves if it is unhealthy', {}, 'h2', ({ names }) => hang(names[0])],
    ['leaves if it is stopped', {}, 'h2', stop],
  ])('%s', (_, value, movesTo, change = () => {}) => {
    const all = world('abc', { count: 2, away: 2 })
    const { fleet, names, hosts, step } = all
    const refused = { config: 'push/room', reader: 'process', takesLastRun: true, appliedBy: [] }
    const refusedValuesOf = () => [
      { ...refused, sinceWallMs: 1, isFor: () => true, hasLastRunFor: () => false, ...value },
    ]
    fleet.startValues = { refusedValuesOf, untriedValuesOf: () => [] }
    for (const name of names) name.live = live
    change(all)
    hosts.get('h0').drained = {}
    step()
    expect(names[0].placement.movesTo).toBe(movesTo)
  })
})

describe('a drained process with a value that only its own host could go back from', () => {
  function drained() {
    const all = world('abc', { count: 2 })
    const { fleet, names, hosts } = all
    const value = { config: 'push/room', sinceWallMs: MINUTE, isFor: () => true }
    fleet.abilities = new Map([['h0', { features: ['last-run'], data: [] }]])
    fleet.startValues = { refusedValuesOf: () => [], untriedValuesOf: () => [value] }
    for (const name of names) name.live = live
    hosts.get('h0').drained = {}
    const comeUp = (name) => {
      all.obey(name)
      name.run.sinceWallMs = fleet.nowMs
    }
    return { ...all, value, comeUp }
  }
  const peerStarted = ({ names }) => (names[1].run.sinceWallMs = 2 * MINUTE)
  const both = (first, second) => (all) => [first(all), second(all)]

  test('restarts there once, and leaves when it has stayed up', () => {
    const { fleet, names, step, comeUp } = drained()
    step()
    expect(names[0].placement).toMatchObject({ host: 'h0', why: expect.stringContaining('has tried push/room') })
    expect([names[0].placement.leaving, step()]).toEqual([undefined, []])
    comeUp(names[0])
    expect(step()).toEqual([])
    fleet.nowMs += limits.testStartSettleMs
    step()
    expect(names[0].placement).toMatchObject({ leaving: true, isTestStart: undefined })
  })

  test('restarts there again if it has come up with earlier values, and doubts the cause', () => {
    const { fleet, names, step, comeUp } = drained()
    step()
    comeUp(names[0])
    Object.assign(names[0].run, { restarts: 1, restartFor: 'push/room is read at the start' })
    fleet.nowMs += limits.testStartSettleMs
    expect([step(), names[0].placement.leaving]).toEqual([[0], undefined])
  })

  test.each([
    ['a further secret', true, { isLost: true }],
    ['a value that changes often', undefined, { isLost: false }],
    ['a running rollout', undefined, { isLost: true, sinceWallMs: Number.POSITIVE_INFINITY }],
  ])('after %s, `isTestStart` is %s once more', (_, isTestStart, more) => {
    const { fleet, names, value, step, comeUp } = drained()
    step()
    comeUp(names[0])
    fleet.nowMs += limits.testStartSettleMs
    Object.assign(value, { sinceWallMs: fleet.nowMs }, more)
    expect([step(), names[0].placement.isTestStart]).toEqual([[0], isTestStart])
  })

  test.each([
    ['`keeper restart`', ({ names }) => (names[0].placement.restart = 'by li')],
    ['another secret', ({ value }) => (value.isLostFallback = false)],
  ])('waits after a test start that has needed a lost value, until %s', (_, change) => {
    const all = drained()
    const { fleet, names, value, step, comeUp } = all
    step()
    comeUp(names[0])
    for (const sinceWallMs of [fleet.nowMs + 1, Number.POSITIVE_INFINITY, fleet.nowMs + 2]) {
      fleet.nowMs += 10 * MINUTE
      Object.assign(value, { sinceWallMs, isLost: true, isLostFallback: true })
      expect(step()).toEqual([])
    }
    change(all)
    expect(step()).toEqual([0])
    expect(names[0].placement).toMatchObject({ host: 'h0', isTestStart: true, restart: undefined })
  })

  test('has that time again after a later crash', () => {
    const { fleet, names, value, step, comeUp } = drained()
    step()
    comeUp(names[0])
    Object.assign(value, { sinceWallMs: fleet.nowMs + 1, isLost: true, isLostFallback: true })
    fleet.nowMs += 60 * MINUTE
    const { sinceWallMs: lastUpAtMs } = names[0].run
    Object.assign(names[0].run, { state: 'backoff', restarts: 1, sinceWallMs: fleet.nowMs, lastUpAtMs })
    value.isLostFallback = false
    expect(step()).toEqual([])
  })

  test('restarts there if it has just crashed', () => {
    const { fleet, names, step } = drained()
    Object.assign(names[0].run, { state: 'backoff', restarts: 1, sinceWallMs: fleet.nowMs, lastUpAtMs: 1 })
    Object.assign(names[0], { live: undefined, ended: live })
    expect([step(), names[0].placement.isTestStart]).toEqual([[0], true])
  })

  test('counts only the start that the snapshot knows after a restore', () => {
    const { fleet, names, value, step } = drained()
    fleet.startValues.untriedValuesOf = (_, upAtMs) => (upAtMs < value.sinceWallMs ? [value] : [])
    for (const name of names) {
      name.run.sinceWallMs = 2 * MINUTE
      Object.assign(name.placement, { isAdopted: true, lastUpAtMs: 1 })
    }
    expect([step(), names[0].placement.isTestStart]).toEqual([[0], true])
  })

  test('has time for the exits of its fallback, and leaves if it never comes up', () => {
    const { fleet, role, names, step, obey } = drained()
    step()
    obey(names[0])
    names[0].run.state = 'failed'
    fleet.nowMs += limits.testStartTries * role.startMs
    expect(step()).toEqual([])
    fleet.nowMs += role.startMs
    step()
    expect(names[0].placement.leaving).toBe(true)
  })

  test.each([
    ['another one has started with it', true, peerStarted],
    ['that one stands by', undefined, both(peerStarted, ({ names }) => (names[1].life = { state: 'standby' }))],
    ['that one has another overlay', undefined, both(peerStarted, ({ value }) => (value.isFor = () => false))],
    ['it is unhealthy', true, ({ names }) => hang(names[0])],
    ['it is stopped', true, ({ names }) => (names[0].stopped = { author: 'li', reason: '' })],
    ['its agent is older', true, ({ fleet }) => fleet.abilities.clear()],
    ['it gets another program', true, ({ update }) => update()],
  ])('if %s, `leaving` is %s', (_, leaving, change) => {
    const all = drained()
    change(all)
    expect(all.step()).toContain(0)
    expect(all.names[0].placement.leaving).toBe(leaving)
  })

  test('waits for another one that has only just come up with it, and then leaves', () => {
    const { fleet, names, step, comeUp } = drained()
    comeUp(names[1])
    expect(step()).toEqual([])
    fleet.nowMs += limits.testStartSettleMs
    expect([step(), names[0].placement.leaving]).toEqual([[0], true])
  })

  test('is still spread by one restart', () => {
    const { fleet, role, names, hosts, step, comeUp } = drained()
    hosts.get('h0').drained = undefined
    role.isApartStated = true
    names[1].placement.host = 'h0'
    names[0].placement.restart = 'by li'
    step()
    expect(names[0].placement.isTestStart).toBe(true)
    comeUp(names[0])
    fleet.nowMs += limits.testStartSettleMs
    step()
    expect(names[0].placement).toMatchObject({ leaving: true, restart: undefined })
  })
})
