import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { outcomeOf } from './outcome.js'

const healthy = { state: 'healthy', reason: '', sinceMs: 0 }
const recorded = (process = {}) => ({
  kind: 'recorded',
  process,
  nowMs: 105_000,
  ledSinceMs: 0,
  reachedMs: 100_000,
  appliedMs: 104_000,
})
const watched = (more = {}) => ({ kind: 'watched', exits: 0, unhealthyMs: 0, unappliedMs: 0, startMs: 60_000, ...more })

test.each([
  ['crashing', 101_000, 'broken', 'exit code 3'],
  ['crashing', 50_000, 'coming', 'it has the change, and has not stayed up long enough yet: exit code 3'],
  ['hung', undefined, 'coming', 'it hangs, and takes the change only by a restart: exit code 3'],
])('a %s process that runs, and fails since %s, is %s', (cause, failingSinceWallMs, is, reason) => {
  const run = { state: 'running', restarts: 2, exits: [{ ageMs: 500 }], sinceWallMs: 104_000, failingSinceWallMs }
  const health = { state: 'unhealthy', cause, reason: 'exit code 3' }
  const evidence = recorded({ placement: { wallMs: 0 }, run })
  expect(outcomeOf({ health, expected: [] }, { arrival: 'applied', evidence })).toMatchObject({ is, reason })
})

test.each([
  ['healthy', 'applied', {}, 'settled'],
  ['healthy', 'due', {}, 'unacknowledged'],
  ['healthy', 'awaits-restart', {}, 'coming'],
  ['healthy', 'applied', { keys: { isPending: true } }, 'coming'],
  ['healthy', 'applied', { keys: { fault: 'no such port' } }, 'refused'],
  ['healthy', 'old-program', { keys: { fault: 'of an older file' } }, 'coming'],
  ['starting', 'applied', {}, 'coming'],
  ['stopped', 'applied', {}, 'skipped'],
])('a rollout and a wait agree that a %s process whose change is %s, with %o, is %s', (state, arrival, more, is) => {
  const status = { health: { ...healthy, state }, expected: [] }
  for (const evidence of [watched(), recorded()]) expect(outcomeOf(status, { arrival, evidence, ...more }).is).toBe(is)
})

const latency = (values, more = {}) => ({
  metric: 'latency_ms',
  below: 200,
  absentMs: 0,
  values: values.map((max) => ({ min: Math.abs(max), max: Math.abs(max), isSinceChange: max > 0 })),
  ...more,
})
const before = (max) => new Map([['latency_ms', { min: max, max }]])
const gone = { absentMs: limits.metricMissingMs + 1 }

// A negative value is from before the change.
test.each([
  ['good values from before the change prove nothing', latency([-3, -3]), before(3), 'unproven'],
  ['one good value since proves it', latency([-7_000, -7_000, 3]), before(7_000), 'settled'],
  ['one bad value may be one slow request', latency([-3, 7_000]), before(3), 'unproven'],
  ['two bad values fail', latency([-3, 7_000, 7_000]), before(3), 'broken'],
  ['a miss from before is not the fault of the change', latency([300, 320]), before(250), 'settled'],
  ['unless it is more than twice as bad', latency([7_000, 7_000]), before(250), 'broken'],
  ['a wait has no values from before, so every miss counts', latency([300, 320]), undefined, 'broken'],
  ['a metric that the change ended fails', latency([], gone), before(3), 'broken'],
  ['a metric that never came proves nothing', latency([], gone), new Map(), 'unproven'],
])('with `expect`, %s', (_, metric, baseline, is) => {
  const change = { arrival: 'applied', evidence: watched(), baseline }
  expect(outcomeOf({ health: healthy, expected: [metric] }, change).is).toBe(is)
})

test('a histogram without observations is named, and holds up no single process', () => {
  const status = { health: healthy, expected: [latency([-3], { isReportedSinceChange: true })] }
  expect(outcomeOf(status, { arrival: 'applied', evidence: watched() })).toMatchObject({
    is: 'settled',
    idle: ['latency_ms'],
  })
})

test.each([
  ['running', 'coming'],
  ['backoff', 'broken'],
])('without a change, a process that has crashed and is %s is %s', (state, is) => {
  const run = { state, restarts: 2, exits: [{ ageMs: 500 }], sinceWallMs: 104_000 }
  const health = { state: 'unhealthy', cause: 'crashing', reason: 'exit code 3' }
  const evidence = { ...recorded({ placement: { wallMs: 0 }, run }), reachedMs: 0 }
  expect(outcomeOf({ health, expected: [] }, { arrival: 'applied', evidence }).is).toBe(is)
})
