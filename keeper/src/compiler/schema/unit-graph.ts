/** Reduces a schema to what tells the unit of each number, for `ConfigChange.units`. */

import { isArray, isObject, type Json, type JsonObject } from '../text/json.js'
import { schemasLeadingTo } from './start-only.js'
import { withBranches } from './walk.js'

/** The JSON that PROTOCOL.md describes; empty if the schema has no `unit`. Its size follows the schema, not the value. */
export function unitGraph(root: Json): string {
  const schemas = [...schemasLeadingTo(root, ({ unit }) => typeof unit === 'string')]
  if (schemas.length === 0) return ''
  const indexes = new Map(schemas.map((schema, index) => [schema, index]))
  const edges = (part: Json | undefined): number[] =>
    withBranches(root, [part]).flatMap((one) => indexes.get(one) ?? [])
  const nodeOf = (schema: JsonObject): object => {
    const { unit, properties, patternProperties, additionalProperties, items, prefixItems, additionalItems } = schema
    const others = edges(additionalProperties)
    // A key or a pattern without units matters only if it keeps `others` from applying.
    const named = (parts: Json | undefined): (readonly [string, number[]])[] =>
      Object.entries(isObject(parts) ? parts : {})
        .map(([name, part]) => [name, edges(part)] as const)
        .filter(([, targets]) => targets.length + others.length > 0)
    const node = {
      unit: unit ?? '',
      keys: Object.fromEntries(named(properties)),
      patterns: named(patternProperties).map(([pattern, nodes]) => ({ pattern, nodes })),
      others,
      tuple: ([items, prefixItems].find(isArray) ?? []).map(edges),
      items: edges(isArray(items) ? additionalItems : items),
    }
    return Object.fromEntries(Object.entries(node).filter(([, part]) => Object.keys(part).length > 0))
  }
  return JSON.stringify({ root: edges(root), nodes: schemas.map(nodeOf) })
}
