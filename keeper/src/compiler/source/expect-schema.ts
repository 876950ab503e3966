/** `expect` and `errors` in a role file: their schemas, and the rules that a schema cannot express. */

import { limits } from '../../base/limits.js'
import { parseMetricSelector } from '../../model/metric-selector.js'
import type { ErrorSelectors, Expectation } from '../../model/role.js'
import type { SchemaFault } from '../schema/messages.js'
import { at, child, type Json } from '../text/json.js'

export const expectSchema = {
  type: 'object',
  maxProperties: limits.metricsMax,
  propertyNames: { maxLength: limits.metricNameChars },
  additionalProperties: {
    type: 'object',
    additionalProperties: false,
    minProperties: 1,
    properties: {
      below: { type: 'number', description: 'The metric must stay below this number.' },
      above: { type: 'number', description: 'The metric must stay above this number.' },
    },
  },
  description:
    'Bounds for the program’s own metrics, as `{ latency_ms: { below: 200 } }`: a gauge’s value, a ' +
    'histogram’s p99 or a counter’s rate per second. A key may have label matchers, as in `errors`. SDKs add `heap_bytes`, `gc_pause_ms` and `goroutines`. A miss is a problem, and takes a rollout back.',
}

const selector = (description: string): object => ({ type: 'string', maxLength: limits.metricNameChars, description })

export const errorsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['failed', 'all'],
  properties: {
    failed: selector('The failed requests, as `http_requests_total{status=~"5.."}`.'),
    all: selector('All requests, with the failed ones, as `http_requests_total`.'),
  },
  description: 'The program’s Prometheus counters of its requests. A change that makes more of them fail goes back.',
}

const isOfExpect = (name: string, pointer = '/expect'): boolean =>
  name.startsWith('_keeper/roles/') && /^\/expect(?:\/|$)/.test(pointer)

/** Adds the right form to a fault in `expect`, because people guess it from other tools. */
export const withExpectHint = (name: string, fault: SchemaFault): SchemaFault =>
  isOfExpect(name, fault.pointer)
    ? { ...fault, message: `${fault.message}: write METRIC: { below: 200 } or { above: 0 }, in the metric’s own unit` }
    : fault

/** Refuses selectors that cannot be read, and bounds that no value can meet. The value has passed the schema. */
export function expectFaults(name: string, value: Json): SchemaFault[] {
  if (!isOfExpect(name)) return []
  const faults: SchemaFault[] = []
  const refuse = (pointer: string, message: string): void =>
    void faults.push({
      rule: 'role/expect',
      pointer,
      message,
      schemaPointer: '',
      isContainer: isOfExpect(name, pointer),
    })
  const check = (pointer: string, text: string): void => {
    try {
      parseMetricSelector(text)
    } catch (thrown) {
      refuse(pointer, (thrown as Error).message)
    }
  }
  const expect = (at(value, '/expect') ?? {}) as Record<string, Omit<Expectation, 'metric'>>
  for (const [metric, { below = Infinity, above = -Infinity }] of Object.entries(expect)) {
    check(child('/expect', metric), metric)
    if (below <= above) refuse(child('/expect', metric), `no value is above ${above} and below ${below}`)
  }
  const errors = at(value, '/errors') as ErrorSelectors | undefined
  for (const [key, text] of Object.entries(errors ?? {})) check(`/errors/${key}`, text)
  if (errors && errors.failed === errors.all)
    refuse('/errors/failed', 'every request would count as failed: add a matcher, as {status=~"5.."}')
  return faults
}
