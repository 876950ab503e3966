/** Judges a process's own metrics by `expect` in its role file. */

import { limits } from '../../base/limits.js'
import type { Expectation } from '../role.js'
import type { Measure } from '../samples.js'

export interface ExpectedMetric extends Expectation {
  /** The latest values, oldest first. `isSinceChange`: the process ran the change in the whole period of the sample. */
  readonly values: readonly (Measure & { readonly isSinceChange: boolean })[]
  /** The time since a sample had the metric, or since the process began to work. */
  readonly absentMs: number
  /** Set if the newest sample had NaN or an infinite value. */
  readonly isNotANumber?: true | undefined
  /** Why its selector gives no number. */
  readonly fault?: string | undefined
  /** Set if the newest sample had the metric, and its period began after the change. */
  readonly isReportedSinceChange?: true | undefined
}

/**
 * `unmet`: the newest value and an earlier one miss the expectation, because one value may be a single slow request.
 * `missing`: no number arrives. `idle`: a histogram arrives without observations. `pending`: nothing is known yet.
 */
export type MetricState = 'met' | 'unmet' | 'missing' | 'idle' | 'pending'

/** By metric: its value before a change. */
export type Baseline = ReadonlyMap<string, Measure>

/** A value that missed its expectation before a change is the change's fault only if it gets worse by this factor. */
const WORSE_FACTOR = 2

/** A histogram's p99 meets a bound only if its whole bucket does, because its place in the bucket is unknown. */
export function meets({ below, above }: Expectation, { min = -Infinity, max = Infinity }: Measure): boolean {
  const isPoint = min === max
  const isLowEnough = below === undefined || max < below || (!isPoint && max === below)
  const isHighEnough = above === undefined || min > above || (!isPoint && min === above)
  return isLowEnough && isHighEnough
}

/** True if the expectation was missed `before` already, and `now` is not clearly worse. */
function isNoWorse(expectation: Expectation, now: Measure, before: Measure | undefined): boolean {
  if (!before || meets(expectation, before)) return false
  const [is, was] = [now.max ?? Infinity, before.max ?? Infinity]
  const { below = Infinity, above = -Infinity } = expectation
  const rose = is > below && is > was + Math.abs(was) * (WORSE_FACTOR - 1)
  const fell = is <= above && is < was - Math.abs(was) / WORSE_FACTOR
  return !rose && !fell
}

const isMissing = ({ absentMs }: ExpectedMetric): boolean => absentMs > limits.metricMissingMs

function stateOfPasses(passes: readonly boolean[]): MetricState {
  const misses = passes.filter((isMet) => !isMet).length
  if (passes.at(-1) === false && misses > 1) return 'unmet'
  return misses < passes.length ? 'met' : 'pending'
}

export const metricStateOf = (metric: ExpectedMetric): MetricState =>
  isMissing(metric) ? 'missing' : stateOfPasses(metric.values.map((value) => meets(metric, value)))

/** Judges a metric by its values since a change. A miss from before the change does not count against it. */
export function metricStateSince(metric: ExpectedMetric, baseline: Baseline | undefined): MetricState {
  if (isMissing(metric)) return 'missing'
  const values = metric.values.filter(({ isSinceChange }) => isSinceChange)
  if (values.length === 0) return metric.isReportedSinceChange ? 'idle' : 'pending'
  const before = baseline?.get(metric.metric)
  return stateOfPasses(values.map((value) => meets(metric, value) || isNoWorse(metric, value, before)))
}

const shown = (value: number): number => Number(value.toPrecision(4))

function valueText({ min, max }: Measure): string {
  if (max === undefined) return `has a p99 above ${min ?? 'every bucket'}`
  if (min === max) return `is ${shown(max)}`
  return min === undefined ? `has a p99 of at most ${max}` : `has a p99 between ${min} and ${max}`
}

/** Stands for the counters of a role's `errors` among the expected metrics. */
export const REQUEST_COUNT = 'the count of requests'

/** Why a process of a role with `errors` reports no request counts. */
export const UNCOUNTED =
  'a program with the SDK must give it its registry, and one without needs deploy.up. Both need 0.15.0'

/** Says for people what is wrong with a metric that is `unmet` or `missing`. */
export function metricText(metric: ExpectedMetric): string {
  const { metric: name, below, above, values, isNotANumber, fault } = metric
  const newest = values.at(-1)
  if (isMissing(metric) || !newest)
    return isNotANumber ? `${name} is NaN or infinite` : `${name} does not arrive${fault ? `: ${fault}` : ''}`
  const bounds = [above !== undefined && `above ${above}`, below !== undefined && `below ${below}`].filter(Boolean)
  const { min = -Infinity, max = Infinity } = newest
  const inside = [below, above].find((bound) => bound !== undefined && min < bound && bound < max)
  const advice = inside === undefined ? '' : `; a bucket that ends at ${inside} would tell more`
  return `${name} ${valueText(newest)}, and should be ${bounds.join(' and ')}${advice}`
}
