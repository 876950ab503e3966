import type { Inflights } from './inflights.js'

/**
 * `probe`: find out where the logs agree, one message per heartbeat interval. `replicate`: stream optimistically.
 * `snapshot`: send no entries until the follower has the snapshot.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot'

/** What the leader knows of one member's log. */
export class Progress {
  /** The member's log agrees with the leader's up to here, durably. match < next. */
  match: number
  /** Index of the next entry to send; those in (match, next) are in flight. */
  next: number
  /** Highest commit index sent; lowered when messages may have been lost. */
  sentCommit = 0
  state: ProgressState = 'probe'
  /** Index of the snapshot in flight; 0 unless in `snapshot`. */
  pendingSnapshot = 0
  /** True if the member has responded since the last quorum check. Always true for the leader itself. */
  recentActive: boolean
  /** True while no MsgApp may be sent until the member responds: a probe is in flight, or the window is full. */
  flowPaused = false
  readonly inflights: Inflights
  isLearner: boolean

  constructor(options: { next: number; inflights: Inflights; isLearner: boolean; match?: number; active?: boolean }) {
    this.match = options.match ?? 0
    this.next = options.next
    this.inflights = options.inflights
    this.isLearner = options.isLearner
    this.recentActive = options.active ?? false
  }

  /** A shallow copy. It shares `inflights` with the original. */
  clone(): Progress {
    return Object.assign(new Progress(this), this)
  }

  becomeProbe(): void {
    const base = this.state === 'snapshot' ? Math.max(this.match, this.pendingSnapshot) : this.match
    this.#become('probe')
    this.next = base + 1
    this.#lowerSentCommit()
  }

  becomeReplicate(): void {
    this.#become('replicate')
    this.next = this.match + 1
  }

  becomeSnapshot(index: number): void {
    this.#become('snapshot')
    this.pendingSnapshot = index
    this.next = index + 1
    this.sentCommit = index
  }

  /** Nothing is known of the member's log any more: probe from the leader's last index down. */
  forgetMatch(lastIndex: number): void {
    this.match = 0
    this.#become('probe')
    this.next = lastIndex + 1
    this.sentCommit = 0
  }

  /** Records a sent MsgApp with `entries` entries and `bytes` of payload. */
  sentEntries(entries: number, bytes: number): void {
    if (this.state === 'probe') {
      if (entries > 0) this.flowPaused = true
      return
    }
    if (entries > 0) {
      this.next += entries
      this.inflights.add(this.next - 1, bytes)
    }
    // With a full window this is an empty probe, which shows whether the messages in flight were lost.
    this.flowPaused = this.inflights.full
  }

  /** True if sending `commit` now could advance the member's commit index. */
  canBumpCommit(commit: number): boolean {
    return commit > this.sentCommit && this.sentCommit < this.next - 1
  }

  /** The member acknowledged up to `index`. Returns false if that was already known. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false
    this.match = index
    this.next = Math.max(this.next, index + 1)
    this.flowPaused = false
    return true
  }

  /**
   * The member rejected the MsgApp that follows index `rejected`, with `hint`. Returns false if the rejection is
   * stale.
   */
  maybeDecreaseTo(rejected: number, hint: number): boolean {
    if (this.state === 'replicate') {
      if (rejected <= this.match) return false
      this.next = this.match + 1
    } else {
      // One probe is in flight at a time, so a rejection of any other index is stale.
      if (this.next - 1 !== rejected) return false
      this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1)
      this.flowPaused = false
    }
    this.#lowerSentCommit()
    return true
  }

  get paused(): boolean {
    return this.state === 'snapshot' || this.flowPaused
  }

  #become(state: ProgressState): void {
    this.flowPaused = false
    this.pendingSnapshot = 0
    this.state = state
    this.inflights.reset()
  }

  #lowerSentCommit(): void {
    this.sentCommit = Math.min(this.sentCommit, this.next - 1)
  }
}
