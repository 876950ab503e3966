import type { CancelTimer, Clock } from '../../../base/clock.js'

/** The timer for a wait's next check of its processes' health. A call of `after` can only make it earlier. */
export class NextLook {
  readonly #clock: Clock
  readonly #wake: () => void
  #lastAt = 0
  #dueAt = Number.POSITIVE_INFINITY
  #cancel: CancelTimer = () => {}
  isDue = true

  constructor(clock: Clock, wake: () => void) {
    this.#clock = clock
    this.#wake = wake
  }

  begin(): void {
    this.cancel()
    this.isDue = false
    this.#lastAt = this.#clock.monotonic()
    this.#dueAt = Number.POSITIVE_INFINITY
  }

  /** The next look is due this long after the last one began, at the latest. */
  after(ms: number): void {
    if (this.isDue || this.#lastAt + ms >= this.#dueAt) return
    this.cancel()
    this.#dueAt = this.#lastAt + ms
    this.#cancel = this.#clock.setTimer(Math.max(0, this.#dueAt - this.#clock.monotonic()), () => {
      this.isDue = true
      this.#wake()
    })
  }

  cancel(): void {
    this.#cancel()
  }
}
