import { limits } from '../../base/limits.js'
import { hasWideComma } from '../formats/causes.js'
import { parseJson } from '../formats/json.js'
import type { Format } from '../formats/parse.js'
import { octalOf } from '../formats/yaml-ambiguities.js'
import { doubt, type Issue } from '../text/finding.js'
import {
  copy,
  int64Of,
  isArray,
  isObject,
  type Json,
  type JsonObject,
  numberProblem,
  pointerOf,
  typeName,
} from '../text/json.js'
import { toUnit } from '../text/units.js'
import { walkSchema } from './walk.js'

export function usesUnits(schema: Json): boolean {
  if (isArray(schema)) return schema.some(usesUnits)
  return isObject(schema) && (typeof schema.unit === 'string' || Object.values(schema).some(usesUnits))
}

/**
 * Turns quantities (`5m`) into numbers where the schema has a `unit`. Changes `value` in place and returns it. A string
 * that is not a quantity stays unchanged, and fails validation later.
 */
export const applyUnits = (root: Json, schema: Json, value: Json): Json =>
  walkSchema(root, schema, value, (schemas, part) => schemas.reduce(inUnit, part))

export function unitsIn(schema: Json, value: Json): [pointer: string, unit: string][] {
  const found: [string, string][] = []
  walkSchema(schema, schema, value, (schemas, part, path) => {
    const unit = typeof part === 'number' && schemas.find((one) => typeof one.unit === 'string')?.unit
    if (unit) found.push([pointerOf(path), String(unit)])
    return part
  })
  return found
}

const inUnit = (value: Json, { unit }: JsonObject): Json =>
  typeof unit === 'string' && typeof value === 'string' ? (toUnit(value, unit) ?? value) : value

/** Turns the defaults with a `unit` into numbers, too. Changes the schema in place and returns it. */
export function withUnitDefaults(root: Json): Json {
  const walk = (schema: Json): void => {
    if (typeof schema !== 'object' || schema === null) return
    if (isObject(schema) && Object.hasOwn(schema, 'default')) {
      const converted = applyUnits(root, schema, schema.default as Json)
      ;(schema as Record<string, Json>).default = converted
    }
    Object.values(schema).forEach(walk)
  }
  walk(root)
  return root
}

/**
 * Gives the values of a format without types the types that the schema asks for: `"8080"` becomes 8080 for an integer,
 * `"on"` true for a boolean, `"a, b"` a list for an array. Text stays where the schema allows text, and where it cannot
 * be converted: then the schema refuses it. Returns a copy, and the doubts about converted texts.
 */
export function typeText(root: Json, given: Json, format: Format): { value: Json; issues: Issue[] } {
  const issues: Issue[] = []
  const value = walkSchema(root, root, copy(given), (schemas, part, path) => {
    const result = typed(schemas, part)
    const issue = typeof part === 'string' && result !== part && doubtOf(part.trim(), result, format)
    if (issue && issues.length < limits.warningsPerFileMax) issues.push({ ...issue, pointer: pointerOf(path) })
    return result
  })
  return { value, issues }
}

function doubtOf(text: string, value: Json, format: Format): Issue | undefined {
  if (isArray(value) && !/^["[]|\n/.test(text) && text.split(',').some(hasWideComma)) {
    const message = 'a full-width comma separates no items: write a, b with a plain comma, or a JSON array of the text'
    return doubt('slip', { rule: 'text/comma', message })
  }
  // No reader of CSV takes a zero for the sign of an octal number.
  const octal = typeof value === 'number' && format !== 'csv' ? octalOf(text) : undefined
  if (octal === undefined) return undefined
  const message = `${text} is an octal number for some readers, and a decimal one for others: write ${octal} or ${value}, or give it the type string`
  return doubt('reading', { rule: 'text/octal', message })
}

function typed(schemas: readonly JsonObject[], value: Json): Json {
  if (typeof value !== 'string') return value
  const types = schemas.flatMap(typesOf)
  const mayBeText = types.includes('string')
  // A string with a reference takes the type of the referenced value, unless the string is a JSON object or array.
  const read = value.includes('${') ? value : schemas.reduce<Json>(typedBy, value)
  if (read !== value || mayBeText) return read
  const text = value.trim()
  // Without `format: int64` it becomes a bigint, too, so that the error says how to let it in.
  const exact = types.includes('integer') || types.includes('number') ? int64Of(text, Number(text)) : undefined
  if (exact !== undefined && decimal.test(text)) return exact
  // `1` and `0` become booleans only here, after the schemas have had the chance to read them as numbers.
  if (types.includes('boolean') && (text === '1' || text === '0')) return text === '1'
  const isJson = (types.includes('object') && text.startsWith('{')) || (types.includes('array') && text.startsWith('['))
  return (isJson ? parseJson(text).value : undefined) ?? value
}

function typedBy(value: Json, schema: JsonObject): Json {
  if (typeof value !== 'string') return value
  const types = typesOf(schema)
  if (types.includes('string')) return value
  for (const type of types) {
    const found = readers[type]?.(value.trim())
    if (found !== undefined) return found
  }
  return value
}

/** The types that the schema allows. Without `type` they follow from `enum` and `const`. */
export function typesOf({ type, enum: values, const: only }: JsonObject): string[] {
  if (isArray(type)) return type.map(String)
  if (typeof type === 'string') return [type]
  const allowed = isArray(values) ? values : only === undefined ? [] : [only]
  return [...new Set(allowed.map(typeOf))]
}

const typeOf = (value: Json): string => (typeof value === 'bigint' ? 'integer' : typeName(value))

const decimal = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i

function number(text: string): number | undefined {
  if (!decimal.test(text)) return undefined
  const value = Number(text)
  return numberProblem(text, value) === undefined ? value : undefined
}

const booleans: Readonly<Record<string, boolean>> = {
  true: true,
  yes: true,
  on: true,
  false: false,
  no: false,
  off: false,
}

const readers: Readonly<Record<string, (text: string) => Json | undefined>> = {
  integer: number,
  number,
  boolean: (text) => (Object.hasOwn(booleans, text.toLowerCase()) ? booleans[text.toLowerCase()] : undefined),
  null: (text) => (text === '' ? null : undefined),
  array: list,
}

/**
 * A JSON array, or items between commas. Undefined for broken JSON, whose brackets and quotes would end up in the
 * items.
 */
function list(text: string): Json | undefined {
  const json = text.startsWith('[')
    ? parseJson(text).value
    : text.startsWith('"')
      ? parseJson(`[${text}]`).value
      : undefined
  if (json !== undefined) return json
  // `[::1]:80, [::2]:80` is a list of addresses.
  // The pattern matches only broken JSON, and lets such a list pass.
  if (/^\[\s*["'{]|^\[[^\]]*,|^\{\s*"/.test(text)) return undefined
  const items = text.split(/,|\n/).map((item) => item.trim())
  if (text.includes('\n')) return items.filter((item) => item !== '')
  return items.at(-1) === '' ? items.slice(0, -1) : items
}
