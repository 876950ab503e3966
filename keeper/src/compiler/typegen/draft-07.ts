import { at, child, isArray, isObject, itemsOf, type Json, type JsonObject, steps } from '../text/json.js'

/** How a schema is changed during the translation. */
export interface SchemaDialect {
  /** Called last for each translated schema. `pointer` is its place in the source. */
  finish(schema: JsonObject, pointer: string): JsonObject
  /** How schemas below `keyword` are translated; undefined leaves the keyword out. */
  below(keyword: string): SchemaDialect | undefined
  /** A reference to `pointer` of the translated schema. */
  refer(pointer: string): string
}

const singleSchemaKeywords = [
  'additionalProperties',
  'additionalItems',
  'contains',
  'propertyNames',
  'not',
  'if',
  'then',
  'else',
]
const schemaListKeywords = ['allOf', 'anyOf', 'oneOf']
const schemaMapKeywords = ['properties', 'patternProperties', 'definitions']
/** Keywords that draft-07 lacks or that editors do not need. The translation leaves them out. */
const droppedKeywords =
  /^(?:\$id|\$schema|\$anchor|\$dynamicAnchor|\$vocabulary|\$comment|minContains|maxContains|unevaluated\w+)$/

/** Translates a schema of draft-07 or 2020-12 to draft-07. */
export function toDraft07(root: JsonObject, dialect: SchemaDialect): JsonObject {
  return new Translation(root).schema(root, '', dialect) as JsonObject
}

class Translation {
  readonly #root: JsonObject
  readonly #anchors: ReadonlyMap<string, string>

  constructor(root: JsonObject) {
    this.#root = root
    this.#anchors = anchorsIn(root)
  }

  schema(source: Json, pointer: string, dialect: SchemaDialect): Json {
    if (!isObject(source)) return source
    const { $ref, $dynamicRef, ...rest } = withDraft07Keywords(source)
    const out: Record<string, Json> = {}
    for (const [keyword, value] of Object.entries(rest)) {
      const inner = dialect.below(keyword)
      if (inner && !droppedKeywords.test(keyword))
        out[keyword] = this.#keyword(keyword, value, child(pointer, keyword), inner)
    }
    const reference = typeof $ref === 'string' ? $ref : $dynamicRef
    if (typeof reference !== 'string') return dialect.finish(out, pointer)
    const target = { $ref: dialect.refer(this.#pointer(reference)) }
    // Draft-07 ignores the keywords beside a $ref.
    return Object.keys(out).length === 0 ? target : { ...out, allOf: [...itemsOf(out.allOf), target] }
  }

  #keyword(keyword: string, value: Json, pointer: string, dialect: SchemaDialect): Json {
    const each = (part: Json, step: string | number) => this.schema(part, child(pointer, step), dialect)
    if (singleSchemaKeywords.includes(keyword) || (keyword === 'items' && !isArray(value)))
      return this.schema(value, pointer, dialect)
    if (schemaListKeywords.includes(keyword) || keyword === 'items') return itemsOf(value).map(each)
    if (!isObject(value)) return value
    if (schemaMapKeywords.includes(keyword))
      return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, each(part, name)]))
    if (keyword !== 'dependencies') return value
    return Object.fromEntries(
      Object.entries(value).map(([name, part]) => [name, isArray(part) ? part : each(part, name)]),
    )
  }

  /** The pointer of a reference's target in the translated schema. */
  #pointer(reference: string): string {
    const fragment = decodeURIComponent(reference.slice(1))
    const pointer = this.#anchors.get(fragment) ?? fragment
    return steps(pointer)
      .map((step, index, all) => renamed(this.#root, all.slice(0, index), step))
      .reduce(child, '')
  }
}

/** Replaces the keywords that have another name in draft-07. */
function withDraft07Keywords(source: JsonObject): JsonObject {
  const { $defs, prefixItems, items, dependentSchemas, dependentRequired, ...rest } = source
  const definitions = { ...objectOf(rest.definitions), ...objectOf($defs) }
  const dependencies = { ...objectOf(rest.dependencies), ...objectOf(dependentRequired), ...objectOf(dependentSchemas) }
  // Draft-07 lacks `unevaluatedProperties`. It equals `additionalProperties` only in a schema that includes no others.
  const isPlain = !schemaListKeywords.some((word) => word in rest) && !('if' in rest) && !('$ref' in rest)
  const closed = isPlain && !('additionalProperties' in rest) ? rest.unevaluatedProperties : undefined
  return {
    ...rest,
    ...(Object.keys(definitions).length > 0 && { definitions }),
    ...(Object.keys(dependencies).length > 0 && { dependencies }),
    ...(closed !== undefined && { additionalProperties: closed }),
    ...(prefixItems !== undefined
      ? { items: prefixItems, ...(items !== undefined && { additionalItems: items }) }
      : items !== undefined && { items }),
  }
}

/** One step of a pointer, renamed to its draft-07 keyword. */
function renamed(root: JsonObject, before: readonly string[], step: string): string {
  const holder = at(root, before.reduce(child, ''))
  // Under these keywords, a step is a name that the user chose, so it is not renamed.
  if (/^(?:properties|patternProperties|definitions|\$defs|dependentSchemas)$/.test(before.at(-1) ?? '')) return step
  if (step === '$defs') return 'definitions'
  if (step === 'prefixItems') return 'items'
  if (step === 'dependentSchemas') return 'dependencies'
  return step === 'items' && isObject(holder) && holder.prefixItems !== undefined ? 'additionalItems' : step
}

function anchorsIn(schema: Json, pointer = '', found = new Map<string, string>()): ReadonlyMap<string, string> {
  if (isArray(schema)) schema.forEach((part, index) => void anchorsIn(part, child(pointer, index), found))
  if (!isObject(schema)) return found
  for (const word of ['$anchor', '$dynamicAnchor'])
    if (typeof schema[word] === 'string') found.set(schema[word] as string, pointer)
  for (const key of Object.keys(schema)) anchorsIn(schema[key] as Json, child(pointer, key), found)
  return found
}

const objectOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {})
