import { expect, test } from 'vitest'
import { healthOf, runsWantedProgram } from './health.js'
import { causeInSentence } from './sentences.js'

const NOW = 1_000_000
const ago = (seconds) => NOW - seconds * 1_000
const live = { identity: { labels: {} }, startedWallMs: ago(100) }
const placement = { host: 'h1', generation: 1, wallMs: ago(100), why: 'restart by ops', program: { command: ['a'] } }
const probed = { ...placement, program: { command: ['a'], up: 'http/' } }
const run = (state, seconds, more) => ({
  generation: 1,
  state,
  sinceWallMs: ago(seconds),
  reason: '',
  pid: 7,
  restarts: 0,
  exits: [],
  ...more,
})
const exits = (reason, ageMs, ...seconds) => ({
  restarts: seconds.length,
  exits: seconds.map((one) => ({ wallMs: ago(one), reason, ageMs, cause: causeInSentence(reason) })),
})
const host = (state, seconds = 500) => ({ host: { state, sinceWallMs: ago(seconds) } })
const lost = { placement, run: run('running', 90, { hasJoined: true }) }
const ended = (seconds, identity = live.identity) => ({ ended: { endedWallMs: ago(seconds), identity } })
const ofAgent = { sdk: 'node/0.14.0 +program', labels: { deployed: 'true' } }
const failed = (seconds) => ({ live, life: { state: 'standby', reason: 'no port', failedWallMs: ago(seconds) } })
const withSlots = { role: { startMs: 60_000, slots: 1 } }

test.each([
  ['has a session', { live }, {}, 'healthy'],
  ['has lost its connection', { live, life: { state: 'active', away: true } }, {}, 'unknown'],
  ['fails its start', failed(50), {}, 'start-failed'],
  ['starts again after a failure', { live, life: { state: 'starting', lastReason: 'no port' } }, {}, 'start-failed'],
  ['has just failed to take a slot', failed(5), withSlots, 'start-failed'],
  ['stands by long after that', failed(50), withSlots, 'healthy'],
  ['is stopped', { live, stopped: { author: 'ops', reason: '' } }, {}, 'stopped'],
  ['is a job between runs', { placement: { ...placement, job: { isDue: false } } }, {}, 'stopped'],
  ['has found no host in time', { placement }, { host: undefined }, 'unplaced'],
  ['has not got its order', { placement }, {}, 'starting'],
  ['cannot be started', { placement, run: run('failed', 1) }, {}, 'cannot-start'],
  ['boots', { placement, run: run('launching', 59) }, {}, 'starting'],
  ['is late', { placement, run: run('launching', 61) }, {}, 'late'],
  ['is late by an outage of the keepers', { placement, run: run('launching', 61) }, { ledSinceMs: ago(5) }, 'unknown'],
  [
    'boots again after it was late',
    { placement, run: run('launching', 1, exits('not up within 5 s', 5_000, 2)) },
    {},
    'late',
  ],
  ['has exited once', { placement, run: run('backoff', 0, exits('exit code 1', 50, 0)) }, {}, 'starting'],
  [
    'is between two crashes',
    { placement, live, run: run('running', 5, exits('exit code 1', 50, 8, 6)) },
    {},
    'crashing',
  ],
  [
    'has outlived its crashes',
    { placement, live, run: run('running', 11, exits('exit code 1', 50, 14, 12)) },
    {},
    'healthy',
  ],
  [
    'crashes after 40 s',
    { placement, live, run: run('running', 30, exits('exit code 1', 40_000, 72, 31)) },
    {},
    'crashing',
  ],
  [
    'exits once in a while',
    { placement, live, run: run('running', 1, exits('exit code 1', 50, 900, 2)) },
    {},
    'healthy',
  ],
  [
    'is restarted out of a crash loop',
    { placement: { ...placement, wasCrashing: true }, live, run: run('running', 1) },
    {},
    'starting',
  ],
  [
    'has left a crash loop on another host, and exits again',
    { placement: { ...placement, wasCrashing: true }, live, run: run('running', 1, exits('exit code 1', 700, 2)) },
    {},
    'crashing',
  ],
  [
    'fails its probes',
    { placement: probed, live, life: { probeFault: 'no answer' }, run: run('running', 90) },
    {},
    'probe',
  ],
  ['is probed by nobody', { placement: probed, run: run('running', 90) }, {}, 'unknown'],
  ['lives without its session', lost, ended(10), 'hung'],
  ['has `up`, and lives without its own session', { ...lost, placement: probed }, ended(10), 'hung'],
  ['has `up`, and has lost its agent’s session', { ...lost, placement: probed }, ended(10, ofAgent), 'unknown'],
  ['has `up`, and only its predecessor had a session', { ...lost, placement: probed }, ended(95), 'unknown'],
  ['may have died with its host', lost, ended(2), 'unknown'],
  ['may come back with its host', lost, { ...ended(60), ...host('up', 3) }, 'unknown'],
  ['is on a silent host', lost, { ...ended(60), ...host('silent') }, 'unknown'],
  ['has a session, and no agent', { ...lost, live }, host('no agent'), 'healthy'],
  ['is known only from a snapshot', { placement, run: run('running', 90) }, { storeEpoch: 2 }, 'unknown'],
  ['is judged without a quorum', { live }, { ledSinceMs: Number.POSITIVE_INFINITY }, 'unknown'],
])('a process that %s', (_, process, around, expected) => {
  const { cause, state } = healthOf(process, {
    nowMs: NOW,
    ledSinceMs: 0,
    role: { startMs: 60_000 },
    ...host('up'),
    ...around,
  })
  expect(cause ?? state).toBe(expected)
})

test('a program with neither the SDK nor `up` is healthy, but not checked', () => {
  const around = { nowMs: NOW, ledSinceMs: 0, role: {}, ...host('up') }
  expect(healthOf({ placement, run: run('running', 5) }, around)).toEqual({
    state: 'healthy',
    reason: 'not checked',
    isUnchecked: true,
    sinceMs: ago(5),
  })
})

test.each([
  ['the newest program', { placement, run: run('running', 5) }, true],
  ['an older one', { placement: { ...placement, program: { command: ['b'] } }, run: run('running', 5) }, false],
  ['the generation before', { placement, run: run('running', 5, { generation: 0 }) }, false],
  ['with a file that needs a restart', { placement, run: run('running', 5, { restartFor: 'r9' }) }, false],
])('whether a process has the wanted program when it runs %s', (_, process, expected) => {
  expect(runsWantedProgram(process, { deploy: placement })).toBe(expected)
})

test('a program with `render` is checked once it has joined by itself', () => {
  const around = { nowMs: NOW, ledSinceMs: 0, role: {}, ...host('up') }
  const rendering = { ...placement, program: { command: ['a'], render: { 'a/b': 'b.json' } } }
  const healthWith = (sdk) =>
    healthOf(
      {
        placement: rendering,
        run: run('running', 5),
        live: { ...live, identity: { sdk, labels: { deployed: '1' } } },
        life: { state: 'active' },
      },
      around,
    )
  expect([healthWith('node +program').isUnchecked, healthWith('node').isUnchecked]).toEqual([true, undefined])
})
