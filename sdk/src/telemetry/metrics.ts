import { invalidArgument, shown } from '../arguments.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import { type PromValue, SeriesHistory, seriesOf } from './series.js'

/** The part of a metric of prom-client that is read. */
export interface PromMetric {
  get(): unknown
}

/** A metric since the last sample: a gauge's value, a counter's rate per second, or a histogram's bucket counts. */
export type Reading =
  /** It may be NaN or infinite, so that the keepers can name such a gauge. */
  | { readonly value: number }
  | { readonly rate: number }
  /** Each bucket's upper bound and count. The last bound may be null, which means infinity. */
  | { readonly buckets: readonly (readonly [number | null, number])[] }
  /** Why a selector of the role file has no value. */
  | { readonly fault: string }

export const IS_SUMMARY = 'is a summary, which cannot be summed over labels or processes: use a histogram'

interface Registered {
  readonly name: string
  readonly read: () => unknown
  readonly history: SeriesHistory
  /** Consecutive slow readings. A single one may be caused by a busy host. */
  slowReadings: number
  suspendedUntilMs: number
  isLogged: boolean
}

/** The user's metrics, read before each sample. A metric that repeatedly blocks the process is read rarely. */
export class Metrics {
  readonly #runtime: Runtime
  readonly #log: Logger
  readonly #all = new Map<string, Registered>()

  constructor(runtime: Runtime, log: Logger) {
    this.#runtime = runtime
    this.#log = log
  }

  /** Registers a metric. Returns a function that removes it. Throws E_INVALID_ARGUMENT. */
  add(name: string, read: () => unknown): () => void {
    if (!/^[a-zA-Z_][\w:.-]{0,127}$/.test(name))
      throw invalidArgument(`metric ${shown(name)}: expected letters, digits, "_", ":", "." or "-"`)
    if (this.#all.has(name)) throw invalidArgument(`metric ${name} is there already`)
    if (this.#all.size >= limits.metricsMax) throw invalidArgument(`a process has at most ${limits.metricsMax} metrics`)
    const registered: Registered = {
      name,
      read,
      history: new SeriesHistory(),
      slowReadings: 0,
      suspendedUntilMs: 0,
      isLogged: false,
    }
    this.#all.set(name, registered)
    return () => {
      if (this.#all.get(name) === registered) this.#all.delete(name)
    }
  }

  has(name: string): boolean {
    return this.#all.has(name)
  }

  /**
   * Reads all metrics that are not suspended, concurrently, so that those that hang share one timeout. It never rejects:
   * a metric that fails is left out.
   */
  async read(): Promise<Record<string, Reading>> {
    const due = [...this.#all.values()].filter((metric) => this.#runtime.monotonicMs() >= metric.suspendedUntilMs)
    const readings = await Promise.all(due.map((metric) => this.#readOne(metric).catch(() => undefined)))
    return Object.fromEntries(due.flatMap(({ name }, at) => (readings[at] ? [[name, readings[at]]] : [])))
  }

  async #readOne(metric: Registered): Promise<Reading | undefined> {
    const began = this.#runtime.monotonicMs()
    const value = await withDeadline(this.#runtime, limits.metricWaitMs, this.#timed(metric, began))
    // An async reader's work cannot be timed, so its number of series is limited instead.
    const series = (value as { values?: readonly unknown[] } | undefined)?.values?.length ?? 0
    if (series > limits.metricSeriesMax) {
      this.#suspend(metric, `it has ${series} series, more than ${limits.metricSeriesMax}`)
      return undefined
    }
    if ((value as { type?: unknown } | undefined)?.type !== 'summary') return readingOf(metric.history, value, began)
    this.#warnOnce(metric, IS_SUMMARY)
    return undefined
  }

  #timed(metric: Registered, began: number): unknown {
    try {
      return metric.read()
    } finally {
      const tookMs = this.#runtime.monotonicMs() - began
      metric.slowReadings = tookMs > limits.metricReadMsMax ? metric.slowReadings + 1 : 0
      if (metric.slowReadings >= limits.metricSlowReadingsMax)
        this.#suspend(
          metric,
          `${metric.slowReadings} readings in a row blocked the process, the last for ${Math.round(tookMs)} ms`,
        )
    }
  }

  #warnOnce(metric: Registered, what: string): void {
    if (!metric.isLogged) this.#log.warn({ metric: metric.name }, `keeper: metric ${metric.name} ${what}`)
    metric.isLogged = true
  }

  #suspend(metric: Registered, why: string): void {
    const rule = `is read only every ${limits.metricRestMs / 60_000} minutes while this lasts`
    this.#warnOnce(metric, `${rule}: ${why}`)
    metric.suspendedUntilMs = this.#runtime.monotonicMs() + limits.metricRestMs
  }
}

export const withDeadline = (runtime: Runtime, ms: number, value: unknown): Promise<unknown> =>
  new Promise((resolve, reject) => {
    const cancel = runtime.setTimer(ms, () => reject(new Error(`the metrics did not come within ${ms / 1_000} s`)))
    Promise.resolve(value).then(resolve, reject).finally(cancel)
  })

/** `read` is a number, or what a metric of prom-client gives. Undefined at the first reading of a counter or histogram. */
export function readingOf(history: SeriesHistory, read: unknown, nowMs: number): Reading | undefined {
  if (typeof read === 'number') return { value: read }
  if (typeof read !== 'object' || read === null || !('values' in read) || !Array.isArray(read.values)) return undefined
  const type = 'type' in read ? read.type : ''
  const values = read.values as readonly PromValue[]
  if (type !== 'counter' && type !== 'histogram') {
    const sum = values.reduce((total, { value }) => total + value, 0)
    return typeof sum === 'number' ? { value: sum } : undefined
  }
  const grown = history.increase(seriesOf(type, values), nowMs)
  if (!grown) return undefined
  if (type === 'counter') return { rate: (grown.counts.get(Infinity) ?? 0) / grown.seconds }
  const sorted = [...grown.counts].sort(([a], [b]) => a - b)
  return { buckets: sorted.map(([bound, count]) => [bound === Infinity ? null : bound, count] as const) }
}
