import type { MonotonicMs } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { MemberStatus } from '../../node/types.js'

/** The log counts as growing if an entry was applied within this time. */
const GROWS_MS = 200

type LeaderStatus = Pick<MemberStatus, 'leader' | 'role' | 'unansweredMs' | 'appliedIndex' | 'isStuck'>

/**
 * Measures how long this member has been without a leader. Heartbeat responses carry the result.
 *
 * Normally the result is the elapsed time, because an election may soon produce a leader. A member that is cut off
 * from the others reports twice that time, so that its processes move to another member sooner. A leader is cut off if
 * no quorum responds. A follower is cut off if it gets no response although the log grows. A member that cannot catch
 * up (`isStuck`) counts as leaderless, because its processes would get no new assignment or config.
 */
export class Leaderless {
  #since: MonotonicMs | undefined
  #isCutOff = false
  #applied = 0
  #grewAt: MonotonicMs | undefined

  /** Returns the leaderless time to report, in milliseconds; 0 if the member has a leader. */
  durationMs({ leader, role, unansweredMs, appliedIndex, isStuck }: LeaderStatus, now: MonotonicMs): number {
    if (appliedIndex !== this.#applied) this.#grewAt = now
    this.#applied = appliedIndex
    // `unansweredMs` is how long the leader, or a leader's quorum, has not responded. `leader` is 0 if none is known.
    if (unansweredMs >= limits.leaderSilenceMs) {
      this.#since ??= (now - unansweredMs) as MonotonicMs
      this.#isCutOff ||= role === 'leader' || this.#grows(now)
    } else if (leader === 0 || isStuck) this.#since ??= now
    else this.#since = undefined
    if (this.#since === undefined) {
      this.#isCutOff = false
      return 0
    }
    return Math.ceil(now - this.#since) * (this.#isCutOff ? 2 : 1)
  }

  #grows(now: MonotonicMs): boolean {
    return this.#grewAt !== undefined && now - this.#grewAt < GROWS_MS
  }
}
