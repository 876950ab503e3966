/** Finds the keys that a schema marks with `"onChange": "restart"`, and the exceptions with `"reload"`. */

import { sortedRules } from '@keeper/proto/wire'
import { limits } from '../../base/limits.js'
import { child, isArray, isObject, type Json, type JsonObject } from '../text/json.js'
import { schemasBelow, withBranches } from './walk.js'

/** The schemas of an object's members and of an array's items, by key. `*` stands for any other. */
function partsOf(schema: JsonObject): [string, Json | undefined][] {
  const { properties, patternProperties, additionalProperties, items, prefixItems, additionalItems } = schema
  const tuple = [items, prefixItems].find(isArray) ?? []
  const others = [additionalProperties, items, additionalItems]
  return [
    ...Object.entries(isObject(properties) ? properties : {}),
    ...Object.entries(tuple),
    ...[...others, ...Object.values(isObject(patternProperties) ? patternProperties : {})].map(
      (part): [string, Json | undefined] => ['*', part],
    ),
  ]
}

const childrenOf = (root: Json, schema: JsonObject): (readonly JsonObject[])[] =>
  partsOf(schema).map(([, part]) => withBranches(root, [part]))

/** The schemas that have a mark, or lead to one. */
export function schemasLeadingTo(root: Json, hasMark: (schema: JsonObject) => boolean): Set<JsonObject> {
  const parents = new Map<JsonObject, JsonObject[]>(withBranches(root, [root]).map((schema) => [schema, []]))
  // Both loops also visit what they add.
  for (const schema of parents.keys())
    for (const one of childrenOf(root, schema).flat()) parents.set(one, [...(parents.get(one) ?? []), schema])
  const marked = new Set([...parents.keys()].filter(hasMark))
  for (const schema of marked) for (const parent of parents.get(schema) ?? []) marked.add(parent)
  return marked
}

type Parts = readonly (Json | undefined)[]

/** All schemas of each key that one of `containers` names, and those of `*`. */
function partsByKey(root: Json, containers: readonly JsonObject[]): Map<string, Parts> {
  const byKey = new Map<string, Parts>()
  for (const [key, part] of containers.flatMap(partsOf)) {
    // A named key also gets the patterns that it fits, and what other branches say of keys that they do not name.
    const known = byKey.get(key) ?? (key === '*' ? [] : schemasBelow(root, containers, {}, key))
    byKey.set(key, [...known, part])
  }
  return byKey
}

interface Place {
  readonly pointer: string
  /** The schemas of its containers. */
  readonly above: readonly JsonObject[]
  /** True if it inherits `"onChange": "restart"` from its containers. */
  readonly isStartOnly: boolean
  /** True for a named key whose unnamed neighbours have a rule with `*`, which would cover it too. */
  readonly isShadowed: boolean
  /** True if a `*` of the pointer stands for a pattern, so that an exception would cover keys that do not fit it. */
  readonly isInexact: boolean
}

/**
 * The rules for `ConfigChange.start_only`; empty if no key is start-only. A part that cannot be spelled out counts as
 * start-only as a whole: one that contains itself, or one beyond the limit of rules.
 */
export function startOnlyRules(root: Json): string[] {
  const marked = schemasLeadingTo(root, ({ onChange }) => onChange === 'restart' || onChange === 'reload')
  const markedOf = (parts: Parts): JsonObject[] => withBranches(root, parts).filter((one) => marked.has(one))
  const rules: string[] = []
  const visit = (parts: Parts, { pointer, above, isStartOnly, isShadowed, isInexact }: Place): void => {
    const schemas = markedOf(parts)
    if (
      schemas.length > 0 &&
      (rules.length >= limits.startOnlyRulesMax || schemas.some((one) => above.includes(one)))
    ) {
      rules.push(pointer)
      return
    }
    const marks = schemas.map(({ onChange }) => onChange)
    const isOwn = marks.includes('restart') || (isStartOnly && (isInexact || !marks.includes('reload')))
    if (isOwn !== isStartOnly || isShadowed) rules.push(isOwn ? pointer : `!${pointer}`)
    const containers = schemas.filter((schema) => childrenOf(root, schema).some((some) => some.length > 0))
    const byKey = partsByKey(root, containers)
    const hasMarkedOthers = markedOf(byKey.get('*') ?? []).length > 0
    const hasPatterns = containers.some(({ patternProperties }) => isObject(patternProperties))
    for (const [key, below] of byKey)
      visit(below, {
        pointer: child(pointer, key),
        above: [...above, ...containers],
        isStartOnly: isOwn,
        isShadowed: hasMarkedOthers && key !== '*',
        isInexact: isInexact || (hasPatterns && key === '*'),
      })
  }
  if ([...marked].some(({ onChange }) => onChange === 'restart'))
    visit([root], { pointer: '', above: [], isStartOnly: false, isShadowed: false, isInexact: false })
  return sortedRules(rules)
}
