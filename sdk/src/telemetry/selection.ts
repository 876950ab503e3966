/** One selector of the role file, applied to the program's metrics. */

import { isDeepStrictEqual } from 'node:util'
import { type Context, createContext, Script } from 'node:vm'
import type { LabelMatcher__Output, MetricSelector__Output } from '@keeper/proto/wire'
import { limits } from '../limits.js'
import { labelNamesOf, labelPattern, type Metric, metricIn, type Series, unescaped } from './exposition.js'
import { IS_SUMMARY, type Reading, readingOf } from './metrics.js'
import { type PromValue, SeriesHistory } from './series.js'

export type Use = 'sampled' | 'counted'

const UNMATCHED = 'correct the value, create its series at the start, or exclude the other values by != or !~'

const bucketBound = labelPattern('le')

const [FIRST_STATUS, LAST_STATUS] = [100, 511]

const STATUS_LABEL = /status|code/i

/** A label with one HTTP status can get any other of that form, so a selector may name one that has no series yet. */
const STATUSES = [
  {
    form: /^[1-5]\d\d$/,
    values: Array.from({ length: LAST_STATUS - FIRST_STATUS + 1 }, (_, at) => String(FIRST_STATUS + at)),
  },
  { form: /^[1-5]xx$/, values: ['1xx', '2xx', '3xx', '4xx', '5xx'] },
] as const

const statusesOf = (label: string, seen: readonly string[]): readonly string[] =>
  (STATUS_LABEL.test(label) && STATUSES.find(({ form }) => seen.some((one) => form.test(one)))?.values) || []

const textOf = ({ label, isRegex, isNegated, value }: LabelMatcher__Output): string =>
  `${label}${isNegated ? '!' : '='}${isRegex ? '~' : isNegated ? '=' : ''}${JSON.stringify(value)}`

export class Selection {
  readonly text: string
  readonly #selector: MetricSelector__Output
  readonly #history = new SeriesHistory()
  /** Timeouts of its regular expressions in a row, and when it may try again. One may be caused by a busy host. */
  #timeouts = 0
  #restsUntilMs = 0
  /** For each matcher, the values of its label at the last reading, and the possible values that it matches. */
  readonly #tested = new Map<LabelMatcher__Output, { seen: readonly string[]; matching: ReadonlySet<string> }>()

  constructor(selector: MetricSelector__Output) {
    this.#selector = selector
    this.text = selector.text
  }

  /** As a metric of `keeper.metric`. Throws with the reason for people if it has none. */
  reading(metrics: MetricsByName, nowMs: number): Reading | undefined {
    const { type, series } = this.#select('sampled', metrics, nowMs)
    if (type === 'summary') throw new Error(`${this.#selector.metric} ${IS_SUMMARY}`)
    if (series.length === 0 && type !== 'counter' && type !== 'histogram') throw new Error('it matches no series')
    return readingOf(this.#history, { type, values: series.map(promValueOf) }, nowMs)
  }

  /** The sum of the selected counters. Throws as `reading`. */
  total(metrics: MetricsByName, nowMs: number): Reading {
    const { metric } = this.#selector
    const { type, series } = this.#select('counted', metrics, nowMs)
    if (type === 'histogram' || type === 'summary') throw new Error(`${metric} is a ${type}: write ${metric}_count`)
    if (type !== 'counter' && type !== 'untyped') throw new Error(`${metric} is a ${type}, not a counter`)
    return { value: series.reduce((sum, { value }) => sum + value, 0) }
  }

  #select(use: Use, metrics: MetricsByName, nowMs: number): Metric {
    const { metric, matchers } = this.#selector
    const { type, series: all } = metrics(metric)
    if (!all[0] || matchers.length === 0) return { type, series: all }
    const isDropped = new Uint8Array(all.length)
    for (const matcher of matchers) {
      const { label, isNegated } = matcher
      const pattern = labelPattern(label)
      const values = all.map(({ labels }) => pattern.exec(labels)?.[2])
      // A misspelled label or value would otherwise count no failure, for ever.
      if (values.every((one) => one === undefined))
        throw new Error(`${metric} has no label ${label}, only: ${labelNamesOf(all[0]).join(', ') || 'none'}`)
      const seen = Array.from(new Set(values), (one) => one ?? '')
      const tested = this.#tested.get(matcher)
      const matching =
        tested && isDeepStrictEqual(tested.seen, seen) ? tested.matching : this.#test(use, matcher, seen, nowMs)
      for (let at = 0; at < all.length; at++) if (matching.has(values[at] ?? '') === isNegated) isDropped[at] = 1
    }
    this.#timeouts = 0
    return { type, series: all.filter((_, at) => !isDropped[at]) }
  }

  /** The possible values that a matcher matches. Throws if the matcher is probably misspelled. */
  #test(use: Use, matcher: LabelMatcher__Output, seen: readonly string[], nowMs: number): ReadonlySet<string> {
    const { metric } = this.#selector
    const { label, isNegated } = matcher
    const possible = [...seen, ...statusesOf(label, seen)]
    const matching = new Set(this.#matching(matcher, possible, nowMs))
    const countsStatuses = use === 'counted' && possible.length > seen.length
    if (countsStatuses && !possible.some((one) => one.startsWith('5') && matching.has(one) !== isNegated))
      throw new Error(`${textOf(matcher)} selects no server error of ${metric}: those are ${label}=~"5.."`)
    if (matching.size === 0 && !isNegated)
      throw new Error(`no series of ${metric} has ${textOf(matcher)}: ${UNMATCHED}`)
    this.#tested.set(matcher, { seen, matching })
    return matching
  }

  #matching({ value, isRegex }: LabelMatcher__Output, values: readonly string[], nowMs: number): readonly string[] {
    if (!isRegex) return values.filter((one) => unescaped(one) === value)
    const regex = new RegExp(`^(?:${value})$`, 'su')
    const found =
      nowMs < this.#restsUntilMs ? undefined : inTime(() => values.filter((one) => regex.test(unescaped(one))))
    if (found) return found
    if (nowMs >= this.#restsUntilMs && ++this.#timeouts >= limits.metricSlowReadingsMax)
      this.#restsUntilMs = nowMs + limits.metricRestMs
    throw new Error(`the regular expression ${value} takes more than ${limits.labelRegexMs} ms: simplify it`)
  }
}

/** Throws as `metricIn`. */
export type MetricsByName = (name: string) => Metric

/** Parses each metric of the text once, however many selectors name it. */
export function metricsIn(text: string): MetricsByName {
  const known = new Map<string, Metric>()
  return (name) => {
    const metric = known.get(name) ?? metricIn(text, name)
    known.set(name, metric)
    return metric
  }
}

function promValueOf({ labels, value }: Series): PromValue {
  const le = bucketBound.exec(labels)?.[2]
  return { value, labels: le === undefined ? { labels } : { le, labels: labels.replace(bucketBound, '$1') } }
}

let sandbox: { readonly script: Script; readonly context: Context } | undefined

/** Undefined after a timeout. Only a script of `node:vm` can be stopped inside a regular expression. */
function inTime<Result>(work: () => Result): Result | undefined {
  sandbox ??= { script: new Script('work()'), context: createContext() }
  sandbox.context.work = work
  try {
    return sandbox.script.runInContext(sandbox.context, { timeout: limits.labelRegexMs })
  } catch {
    return undefined
  }
}
