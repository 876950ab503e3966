import { limits } from '../../../../base/limits.js'
import type { Issue } from '../text/finding.js'
import { child, isArray, isObject, type Json } from '../text/json.js'
import { walkSchema } from './walk.js'

const folded = (key: string): string => key.trim().toLowerCase()

/**
 * Warns of keys that the schema spells in another letter case. The schema does not validate the value of such a key,
 * and the correctly spelled key gets its default. `at` is the pointer of `value` in its file.
 */
export function letterCaseIssues(schema: Json, value: Json, at: string): Issue[] {
  const found = new Map<string, Issue>()
  walkSchema(schema, schema, firstItems(value), (schemas, part, path) => {
    if (!isObject(part)) return part
    const names = new Set(schemas.flatMap(({ properties }) => (isObject(properties) ? Object.keys(properties) : [])))
    // The properties of the schema that this object lacks: case-folded name → declared name.
    const absent = new Map([...names].filter((name) => !Object.hasOwn(part, name)).map((name) => [folded(name), name]))
    for (const key of Object.keys(part)) {
      const name = absent.get(folded(key))
      if (name === undefined || names.has(key) || found.has(key)) continue
      const message = `the schema spells ${JSON.stringify(key)} as ${JSON.stringify(name)}: letter case and spaces count`
      const pointer = [...path, key].reduce<string>(child, at)
      found.set(key, { severity: 'warning', rule: 'schema/letter-case', pointer, side: 'key', message })
    }
    return part
  })
  return [...found.values()].slice(0, limits.warningsPerFileMax)
}

/** Copies a value with each list cut to 100 items. That shows all keys, because long lists have uniform items. */
function firstItems(value: Json): Json {
  if (isArray(value)) return value.slice(0, 100).map(firstItems)
  return isObject(value)
    ? Object.fromEntries(Object.entries(value).map(([key, part]) => [key, firstItems(part)]))
    : value
}
