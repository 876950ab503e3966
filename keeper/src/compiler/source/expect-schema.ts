/** `expect` in a role file: its schema, and the rules that the schema cannot express. */

import { limits } from '../../base/limits.js'
import type { Expectation } from '../../model/role.js'
import type { SchemaFault } from '../schema/messages.js'
import { at, child, type Json } from '../text/json.js'

export const expectSchema = {
  type: 'object',
  maxProperties: limits.metricsMax,
  propertyNames: { pattern: `^[a-zA-Z_][\\w:.-]{0,${limits.metricNameChars - 1}}$` },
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
    'histogram’s p99 or a counter’s rate per second. SDKs add `heap_bytes`, `gc_pause_ms` and `goroutines`. A miss is a problem, and takes a rollout back.',
}

const isOfExpect = (name: string, pointer = '/expect'): boolean =>
  name.startsWith('_keeper/roles/') && /^\/expect(?:\/|$)/.test(pointer)

/** Adds the right form to a fault in `expect`, because people guess it from other tools. */
export const withExpectHint = (name: string, fault: SchemaFault): SchemaFault =>
  isOfExpect(name, fault.pointer)
    ? { ...fault, message: `${fault.message}: write METRIC: { below: 200 } or { above: 0 }, in the metric’s own unit` }
    : fault

/** Refuses bounds that no value can meet. The value has passed the schema. */
export function expectFaults(name: string, value: Json): SchemaFault[] {
  const all = (isOfExpect(name) && at(value, '/expect')) || {}
  return Object.entries(all as Record<string, Omit<Expectation, 'metric'>>)
    .filter(([, { below = Infinity, above = -Infinity }]) => below <= above)
    .map(([metric, { below, above }]) => ({
      rule: 'role/expect',
      pointer: child('/expect', metric),
      message: `no value is above ${above} and below ${below}`,
      schemaPointer: '',
      isContainer: true,
    }))
}
