import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'

/** Measures how late this member's ticks are, and separates its own work from time in which it did not run. */
export class LoadWatch {
  readonly #clock: Pick<Clock, 'monotonic'>
  readonly #tickMs: number
  /** The time from the last tick until the next is due. */
  sleepMs: number
  /** True if the last tick came late by a good part of a tick. */
  wasLate = false
  readonly #cpuMs: () => number
  #tickedAt: number
  #lateMs = 0
  #window: { readonly at: number; readonly lateMs: number; readonly cpuMs: number }
  #starvedWindows = 0
  #lostShare = 0
  /** True if the process computed for most of the last window. */
  isBusy = false

  constructor(clock: Pick<Clock, 'monotonic'>, tickMs: number, cpuMs: () => number) {
    this.#clock = clock
    this.#tickMs = this.sleepMs = tickMs
    this.#cpuMs = cpuMs
    this.#tickedAt = clock.monotonic()
    this.#window = { at: this.#tickedAt, lateMs: 0, cpuMs: cpuMs() }
  }

  /** The time without the delays of ticks. It stands still while the process is paused or its event loop is blocked. */
  responsiveMs(): number {
    return Math.min(this.#clock.monotonic(), this.#tickedAt + this.sleepMs) - this.#lateMs
  }

  /** The share of the time that the process waits for a CPU; 0 unless that lasts for several windows. One long pause counts as one window. */
  get starvedShare(): number {
    return this.#starvedWindows >= limits.starvedWindowsMin ? this.#lostShare : 0
  }

  tick(): void {
    const at = this.#clock.monotonic()
    const lateMs = Math.max(0, at - this.#tickedAt - this.sleepMs)
    this.#lateMs += lateMs
    this.wasLate = lateMs > this.#tickMs / 2
    this.#tickedAt = at
    const before = this.#window
    const elapsedMs = at - before.at
    if (elapsedMs < limits.loadWindowMs) return
    this.#window = { at, lateMs: this.#lateMs, cpuMs: this.#cpuMs() }
    const workedMs = this.#window.cpuMs - before.cpuMs
    this.isBusy = workedMs / elapsedMs > limits.busyShare
    this.#lostShare = (this.#lateMs - before.lateMs - workedMs) / elapsedMs
    this.#starvedWindows = this.#lostShare >= limits.starvedShare ? this.#starvedWindows + 1 : 0
  }
}
