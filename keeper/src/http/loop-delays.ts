/** Samples the event loop for the metrics `nodejs_eventloop_lag_*`. Node's own monitor wakes an idle keeper all the time. */

import { createHistogram, performance } from 'node:perf_hooks'
import { type CancelTimer, type Clock, untilNext } from '../base/clock.js'
import { limits } from '../base/limits.js'
import type { ScrapedMetric } from './metrics.js'

const MICROS_PER_MS = 1_000
const statistics = ['min', 'max', 'mean', 'stddev', 'p50', 'p90', 'p99'] as const
type Statistic = (typeof statistics)[number]

/** A sample is `loopSampleMs` plus the delay of the loop, as in Node's monitor. A scrape starts the statistics anew. */
export class LoopDelays {
  readonly #clock: Clock
  readonly #idleMs: () => number
  readonly #samples = createHistogram()
  #scraped: Partial<Record<Statistic, number>> = {}
  #inUseUntil = Number.NEGATIVE_INFINITY
  #cancel: CancelTimer = () => {}

  /** `idleMs` is the time for which the loop has waited for events. */
  constructor(clock: Clock, idleMs = (): number => performance.nodeTiming.idleTime) {
    this.#clock = clock
    this.#idleMs = idleMs
    this.#sleep()
  }

  readonly readings: readonly ScrapedMetric[] = statistics.map((statistic) => ({
    name: `nodejs_eventloop_lag_${statistic}_seconds`,
    help: `The ${statistic} of the time between two samples of the event loop, since the last scrape.`,
    type: 'gauge',
    read: () => {
      if (statistic === statistics[0]) this.#scrape()
      return (this.#scraped[statistic] ?? 0) / MICROS_PER_MS / 1_000
    },
  }))

  close(): void {
    this.#cancel()
  }

  #scrape(): void {
    const samples = this.#samples
    if (samples.count === 0) this.#record(0)
    const { min, max, mean, stddev } = samples
    const [p50 = 0, p90 = 0, p99 = 0] = [50, 90, 99].map((percent) => samples.percentile(percent))
    this.#scraped = { min, max, mean, stddev, p50, p90, p99 }
    samples.reset()
  }

  #sleep(): void {
    const { loopSampleMs, loopRestSampleMs, loopInUseMs } = limits
    const [at, idleMs] = [this.#clock.monotonic(), this.#idleMs()]
    const isAtRest = at >= this.#inUseUntil
    const sleepMs = isAtRest ? untilNext(this.#clock, loopRestSampleMs) : loopSampleMs
    this.#cancel = this.#clock.setTimer(sleepMs, () => {
      const now = this.#clock.monotonic()
      const lateMs = now - at - sleepMs
      const workedMs = now - at - (this.#idleMs() - idleMs)
      // A stall may end between two distant samples. An idle loop has no other work, so its busy time is the stall.
      this.#record(Math.max(0, lateMs, isAtRest ? workedMs - loopSampleMs : 0))
      for (let ms = 2 * loopSampleMs; ms <= sleepMs; ms += loopSampleMs) this.#record(0)
      // A freeze of the whole process, as by a CPU quota, does not count as busy time. Only the late sample shows it.
      if (workedMs > sleepMs * limits.loopInUseShare || lateMs > loopSampleMs) this.#inUseUntil = now + loopInUseMs
      this.#sleep()
    })
  }

  #record(delayMs: number): void {
    this.#samples.record(Math.round((limits.loopSampleMs + delayMs) * MICROS_PER_MS))
  }
}
