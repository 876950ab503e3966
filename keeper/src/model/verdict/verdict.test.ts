import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { metricsOf, witnessOf } from './outcome.js'
import { verdictOf } from './verdict.js'

const times = { errors: [], watchMs: 10_000, startMs: 60_000 }
const well = {
  process: {},
  host: 'h1',
  health: { state: 'healthy', reason: '' },
  arrival: 'applied',
  presence: 'here',
  isReached: true,
  isConcerned: true,
  wasSent: true,
  exits: 0,
  lapses: 0,
  lastTrouble: '',
  changedMs: 30_000,
  wellMs: 30_000,
  provenMs: 29_000,
  provenAgoMs: 1_000,
  expected: [],
  baseline: new Map(),
}
const ill = {
  health: { state: 'unhealthy', cause: 'probe', reason: 'ill' },
  troubledMs: 20_000,
  wellMs: 0,
  provenMs: 0,
}
const old = { isReached: false, arrival: 'not-reached', wasSent: false }
const miss = { min: 300, max: 300, isSinceChange: true }
const kinds = {
  well: {},
  young: { wellMs: 2_000, provenMs: 0 },
  unheard: { provenAgoMs: 25_000, provenMs: 5_000 },
  ill,
  sick: { ...ill, wasSick: true },
  unrecovered: { ...ill, isUnrecovered: true },
  'sick-reload': { ...ill, wasSick: true, delivery: { refusal: 'failed on it', hasFailed: true } },
  reload: { delivery: { refusal: 'failed on it', hasFailed: true } },
  refuses: { delivery: { refusal: 'refused it' } },
  unlisted: { harm: { kind: 'unlisted', reason: 'no port' }, troubledMs: 20_000 },
  stalled: { harm: { kind: 'slow', reason: '' }, troubledMs: 20_000 },
  crashed: { ...ill, presence: 'crashed' },
  once: { exits: 1, lastTrouble: 'exit code 1', wellMs: 2_000, provenMs: 0 },
  silent: { ...ill, presence: 'silent' },
  left: { presence: 'left', final: { identity: { labels: {} } } },
  unused: { expected: [{ metric: 'latency_ms', below: 200, absentMs: 0, values: [], isReportedSinceChange: true }] },
  'missed-before': {
    hasMissedBefore: true,
    expected: [{ metric: 'latency_ms', below: 200, absentMs: 0, values: [miss, miss] }],
  },
  'standby-once': { isStandby: true, exits: 1, wellMs: 2_000 },
  standby: { isStandby: true },
  stopped: { presence: 'idle' },
  job: { presence: 'idle', process: { placement: { job: {} } } },
  crowd: { count: 100 },
  far: { host: 'h2' },
  'far-silent': { ...ill, presence: 'silent', host: 'h2' },
  old,
  'old-sick': { ...old, ...ill, wasSick: true },
  'old-ill': { ...old, ...ill },
  'old-unheard': { ...old, provenAgoMs: 25_000 },
  'old-silent': { ...old, ...ill, presence: 'silent' },
}

