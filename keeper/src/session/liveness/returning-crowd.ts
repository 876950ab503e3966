/** Sessions do not expire while a crowd of them is returning: their processes may be waiting in a queue. */

import type { Clock } from '../../base/clock.js'
import type { Member } from '../../node/types.js'
import type { SessionLimits } from '../wire/options.js'

/** Gives the function to call for each session that got a new stream, at any member. */
export function watchReturns(member: Member, clock: Clock, limits: SessionLimits): () => void {
  const { returningCrowdMin, returningCrowdMs } = limits
  const times: number[] = []
  return () => {
    const now = clock.monotonic()
    const oldest = times.push(now) >= returningCrowdMin ? times.shift() : undefined
    if (oldest !== undefined && now - oldest <= returningCrowdMs) member.postponeSessionExpiry(returningCrowdMs)
  }
}
