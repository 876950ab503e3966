import { limits } from '../limits.js'

/** Full jitter: a delay from 0 to twice the mean, so that clients do not retry together. `unit` is in [0, 1). */
export const jittered = (meanMs: number, unit: number): number => unit * 2 * meanMs

/** The pause before a callback is called again, after `pauses` earlier pauses. */
export const retryDelayMs = (pauses: number): number => Math.min(limits.retryMsMax, limits.retryFirstMs * 2 ** pauses)

/**
 * The reconnect backoff. The mean delay doubles only after all endpoints have failed, up to `backoffMaxMs`. A keeper
 * may set the first mean, within a limit. It may also set the next delay exactly, because it knows how many clients
 * are reconnecting.
 */
export class Backoff {
  readonly #unit: () => number
  #firstMeanMs: number = limits.backoffFirstMs
  #ceilingMs: number = limits.backoffMaxMs
  #failures = 0
  #requestedMs = 0

  constructor(unit: () => number) {
    this.#unit = unit
  }

  /** Sets the mean of the first delay after a lost stream to the keeper's value. 0 restores the default. */
  setFirstMean(meanMs: number): void {
    this.#firstMeanMs = Math.min(meanMs, limits.backoffServerMaxMs) || limits.backoffFirstMs
  }

  /** Lowers the longest delay for a short TTL, because restarted keepers give a session only one TTL to return. */
  setTtl(ttlMs: number): void {
    const { backoffMaxMs, backoffAskingMaxMs, backoffTtlShare } = limits
    this.#ceilingMs = Math.max(backoffAskingMaxMs, Math.min(backoffMaxMs, ttlMs * backoffTtlShare))
  }

  /** Sets the next delay to the one that the keeper requested; 0 means none was requested. */
  setNextDelay(waitMs: number): void {
    this.#requestedMs = Math.min(waitMs, limits.backoffServerMaxMs)
  }

  reset(): void {
    this.#failures = 0
  }

  /**
   * The next delay in milliseconds. `quick`: this round still has untried endpoints.
   * `hasPendingRequest`: a call is pending, so the delay stays short enough for its deadline.
   */
  next(quick = false, hasPendingRequest = false): number {
    const askedMs = this.#requestedMs
    this.#requestedMs = 0
    if (askedMs > 0) return askedMs
    if (quick) return jittered(this.#firstMeanMs, this.#unit())
    const ceilingMs = Math.max(hasPendingRequest ? limits.backoffAskingMaxMs : this.#ceilingMs, this.#firstMeanMs)
    const meanMs = Math.min(ceilingMs, this.#firstMeanMs * 2 ** Math.min(this.#failures, 30))
    this.#failures++
    return jittered(meanMs, this.#unit())
  }
}
