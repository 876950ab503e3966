/** The samples that a process sends about every ten seconds. They never enter the log. */

/** A metric as a process reported it: see Sample in session.proto. */
export type Reading =
  | { readonly value: number }
  | { readonly rate: number }
  | { readonly buckets: readonly (readonly [number | null, number])[] }

export type MetricReadings = Readonly<Record<string, Reading>>

/** What a process says of its runtime: see Sample in session.proto. A figure that it does not measure is 0 or absent. */
export const runtimeFields = ['heapBytes', 'gcPauseUs', 'goroutines', 'mutexWait'] as const
export type RuntimeFigures = Readonly<Partial<Record<(typeof runtimeFields)[number], number>>>

export interface Sample extends RuntimeFigures {
  /** In thousandths of a core. */
  readonly cpu: number
  readonly rssBytes: number
  /** The p99 of the event loop's delays. */
  readonly lagUs: number
  /** The longest delay of the event loop; 0 if the process does not measure it. */
  readonly stallUs: number
  /** The time from the end of that stall to the sample. */
  readonly stallAgoMs?: number
  readonly metrics: MetricReadings
}

/**
 * The range in which a metric's value lies. A gauge and a counter's rate have equal bounds. For a histogram it is the
 * bucket of the p99, whose lowest bucket has no `min` and whose highest may have no `max`.
 */
export interface Measure {
  readonly min?: number
  readonly max?: number
}

const PERCENTILE = 0.99

/** Returns the bucket that holds the p99; undefined without observations. A null bound is infinite. */
export function p99Of(buckets: readonly (readonly [number | null, number])[]): Measure | undefined {
  const sorted = buckets.toSorted(([a], [b]) => (a ?? Infinity) - (b ?? Infinity))
  const total = sorted.reduce((sum, [, count]) => sum + count, 0)
  let seen = 0
  let min: number | null = null
  for (const [max, count] of total > 0 ? sorted : []) {
    seen += count
    if (seen >= total * PERCENTILE) return { ...(min !== null && { min }), ...(max !== null && { max }) }
    min = max
  }
  return undefined
}

/** Undefined for a histogram without observations. */
export function measureOf(reading: Reading): Measure | undefined {
  if ('buckets' in reading) return p99Of(reading.buckets)
  const value = 'value' in reading ? reading.value : reading.rate
  return { min: value, max: value }
}

export const HEAP_METRIC = 'heap_bytes'

/** The metrics that a process has without a registry. */
export const BUILT_IN_METRICS: readonly string[] = [HEAP_METRIC, 'gc_pause_ms', 'goroutines', 'load', 'errors']

/** The runtime's figures as the metrics that `expect` can bound. */
export const runtimeReadingsOf = ({ heapBytes, gcPauseUs = 0, goroutines }: RuntimeFigures): MetricReadings => ({
  ...(heapBytes && { [HEAP_METRIC]: { value: heapBytes }, gc_pause_ms: { value: gcPauseUs / 1_000 } }),
  ...(goroutines && { goroutines: { value: goroutines } }),
})
