import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { p99Of } from '../samples.js'
import { meets } from './expect.js'
import { statusOf } from './status.js'

const nowMs = 1_000_000
const path = 'push/room/room-1'
const identity = { host: 'a', pid: 1, incarnation: 'new', labels: {} }
const joined = { path, live: { identity }, life: { state: 'active' } }
const placed = { path, placement: { host: 'h1', generation: 1 }, run: { state: 'running', generation: 1, exits: [] } }
const healthy = { state: 'healthy', reason: '', sinceMs: 0 }
const role = { expect: [], startMs: 60_000 }

const status = ({ row, ...more }) =>
  statusOf({
    process: joined,
    health: healthy,
    role,
    nowMs,
    rows: row ? [{ path, connected: true, ...row }] : [],
    ...more,
  })

test.each([
  [healthy, 'running', 'fine'],
  [{ state: 'unhealthy', cause: 'hung', reason: 'its session ran out' }, 'blocked', 'wrong'],
  [{ state: 'unhealthy', cause: 'probe', reason: 'no answer' }, 'unhealthy', 'wrong'],
  [{ state: 'unhealthy', cause: 'crashing', reason: 'exit code 1' }, 'crashing', 'wrong'],
  [{ state: 'unhealthy', cause: 'of a newer release', reason: 'who knows' }, 'unhealthy', 'wrong'],
  [{ state: 'unknown', reason: 'host h1 is silent' }, 'unknown', 'unknown'],
  [{ state: 'starting', reason: '' }, 'starting', 'change'],
  [{ state: 'stopped', reason: '' }, 'stopped', 'idle'],
])('a running process without a session and with the health %o is %s', (health, condition, level) => {
  expect(status({ process: placed, health })).toMatchObject({ condition, level, reason: health.reason })
})

test('a job between two runs is idle', () => {
  const process = { ...placed, placement: { ...placed.placement, job: { isDue: false } } }
  expect(status({ process, health: { state: 'stopped' } })).toMatchObject({ condition: 'scheduled', level: 'idle' })
})

const config = (state, atUnixMs = nowMs) => ({
  unapplied: [{ name: 'push/room', status: state, wanted: 7, reason: 'no', atUnixMs }],
})

test.each([
  ['waits for its agent', { ...placed, restart: { reason: 'a key' } }],
  ['is a job', { ...placed, placement: { ...placed.placement, job: { isDue: true } } }],
])('a process that needs a restart and %s is not behind', (_name, process) => {
  const { faults } = status({ process: { ...joined, ...process }, row: config('needs restart', 0) })
  expect(faults.map(({ kind }) => kind)).not.toContain('behind')
})

const metric = (values, more) => ({
  expected: [
    { metric: 'latency_ms', below: 200, absentMs: 0, values: values.map((max) => ({ min: max, max })), ...more },
  ],
})
const missing = { absentMs: limits.metricMissingMs + 1 }
const refusal = { principal: 'token:room-a', reason: 'token room-a has ended' }

test.each([
  [{}, 'active', ''],
  [{ errors: 0.5 }, 'errors', 'its error rate is 50 %'],
  [{ slow: { lagMs: 300, stallMs: 0, agoMs: 0 } }, 'slow', 'its event loop is 300 ms late'],
  [config('rejected'), 'rejected', 'it refuses push/room r7: no'],
  [config('not yet'), 'updating', ''],
  [config('not yet', 0), 'behind', 'it has not applied push/room r7'],
  [config('needs restart', 0), 'behind', 'it needs a restart for push/room r7: no'],
  [{ ...config('not yet', 0), silentMs: 11_000 }, 'blocked', 'it is connected, but no heartbeat comes'],
  [{ connected: false }, 'away', 'its connection is lost'],
  [{ connected: false, refusal }, 'refused', refusal.reason],
  [{ connected: false, since: 7 }, 'unknown', 'it has not reconnected to its keeper'],
  [metric([3, 1_639]), 'active', ''],
  [metric([3, 1_500, 1_639]), 'unmet', 'latency_ms is 1639, and should be below 200'],
  [metric([1_500, 1_639, 3]), 'active', ''],
  [metric([], missing), 'no-metric', 'latency_ms does not arrive'],
  [metric([], { ...missing, isNotANumber: true }), 'no-metric', 'latency_ms is NaN or infinite'],
])('a healthy process with the row %j is %s', (row, condition, reason) => {
  expect(status({ row })).toMatchObject({ condition, reason })
})

test('a refused process has that one fault, and not its lost connection beside it', () => {
  const process = { ...joined, life: { state: 'active', away: true } }
  const { faults } = status({ process, health: { state: 'unknown' }, row: { connected: false, refusal } })
  expect(faults.map(({ kind }) => kind)).toEqual(['refused'])
})

test('a token that ends soon and a namesake are warnings, which leave the process fine', () => {
  const final = {
    why: 'replaced',
    wasConnected: true,
    endedWallMs: nowMs,
    identity: { ...identity, incarnation: 'old' },
  }
  const { level, faults, warnings } = status({ final, row: { token: { principal: 'token:room-a', endsMs: nowMs } } })
  expect([level, ...faults.map(({ kind }) => kind)]).toEqual(['fine', 'token'])
  expect(warnings).toEqual([expect.stringMatching(/^token room-a ends/), expect.stringMatching(/^it took its name/)])
})

test('a program without a session lacks every expected metric', () => {
  const expecting = { ...role, expect: [{ metric: 'latency_ms', below: 200 }] }
  expect(status({ process: placed, role: expecting }).condition).toBe('no-metric')
})

test('memory near its limit is a fault before the kill', () => {
  const process = { ...placed, run: { ...placed.run, highMemory: { usedBytes: 90e6, limitBytes: 100e6 } } }
  expect(status({ process })).toMatchObject({ condition: 'memory', reason: 'it uses 90 MB of 100 MB' })
})

test('a process at a silent keeper is unknown, and a stream that a cut-off keeper ended is no fault', () => {
  expect(status({ keeper: 'silent', row: {} }).level).toBe('unknown')
  expect(status({ keeper: 'cut-off', health: { state: 'unknown' }, row: { connected: false } }).level).toBe('unknown')
})

test.each([
  [
    'in the bucket that ends at the bound',
    [
      [100, 0],
      [200, 9],
      [null, 0],
    ],
    true,
  ],
  [
    'in a bucket across the bound',
    [
      [100, 0],
      [10_000, 9],
      [null, 0],
    ],
    false,
  ],
  [
    'beyond the last bucket',
    [
      [100, 98],
      [null, 2],
    ],
    false,
  ],
  [
    'good beside one slow request in a hundred',
    [
      [100, 99],
      [null, 1],
    ],
    true,
  ],
])('a p99 %s: %j meets `below: 200`: %s', (_, buckets, isMet) => {
  expect(meets({ below: 200 }, p99Of(buckets))).toBe(isMet)
})
