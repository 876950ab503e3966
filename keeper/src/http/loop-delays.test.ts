import { expect, test, vi } from 'vitest'
import { ManualClock } from '../session/testing/manual-clock.js'
import { LoopDelays } from './loop-delays.js'
import { createRegistry } from './metrics.js'

function watched() {
  const clock = new ManualClock()
  const timers = vi.spyOn(clock, 'setTimer')
  let workedMs = 0
  const { readings } = new LoopDelays(clock, () => clock.monotonic() - workedMs)
  const registry = createRegistry(readings)
  return {
    /** Passes the time, and returns the number of wake-ups. */
    pass(ms, workShare = 0) {
      timers.mockClear()
      for (let passed = 0; passed < ms; passed += 10) {
        workedMs += 10 * workShare
        clock.advance(10)
      }
      return timers.mock.calls.length
    },
    freeze: (ms) => clock.advance(ms),
    async scrape() {
      const lines = (await registry.metrics()).matchAll(/^nodejs_eventloop_lag_(\w+)_seconds (.*)$/gm)
      return Object.fromEntries([...lines].map(([, name, seconds]) => [name, Math.round(seconds * 100) * 10]))
    },
  }
}

test('an idle loop is sampled twice a second, and a busy one twenty times', async () => {
  const { pass, scrape } = watched()
  expect(pass(5_000)).toBe(10)
  expect(await scrape()).toEqual({ min: 50, max: 50, mean: 50, stddev: 0, p50: 50, p90: 50, p99: 50 })
  pass(1_000, 0.5)
  expect(pass(5_000, 0.5)).toBe(100)
})

test('a stall between two samples at rest shows in one scrape', async () => {
  const { pass, scrape } = watched()
  pass(5_100)
  pass(200, 1)
  pass(1_000)
  expect(await scrape()).toMatchObject({ p50: 50, max: 200 })
  pass(1_000)
  expect(await scrape()).toMatchObject({ max: 50 })
})

test('an idle loop that was frozen is sampled twenty times a second', () => {
  const { pass, freeze } = watched()
  pass(5_000)
  freeze(600)
  expect(pass(1_000)).toBe(20)
})
