/** Finds the increase of a counter or histogram as Prometheus does: in each series first, and then summed. */

import { limits } from '../limits.js'

export interface PromValue {
  readonly value: number
  readonly labels?: Readonly<Record<string, string | number>>
}

/** By upper bound: the count of that bucket alone. A counter has only the bound infinity. */
type Counts = Map<number, number>

function add(counts: Counts, bound: number, count: number): void {
  counts.set(bound, (counts.get(bound) ?? 0) + count)
}

/** prom-client adds the default labels to a counter's own objects when it prints JSON. Each keeps its first key. */
const keys = new WeakMap<PromValue, string>()

function keyOf({ labels = {} }: PromValue, boundLabel: string | undefined): string {
  let key = ''
  for (const name of Object.keys(labels).sort()) if (name !== boundLabel) key += `${name}\0${labels[name]}\0`
  return key
}

export function seriesOf(type: 'counter' | 'histogram', values: readonly PromValue[]): Map<string, Counts> {
  const boundLabel = type === 'histogram' ? 'le' : undefined
  const all = new Map<string, Counts>()
  for (const one of values) {
    const { value, labels = {} } = one
    const bound = boundLabel ? labels[boundLabel] : Infinity
    // These are the sum and the count of a histogram.
    if (bound === undefined) continue
    const key = keys.get(one) ?? keyOf(one, boundLabel)
    if (!boundLabel) keys.set(one, key)
    const counts = all.get(key) ?? new Map()
    all.set(key, counts)
    add(counts, Number.isFinite(Number(bound)) ? Number(bound) : Infinity, value)
  }
  for (const counts of boundLabel ? all.values() : []) {
    const cumulative = [...counts].sort(([a], [b]) => a - b)
    for (const [at, [bound, count]] of cumulative.entries()) counts.set(bound, count - (cumulative[at - 1]?.[1] ?? 0))
  }
  return all
}

/** The series of one metric at its last reading. */
export class SeriesHistory {
  #known = new Map<string, { readonly counts: Counts; readonly seenMs: number }>()
  #readMs: number | undefined

  /** Undefined at the first reading, and for values that are not finite, which would spoil the next one too. */
  increase(series: ReadonlyMap<string, Counts>, nowMs: number): { counts: Counts; seconds: number } | undefined {
    for (const counts of series.values())
      for (const count of counts.values()) if (!Number.isFinite(count)) return undefined
    const [known, readMs] = [this.#known, this.#readMs]
    this.#known = new Map()
    this.#readMs = nowMs
    const sums: Counts = new Map([[Infinity, 0]])
    for (const [key, counts] of series) {
      const before = known.get(key)?.counts
      // A series that is new or was reset counts from 0.
      const base = before && !wasReset(before, counts) ? before : undefined
      for (const [bound, count] of counts) add(sums, bound, count - (base?.get(bound) ?? 0))
      this.#known.set(key, { counts, seenMs: nowMs })
    }
    // A collector may leave a series out for a while. Its whole total must not count when it returns.
    for (const [key, one] of known)
      if (
        !series.has(key) &&
        nowMs - one.seenMs < limits.metricSeriesKeptMs &&
        this.#known.size < limits.metricSeriesMax
      )
        this.#known.set(key, one)
    return readMs === undefined ? undefined : { counts: sums, seconds: Math.max(1, nowMs - readMs) / 1_000 }
  }
}

function wasReset(before: Counts, now: Counts): boolean {
  for (const [bound, count] of before) if ((now.get(bound) ?? 0) < count) return true
  return false
}
