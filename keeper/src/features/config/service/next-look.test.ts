import { expect, test, vi } from 'vitest'
import { ManualClock } from '../../../session/testing/manual-clock.js'
import { NextLook } from './next-look.js'

test('the earliest reason wakes the wait, once, counted from the beginning of the last look', () => {
  const [clock, wake] = [new ManualClock(), vi.fn()]
  const next = new NextLook(clock, wake)
  next.begin()
  clock.advance(5)
  for (const ms of [250, 20, 100]) next.after(ms)
  clock.advance(14)
  expect([next.isDue, wake.mock.calls.length]).toEqual([false, 0])
  clock.advance(1)
  expect(next.isDue).toBe(true)
  next.after(10)
  clock.advance(1_000)
  expect([wake.mock.calls.length, clock.pending]).toEqual([1, 0])
})
