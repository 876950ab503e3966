/** Reads one metric from Prometheus's text format, or from OpenMetrics. The lines of other metrics cost no parsing. */

import { limits } from '../limits.js'

export interface Series {
  /** The text between the braces. */
  readonly labels: string
  readonly value: number
}

export interface Metric {
  /** As its `# TYPE` line says. The `_count` of a histogram or summary is a `counter`. */
  readonly type: string
  /** Of a histogram, its buckets. */
  readonly series: readonly Series[]
}

/** The endings by which the name of a series extends that of its family. */
export const FAMILY_SUFFIX = /_(?:total|count|sum|bucket)$/

const QUOTED = String.raw`[^"\\\n]*(?:\\.[^"\\\n]*)*`
const LABELS = String.raw`[^"}\n]*(?:"${QUOTED}"[^"}\n]*)*`

/** V8 finds a fixed beginning much faster than the start of a line. So each pattern begins with the text that it needs. */
const typeOf = (text: string, family: string): string | undefined =>
  new RegExp(String.raw`# TYPE ${RegExp.escape(family)} (\w+)`).exec(text)?.[1]

/** Throws if the text lacks the metric, or has a broken line of it. */
export function metricIn(text: string, name: string): Metric {
  const family = name.replace(FAMILY_SUFFIX, '')
  const isPart = family !== name && typeOf(text, family) !== undefined
  const declared = typeOf(text, name) ?? (isPart ? 'counter' : undefined)
  // OpenMetrics declares a counter without the `_total` of its series.
  const ending = { histogram: '_bucket', counter: '(?:_total)?' }[declared ?? ''] ?? ''
  const line = new RegExp(
    String.raw`${RegExp.escape(name)}${ending}(?![\w:])[ \t]*(?:\{(${LABELS})\}[ \t]*)?(\S*)`,
    'g',
  )
  const series: Series[] = []
  for (let found = line.exec(text); found; found = line.exec(text)) {
    if (found.index > 0 && text[found.index - 1] !== '\n') {
      line.lastIndex = text.indexOf('\n', found.index) + 1 || text.length
      continue
    }
    const [, labels = '', number = ''] = found
    const value = Number(number) || specialNumber(name, number)
    if (series.push({ labels, value }) > limits.selectedSeriesMax)
      throw new Error(`${name} has more than ${limits.selectedSeriesMax} series`)
  }
  if (!declared && series.length === 0)
    throw new Error(
      `the program has no metric ${name}: check the name. Some clients show a metric only after its first use`,
    )
  const isUntyped = !declared || declared === 'untyped' || declared === 'unknown'
  return { type: isUntyped && family !== name ? 'counter' : (declared ?? 'untyped'), series }
}

/** Reads a number that is 0, or that `Number` does not know. */
function specialNumber(name: string, text: string): number {
  if (text !== '' && Number(text) === 0) return 0
  if (/^nan$/i.test(text)) return Number.NaN
  if (/^[+-]?inf(?:inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity
  throw new Error(`a line of ${name} is not in Prometheus's text format`)
}

/** Matches one label in `Series.labels`. The groups are the labels before it, and its value with escapes. */
export const labelPattern = (label: string): RegExp =>
  new RegExp(String.raw`^((?:[^"]*"${QUOTED}")*?)[ \t,]*${RegExp.escape(label)}[ \t]*=[ \t]*"(${QUOTED})"`)

export const unescaped = (value: string): string => value.replace(/\\(.)/g, (_, char) => (char === 'n' ? '\n' : char))

export const labelNamesOf = ({ labels }: Series): string[] =>
  labels.replace(new RegExp(`"${QUOTED}"`, 'g'), '').match(/\w+/g) ?? []
