import { performance } from 'node:perf_hooks'
import { limits } from '../limits.js'
import type { Usage } from '../telemetry/sampler.js'
import { clearInterval, setInterval } from './timers.js'

// Captured at load, like the timers, so that a test's fake clock does not affect the SDK.
const now = performance.now.bind(performance)

/** The interval of the timer that measures event-loop delays. */
const resolutionMs = 50

interface Tick {
  readonly at: number
  readonly delayMs: number
}

/** All sessions of a process share one event loop, and so one timer. The ticks are oldest first. */
const loop = { users: 0, timer: undefined as NodeJS.Timeout | undefined, tickedAt: 0, ticks: [] as Tick[] }

/** The delay of a tick that would come now. */
function pending(): Tick {
  const at = now()
  // The delay is at least 1 µs, because keepers read a stall of 0 as "not measured".
  return { at, delayMs: Math.max(0.001, at - loop.tickedAt - resolutionMs) }
}

function tick(): void {
  const one = pending()
  loop.tickedAt = one.at
  loop.ticks.push(one)
  if (loop.ticks.length >= 2 * limits.loopTicksKept) loop.ticks.splice(0, limits.loopTicksKept)
}

/**
 * Starts measuring this process. Each `take` reports the usage since the previous one. It does not use Node's
 * `monitorEventLoopDelay`, which drops a delay that spans a reset, because a sample is often due just after a stall.
 */
export function processUsage(): { take(): Usage; close(): void } {
  let cpu = process.cpuUsage()
  let takenAt = now()
  let isOpen = true
  const isFirstUser = loop.users++ === 0
  if (isFirstUser) Object.assign(loop, { timer: setInterval(tick, resolutionMs).unref(), tickedAt: takenAt, ticks: [] })
  return {
    take() {
      // Records an overdue tick, so that a stall that has just ended counts for this sample.
      if (now() - loop.tickedAt > resolutionMs) tick()
      const last = pending()
      const ticks = [...loop.ticks.slice(loop.ticks.findLastIndex(({ at }) => at <= takenAt) + 1), last]
      const used = process.cpuUsage(cpu)
      const cores = (used.user + used.system) / 1_000 / Math.max(1, last.at - takenAt)
      cpu = process.cpuUsage()
      takenAt = last.at
      const stall = ticks.reduce((longest, one) => (one.delayMs >= longest.delayMs ? one : longest))
      // The 99th percentile of the delays.
      const lagMs = Float64Array.from(ticks, ({ delayMs }) => delayMs).sort()[Math.round(ticks.length * 0.99) - 1] ?? 0
      return {
        cores,
        rssBytes: process.memoryUsage.rss(),
        lagMs,
        stallMs: stall.delayMs,
        stallAgoMs: last.at - stall.at,
      }
    },
    close() {
      if (!isOpen) return
      isOpen = false
      loop.users--
      if (loop.users === 0 && loop.timer) clearInterval(loop.timer)
    },
  }
}
