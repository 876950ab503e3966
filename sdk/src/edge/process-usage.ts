import { createHistogram, performance } from 'node:perf_hooks'
import type { Usage } from '../telemetry/sampler.js'
import { clearInterval, setInterval } from './timers.js'

// As the timers: real, whatever a test fakes later.
const now = performance.now.bind(performance)

/** Delays are measured by a timer of so many milliseconds. */
const resolutionMs = 50

/**
 * Measures this process from now on; each call of `take` tells of the time since the last one.
 * Node's `monitorEventLoopDelay` drops the delay that spans a reset, and a sample is often due at the end of a stall.
 */
export function processUsage(): { take(): Usage; close(): void } {
  const delaysUs = createHistogram()
  let cpu = process.cpuUsage()
  let takenAt = now()
  let tickedAt = takenAt
  let stalledAt = takenAt
  const tick = (): void => {
    const at = now()
    const delayUs = Math.max(1, Math.round((at - tickedAt - resolutionMs) * 1_000))
    if (delayUs >= delaysUs.max) stalledAt = at
    delaysUs.record(delayUs)
    tickedAt = at
  }
  const timer = setInterval(tick, resolutionMs).unref()
  return {
    take() {
      tick()
      const used = process.cpuUsage(cpu)
      const cores = (used.user + used.system) / 1_000 / Math.max(1, tickedAt - takenAt)
      cpu = process.cpuUsage()
      takenAt = tickedAt
      const [lagMs, stallMs] = [delaysUs.percentile(99) / 1_000, delaysUs.max / 1_000]
      delaysUs.reset()
      return { cores, rssBytes: process.memoryUsage.rss(), lagMs, stallMs, stallAgoMs: tickedAt - stalledAt }
    },
    close: () => clearInterval(timer),
  }
}
