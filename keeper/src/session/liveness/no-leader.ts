import type { MonotonicMs } from '../../base/clock.js'
import type { MemberStatus } from '../../node/types.js'

/** A member whose leader has not answered for so long counts as one without a leader. */
const UNHEARD_MS = 400
/** A log that grew within this time is being written to. */
const GROWS_MS = 200

type Standing = Pick<MemberStatus, 'leader' | 'role' | 'unansweredMs' | 'appliedIndex' | 'isStuck'>

/**
 * For how long this member has been without a leader, judged each time that `look` is called. Normally that is the plain
 * time, because an election may end it in a moment. A member that is cut off from the others reports twice the time, so
 * that its processes leave sooner. It is cut off if it leads and no quorum answers, or if it follows and gets no answer
 * although the log grows. A member that cannot catch up counts as one without a leader, because its processes would get
 * no new assignment or config.
 */
export class Leaderless {
  #since: MonotonicMs | undefined
  #isCutOff = false
  #applied = 0
  #grewAt: MonotonicMs | undefined

  /** Milliseconds; 0 with a leader. */
  look({ leader, role, unansweredMs, appliedIndex, isStuck }: Standing, now: MonotonicMs): number {
    if (appliedIndex !== this.#applied) this.#grewAt = now
    this.#applied = appliedIndex
    if (unansweredMs >= UNHEARD_MS) {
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
