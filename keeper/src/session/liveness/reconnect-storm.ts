/** Postpones session expiry while many sessions reconnect, because their processes may be waiting in a queue. */

import type { Clock } from '../../base/clock.js'
import type { Member } from '../../node/types.js'
import type { SessionLimits } from '../wire/options.js'

/** Returns the function to call each time a session reconnects, at any member. */
export function watchReturns(
  member: Pick<Member, 'postponeSessionExpiry'>,
  clock: Pick<Clock, 'monotonic'>,
  { reconnectStormMin, reconnectStormMs, reconnectStormMsMax }: SessionLimits,
): () => void {
  // The times of the most recent reconnects. A burst is `reconnectStormMin` reconnects within `pauseMs`.
  const times: number[] = []
  // When the current burst began, and when its postponement runs out.
  let [beganAt, endsAt] = [0, Number.NEGATIVE_INFINITY]
  return () => {
    const now = clock.monotonic()
    times.push(now)
    const oldest = times.length >= reconnectStormMin ? times.shift() : undefined
    if (now >= endsAt) beganAt = now
    // Slow mass reconnects come in waves. So the tolerated pause grows with the time since the first wave.
    const pauseMs = Math.min(Math.max(now - beganAt, reconnectStormMs), reconnectStormMsMax)
    if (oldest === undefined || now - oldest > pauseMs) return
    endsAt = now + pauseMs
    member.postponeSessionExpiry(pauseMs)
  }
}
