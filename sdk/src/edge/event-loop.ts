/**
 * Measures the delays of the event loop with one timer for the whole process. It does not use Node's
 * `monitorEventLoopDelay`, which drops a delay that spans a reset, because a sample is often due just after a stall.
 */

import { performance } from 'node:perf_hooks'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import { clearTimeout, setTimeout } from './timers.js'

/** The interval of the timer while the loop is in use. */
const FINE_MS = 50
/** The interval while the loop is idle. A first freeze is under-measured by up to this, but wake-ups are half the SDK's idle cost. */
const REST_MS = 250
/** The fine interval holds for this time after a freeze. Keepers open a problem for two slow samples in a minute. */
const AFTER_FREEZE_MS = 60_000
/** A loop that works for this share of the time counts as in use, for the length of one sample. */
const IN_USE_SHARE = 0.05
/** Keepers read a stall of 0 as "not measured". */
const DELAY_MS_MIN = 0.001

interface Tick {
  readonly at: number
  readonly delayMs: number
  /** How many ticks of `FINE_MS` this tick represents. */
  readonly weight: number
}

export interface Delays {
  /** The 99th percentile. */
  lagMs(): number
  /** The longest delay, and the time since its end. */
  readonly stallMs: number
  readonly stallAgoMs: number
}

interface LoopClock {
  now(): number
  /** The time for which the loop has waited for events. */
  idleMs(): number
  setTimer(ms: number, run: () => void): CancelTimer
}

export class EventLoop {
  readonly #clock: LoopClock
  #users = 0
  #cancel: CancelTimer = () => {}
  #intervalMs = REST_MS
  #ticked = { at: 0, idleMs: 0 }
  #fineUntil = 0
  /** Oldest first. */
  #ticks: Tick[] = []

  constructor(clock: LoopClock) {
    this.#clock = clock
  }

  /** Starts measuring. Each `take` reports the delays since the previous one. */
  watch(): { take(): Delays; close(): void } {
    let takenAt = this.#clock.now()
    let isOpen = true
    if (this.#users++ === 0) {
      this.#ticks = []
      // A process that starts is busy.
      this.#fineUntil = takenAt + limits.sampleEveryMs
      this.#sleep(takenAt)
    }
    return {
      take: () => {
        // Records a stall that has just ended, so that it counts for this sample and not for the next.
        if (isOpen && this.#pending().delayMs > DELAY_MS_MIN) this.#tick()
        const ticks = this.#ticks.slice(this.#ticks.findLastIndex(({ at }) => at <= takenAt) + 1)
        takenAt = this.#clock.now()
        return delaysOf([...ticks, { at: takenAt, delayMs: DELAY_MS_MIN, weight: 1 }], takenAt)
      },
      close: () => {
        if (isOpen && --this.#users === 0) this.#cancel()
        isOpen = false
      },
    }
  }

  /** The time since the last tick in which the loop has not waited for events. */
  #workedMs(at: number): number {
    return at - this.#ticked.at - (this.#clock.idleMs() - this.#ticked.idleMs)
  }

  /** The tick that would come now. */
  #pending(): Tick {
    const at = this.#clock.now()
    const lateMs = at - this.#ticked.at - this.#intervalMs
    // A stall may end between two distant ticks. An idle loop has no other work, so its busy time is the stall.
    const stallMs = this.#intervalMs === REST_MS ? this.#workedMs(at) - FINE_MS : 0
    return { at, delayMs: Math.max(DELAY_MS_MIN, lateMs, stallMs), weight: this.#intervalMs / FINE_MS }
  }

  #tick(): void {
    const tick = this.#pending()
    const workedMs = this.#workedMs(tick.at)
    const isInUse = workedMs > this.#intervalMs * IN_USE_SHARE
    if (isInUse) this.#fineUntil = Math.max(this.#fineUntil, tick.at + limits.sampleEveryMs)
    // A freeze of the whole process, as by a CPU quota, is not busy time. Only the late tick shows it.
    if (tick.delayMs - workedMs > FINE_MS) this.#fineUntil = tick.at + AFTER_FREEZE_MS
    this.#ticks.push(tick)
    if (this.#ticks.length >= 2 * limits.loopTicksKept) this.#ticks.splice(0, limits.loopTicksKept)
    this.#sleep(tick.at)
  }

  #sleep(at: number): void {
    this.#cancel()
    this.#intervalMs = at < this.#fineUntil ? FINE_MS : REST_MS
    this.#ticked = { at, idleMs: this.#clock.idleMs() }
    this.#cancel = this.#clock.setTimer(this.#intervalMs, () => this.#tick())
  }
}

const { nodeTiming } = performance

/** The loop of this process. Its clock is captured at load, so that a test's fake clock does not affect the SDK. */
export const eventLoop = new EventLoop({
  now: performance.now.bind(performance),
  idleMs: () => nodeTiming.idleTime,
  setTimer(ms, run) {
    const timer = setTimeout(run, ms).unref()
    return () => clearTimeout(timer)
  },
})

function delaysOf(ticks: readonly Tick[], at: number): Delays {
  const stall = ticks.reduce((longest, one) => (one.delayMs >= longest.delayMs ? one : longest))
  return { stallMs: stall.delayMs, stallAgoMs: at - stall.at, lagMs: () => percentileOf(ticks) }
}

function percentileOf(ticks: readonly Tick[]): number {
  const count = ticks.reduce((sum, { weight }) => sum + weight, 0)
  const delaysMs = Float64Array.from(ticks, ({ delayMs }) => delayMs).sort()
  return delaysMs.at(Math.round(count * 0.99) - count - 1) ?? 0
}
