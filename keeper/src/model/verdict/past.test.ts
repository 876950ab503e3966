import { expect, test } from 'vitest'
import { pastOf } from './past.js'

const CHANGE_MS = 1_000_000
const at = (seconds) => CHANGE_MS + seconds * 1_000
const exit = (seconds, age, kind = 'exited') => ({ wallMs: at(seconds), ageMs: age * 1_000, cause: { kind } })
const crashing = { state: 'unhealthy', cause: 'crashing', reason: 'exit code 1', sinceMs: at(-100) }
const past = (state, seconds, ...exits) =>
  pastOf({ run: { state, sinceWallMs: at(seconds), exits } }, crashing, CHANGE_MS)
const loop = [exit(-100, 60), exit(-40, 60)]

test.each([
  ['still runs', past('running', -39, ...loop), { wasUp: true, isVictim: false }],
  ['is in its backoff', past('backoff', -40, ...loop), { wasUp: false }],
  ['has exited since', past('running', 5, ...loop, exit(4, 43)), { wasUp: true, isVictim: false }],
  ['had exited only once', past('backoff', 4, exit(-40, 60), exit(4, 43)), { isVictim: true }],
  ['had recovered', past('backoff', 4, exit(-41, 1), exit(-40, 1), exit(4, 43)), { isVictim: true }],
  ['began after the change', past('backoff', 4, ...loop, exit(4, 1)), { wasUp: false, isVictim: false }],
  ['never came up', past('backoff', 4, ...loop, exit(4, 43, 'late')), { wasUp: false }],
  ['is on a host whose clock is ahead', past('backoff', -10, exit(500, 60), exit(560, 60)), { since: [] }],
])('the past of a crashing process that %s', (_, found, expected) => {
  expect(found).toMatchObject(expected)
})
