import { expect, test } from 'vitest'
import { flowsAgain, longestGaps } from './gaps.js'

test('the gap of a fault begins with the last answer before it', () => {
  expect(longestGaps([0, 10, 30, 230, 235], 31, 240)).toEqual({ calmMs: 20, gapMs: 200, over: true })
})

test('a gap that is open when the watch ends counts, and is not over', () => {
  expect(longestGaps([0, 10, 30], 31, 500)).toEqual({ calmMs: 20, gapMs: 470, over: false })
  expect(longestGaps([], 31, 500)).toEqual({ calmMs: 0, gapMs: 469, over: false })
})

test('a long gap before the fault is none of it', () => {
  expect(longestGaps([0, 400, 410, 420], 405, 425)).toEqual({ calmMs: 400, gapMs: 10, over: true })
})

test('writes flow again after a whole second of answers, and not by a burst or by those before the fault', () => {
  const steady = (from, to) => Array.from({ length: (to - from) / 10 }, (_, at) => from + at * 10)
  expect(flowsAgain(steady(500, 1_600), 0, 1_600)).toBe(true)
  expect(flowsAgain(steady(1_000, 1_600), 0, 1_600)).toBe(false)
  expect(flowsAgain(steady(500, 1_000), 0, 1_600)).toBe(false)
  expect(flowsAgain(steady(0, 1_600), 1_000, 1_600)).toBe(false)
  expect(flowsAgain([], 0, 1_600)).toBe(false)
})
