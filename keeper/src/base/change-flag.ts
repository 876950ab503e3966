import type { Clock } from './clock.js'

/** A dirty flag with one waiter. Several changes between two waits wake the waiter once. */
export class ChangeFlag {
  readonly #signal: AbortSignal
  #dirty = false
  #wake: (() => void) | undefined

  constructor(signal: AbortSignal) {
    this.#signal = signal
    signal.addEventListener('abort', () => this.#wake?.(), { once: true })
  }

  note(): void {
    this.#dirty = true
    this.#wake?.()
  }

  /** Resolves when something was noted since the last call resolved. Rejects with the signal's reason. */
  async wait(): Promise<void> {
    if (!this.#dirty && !this.#signal.aborted) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
    this.#wake = undefined
    if (this.#signal.aborted) throw this.#signal.reason
    this.#dirty = false
  }

  /** As `wait`, but it also resolves after `ms`, if that is given and finite. */
  async waitAtMost(clock: Clock, ms = Number.POSITIVE_INFINITY): Promise<void> {
    const cancel = Number.isFinite(ms) ? clock.setTimer(ms, () => this.note()) : undefined
    try {
      await this.wait()
    } finally {
      cancel?.()
    }
  }
}
