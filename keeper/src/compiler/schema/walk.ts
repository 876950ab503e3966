import { attempt } from '../../base/attempt.js'
import { at, below, isArray, isObject, itemsOf, type Json, type JsonObject, steps } from '../text/json.js'

/** Under these keywords, the keys are names that the user chose. */
export const namingKeywords = /(?:^|\/)(?:properties|patternProperties|definitions|\$defs|dependentSchemas)$/
/** These keywords contain values, not schemas. */
export const dataKeywords = /^(?:enum|const|default|examples)$/

type Schemas = readonly JsonObject[]

/** Returns the new value for a value to which `schemas` apply. `path` is valid during the call only. */
type Convert = (schemas: Schemas, value: Json, path: readonly string[]) => Json

/** Calls `convert` for every value that `schema` covers, containers first. Changes `value` in place and returns it. */
export function walkSchema(root: Json, schema: Json, value: Json, convert: Convert): Json {
  const path: string[] = []
  const visit = (schemas: Schemas, given: Json): Json => {
    if (schemas.length === 0) return given
    const result = convert(schemas, given, path)
    if (typeof result !== 'object' || result === null) return result
    const members = result as Record<string, Json>
    for (const key of Object.keys(members)) {
      path.push(key)
      members[key] = visit(schemasBelow(root, schemas, result, key), members[key] as Json)
      path.pop()
    }
    return result
  }
  return visit(withBranches(root, [schema]), value)
}

/** The schemas that apply to the part of `value` at `pointer`. */
export function schemasAt(root: Json, value: Json, pointer: string): Schemas {
  let schemas = withBranches(root, [root])
  let container: Json | undefined = value
  for (const step of steps(pointer)) {
    schemas = schemasBelow(root, schemas, container, step)
    container = below(container, step)
  }
  return schemas
}

/** The schemas of the member or item `key`, given those of its container. */
export function schemasBelow(root: Json, schemas: Schemas, container: Json | undefined, key: string): Schemas {
  const all: JsonObject[] = []
  for (const one of schemas) for (const own of ownSchemasBelow(one, container, key)) addWithBranches(all, root, own)
  return all
}

/** As `schemasBelow`, for one schema and without references and branches. */
export const ownSchemasBelow = (schema: JsonObject, container: Json | undefined, key: string): (Json | undefined)[] =>
  isArray(container) ? [ofItem(schema, Number(key))] : ofMember(schema, key)

export const targetOf = (root: Json, { $ref }: JsonObject): Json | undefined =>
  typeof $ref === 'string' && $ref.startsWith('#') ? at(root, decode($ref)) : undefined

function ofItem({ items, prefixItems, additionalItems }: JsonObject, index: number): Json | undefined {
  // In draft-07, an array in `items` describes a tuple. In 2020-12, `prefixItems` does.
  return isArray(items) ? (items[index] ?? additionalItems) : (itemsOf(prefixItems)[index] ?? items)
}

function ofMember(
  { properties, patternProperties, additionalProperties }: JsonObject,
  key: string,
): (Json | undefined)[] {
  const found = isObject(properties) && Object.hasOwn(properties, key) ? [properties[key]] : []
  if (isObject(patternProperties))
    for (const [pattern, part] of Object.entries(patternProperties))
      if (new RegExp(pattern, 'u').test(key)) found.push(part)
  return found.length > 0 ? found : [additionalProperties]
}

/** The schemas with the targets of their `$ref` and all their branches, each once. */
export function withBranches(root: Json, schemas: readonly (Json | undefined)[]): Schemas {
  const all: JsonObject[] = []
  for (const schema of schemas) addWithBranches(all, root, schema)
  return all
}

function addWithBranches(all: JsonObject[], root: Json, schema: Json | undefined): void {
  if (!isObject(schema) || all.includes(schema)) return
  all.push(schema)
  addWithBranches(all, root, targetOf(root, schema))
  const { allOf, anyOf, oneOf, if: condition, then, else: otherwise } = schema
  if (!(allOf || anyOf || oneOf || condition || then || otherwise)) return
  for (const branch of [...itemsOf(allOf), ...itemsOf(anyOf), ...itemsOf(oneOf), condition, then, otherwise])
    addWithBranches(all, root, branch)
}

const decode = (ref: string): string => attempt(() => decodeURIComponent(ref.slice(1))) ?? ref.slice(1)
