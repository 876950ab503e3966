/** Selectors of Prometheus series in a role file, such as `http_requests_total{status=~"5.."}`. */

import type { LabelMatcher, MetricSelector } from '@keeper/proto'
import { parser } from '@prometheus-io/lezer-promql'
import { attempt } from '../base/attempt.js'
import { getOrInsert } from '../base/maps.js'
import type { RoleSpec } from './role.js'
import { BUILT_IN_METRICS } from './samples.js'

/** The name of a metric of `keeper.metric`. It may have characters that Prometheus does not allow. */
const PLAIN_NAME = /^[a-zA-Z_][\w:.-]*$/

/** Look-arounds and back references, which Go's regular expressions lack. */
const NOT_IN_RE2 = /^(?:[^\\]|\\.)*?(?:\(\?<?[=!]|\\[1-9k])/s

const LIKE_REGEX = /\d\.[.*+]|\\d|\[\d|\w\|\w/

/** Throws with a message for people. */
export function parseMetricSelector(text: string): MetricSelector {
  if (PLAIN_NAME.test(text)) return { text, metric: text, matchers: [] }
  const selector = attempt(() => parser.configure({ strict: true }).parse(text))?.topNode.getChild('VectorSelector')
  const name = selector?.getChild('Identifier')
  const list = selector?.getChild('LabelMatchers')
  if (!name || list?.getChild('QuotedLabelMatcher') || list?.getChild('QuotedLabelName'))
    throw new Error('expected a metric with label matchers and no function, as http_requests_total{status=~"5.."}')
  const textOf = (node: { from: number; to: number } | null): string => text.slice(node?.from, node?.to)
  const matchers = (list?.getChildren('UnquotedLabelMatcher') ?? []).map((node): LabelMatcher => {
    const operator = textOf(node.getChild('MatchOp'))
    const value = unquoted(textOf(node.getChild('StringLiteral')))
    const isRegex = operator.endsWith('~')
    if (isRegex) checkRegex(value)
    // As a plain value it would match nothing, so no failure would ever count.
    else if (LIKE_REGEX.test(value))
      throw new Error(`${value} looks like a regular expression: write ${operator[0]}~ for ${operator}`)
    return { label: textOf(node.getChild('LabelName')), value, isRegex, isNegated: operator.startsWith('!') }
  })
  return { text, metric: textOf(name), matchers }
}

function unquoted(literal: string): string {
  const inner = literal.slice(1, -1)
  if (literal.startsWith('`')) return inner
  return inner.replace(/\\(.)/gs, (_, char: string) => {
    if (!'\\"\''.includes(char)) throw new Error(`\\${char} in ${literal}: write the backslash twice, as PromQL does`)
    return char
  })
}

/** Throws unless both SDKs can run the regular expression. */
function checkRegex(source: string): void {
  if (NOT_IN_RE2.test(source)) throw new Error(`${source}: a label matcher has no look-arounds or back references`)
  RegExp(source, 'su')
}

type Selectors = Record<'sampled' | 'counted', MetricSelector[]>

const known = new WeakMap<RoleSpec, Selectors>()

/** The series that a role's processes must read. */
export function selectorsOf(role: RoleSpec): Selectors {
  const { expect, errors } = role
  return getOrInsert(known, role, () => ({
    sampled: expect.flatMap(({ metric }) => (BUILT_IN_METRICS.includes(metric) ? [] : parsedOrNone(metric))),
    counted: errors ? [errors.failed, errors.all].flatMap(parsedOrNone) : [],
  }))
}

/** A role file from before role files had a schema may hold anything. */
const parsedOrNone = (text: string): MetricSelector[] => attempt(() => [parseMetricSelector(text)]) ?? []
