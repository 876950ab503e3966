import type { CancelTimer, Clock, MonotonicMs, WallMs } from './clock.js'
import { limits } from './limits.js'

/**
 * A clock whose `wall()` is the cluster time: it begins at the machine's wall time, and then follows the monotonic
 * clock. A step of the machine's wall clock does not move it. `runtime/clock-sync.ts` steers it.
 */
export class ClusterClock implements Clock {
  readonly #machine: Clock
  /** The cluster time minus the monotonic time. From `at` on it moves from `fromMs` to `toMs`. */
  #offset: { readonly at: number; readonly fromMs: number; readonly toMs: number }

  constructor(machine: Clock) {
    this.#machine = machine
    const at = machine.monotonic()
    const fromMs = machine.wall() - at
    this.#offset = { at, fromMs, toMs: fromMs }
  }

  readonly monotonic = (): MonotonicMs => this.#machine.monotonic()

  readonly setTimer = (delayMs: number, fire: () => void): CancelTimer => this.#machine.setTimer(delayMs, fire)

  readonly wall = (): WallMs => {
    const [at, ownMs] = [this.monotonic(), this.#machine.wall()]
    const steadyMs = Math.floor(at + this.#offsetAt(at))
    // Rounding must not make a good machine's timestamps differ from those of the other programs on it.
    return Math.abs(ownMs - steadyMs) <= limits.clockRoundingMs ? ownMs : (steadyMs as WallMs)
  }

  /** The machine's wall time minus the cluster time. */
  get machineAheadMs(): number {
    const at = this.monotonic()
    return this.#machine.wall() - at - this.#offsetAt(at)
  }

  /** Runs slightly faster or slower until it has gained `byMs`. It replaces the slew in progress. */
  slew(byMs: number): void {
    const at = this.monotonic()
    const fromMs = this.#offsetAt(at)
    this.#offset = { at, fromMs, toMs: fromMs + byMs }
  }

  step(byMs: number): void {
    const at = this.monotonic()
    const fromMs = this.#offsetAt(at) + byMs
    this.#offset = { at, fromMs, toMs: fromMs }
  }

  #offsetAt(now: number): number {
    const { at, fromMs, toMs } = this.#offset
    const reachMs = ((now - at) * limits.clockSlewPercent) / 100
    return Math.min(fromMs + reachMs, Math.max(fromMs - reachMs, toMs))
  }
}
