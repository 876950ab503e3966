import { type CancelTimer, type Clock, untilNext, type WallMs } from '../../base/clock.js'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { differs } from '../../model/clocks.js'
import type { Moment } from '../../model/health.js'
import type { MemberId } from '../../raft/types.js'
import type { Member } from '../types.js'

/** A period without a leader, and the voters that were unreachable when it was detected. */
export interface Outage {
  readonly sinceMs: WallMs
  readonly untilMs: WallMs
  readonly silent: readonly MemberId[]
}

/** Tracks how long this member has been without a leader, and thus without a quorum. Allows stale reads meanwhile. */
export class QuorumWatch {
  readonly #member: Pick<Member, 'linearizableRead' | 'memberList' | 'status'>
  readonly #clock: Clock
  readonly #onChange: (silent: readonly MemberId[]) => void
  /** Since when no leader is known (`leader` is 0), by the wall clock and the monotonic clock. */
  #lost: { readonly wallMs: WallMs; readonly at: number } | undefined
  #outage: Outage | undefined
  #ledSinceMs: WallMs
  #checkedAt: number
  #checkedMs: WallMs
  #cancel: CancelTimer = () => {}

  /** `onChange` gets the unreachable voters while there is no leader, and an empty list when there is one. */
  constructor(
    member: Pick<Member, 'linearizableRead' | 'memberList' | 'status'>,
    clock: Clock,
    onChange: (silent: readonly MemberId[]) => void = () => {},
  ) {
    this.#member = member
    this.#clock = clock
    this.#onChange = onChange
    this.#ledSinceMs = clock.wall()
    this.#checkedAt = clock.monotonic()
    this.#checkedMs = clock.wall()
    this.#check()
  }

  close(): void {
    this.#cancel()
  }

  /** When the leader was lost. 0 if there is a leader, or if the gap is still short enough to be an election. */
  get lostSince(): number {
    const isLost = this.#lost && this.#clock.monotonic() - this.#lost.at >= limits.quorumWarnAfterMs
    return isLost && this.#member.status().leader === 0 ? (this.#lost?.wallMs ?? 0) : 0
  }

  get lastOutage(): Outage | undefined {
    return this.#outage
  }

  /**
   * Returns the times that health checks need: now, and since when this member has had a leader without an outage.
   * A short election is not an outage. A start or a stall of this member counts as one.
   */
  moment(): Moment {
    const nowMs = this.#clock.wall()
    const { storeEpoch } = this.#member.status().identity
    if (this.lostSince > 0) return { nowMs, storeEpoch, ledSinceMs: Number.POSITIVE_INFINITY }
    return { nowMs, storeEpoch, ledSinceMs: this.#wasStalled() ? nowMs : Math.min(nowMs, this.#ledSinceMs) }
  }

  /** The voters that are unreachable from this member. */
  silent(): MemberId[] {
    return this.#member.memberList().flatMap(({ id, voter, active }) => (voter && !active ? [id] : []))
  }

  /**
   * Resolves with 0 once all acknowledged writes are applied here. Without a quorum it rejects with E_UNAVAILABLE. If
   * `orOld` allows a stale read, it resolves instead with the time at which the quorum was lost.
   */
  async read({ orOld, signal }: { orOld: boolean; signal: AbortSignal }): Promise<number> {
    const since = orOld ? this.lostSince : 0
    if (since > 0) return since
    const begun = this.#clock.wall()
    try {
      await this.#member.linearizableRead({ signal })
      return 0
    } catch (thrown) {
      // If the other members have a quorum, the client should get a current answer from them instead.
      const mayBeOld = orOld && this.#member.status().trouble?.clients !== 'refused'
      if (!mayBeOld || signal.aborted || asKeeperError(thrown).code !== 'E_UNAVAILABLE') throw thrown
      return this.#lost?.wallMs ?? begun
    }
  }

  /** Whether the periodic check is overdue, which means that this process was frozen, or the time has stepped. */
  #wasStalled(): boolean {
    const sinceMs = this.#clock.monotonic() - this.#checkedAt
    const hasStepped = differs(this.#clock.wall() - this.#checkedMs - sinceMs)
    return hasStepped || sinceMs > limits.quorumCheckMs + limits.quorumWarnAfterMs
  }

  #check(): void {
    if (this.lostSince > 0 || this.#wasStalled()) this.#ledSinceMs = this.#clock.wall()
    this.#checkedAt = this.#clock.monotonic()
    this.#checkedMs = this.#clock.wall()
    if (this.#lost && this.lostSince > 0) {
      const sinceMs = this.#lost.wallMs
      const silent = this.#outage?.sinceMs === sinceMs ? this.#outage.silent : this.silent()
      this.#outage = { sinceMs, untilMs: this.#clock.wall(), silent }
    }
    if (this.#member.status().leader !== 0) this.#lost = undefined
    else this.#lost ??= { wallMs: this.#clock.wall(), at: this.#clock.monotonic() }
    if (!this.#lost) this.#onChange([])
    else if (this.lostSince > 0) this.#onChange(this.silent())
    this.#cancel = this.#clock.setTimer(untilNext(this.#clock, limits.quorumCheckMs), () => this.#check())
  }
}
