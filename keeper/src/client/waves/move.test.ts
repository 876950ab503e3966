import { expect, test } from 'vitest'
import { moveAt } from './move.js'

const WATCH = 60_000
const byDefault = { timeoutMs: 30_000, hasDefaultTimeout: true }
const given = { timeoutMs: 30_000 }
const late = { waitedMs: 30_001 }

test.each([
  ['good', 'at once', {}, byDefault, 'pass'],
  ['good', 'for a few, before the watch is over', { isEarly: true, watchedMs: WATCH - 1 }, byDefault, 'wait'],
  ['good', 'for a few, after the watch', { isEarly: true, watchedMs: WATCH }, byDefault, 'pass'],
  ['bad', 'in a rollout', { isRollingOut: true }, given, 'stop'],
  ['inconclusive', 'without a rollout', {}, given, 'stop'],
  ['inconclusive', 'in a rollout', { isRollingOut: true }, byDefault, 'stop'],
  ['inconclusive', 'in a rollout, before --timeout', { isRollingOut: true }, given, 'wait'],
  ['inconclusive', 'in a rollout, after --timeout', { isRollingOut: true, ...late }, given, 'stop'],
  ['unheard-of', 'from a newer keeper', {}, byDefault, 'stop'],
  ['pending', 'until the keepers’ deadline', late, byDefault, 'wait'],
  ['pending', 'after --timeout', late, given, 'stop'],
  ['pending', 'in its watch, after --timeout', { ...late, watchedMs: 0 }, given, 'wait'],
  ['pending', 'by the counts alone, after the default timeout', { ...late, isJudged: false }, byDefault, 'stop'],
])('%s %s', (state, _, situation, wait, expected) => {
  expect(moveAt({ verdict: { state }, isJudged: true, waitedMs: 0, ...situation }, wait, WATCH)).toBe(expected)
})
