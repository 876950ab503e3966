import { limits } from '../limits.js'

/** Counts the failures of an instance in a row. The pause before its next start doubles with each. */
export class Backoff {
  #failures = 0

  get hasFailed(): boolean {
    return this.#failures > 0
  }

  /** The pause after the last failure. */
  get delayMs(): number {
    return Math.min(limits.backoffMsMax, limits.backoffFirstMs * 2 ** (this.#failures - 1))
  }

  countFailure(): void {
    this.#failures++
  }

  reset(): void {
    this.#failures = 0
  }
}
