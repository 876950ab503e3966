import { type Clock, delay } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import type { FollowedRole } from './followed-role.js'

/**
 * Decides when the changes of a role are sent. A quiet role sends each of a few batches at once, which covers all steps of a
 * failover. After those it pauses between two batches.
 */
export class PresenceBatches implements Controller {
  readonly name = 'discovery-batches'
  readonly runsOn = 'every-member'
  readonly #clock: Clock
  readonly #waiting = new Set<FollowedRole>()
  /** Each batch adds one pause to this monotonic time. From then on, the role may send a whole burst again. */
  readonly #restedAt = new WeakMap<FollowedRole, number>()
  #hurried: Promise<void> | undefined
  #wake = (): void => {}

  constructor(clock: Clock) {
    this.#clock = clock
  }

  open(scope: Scope): Reconciler {
    this.#wake = scope.wake
    return { reconcile: () => this.#sendDue() }
  }

  /** The role may have changed. A round follows the apply, so all changes of one log entry share a batch. */
  note(role: FollowedRole): void {
    if (!role.hasUnsent || this.#waiting.has(role)) return
    this.#waiting.add(role)
    this.#wake()
  }

  /** Resolves when all changes so far are sent. It cuts a long pause short, because a process that drains waits only briefly. */
  async sent(): Promise<void> {
    this.#sendDue()
    if (this.#waiting.size === 0) return
    this.#hurried ??= delay(this.#clock, limits.presenceBatchMs).then(() => {
      this.#hurried = undefined
      for (const role of this.#waiting) this.#send(role)
    })
    await this.#hurried
  }

  /** Returns the milliseconds until the next batch is due; infinite if none waits. */
  #sendDue(): number {
    const now = this.#clock.monotonic()
    let nextMs = Number.POSITIVE_INFINITY
    for (const role of this.#waiting) {
      const waitMs = (this.#restedAt.get(role) ?? now) - (limits.presenceBurstMax - 1) * pauseMsOf(role) - now
      if (waitMs > 0) nextMs = Math.min(nextMs, Math.ceil(waitMs))
      else this.#send(role)
    }
    return nextMs
  }

  #send(role: FollowedRole): void {
    const [now, pauseMs] = [this.#clock.monotonic(), pauseMsOf(role)]
    const restedAt = Math.max(this.#restedAt.get(role) ?? now, now) + pauseMs
    // A hurried batch does not postpone the next one by more than one pause.
    this.#restedAt.set(role, Math.min(restedAt, now + limits.presenceBurstMax * pauseMs))
    this.#waiting.delete(role)
    role.sendBatch()
  }
}

const pauseMsOf = ({ followerCount }: FollowedRole): number =>
  Math.max(limits.presenceBatchMs, (1_000 * followerCount) / limits.presenceFramesPerSecond)
