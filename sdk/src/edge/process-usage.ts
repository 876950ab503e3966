import { PerformanceObserver, performance } from 'node:perf_hooks'
import type { Usage } from '../telemetry/sampler.js'
import { eventLoop } from './event-loop.js'
import { lastingHeapBytes } from './heap.js'

// Captured at load, like the timers, so that a test's fake clock does not affect the SDK.
const now = performance.now.bind(performance)

/** Starts measuring this process. Each `take` reports the usage since the previous one. */
export function processUsage(): { take(): Usage; close(): void } {
  const loop = eventLoop.watch()
  let cpu = process.cpuUsage()
  let takenAt = now()
  let longestGcMs = 0
  const collections = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) longestGcMs = Math.max(longestGcMs, duration)
  })
  collections.observe({ entryTypes: ['gc'] })
  return {
    take() {
      const [before, elapsedMs] = [cpu, now() - takenAt]
      cpu = process.cpuUsage()
      takenAt += elapsedMs
      const usedMs = (cpu.user + cpu.system - before.user - before.system) / 1_000
      const { lagMs, stallMs, stallAgoMs } = loop.take()
      const cores = usedMs / Math.max(1, elapsedMs)
      const memory = { rssBytes: process.memoryUsage.rss(), heapBytes: lastingHeapBytes(), gcPauseMs: longestGcMs }
      longestGcMs = 0
      return { cores, ...memory, lagMs: lagMs(), stallMs, stallAgoMs }
    },
    close() {
      loop.close()
      collections.disconnect()
    },
  }
}
