import { retryDelayMs } from '../core/backoff.js'
import { limits } from '../limits.js'
import type { CancelTimer, Runtime } from '../runtime.js'

/** The pause after a failed `start`. It doubles with each failure in a row. */
export class StartRetry {
  readonly #runtime: Runtime
  readonly #onDue: () => void
  #failures = 0
  #firstReason = ''
  #firstAtMs = 0
  #cancelTimer: CancelTimer | undefined

  constructor(runtime: Runtime, onDue: () => void) {
    this.#runtime = runtime
    this.#onDue = onDue
  }

  /** True during a pause. */
  get isPending(): boolean {
    return this.#cancelTimer !== undefined
  }

  /**
   * Counts a failure, and begins its pause. Returns the reason to report. That names the first failure too, because
   * a later one may only follow from it, as when a lock was left behind. `startMs` is the role's time limit.
   */
  failed(reason: string, startMs: number): string {
    const nowMs = this.#runtime.monotonicMs()
    if (this.#failures === 0) {
      this.#firstReason = reason
      this.#firstAtMs = nowMs
    }
    const doubledMs = retryDelayMs(this.#failures)
    // A rollout is reverted at that limit, so one attempt is made shortly before it.
    const untilLastMs = this.#firstAtMs + startMs * limits.lastStartRetryShare - nowMs
    const delayMs = untilLastMs >= limits.retryFirstMs ? Math.min(doubledMs, untilLastMs) : doubledMs
    this.#failures++
    this.cancel()
    this.#cancelTimer = this.#runtime.setTimer(delayMs, () => {
      this.#cancelTimer = undefined
      this.#onDue()
    })
    return reason === this.#firstReason ? reason : `${reason} (the first try: ${this.#firstReason})`
  }

  /** Makes the next pause the shortest again. */
  succeeded(): void {
    this.#failures = 0
  }

  /** Ends the pause without a call of `onDue`. */
  cancel(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
  }
}
