import { expect, test } from 'vitest'
import { settlingOf } from './settled.js'

const change = { nowMs: 105_000, ledSinceMs: 0, reachedMs: 100_000, appliedMs: 104_000 }

test.each([
  ['crashing', 101_000, 'broken', 'exit code 3'],
  ['crashing', 50_000, 'coming', 'it has the change, and has not stayed up long enough yet: exit code 3'],
  ['hung', undefined, 'coming', 'it hangs, and takes the change only by a restart: exit code 3'],
])('a %s process that runs, and fails since %s, is %s', (cause, failingSinceWallMs, is, reason) => {
  const run = { state: 'running', restarts: 2, exits: [{ ageMs: 500 }], sinceWallMs: 104_000, failingSinceWallMs }
  const health = { state: 'unhealthy', cause, reason: 'exit code 3' }
  expect(settlingOf({ placement: { wallMs: 0 }, run }, health, change)).toMatchObject({ is, reason })
})
