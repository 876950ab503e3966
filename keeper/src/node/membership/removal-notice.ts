import { type Clock, delay, type MonotonicMs } from '../../base/clock.js'
import type { KeeperError } from '../../base/errors.js'
import type { MemberId } from '../../raft/types.js'
import type { PeerMessage } from '../../transport/types.js'

export interface RemovalNoticesParts {
  readonly clock: Clock
  /** How long a removed member waits for the notice. */
  readonly timeoutMs: number
  /** True if this member leads and may propose. */
  readonly leads: () => boolean
  /** See Membership.othersKnow. */
  readonly othersKnow: () => Promise<void>
  readonly takesPart: (id: MemberId) => boolean
  readonly send: (to: MemberId, messages: readonly PeerMessage[]) => void
  readonly closed: () => KeeperError | undefined
}

const pollMs = 100

/**
 * Tells removed members that they were removed. The leader sends this notice once a quorum of the remaining members
 * knows that the removal is committed. Until a member knows that, it uses the old configuration, and may need the
 * removed member's vote. Every member remembers the removed members for a while, because the leader may change.
 */
export class RemovalNotices {
  readonly #parts: RemovalNoticesParts
  /** Removed members, and until when they wait for the notice. */
  readonly #leaving = new Map<MemberId, MonotonicMs>()
  #isPolling = false

  constructor(parts: RemovalNoticesParts) {
    this.#parts = parts
  }

  /** Schedules a notice to each of these removed members. */
  to(ids: readonly MemberId[]): void {
    const { clock, timeoutMs } = this.#parts
    const until = (clock.monotonic() + timeoutMs) as MonotonicMs
    for (const id of ids) this.#leaving.set(id, until)
    if (ids.length > 0 && !this.#isPolling) void this.#poll()
  }

  /** Handles any message from a removed member. A learner requests no votes, so `asked` would never reach it. */
  heardFrom(id: MemberId): void {
    if (this.#parts.leads()) this.to([id])
  }

  /**
   * Handles a Raft message from a removed member. While others may still need its vote, only the leader sends the notice.
   * A follower cannot tell whether a quorum knows of the removal.
   */
  asked(id: MemberId): void {
    if (this.#parts.leads()) this.to([id])
    else if (!this.#leaving.has(id)) this.#parts.send(id, [{ kind: 'removed' }])
  }

  async #poll(): Promise<void> {
    const { clock, leads, closed } = this.#parts
    this.#isPolling = true
    while (this.#leaving.size > 0 && !closed()) {
      if (leads() && (await this.#notify())) continue
      await delay(clock, pollMs)
      for (const [id, until] of this.#leaving) if (until <= clock.monotonic()) this.#leaving.delete(id)
    }
    this.#isPolling = false
  }

  /** Sends the pending notices. Returns false if a quorum is not yet known to have learned of the removals. */
  async #notify(): Promise<boolean> {
    const { othersKnow, takesPart, send } = this.#parts
    const ids = [...this.#leaving.keys()]
    const known = await othersKnow().then(
      () => true,
      (_error: KeeperError) => false,
    )
    if (!known) return false
    for (const id of ids) {
      this.#leaving.delete(id)
      if (!takesPart(id)) send(id, [{ kind: 'removed' }])
    }
    return true
  }
}
