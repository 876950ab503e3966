/** Sends the lease renewals of many sessions to the leader in batches. */

import type { CancelTimer, Clock } from '../../base/clock.js'
import type { Logger } from '../../base/logger.js'
import type { Member } from '../../node/types.js'

export interface SessionRenewalsOptions {
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
  /** How long renewals are collected for one batch. */
  readonly batchMs: number
  /** Called when neither the leader nor the local store has the lease, so the session has ended. */
  onUnknown(id: bigint): void
  /** Called before a batch is sent. The returned function is called once a quorum has confirmed the batch. */
  mark?(ids: readonly bigint[]): (refused: ReadonlySet<bigint>) => void
}

export class SessionRenewals {
  readonly #options: SessionRenewalsOptions
  /** The leases of the next batch, each with the time of its newest request. */
  #due = new Map<bigint, number>()
  #timer: { readonly at: number; readonly cancel: CancelTimer } | undefined
  #sentAt = Number.NEGATIVE_INFINITY

  constructor(options: SessionRenewalsOptions) {
    this.#options = options
  }

  /**
   * Queues a renewal for the next batch. A failed one is not retried, because the next heartbeat brings another. It may
   * wait until the last batch is `pauseMs` old, so many sessions need no more batches than a few do.
   */
  add(id: bigint, pauseMs = 0): void {
    const { clock, batchMs } = this.#options
    const now = clock.monotonic()
    this.#due.set(id, now)
    const at = Math.max(now + batchMs, this.#sentAt + pauseMs)
    if (this.#timer && this.#timer.at <= at) return
    this.#timer?.cancel()
    this.#timer = { at, cancel: clock.setTimer(at - now, () => void this.#flush()) }
  }

  async #flush(): Promise<void> {
    const { member, clock, logger, onUnknown } = this.#options
    this.#sentAt = clock.monotonic()
    const ids = [...this.#due.keys()]
    const delays = new Map(Array.from(this.#due, ([id, at]) => [id, Math.floor(this.#sentAt - at)]))
    this.#due = new Map()
    this.#timer = undefined
    const confirmed = this.#options.mark?.(ids)
    try {
      const unknown = await member.renewLeases('system', ids, delays)
      // The leader has not renewed these leases. If the local store still has one, the lease was just granted, or is
      // about to expire. Neither case needs a report.
      for (const id of unknown) if (!member.store.lease('system', id)) onUnknown(id)
      confirmed?.(new Set(unknown))
    } catch (err) {
      logger.debug({ err, sessions: ids.length }, 'leases were not renewed this time')
    }
  }
}
