import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { ManualClock } from '../testing/manual-clock.js'
import { watchReturns } from './reconnect-storm.js'

test('a crowd that has lasted may pause for longer, and a later one begins anew', () => {
  const clock = new ManualClock()
  let postponedMs
  const returned = watchReturns({ postponeSessionExpiry: (ms) => (postponedMs = ms) }, clock, limits)
  const waveAfter = (ms, count = limits.reconnectStormMin) => {
    postponedMs = undefined
    clock.advance(ms)
    for (let left = count; left > 0; left--) returned()
    return postponedMs
  }
  expect([0, 2_000, 2_000, 3_500, 7_000, 14_000].map((ms) => waveAfter(ms))).toEqual([
    3_000, 3_000, 4_000, 7_500, 14_500, 15_000,
  ])
  expect([waveAfter(16_000, 1), waveAfter(0)]).toEqual([undefined, 3_000])
})
