import type { MetricReading__Output, Sample__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { p99Of, type Reading, type Readings } from '../../model/samples.js'

/** The valid metrics of a sample. The input is untrusted. */
export function readReadings({ readings, metrics }: Pick<Sample__Output, 'readings' | 'metrics'>): Readings {
  const given = readings.length > 0 ? readings.slice(0, limits.metricsMax).map(entryOf) : entriesOfJson(metrics)
  const valid = given.flatMap(([name, reading]): [string, Reading][] => {
    const read = readOne(reading)
    return read && isName(name) ? [[name, read]] : []
  })
  return Object.fromEntries(valid.slice(0, limits.metricsMax))
}

/** The names of a sample's gauges that are NaN or infinite. */
export const notNumbersOf = ({ readings }: Pick<Sample__Output, 'readings'>): string[] =>
  readings
    .slice(0, limits.metricsMax)
    .flatMap(({ name, value }) => (typeof value === 'number' && !Number.isFinite(value) && isName(name) ? name : []))

/** Names such as `constructor` are refused, because the sums are plain objects. */
const isName = (name: string): boolean => name.length <= limits.metricNameChars && !(name in Object.prototype)

function entryOf({ name, value, rate, histogram }: MetricReading__Output): [string, unknown] {
  const buckets = histogram?.buckets.map(({ upperBound, count }) => [
    upperBound === Infinity ? null : upperBound,
    count,
  ])
  return [name, { value, rate, buckets }]
}

/** Parses the metrics of SDKs before 0.12.0, which send JSON. */
function entriesOfJson(bytes: Buffer): [string, unknown][] {
  try {
    return bytes.length > 0 && bytes.length <= limits.sampleBytesMax ? Object.entries(JSON.parse(bytes.toString())) : []
  } catch {
    return []
  }
}

function readOne(reading: unknown): Reading | undefined {
  if (typeof reading !== 'object' || reading === null) return undefined
  if ('value' in reading && isNumber(reading.value)) return { value: reading.value }
  if ('rate' in reading && isNumber(reading.rate)) return { rate: Math.max(0, reading.rate) }
  if (!('buckets' in reading) || !Array.isArray(reading.buckets)) return undefined
  const buckets = reading.buckets.slice(0, limits.bucketsMax).flatMap((pair: unknown) => {
    if (!Array.isArray(pair)) return []
    const [bound, count] = pair as readonly unknown[]
    return (bound === null || isNumber(bound)) && isNumber(count) && count >= 0 ? [[bound, count] as const] : []
  })
  return { buckets }
}

const isNumber = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value)

/** Sums of one metric over samples. */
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
export function shownReadings(readings: Readings): Record<string, number> {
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
