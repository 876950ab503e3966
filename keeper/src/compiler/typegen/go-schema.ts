import { plainJson } from '@keeper/proto/wire'
import { at, isArray, isObject, itemsOf, type Json, type JsonObject, typeName } from '../text/json.js'
import { GO_DURATION } from '../text/units.js'
import { any, type DurationUnit, type GoField, type GoType, plain } from './go-types.js'

export interface GoDeclaration {
  readonly name: string
  /** The fields of a struct, or the type that this name is declared as. */
  readonly shape: readonly GoField[] | GoType
  readonly isAlias?: boolean
}

/** Returns a unique type name based on `wanted`. */
export type NameFor = (wanted: string) => string

/** Declares the type `name` for values that passed the schema, and every struct that it needs, itself first. */
export function goDeclarations(root: JsonObject, name: string, nameFor: NameFor): GoDeclaration[] {
  const builder = new GoSchema(root, name, nameFor)
  const type = builder.typeOf(root, name, name)
  if (type.kind !== 'struct' || type.name !== name) builder.declare({ name, shape: type })
  return builder.declarations.sort((a, b) => Number(b.name === name) - Number(a.name === name))
}

/**
 * Makes the config's type an alias if it only wraps a struct (a `$ref`, or a choice with null, at the top). A defined
 * type would lack the struct's methods, and read durations as nanoseconds. A config is never null.
 */
export const withRootAsStruct = (declared: readonly GoDeclaration[]): GoDeclaration[] =>
  declared.flatMap((declaration) => {
    const { name, shape } = declaration
    const type = 'kind' in shape && shape.kind === 'pointer' ? shape.of : shape
    if (!('kind' in type) || type.kind !== 'struct') return [declaration]
    return type.name === name ? [] : [{ name, shape: type, isAlias: true }]
  })

const simple: Readonly<Record<string, GoType>> = {
  string: plain('string'),
  integer: plain('int64'),
  number: plain('float64'),
  boolean: plain('bool'),
}

class GoSchema {
  readonly declarations: GoDeclaration[] = []
  readonly #root: JsonObject
  readonly #rootName: string
  readonly #nameFor: NameFor
  /** `$ref` → the name of its struct. */
  readonly #structs = new Map<string, string>()
  /** The references being resolved, to detect recursion. */
  readonly #open = new Set<string>()

  constructor(root: JsonObject, rootName: string, nameFor: NameFor) {
    this.#root = root
    this.#rootName = rootName
    this.#nameFor = nameFor
  }

  declare(declaration: GoDeclaration): void {
    this.declarations.push(declaration)
  }

  /** The Go type for `schema`. A new struct is named `name` if that is given, and after `path` otherwise. */
  typeOf(schema: Json | undefined, path: string, name?: string): GoType {
    if (!isObject(schema)) return any
    const { $ref } = schema
    if (typeof $ref === 'string' && !hasMembers(schema)) return this.#reference($ref, path)
    const whole = this.#flat(schema)
    const choices = [...itemsOf(whole.anyOf), ...itemsOf(whole.oneOf)]
    if (choices.length > 0 && !hasMembers(whole)) return this.#choice(choices, path)
    const types = typesOf(whole)
    const type = this.#typeNamed(singleType(types), whole, path, name)
    return types.includes('null') ? nullable(type) : type
  }

  #typeNamed(type: string, schema: JsonObject, path: string, name?: string): GoType {
    const { unit } = schema
    if (isDuration(unit) && (type === 'integer' || type === 'number')) return { kind: 'duration', unit }
    if (type === 'string' && schema.format === GO_DURATION) return { kind: 'duration', unit: 'text' }
    if (type === 'array') return { kind: 'slice', of: this.#items(schema, path) }
    return type === 'object' ? this.#object(schema, path, name) : (simple[type] ?? any)
  }

