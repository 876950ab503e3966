import type { MetricReading__Output, Sample__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { type MetricReadings, p99Of, type Reading } from '../../model/samples.js'

/** The valid metrics of a sample. The input is untrusted. */
export const readReadings = ({ readings }: Pick<Sample__Output, 'readings'>): MetricReadings =>
  Object.fromEntries(
    readings.slice(0, limits.readingsMax).flatMap((given): [string, Reading][] => {
      const reading = readOne(given)
      return reading && isName(given.name) ? [[given.name, reading]] : []
    }),
  )

/** The names of a sample's gauges that are NaN or infinite. */
export const notNumbersOf = ({ readings }: Pick<Sample__Output, 'readings'>): string[] =>
  readings
    .slice(0, limits.readingsMax)
    .flatMap(({ name, value }) => (typeof value === 'number' && !Number.isFinite(value) && isName(name) ? name : []))

/** By selector: why it has no reading. */
export const faultsOf = (
  readings: readonly MetricReading__Output[],
  masked: (text: string) => string,
): Map<string, string> =>
  new Map(
    readings
      .slice(0, limits.readingsMax)
      .flatMap(({ name, fault }) =>
        fault && isName(name) ? [[name, masked(fault).slice(0, limits.reasonBytesMax)]] : [],
      ),
  )

/** Names such as `constructor` are refused, because the sums are plain objects. */
const isName = (name: string): boolean => name.length <= limits.metricNameChars && !(name in Object.prototype)

function readOne({ value, rate, histogram }: MetricReading__Output): Reading | undefined {
  if (isNumber(value)) return { value }
  if (isNumber(rate)) return { rate: Math.max(0, rate) }
  if (!histogram) return undefined
  const buckets = histogram.buckets
    .slice(0, limits.bucketsMax)
    .map(({ upperBound, count }) => [upperBound === Infinity ? null : upperBound, count] as const)
    .filter(([bound, count]) => (bound === null || isNumber(bound)) && isNumber(count) && count >= 0)
  return { buckets }
}

const isNumber = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value)

export interface MetricSum {
  count: number
  sum: number
  /** The bucket's upper bound ('' for infinity) → its count. */
  readonly buckets: Record<string, number>
}

export function addReading(sums: Record<string, MetricSum>, name: string, reading: Reading): void {
  if (!sums[name] && Object.keys(sums).length >= limits.revisionMetricsMax) return
  const sum = sums[name] ?? { count: 0, sum: 0, buckets: {} }
  sums[name] = sum
  sum.count++
  if ('value' in reading) sum.sum += reading.value
  else if ('rate' in reading) sum.sum += reading.rate
  else
    for (const [bound, count] of reading.buckets) {
      const key = bound === null ? '' : String(bound)
      if (key in sum.buckets || Object.keys(sum.buckets).length < limits.bucketsMax)
        sum.buckets[key] = (sum.buckets[key] ?? 0) + count
    }
}

export function mergeSums(into: Record<string, MetricSum>, from: Readonly<Record<string, MetricSum>>): void {
  for (const [name, { count, sum, buckets }] of Object.entries(from)) {
    const known = into[name] ?? { count: 0, sum: 0, buckets: {} }
    into[name] = known
    known.count += count
    known.sum += sum
    for (const [bound, more] of Object.entries(buckets)) known.buckets[bound] = (known.buckets[bound] ?? 0) + more
  }
}

export const isHistogram = ({ buckets }: MetricSum): boolean => Object.keys(buckets).length > 0

/** Reduces each metric of one sample to one number, as `shownMetrics` does. */
export function shownReadings(readings: MetricReadings): Record<string, number> {
  const sums: Record<string, MetricSum> = {}
  for (const [name, reading] of Object.entries(readings)) addReading(sums, name, reading)
  return shownMetrics(sums)
}

/** Each metric as one number for people: the mean of its values, or the upper bound of the bucket with its p99. */
export function shownMetrics(sums: Readonly<Record<string, MetricSum>>): Record<string, number> {
  const shown: Record<string, number> = {}
  for (const [name, one] of Object.entries(sums)) {
    const bound = isHistogram(one) ? p99(one.buckets) : one.sum / Math.max(1, one.count)
    if (bound !== undefined) shown[name] = bound
  }
  return shown
}

/** Returns the upper bound of the p99's bucket. If that bound is infinite, returns the greatest finite one. */
function p99(buckets: Readonly<Record<string, number>>): number | undefined {
  const found = p99Of(Object.entries(buckets).map(([bound, count]) => [bound === '' ? null : Number(bound), count]))
  return found?.max ?? found?.min
}
