import { type Clock, systemClock } from '../../base/clock.js'
import type { Member } from '../../node/types.js'
import type { Scope } from '../controller.js'
import { bySystem, transact } from '../transact.js'

/** A scope for a test that runs the rounds itself. */
export const scopeOf = (
  member: Member,
  term = 1,
  clock: Clock = systemClock,
  signal = new AbortController().signal,
): Scope => ({
  signal,
  term,
  wake() {},
  untilNext: (periodMs) => periodMs,
  transact: (plan, namespace = 'default') =>
    transact({ member, clock }, { ...bySystem, namespace, term, skipsBarrier: true }, plan),
})
