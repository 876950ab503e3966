import type { ClientFrame, MetricReading } from '@keeper/proto/wire'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import type { Metrics, Reading } from './metrics.js'

/** What the process used since the last call. */
export interface Usage {
  /** CPU usage in cores, from 0 to the number of cores. */
  readonly cores: number
  readonly rssBytes: number
  /** How late the event loop was: the p99 of its delays, in milliseconds. */
  readonly lagMs: number
  /** The longest of those delays. Absent: the program has no event loop to measure. */
  readonly stallMs?: number
  /** The time since the end of that stall. */
  readonly stallAgoMs?: number
  /** The heap in use, and the longest pause of its collector. Absent: not measured. */
  readonly heapBytes?: number
  readonly gcPauseMs?: number
}

export interface SamplerDeps {
  readonly runtime: Runtime
  readonly metrics: Pick<Metrics, 'read'>
  /** The totals of the role's `errors`; empty without it. */
  totals(): Promise<Record<string, Reading>>
  /** Absent: there is nothing to measure, as in a simulation. */
  readonly takeUsage: (() => Usage | undefined) | undefined
  /** Set for a supervised Go program. Resolves with 0 if that does not say. */
  readonly countGoroutines?: (() => Promise<number>) | undefined
  send(frame: ClientFrame): void
}

/** Converts to microseconds, clamped to the wire's 32 bits. */
const microseconds = (ms: number): number => Math.min(Math.round(ms * 1_000), 2 ** 32 - 1)

/**
 * Reports the process's resource usage about every ten seconds. A sample is sent with a heartbeat, because two frames
 * in one packet cost a keeper little more than one.
 */
export class Sampler {
  readonly #deps: SamplerDeps
  #dueAtMs = Number.POSITIVE_INFINITY
  #totalsAtMs = 0
  #hasStarted = false
  /** The longest stall between the last sample and a reconnect. The next sample has it, as it may be the cause. */
  #unsentStallMs = 0

  constructor(deps: SamplerDeps) {
    this.#deps = deps
  }

  /** Starts sampling on a new stream. The first sample is due after a random delay, to spread the load. */
  start(): void {
    this.stop()
    const { runtime, takeUsage } = this.#deps
    if (!takeUsage) return
    // This reading also starts the interval of the next sample.
    const stallMs = takeUsage()?.stallMs ?? 0
    if (this.#hasStarted) this.#unsentStallMs = Math.max(this.#unsentStallMs, stallMs)
    this.#hasStarted = true
    this.#dueAtMs = runtime.monotonicMs() + limits.sampleEveryMs * runtime.unit()
  }

  stop(): void {
    this.#dueAtMs = Number.POSITIVE_INFINITY
  }

  beat(): void {
    const { runtime, takeUsage } = this.#deps
    const nowMs = runtime.monotonicMs()
    void this.count()
    if (!takeUsage || nowMs < this.#dueAtMs) return
    this.#dueAtMs = nowMs + limits.sampleEveryMs * limits.earlyReportShare
    void this.#sample(takeUsage)
  }

  now(): void {
    if (this.#deps.takeUsage) void this.#sample(this.#deps.takeUsage)
  }

  /** Sends the totals of the role's `errors`, if they are due. */
  async count(): Promise<void> {
    const nowMs = this.#deps.runtime.monotonicMs()
    if (nowMs < this.#totalsAtMs) return
    this.#totalsAtMs = nowMs + limits.countEveryMs * limits.earlyReportShare
    const totals = Object.entries(await this.#deps.totals()).map(readingOf)
    if (totals.length > 0) this.#deps.send({ telemetry: { totals } })
  }

  async #sample(takeUsage: () => Usage | undefined): Promise<void> {
    const { metrics, countGoroutines, send } = this.#deps
    const usage = takeUsage()
    if (!usage) return
    const { cores, rssBytes, lagMs, heapBytes, gcPauseMs = 0 } = usage
    const stallMs = Math.max(usage.stallMs ?? 0, this.#unsentStallMs)
    this.#unsentStallMs = 0
    const readings = await metrics.read()
    const goroutines = countGoroutines && (await countGoroutines())
    send({
      telemetry: {
        list: [
          {
            cpu: Math.round(cores * 1_000),
            rssBytes,
            lagUs: microseconds(lagMs),
            ...(stallMs > 0 && { stallUs: microseconds(stallMs), stallAgoMs: Math.round(usage.stallAgoMs ?? 0) }),
            ...(heapBytes && { heapBytes, gcPauseUs: microseconds(gcPauseMs) }),
            ...(goroutines && { goroutines }),
            readings: Object.entries(readings).map(readingOf),
          },
        ],
      },
    })
  }
}

function readingOf([name, reading]: [string, Reading]): MetricReading {
  if (!('buckets' in reading)) return { name, ...reading }
  const buckets = reading.buckets.map(([bound, count]) => ({ upperBound: bound ?? Infinity, count }))
  return { name, histogram: { buckets } }
}