test.each([
  [1, 'well old', 'good proven'],
  [1, 'well sick sick-reload old', 'good proven'],
  [1, 'well old-unheard', 'pending watching'],
  [undefined, 'silent silent sick', 'inconclusive vanished'],
  [undefined, 'standby standby', 'inconclusive no-evidence'],
  [undefined, 'stopped stopped', 'inconclusive no-evidence'],
  [undefined, 'stopped well', 'good proven'],
  [undefined, 'job', 'good untried'],
  [undefined, 'ill ill crowd', 'inconclusive lone-failure'],
  [1, 'unused old', 'inconclusive no-evidence'],
  [1, 'missed-before old', 'good proven'],
  [2, 'well standby-once', 'pending watching'],
  [2, 'well young', 'pending watching'],
  [1, 'unheard', 'pending watching'],
  [2, 'well stalled', 'pending arriving'],
  [1, 'ill well well well well old', 'bad failed'],
  [2, 'ill well well well well old', 'inconclusive lone-failure'],
  [2, 'ill ill well well well well', 'bad failed'],
  [2, 'unrecovered well well', 'inconclusive lone-failure'],
  [2, 'unrecovered ill well', 'bad failed'],
  [1, 'reload old', 'bad failed'],
  [2, 'reload well well well well', 'inconclusive lone-failure'],
  [2, 'refuses well well well well', 'bad refused'],
  [2, 'unlisted well well well well', 'bad harm'],
  [1, 'crashed old', 'bad failed'],
  [2, 'well once', 'pending watching'],
  [2, 'well once once', 'bad failed'],
  [1, 'ill old-ill old-ill', 'inconclusive common-failure'],
  [1, 'ill old-ill old', 'bad failed'],
  [1, 'ill old-unheard old-unheard', 'inconclusive lone-failure'],
  [1, 'sick old old', 'pending next-canary'],
  [1, 'sick old', 'inconclusive no-evidence'],
  [1, 'silent old old', 'pending next-canary'],
  [1, 'left old old', 'pending next-canary'],
  [2, 'left left old', 'inconclusive no-evidence'],
  [2, 'left left well', 'good proven'],
  [2, 'silent silent old', 'bad vanished'],
  [2, 'silent well old', 'inconclusive vanished'],
  [2, 'silent far old-silent', 'good proven'],
  [2, 'silent well old-silent', 'inconclusive vanished'],
  [2, 'far-silent well old-silent', 'inconclusive vanished'],
  [1, 'sick old-sick old-sick', 'pending next-canary'],
  [1, 'sick old-ill old-ill', 'inconclusive common-failure'],
  [1, 'left old-ill old-ill', 'inconclusive no-evidence'],
  [1, 'silent old-ill old-ill', 'inconclusive common-failure'],
])('in step %s, "%s" is %s', (step, processes, expected) => {
  const witnesses = processes
    .split(' ')
    .map((kind, at) => witnessOf({ ...well, ...kinds[kind], path: `a/b/${at}` }, times))
  const { is, cause } = verdictOf({ ...times, witnesses, step, stepMs: 60_000, worseMs: 0, doubtMs: 60_000 })
  expect(`${is} ${cause}`).toBe(expected)
})

test('a standby that has failed halts a change', () => {
  const process = { live: { identity: { sdk: 'node +program' } } }
  const failed = witnessOf(
    { ...well, ...kinds.once, benchedBy: 'exit code 1', path: 'a/b/0', process, isStandby: true },
    times,
  )
  const other = witnessOf({ ...well, path: 'a/b/1' }, times)
  const causeWith = (one) => verdictOf({ ...times, witnesses: [one, other], step: 2, stepMs: 60_000 }).cause
  expect(causeWith(failed)).toBe('lone-failure')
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
  ['good values from before the change prove nothing', latency([-3, -3]), before(3), 'watching'],
  ['one good value since proves it', latency([-7_000, -7_000, 3]), before(7_000), undefined],
  ['one bad value may be one slow request', latency([-3, 7_000]), before(3), 'watching'],
  ['two bad values fail', latency([-3, 7_000, 7_000]), before(3), 'failed'],
  ['a miss from before is not the fault of the change', latency([300, 320]), before(250), undefined],
  ['unless it is more than twice as bad', latency([7_000, 7_000]), before(250), 'failed'],
  ['a wait has no values from before, so every miss counts', latency([300, 320]), undefined, 'failed'],
  ['a metric that the change ended fails', latency([], gone), before(3), 'failed'],
  ['a metric that never came proves nothing', latency([], gone), new Map(), 'no-evidence'],
])('with `expect`, %s', (_, metric, baseline, cause) => {
  expect(metricsOf({ expected: [metric] }, baseline)?.cause).toBe(cause)
})