  #items({ items, prefixItems }: JsonObject, path: string): GoType {
    // A tuple of several types has no type in Go.
    return isArray(items) || prefixItems !== undefined ? any : this.typeOf(items, `${path}Item`)
  }

  #object(schema: JsonObject, path: string, given?: string): GoType {
    if (!hasMembers(schema) && schema.additionalProperties !== false)
      return { kind: 'map', of: this.#rest(schema, path) }
    const name = given ?? this.#nameFor(path)
    this.declare({ name, shape: this.#fields(schema, name) })
    return { kind: 'struct', name }
  }

  #rest({ additionalProperties, patternProperties }: JsonObject, path: string): GoType {
    const patterns = Object.values(isObject(patternProperties) ? patternProperties : {})
    const parts = [...patterns, ...(isObject(additionalProperties) ? [additionalProperties] : [])]
    return parts.length === 1 ? this.typeOf(parts[0], `${path}Value`) : any
  }

  #fields({ properties, required }: JsonObject, struct: string): GoField[] {
    const members = isObject(properties) ? properties : {}
    const always = new Set(itemsOf(required))
    const nameFor = distinctNames()
    return Object.keys(members)
      .sort()
      .map((key): GoField => {
        const member = members[key]
        const name = nameFor(pascal(key))
        const isOptional = !always.has(key) && !(isObject(member) && Object.hasOwn(member, 'default'))
        const type = this.typeOf(member, struct + name)
        return { key, name, type: isOptional ? nullable(type) : type, isOptional, comment: comment(member) }
      })
  }

  #choice(choices: readonly Json[], path: string): GoType {
    const isNull = (choice: Json) => isObject(choice) && choice.type === 'null'
    const rest = choices.filter((choice) => !isNull(choice))
    if (rest.length !== 1) return any
    const type = this.typeOf(rest[0], path)
    return rest.length < choices.length ? nullable(type) : type
  }

  #reference(ref: string, path: string): GoType {
    const name = this.#structs.get(ref)
    // A Go struct cannot contain itself, so a recursive reference becomes a pointer.
    if (name !== undefined) {
      const struct: GoType = { kind: 'struct', name }
      return this.#open.has(ref) ? { kind: 'pointer', of: struct } : struct
    }
    // A recursive reference that is not a struct has no name to refer to.
    if (this.#open.has(ref)) return any
    this.#open.add(ref)
    const type = this.#target(ref, path)
    this.#open.delete(ref)
    return type
  }

  #target(ref: string, path: string): GoType {
    const target = this.#lookUp(ref)
    if (!isObject(target) || !hasMembers(this.#flat(target))) return this.typeOf(target, path)
    const last = ref.slice(ref.lastIndexOf('/') + 1)
    const name = ref === '#' ? this.#rootName : this.#nameFor(this.#rootName + pascal(last))
    this.#structs.set(ref, name)
    return this.typeOf(target, name, name)
  }

  #lookUp(ref: string): Json | undefined {
    return at(this.#root, decodeURIComponent(ref.slice(1)))
  }

  /** Merges the properties of `allOf` parts and of a `$ref` into the schema. */
  #flat(schema: JsonObject, depth = 0): JsonObject {
    const { allOf, $ref, ...own } = schema
    const parts = [...itemsOf(allOf), ...(typeof $ref === 'string' ? [this.#lookUp($ref) ?? null] : [])].filter(
      isObject,
    )
    if (parts.length === 0 || depth > mergeDepthMax) return schema
    return parts.map((part) => this.#flat(part, depth + 1)).reduce(merged, own)
  }
}

const mergeDepthMax = 8

const merged = (a: JsonObject, b: JsonObject): JsonObject => {
  const properties = { ...(isObject(b.properties) && b.properties), ...(isObject(a.properties) && a.properties) }
  const required = [...new Set([...itemsOf(a.required), ...itemsOf(b.required)])]
  return { ...b, ...a, ...(Object.keys(properties).length > 0 && { properties }), required }
}

const hasMembers = ({ properties }: JsonObject): boolean => isObject(properties) && Object.keys(properties).length > 0

const isDuration = (unit: Json | undefined): unit is DurationUnit =>
  unit === 'ms' || unit === 's' || unit === 'min' || unit === 'h'

/** The types from `type`, or else inferred from the other keywords. */
function typesOf(schema: JsonObject): readonly string[] {
  if (isArray(schema.type)) return schema.type.map(String)
  if (typeof schema.type === 'string') return [schema.type]
  const values = isArray(schema.enum) ? schema.enum : Object.hasOwn(schema, 'const') ? [schema.const as Json] : []
  if (values.length > 0) return [...new Set(values.map(valueType))]
  if (schema.properties || schema.patternProperties) return ['object']
  if (schema.items || schema.prefixItems) return ['array']
  return schema.unit ? ['number'] : []
}

const valueType = (value: Json): string =>
  typeof value === 'bigint' || Number.isInteger(value) ? 'integer' : typeName(value)

/** The single type apart from null, or '' if there is none. */
function singleType(types: readonly string[]): string {
  const named = types.filter((type) => type !== 'null')
  if (named.length === 1) return named[0] as string
  return named.length > 1 && named.every((type) => type === 'integer' || type === 'number') ? 'number' : ''
}

/** Makes a pointer type, unless the type already has nil. */
const nullable = (type: GoType): GoType =>
  type === any || type.kind === 'slice' || type.kind === 'map' || type.kind === 'pointer'
    ? type
    : { kind: 'pointer', of: type }

/** An exported identifier: `max-connections` → `MaxConnections`. */
export function pascal(text: string): string {
  const joined = text
    .split(/[^\p{L}\p{Nd}]+/u)
    .filter(Boolean)
    .map((word) => word.slice(0, 1).toUpperCase() + word.slice(1))
    .join('')
  return /^\p{Lu}/u.test(joined) ? joined : `X${joined}`
}

/** Returns a function that makes names unique, by appending a number to a name that is taken. */
export function distinctNames(): NameFor {
  const taken = new Set<string>()
  return (wanted) => {
    let name = wanted
    for (let count = 2; taken.has(name); count++) name = `${wanted}_${count}`
    taken.add(name)
    return name
  }
}

function comment(schema: Json | undefined): string {
  if (!isObject(schema)) return ''
  const { description, unit } = schema
  const parts = [
    typeof description === 'string' ? description.trim() : '',
    isArray(schema.enum) ? `One of ${schema.enum.map((value) => plainJson(value)).join(', ')}.` : '',
    typeof unit === 'string' && !isDuration(unit) ? `Unit: ${unit}.` : '',
  ]
  return parts.filter(Boolean).join(' ').replace(/\s+/g, ' ')
}
