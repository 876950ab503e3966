import { expect, test } from 'vitest'
import { withPeriod } from './error-periods.js'

test.each([5_000, 1])('periods of %i ms are bounded, and the last calm ones outlast an outage', (ms) => {
  let periods = []
  for (let at = 0; at < 1_000; at++)
    periods = withPeriod(periods, { fromMs: at * ms, toMs: (at + 1) * ms, failed: at < 100 ? 1 : 50, all: 100 })
  expect(periods.length).toBeLessThan(30)
  expect(periods.filter(({ failed }) => failed === 1).map(({ fromMs }) => fromMs / ms)).toEqual([96, 97, 98, 99])
  expect(periods).toEqual(periods.toSorted((a, b) => a.toMs - b.toMs))
})
