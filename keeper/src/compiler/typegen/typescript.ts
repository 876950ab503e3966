import { INT64 } from '../schema/int64.js'
import { withBranches } from '../schema/walk.js'
import { at, hasBigInt, isArray, isObject, itemsOf, type Json, type JsonObject } from '../text/json.js'
import type { CompileOutput, SourceTree } from '../types.js'
import { withInferredRequired } from './infer-required.js'
import { type GeneratedTypes, type ModuleSection, readConfigs } from './typed-configs.js'

/**
 * A TypeScript module that tells @keeper/sdk the type of every config: from its schema, or, without one, from the
 * values of all its variants. The same configs give the same text. Throws E_INVALID_CONFIG when the output has errors.
 */
export function typesOf(output: CompileOutput, tree: SourceTree, existing = ''): GeneratedTypes {
  const notes: string[] = []
  const sections = readConfigs(output, tree).map(({ name, schema, values }): ModuleSection => {
    const textWith = (int64: string): string => {
      const type = schema ? schemaType(withInferredRequired(schema, values), int64) : valuesType(values)
      return indent(`${propertyKey(name)}: ${type}`, 2)
    }
    const [text, earlier] = [textWith('number | bigint'), textWith('number')]
    // Code that was written against `number` compiles for as long as that type is true.
    if (text === earlier || !existing.includes(`${earlier}\n`) || values.some(hasBigInt)) return { name, text }
    notes.push(
      `${name} keeps number for format int64, until a value is beyond 2^53. Delete the file to get number | bigint`,
    )
    return { name, text: earlier }
  })
  const lines = [
    '// Made by `keeper types`: do not edit, make it again.',
    "import type {} from '@keeper/sdk'",
    '',
    "declare module '@keeper/sdk' {",
    '  interface Configs {',
    ...sections.map(({ text }) => text),
    '  }',
    '}',
    '',
  ]
  return { text: lines.join('\n'), sections, notes, namesIn }
}

/** The names of the configs in a module: the members of `Configs`, by their indentation. */
const namesIn = (text: string): string[] =>
  [...text.matchAll(/^ {4}(?:([\w$]+)|'((?:[^'\\]|\\.)*)'): /gm)].map(
    ([, bare, quoted]) => bare ?? JSON.parse(`"${quoted?.replaceAll("\\'", "'").replaceAll('"', '\\"')}"`),
  )

const indent = (text: string, levels: number): string => text.replace(/^(?=.)/gm, '  '.repeat(levels))

/** The type that all of `values` have, written in TypeScript. Members that some lack are optional. */
function valuesType(values: readonly Json[]): string {
  const types = new Set(values.filter((value) => typeof value !== 'object').map((value) => typeof value as string))
  const objects = values.filter(isObject)
  const arrays = values.filter(isArray)
  if (objects.length > 0) types.add(objectType(objects))
  if (arrays.length > 0) types.add(arrayOf(valuesType(arrays.flat())))
  if (values.includes(null)) types.add('null')
  return types.size === 0 ? 'unknown' : [...types].sort().join(' | ')
}

function objectType(objects: readonly JsonObject[]): string {
  const keys = [...new Set(objects.flatMap((object) => Object.keys(object)))].sort()
  return membersType(
    keys.map((key) => {
      const having = objects.filter((object) => Object.hasOwn(object, key))
      const type = valuesType(having.map((object) => object[key] as Json))
      return `${memberStart(key, having.length === objects.length)}${type}`
    }),
  )
}

/** `readonly a?: ` */
const memberStart = (key: string, isAlwaysThere: boolean): string =>
  `readonly ${propertyKey(key)}${isAlwaysThere ? '' : '?'}: `

/** `{ … }` over several lines. */
const membersType = (members: readonly string[]): string =>
  members.length === 0
    ? 'Record<string, never>'
    : `{\n${members.map((member) => member.replace(/^(?=.)/gm, '  ')).join('\n')}\n}`

/** `readonly T[]`, with parentheses where T needs them. */
const arrayOf = (type: string): string =>
  /^\w+$/.test(type) || isOneObject(type) ? `readonly ${type}[]` : `readonly (${type})[]`

/** True if `type` is a single object type: only its last line has an unindented `}`. */
const isOneObject = (type: string): boolean => type.startsWith('{') && type.search(/^\}/m) === type.length - 1

/** A key as an object type writes it: bare when it can be, else quoted. */
const propertyKey = (key: string): string =>
  /^[A-Za-z_$][\w$]*$/.test(key)
    ? key
    : `'${JSON.stringify(key).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`

/**
 * The type of values that passed the schema (with defaults filled in), written in TypeScript. `int64` is the type of an
 * integer that may be beyond 2^53.
 */
const schemaType = (root: JsonObject, int64: string): string => new SchemaTypes(root, int64).typeOf(root)

const simple: Readonly<Record<string, string>> = {
  string: 'string',
  boolean: 'boolean',
  null: 'null',
}

class SchemaTypes {
  readonly #root: JsonObject
  readonly #int64: string
  /** The references being resolved. A recursive one gets the type `unknown`. */
  readonly #open = new Set<string>()

  constructor(root: JsonObject, int64: string) {
    this.#root = root
    this.#int64 = int64
  }

