import { expect, test } from 'vitest'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { Ticker } from './ticker.js'

/** A member of three at rest. `wakes` has the Raft ticks of each wake-up. */
function resting(electionTimeoutTicks = 20) {
  const clock = new ManualClock()
  const wakes = []
  const part = (fields) => ({ tick() {}, ...fields })
  const raw = { lastIndex: 0, commit: 0, hasLiveLeader: true, tick: (ticks) => wakes.push(ticks) }
  const parts = {
    ...Object.fromEntries(
      ['leaseAges', 'membership', 'earlyElection', 'spaceQuota', 'compactor', 'loop'].map((name) => [name, part()]),
    ),
    ...Object.fromEntries(['reads', 'renewals', 'recovery'].map((name) => [name, part()])),
    writePath: part({ inFlight: 0 }),
    health: part({ isCalm: true, disk: {}, sleeps() {} }),
    lessor: part({ isDueWithin: () => false }),
    leadership: {},
    flusher: { maybeFlush() {} },
  }
  new Ticker(parts, { tickMs: 50, electionTimeoutTicks }, { clock, raw, isStopping: () => false }).start()
  clock.advance(50)
  return {
    raw,
    parts,
    nextSecond() {
      wakes.length = 0
      for (let ms = 0; ms < 1_000; ms += 50) clock.advance(50)
      return wakes
    },
  }
}

test('a member at rest wakes half as often, and Raft gets all its ticks', () => {
  expect(resting().nextSecond()).toEqual(Array(10).fill(2))
})

test('a short election timeout keeps all its heartbeats', () => {
  expect(resting(8).nextSecond()).toEqual(Array(20).fill(1))
})

test.each([
  ['the leader is silent', ({ raw }) => Object.assign(raw, { hasLiveLeader: false })],
  ['an entry is not committed', ({ raw }) => Object.assign(raw, { lastIndex: 1 })],
  ['a write waits', ({ parts }) => Object.assign(parts.writePath, { inFlight: 1 })],
  ['a read waits', ({ parts }) => Object.assign(parts.reads, { isWaiting: true })],
  ['the disk is busy', ({ parts }) => Object.assign(parts.health.disk, { isWriting: true })],
  ['its health is in doubt', ({ parts }) => Object.assign(parts.health, { isCalm: false })],
  ['a lease is about to expire', ({ parts }) => Object.assign(parts.lessor, { isDueWithin: () => true })],
])('it wakes for each tick while %s', (_, disturb) => {
  const member = resting()
  disturb(member)
  expect(member.nextSecond()).toEqual([2, ...Array(18).fill(1)])
})
