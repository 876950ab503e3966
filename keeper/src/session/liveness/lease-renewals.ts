/** Sends the lease renewals of many sessions to the leader in batches. */

import type { Clock } from '../../base/clock.js'
import type { Logger } from '../../base/logger.js'
import type { Member } from '../../node/types.js'

export interface RenewalsOptions {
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

export class Renewals {
  readonly #options: RenewalsOptions
  #due = new Set<bigint>()

  constructor(options: RenewalsOptions) {
    this.#options = options
  }

  /** Queues a renewal for the next batch. A failed one is not retried, because the next heartbeat brings another. */
  add(id: bigint): void {
    if (this.#due.size === 0) this.#options.clock.setTimer(this.#options.batchMs, () => void this.#flush())
    this.#due.add(id)
  }

  async #flush(): Promise<void> {
    const { member, logger, onUnknown } = this.#options
    const ids = [...this.#due]
    this.#due = new Set()
    const confirmed = this.#options.mark?.(ids)
    try {
      const unknown = await member.renewLeases('system', ids)
      // The leader has not renewed these leases. If the local store still has one, the lease was just granted, or is
      // about to expire. Neither case needs a report.
      for (const id of unknown) if (!member.store.lease('system', id)) onUnknown(id)
      confirmed?.(new Set(unknown))
    } catch (err) {
      logger.debug({ err, sessions: ids.length }, 'leases were not renewed this time')
    }
  }
}
