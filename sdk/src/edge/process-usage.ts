import { performance } from 'node:perf_hooks'
import { limits } from '../limits.js'
import type { Usage } from '../telemetry/sampler.js'
import { clearInterval, setInterval } from './timers.js'

// As the timers: real, whatever a test fakes later.
const now = performance.now.bind(performance)

/** Delays are measured by a timer of so many milliseconds. */
const resolutionMs = 50

interface Tick {
  readonly at: number
  readonly delayMs: number
}

/** The event loop is one for all sessions of a process, so they share its timer. The ticks are in their order. */
const loop = { users: 0, timer: undefined as NodeJS.Timeout | undefined, tickedAt: 0, ticks: [] as Tick[] }

/** The delay of a tick that would come now. */
function pending(): Tick {
  const at = now()
  return { at, delayMs: Math.max(0.001, at - loop.tickedAt - resolutionMs) }
}

function tick(): void {
  const one = pending()
  loop.tickedAt = one.at
  if (loop.ticks.push(one) >= 2 * limits.loopTicksKept) loop.ticks.splice(0, limits.loopTicksKept)
}

/**
 * Measures this process from now on; each call of `take` tells of the time since the last one.
 * Node's `monitorEventLoopDelay` drops the delay that spans a reset, and a sample is often due at the end of a stall.
 */
export function processUsage(): { take(): Usage; close(): void } {
  let cpu = process.cpuUsage()
  let takenAt = now()
  let isOpen = true
  if (loop.users++ === 0)
    Object.assign(loop, { timer: setInterval(tick, resolutionMs).unref(), tickedAt: takenAt, ticks: [] })
  return {
    take() {
      if (now() - loop.tickedAt > resolutionMs) tick()
      const last = pending()
      const ticks = [...loop.ticks.slice(loop.ticks.findLastIndex(({ at }) => at <= takenAt) + 1), last]
      const used = process.cpuUsage(cpu)
      const cores = (used.user + used.system) / 1_000 / Math.max(1, last.at - takenAt)
      cpu = process.cpuUsage()
      takenAt = last.at
      const stall = ticks.reduce((longest, one) => (one.delayMs >= longest.delayMs ? one : longest))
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
      if (isOpen && --loop.users === 0 && loop.timer) clearInterval(loop.timer)
      isOpen = false
    },
  }
}
