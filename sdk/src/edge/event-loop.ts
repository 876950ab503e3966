/**
 * Measures the delays of the event loop with one timer for the whole process. It does not use Node's
 * `monitorEventLoopDelay`, which drops a delay that spans a reset, because a sample is often due just after a stall.
 */

import { performance } from 'node:perf_hooks'
import { limits } from '../limits.js'
import { clearTimeout, setTimeout } from './timers.js'

// Captured at load, like the timers, so that a test's fake clock does not affect the SDK.
const now = performance.now.bind(performance)
const { nodeTiming } = performance

/** The interval of the timer while the loop is in use, and while it is at rest. */
const FINE_MS = 50
const REST_MS = 500
/** A loop that works for this share of the time is in use. It stays so for one sample. */
const IN_USE_SHARE = 0.05
/** Keepers read a stall of 0 as "not measured". */
const DELAY_MS_MIN = 0.001

interface Tick {
  readonly at: number
  readonly delayMs: number
  /** For how many ticks of `FINE_MS` it stands. */
  readonly weight: number
}

export interface Delays {
  /** The 99th percentile. */
  lagMs(): number
  /** The longest delay, and the time since its end. */
  readonly stallMs: number
  readonly stallAgoMs: number
}

/** The ticks are oldest first. */
const loop = {
  users: 0,
  timer: undefined as NodeJS.Timeout | undefined,
  intervalMs: REST_MS,
  tickedAt: 0,
  idleMs: 0,
  inUseUntil: 0,
  ticks: [] as Tick[],
}

/** The time since the last tick in which the loop has not waited for events. */
const workedMs = (at: number): number => at - loop.tickedAt - (nodeTiming.idleTime - loop.idleMs)

/** The tick that would come now. */
function pending(): Tick {
  const at = now()
  const lateMs = at - loop.tickedAt - loop.intervalMs
  // A stall may end between two distant ticks. But a loop at rest has no other work, so its work is the stall.
  const stallMs = loop.intervalMs === REST_MS ? workedMs(at) - FINE_MS : 0
  return { at, delayMs: Math.max(DELAY_MS_MIN, lateMs, stallMs), weight: loop.intervalMs / FINE_MS }
}

function tick(): void {
  const one = pending()
  if (workedMs(one.at) > loop.intervalMs * IN_USE_SHARE) loop.inUseUntil = one.at + limits.sampleEveryMs
  loop.ticks.push(one)
  if (loop.ticks.length >= 2 * limits.loopTicksKept) loop.ticks.splice(0, limits.loopTicksKept)
  sleep(one.at)
}

function sleep(at: number): void {
  const intervalMs = at < loop.inUseUntil ? FINE_MS : REST_MS
  if (intervalMs === loop.intervalMs && loop.timer) loop.timer.refresh()
  else {
    clearTimeout(loop.timer)
    loop.timer = setTimeout(tick, intervalMs).unref()
  }
  Object.assign(loop, { intervalMs, tickedAt: at, idleMs: nodeTiming.idleTime })
}

/** Starts measuring. Each `take` reports the delays since the previous one. */
export function watchEventLoop(): { take(): Delays; close(): void } {
  let takenAt = now()
  let isOpen = true
  if (loop.users++ === 0) {
    // A process that starts is busy.
    Object.assign(loop, { ticks: [], timer: undefined, inUseUntil: takenAt + limits.sampleEveryMs })
    sleep(takenAt)
  }
  return {
    take() {
      // Records a stall that has just ended, so that it counts for this sample and not for the next.
      if (isOpen && pending().delayMs > DELAY_MS_MIN) tick()
      const last = { at: now(), delayMs: DELAY_MS_MIN, weight: 1 }
      const ticks = [...loop.ticks.slice(loop.ticks.findLastIndex(({ at }) => at <= takenAt) + 1), last]
      takenAt = last.at
      return delaysOf(ticks, last.at)
    },
    close() {
      if (!isOpen) return
      isOpen = false
      if (--loop.users === 0) clearTimeout(loop.timer)
    },
  }
}

function delaysOf(ticks: readonly Tick[], at: number): Delays {
  const stall = ticks.reduce((longest, one) => (one.delayMs >= longest.delayMs ? one : longest))
  return { stallMs: stall.delayMs, stallAgoMs: at - stall.at, lagMs: () => percentileOf(ticks) }
}

function percentileOf(ticks: readonly Tick[]): number {
  const count = ticks.reduce((sum, { weight }) => sum + weight, 0)
  const delaysMs = Float64Array.from(ticks, ({ delayMs }) => delayMs).sort()
  return delaysMs.at(Math.round(count * 0.99) - count - 1) ?? 0
}