  /** `number` is the type of a number here. All branches of a value share it, because any may have the format. */
  typeOf(schema: Json | undefined, number = this.#numberType(schema)): string {
    if (!isObject(schema)) return schema === false ? 'never' : 'unknown'
    if (isArray(schema.enum)) return union(schema.enum.map(literal))
    if (Object.hasOwn(schema, 'const')) return literal(schema.const as Json)
    const parts = [
      ...(typeof schema.$ref === 'string' ? [this.#reference(schema.$ref, number)] : []),
      ...this.#shape(schema, number),
      ...itemsOf(schema.allOf).map((part) => this.typeOf(part, number)),
      ...['anyOf', 'oneOf'].flatMap((word) =>
        isArray(schema[word]) ? [union(itemsOf(schema[word]).map((part) => this.typeOf(part, number)))] : [],
      ),
    ].filter((part) => part !== 'unknown')
    if (parts.length < 2) return parts[0] ?? 'unknown'
    return parts.map((part) => (part.includes(' | ') ? `(${part})` : part)).join(' & ')
  }

  #numberType(schema: Json | undefined): string {
    return withBranches(this.#root, [schema]).some(mayExceedDouble) ? this.#int64 : 'number'
  }

  #reference(ref: string, number: string): string {
    if (this.#open.has(ref)) return 'unknown'
    this.#open.add(ref)
    const type = this.typeOf(at(this.#root, decodeURIComponent(ref.slice(1))), number)
    this.#open.delete(ref)
    return type
  }

  /** The type by `type`, or by keywords that belong to one type. */
  #shape(schema: JsonObject, number: string): string[] {
    const types = isArray(schema.type) ? schema.type : schema.type === undefined ? guess(schema) : [schema.type]
    if (types.length === 0) return []
    return [union(types.map((type) => this.#typeNamed(String(type), schema, number)))]
  }

  #typeNamed(type: string, schema: JsonObject, number: string): string {
    if (type === 'object') return this.#object(schema)
    if (type === 'array') return this.#array(schema)
    if (type === 'integer' || type === 'number') return number
    return simple[type] ?? 'unknown'
  }

  #object(schema: JsonObject): string {
    const properties = isObject(schema.properties) ? schema.properties : {}
    const required = new Set(itemsOf(schema.required))
    const members = Object.keys(properties)
      .sort()
      .map((key) => {
        const property = properties[key]
        const isAlwaysThere = required.has(key) || (isObject(property) && Object.hasOwn(property, 'default'))
        return `${comment(property)}${memberStart(key, isAlwaysThere)}${this.typeOf(property)}`
      })
    const rest = this.#rest(schema, members.length > 0)
    return membersType(rest === undefined ? members : [...members, `readonly [key: string]: ${rest}`])
  }

  /** The type of members that are not named, or undefined when there can be none. */
  #rest(schema: JsonObject, hasNamed: boolean): string | undefined {
    const { additionalProperties, unevaluatedProperties, patternProperties } = schema
    const patterns = isObject(patternProperties) ? Object.values(patternProperties) : []
    const isClosed = additionalProperties === false || unevaluatedProperties === false
    if (isClosed && patterns.length === 0) return undefined
    // Named members must fit an index signature, so beside them it can only be unknown.
    if (hasNamed) return 'unknown'
    const types = [...patterns, ...(isClosed ? [] : [additionalProperties])].map((part) => this.typeOf(part))
    return union(types)
  }

  #array(schema: JsonObject): string {
    // `first` are the items of a tuple: an array in `items` in draft-07, or `prefixItems` in 2020-12.
    const first = isArray(schema.items) ? schema.items : itemsOf(schema.prefixItems)
    const rest = isArray(schema.items) ? schema.additionalItems : schema.items
    if (first.length === 0) return arrayOf(this.typeOf(rest))
    const items = first.map((item) => `${this.typeOf(item)}${Number(schema.minItems ?? 0) >= first.length ? '' : '?'}`)
    const tail = rest === false ? [] : [`...${arrayOf(this.typeOf(rest)).replace('readonly ', '')}`]
    return `readonly [${[...items, ...tail].join(', ')}]`
  }
}

/** With `format: int64`, an integer beyond ±(2^53 − 1) arrives as a bigint, unless the schema's bounds exclude it. */
const mayExceedDouble = ({ format, minimum, maximum }: JsonObject): boolean =>
  format === INT64 &&
  ![minimum, maximum].every((bound) => typeof bound === 'number' && Math.abs(bound) <= Number.MAX_SAFE_INTEGER)

const guess = (schema: JsonObject): string[] => {
  if (isObject(schema.properties) || isObject(schema.patternProperties)) return ['object']
  return schema.items !== undefined || schema.prefixItems !== undefined ? ['array'] : []
}

function union(types: readonly string[]): string {
  const distinct = [...new Set(types)]
  if (distinct.includes('unknown') || distinct.length === 0) return 'unknown'
  return distinct.join(' | ')
}

function literal(value: Json): string {
  if (isArray(value)) return `readonly [${value.map(literal).join(', ')}]`
  if (!isObject(value)) return typeof value === 'bigint' ? `${value}n` : JSON.stringify(value)
  return membersType(Object.keys(value).map((key) => `${memberStart(key, true)}${literal(value[key] as Json)}`))
}

/** Description and unit as a docstring above the member. */
function comment(schema: Json | undefined): string {
  if (!isObject(schema)) return ''
  const { description, unit } = schema
  const text = [
    typeof description === 'string' ? description.trim() : '',
    typeof unit === 'string' ? `Unit: ${unit}.` : '',
  ]
    .filter(Boolean)
    .join(' ')
    .replace(/\s+/g, ' ')
    .replaceAll('*/', '*\\/')
  return text === '' ? '' : `/** ${text} */\n`
}
