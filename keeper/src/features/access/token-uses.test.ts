import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { TokenUses, warnFromMs } from './token-uses.js'

const DAY = 86_400_000

test.each([
  [90 * DAY, 14 * DAY],
  [3 * DAY, DAY],
  [60_000, limits.tokenWarnMsMin],
])('a token that lives for %i ms is announced %i ms before its end', (endsMs, beforeMs) => {
  expect(endsMs - warnFromMs({ wallMs: 0, endsMs })).toBe(beforeMs)
})

test.each([
  ['a client that retries with an ended token', true, 4, 3_000, 1],
  ['two commands with an ended token', true, 2, 20_000, 0],
  ['a pipeline whose token ends soon', false, 20, 3_000, 0],
  ['a poller whose token ends soon', false, 12, 30_000, 1],
])('%s is listed as a problem only if it lasts', (_, isRefused, requests, everyMs, listed) => {
  const clock = new ManualClock()
  const uses = new TokenUses(clock)
  for (let at = 0; at < requests; at++, clock.advance(everyMs))
    uses.note('hash', { token: { name: 'room-a', endsMs: 0 }, isRefused, address: '10.0.0.7' })
  expect(uses.lasting()).toHaveLength(listed)
  clock.advance(limits.tokenUseGapMs)
  expect(uses.lasting()).toEqual([])
})
