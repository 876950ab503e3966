import { type Clock, delay } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import type { FollowedRole } from './followed-role.js'

/**
 * Rate-limits the discovery updates of each role. A quiet role may send a burst of batches without delay, which covers
 * all steps of a failover. After the burst it pauses between batches.
 */
export class PresenceBatches implements Controller {
  readonly name = 'discovery-batches'
  readonly runsOn = 'every-member'
  readonly #clock: Clock
  readonly #waiting = new Set<FollowedRole>()
  /** The monotonic time from which the role may send a full burst again. Each batch adds one pause to it. */
  readonly #burstReadyAt = new WeakMap<FollowedRole, number>()
  #flushing: Promise<void> | undefined
  #wake = (): void => {}

  constructor(clock: Clock) {
    this.#clock = clock
  }

  open(scope: Scope): Reconciler {
    this.#wake = scope.wake
    return { reconcile: () => this.#sendDue() }
  }

  /** Schedules a batch if the role has changed. It is sent after the log entry is applied, so an entry is not split. */
  note(role: FollowedRole): void {
    if (!role.hasUnsent || this.#waiting.has(role)) return
    this.#waiting.add(role)
    this.#wake()
  }

  /** Resolves when all changes so far are sent. It cuts a long pause short, because a draining process waits for it. */
  async sent(): Promise<void> {
    this.#sendDue()
    if (this.#waiting.size === 0) return
    this.#flushing ??= delay(this.#clock, limits.presenceBatchMs).then(() => {
      this.#flushing = undefined
      for (const role of this.#waiting) this.#send(role)
    })
    await this.#flushing
  }

  /** Returns the milliseconds until the next batch is due; infinite if none waits. */
  #sendDue(): number {
    const now = this.#clock.monotonic()
    let nextMs = Number.POSITIVE_INFINITY
    for (const role of this.#waiting) {
      // This is a token bucket: the role may send once it is less than one full burst away from `#burstReadyAt`.
      const waitMs = (this.#burstReadyAt.get(role) ?? now) - (limits.presenceBurstMax - 1) * pauseMsOf(role) - now
      if (waitMs > 0) nextMs = Math.min(nextMs, Math.ceil(waitMs))
      else this.#send(role)
    }
    return nextMs
  }

  #send(role: FollowedRole): void {
    const [now, pauseMs] = [this.#clock.monotonic(), pauseMsOf(role)]
    const burstReadyAt = Math.max(this.#burstReadyAt.get(role) ?? now, now) + pauseMs
    // A forced flush postpones the next batch by one pause at most.
    this.#burstReadyAt.set(role, Math.min(burstReadyAt, now + limits.presenceBurstMax * pauseMs))
    this.#waiting.delete(role)
    role.sendBatch()
  }
}

/** The pause grows with the number of followers, because each batch costs one frame for each of them. */
const pauseMsOf = ({ followerCount }: FollowedRole): number =>
  Math.max(limits.presenceBatchMs, (1_000 * followerCount) / limits.presenceFramesPerSecond)
