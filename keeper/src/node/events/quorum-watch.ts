import type { CancelTimer, Clock, WallMs } from '../../base/clock.js'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Moment } from '../../model/health.js'
import type { MemberId } from '../../raft/types.js'
import type { Member } from '../types.js'

/** A time without a leader, and the voters that were not heard when it was noticed. */
export interface Outage {
  readonly sinceMs: WallMs
  readonly untilMs: WallMs
  readonly silent: readonly MemberId[]
}

/** Knows since when this member has no leader, and so no quorum. Gives old values to callers that take them. */
export class QuorumWatch {
  readonly #member: Pick<Member, 'linearizableRead' | 'memberList' | 'status'>
  readonly #clock: Clock
  readonly #onChange: (silent: readonly MemberId[]) => void
  #lost: { readonly wallMs: WallMs; readonly at: number } | undefined
  #outage: Outage | undefined
  #ledSinceMs: WallMs
  #lookedAt: number
  #cancel: CancelTimer = () => {}

  /** `onChange` gets the voters that this member does not hear while there is no leader; none when there is one. */
  constructor(
    member: Pick<Member, 'linearizableRead' | 'memberList' | 'status'>,
    clock: Clock,
    onChange: (silent: readonly MemberId[]) => void = () => {},
  ) {
    this.#member = member
    this.#clock = clock
    this.#onChange = onChange
    this.#ledSinceMs = clock.wall()
    this.#lookedAt = clock.monotonic()
    this.#look()
  }

  close(): void {
    this.#cancel()
  }

  /** Since when there is no leader; 0 when there is one, or an election is under way. */
  get lostSince(): number {
    const isLost = this.#lost && this.#clock.monotonic() - this.#lost.at >= limits.quorumPatienceMs
    return isLost && this.#member.status().leader === 0 ? (this.#lost?.wallMs ?? 0) : 0
  }

  /** The newest outage that this member saw. */
  get lastOutage(): Outage | undefined {
    return this.#outage
  }

  /** The time for a judgement of health. An election is no outage; a start or a standstill of this member is one. */
  moment(): Moment {
    const nowMs = this.#clock.wall()
    const { storeEpoch } = this.#member.status().identity
    if (this.lostSince > 0) return { nowMs, storeEpoch, ledSinceMs: Number.POSITIVE_INFINITY }
    return { nowMs, storeEpoch, ledSinceMs: this.#stoodStill() ? nowMs : Math.min(nowMs, this.#ledSinceMs) }
  }

  /** The voters that this member does not hear. */
  silent(): MemberId[] {
    return this.#member.memberList().flatMap(({ id, voter, active }) => (voter && !active ? [id] : []))
  }

  /**
   * Resolves with 0 when all acknowledged writes are applied here. Without a quorum it resolves with since when there is
   * none, if the caller takes old values, and rejects E_UNAVAILABLE otherwise.
   */
  async read({ orOld, signal }: { orOld: boolean; signal: AbortSignal }): Promise<number> {
    const since = orOld ? this.lostSince : 0
    if (since > 0) return since
    const begun = this.#clock.wall()
    try {
      await this.#member.linearizableRead({ signal })
      return 0
    } catch (thrown) {
      if (!orOld || signal.aborted || asKeeperError(thrown).code !== 'E_UNAVAILABLE') throw thrown
      return this.#lost?.wallMs ?? begun
    }
  }

  #stoodStill(): boolean {
    return this.#clock.monotonic() - this.#lookedAt > limits.quorumCheckMs + limits.quorumPatienceMs
  }

  #look(): void {
    if (this.lostSince > 0 || this.#stoodStill()) this.#ledSinceMs = this.#clock.wall()
    this.#lookedAt = this.#clock.monotonic()
    if (this.#lost && this.lostSince > 0) {
      const sinceMs = this.#lost.wallMs
      const silent = this.#outage?.sinceMs === sinceMs ? this.#outage.silent : this.silent()
      this.#outage = { sinceMs, untilMs: this.#clock.wall(), silent }
    }
    if (this.#member.status().leader !== 0) this.#lost = undefined
    else this.#lost ??= { wallMs: this.#clock.wall(), at: this.#clock.monotonic() }
    if (!this.#lost) this.#onChange([])
    else if (this.lostSince > 0) this.#onChange(this.silent())
    this.#cancel = this.#clock.setTimer(limits.quorumCheckMs, () => this.#look())
  }
}
