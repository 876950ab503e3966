/**
 * Admits hellos at a rate, because each is a write to the log. A burst passes at once, and some more wait here, which is
 * cheaper than to reconnect. The rest are sent away, each with its own time to come back, so that a thousand processes do
 * not return together.
 */

import type { Clock } from '../../base/clock.js'

export interface AdmissionRateOptions {
  readonly clock: Clock
  readonly perSecond: number
  /** How many pass at once after a quiet time. */
  readonly burst: number
  /** The longest time that a hello waits here. */
  readonly queueMs: number
}

/** Waiting hellos are admitted together every so often, so that they share an entry of the log. */
const TICK_MS = 100

/**
 * So many hellos pass without waiting for others: after a quiet time, and each second.
 * Node accepts one connection in each turn of its
 * event loop. With a write to the log in each turn, a crowd would time out in the kernel's queue and come again.
 */
const ALONE_MAX = 20
const ALONE_PER_SECOND = 5

export class AdmissionRate {
  readonly #options: AdmissionRateOptions
  readonly #queueMax: number
  #waiting: (() => void)[] = []
  #tokens: number
  /** Hellos that may still pass without waiting for others. */
  #alone = ALONE_MAX
  #filledAt: number
  /** When the last process that was sent away comes back. */
  #awayUntil = 0

  constructor(options: AdmissionRateOptions) {
    this.#options = options
    this.#queueMax = Math.max(1, Math.floor((options.perSecond * options.queueMs) / 1000))
    this.#tokens = options.burst
    this.#filledAt = options.clock.monotonic()
  }

  /** Hellos that wait to be admitted. */
  get waiting(): number {
    return this.#waiting.length
  }

  /** Calls `enter` now or soon and returns 0; or returns how many milliseconds to stay away. */
  pass(enter: () => void): number {
    const before = this.#filledAt
    this.#fill()
    if (this.#waiting.length === 0 && this.#tokens >= 1 && this.#alone >= 1) {
      // Hellos of one instant share an entry anyway.
      if (this.#filledAt > before) this.#alone--
      this.#tokens--
      enter()
      return 0
    }
    if (this.#waiting.length >= this.#queueMax) return this.#sendAway()
    this.#waiting.push(enter)
    if (this.#waiting.length === 1) this.#arm()
    return 0
  }

  /** Gives a time behind all hellos that wait here, and behind all times given before. */
  #sendAway(): number {
    const { clock, perSecond, queueMs } = this.#options
    const now = clock.monotonic()
    this.#awayUntil = Math.max(this.#awayUntil, now + queueMs) + 1000 / perSecond
    return Math.ceil(this.#awayUntil - now)
  }

  #arm(): void {
    const { clock, burst, perSecond } = this.#options
    // A tick admits at most one burst.
    clock.setTimer(Math.min(TICK_MS, (1000 * burst) / perSecond), () => this.#tick())
  }

  #tick(): void {
    this.#fill()
    const entering = this.#waiting.splice(0, Math.floor(this.#tokens))
    this.#tokens -= entering.length
    if (this.#waiting.length > 0) this.#arm()
    for (const enter of entering) enter()
  }

  #fill(): void {
    const { clock, perSecond, burst } = this.#options
    const now = clock.monotonic()
    this.#tokens = Math.min(burst, this.#tokens + ((now - this.#filledAt) * perSecond) / 1000)
    this.#alone = Math.min(ALONE_MAX, this.#alone + ((now - this.#filledAt) * ALONE_PER_SECOND) / 1000)
    this.#filledAt = now
  }
}
