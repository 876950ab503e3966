/**
 * The messages of calls as plain values: 64-bit integers are numbers, an unset optional field is absent, an enum is a word such
 * as `timed-out`, a `Scalar` is its value, and a message whose only field is `items` is that collection. Keepers and agents store
 * such values as JSON. A type that is not in the generated table passes unchanged.
 */

import { enums, type Field, messages } from './gen/plain.js'
import { toSafe } from './numbers.js'

type Fields = Readonly<Record<string, unknown>>
type Convert = (type: string, value: unknown, path: string) => unknown

const scalarFields: Readonly<Record<string, string>> = { string: 'text', number: 'number', boolean: 'flag' }
const zeros: Fields = { string: '', bytes: Buffer.alloc(0), bool: false, uint32: 0, uint64: 0, double: 0 }
const greatest: Readonly<Record<string, number>> = { uint32: 2 ** 32 - 1, uint64: Number.MAX_SAFE_INTEGER }

const wrong = (path: string, expected: string): TypeError => new TypeError(`${path}: expected ${expected}`)
const isWrapper = (fields: readonly Field[]): boolean => fields[0]?.[0] === 'items' && fields.length === 1

/** Throws TypeError or RangeError for an enum without a known value, and for an integer past 2^53 − 1. */
export function toPlain(type: string, value: unknown, path: string = type): unknown {
  const [fields, words] = [messages[type], enums[type]]
  if (words) {
    if (Object.hasOwn(words, String(value))) return words[String(value)]
    throw wrong(path, Object.keys(words).join(', '))
  }
  if (!fields) return type === 'uint64' ? toSafe(value as string) : (value ?? zeros[type])
  const plain = convertFields(fields, value, path, toPlain)
  if (type === 'Scalar') return plain.text ?? plain.number ?? plain.flag ?? ''
  return isWrapper(fields) ? plain.items : plain
}

/** `isExact`: a count must be whole and within its type. Otherwise it is rounded, and brought within. */
function writer(isExact: boolean): (type: string, value: unknown, path?: string) => unknown {
  return function write(type, value, path = type) {
    const [fields, words] = [messages[type], enums[type]]
    if (value === undefined || value === null) return undefined
    if (words) return Object.keys(words).find((name) => words[name] === value) ?? 0
    if (type === 'Scalar') return { [scalarFields[typeof value] ?? 'text']: checkedScalar(typeof value, value, path) }
    if (fields) return convertFields(fields, isWrapper(fields) ? { items: value } : value, path, write)
    const scalar = checkedScalar(type, value, path)
    if (isExact && type in greatest && scalar !== value) throw wrong(path, `a whole number from 0 to ${greatest[type]}`)
    return scalar
  }
}

/** Throws TypeError with the path of a value of the wrong type. Leaves out fields that the message does not have. */
export const fromPlain = writer(false)

/** As `fromPlain`, and also throws for a count that is fractional, negative or too large. */
export const fromExactPlain = writer(true)

function checkedScalar(type: string, value: unknown, path: string): unknown {
  const most = greatest[type]
  if (most !== undefined || type === 'double') {
    if (typeof value !== 'number' || Number.isNaN(value)) throw wrong(path, 'a number')
    return most === undefined ? value : Math.min(most, Math.max(0, Math.round(value)))
  }
  if (type === 'bool' && typeof value !== 'boolean') throw wrong(path, 'true or false')
  if ((type === 'string' || type === 'object') && typeof value === 'object') throw wrong(path, 'a string')
  return type === 'string' ? String(value) : value
}

function convertFields(fields: readonly Field[], value: unknown, path: string, convert: Convert): Fields {
  const given = objectOf(value, path)
  const present = fields.filter(([name, , rule]) => rule !== 'optional' || (given[name] ?? undefined) !== undefined)
  return Object.fromEntries(
    present.map((field) => [field[0], convertField(field, given[field[0]], `${path}.${field[0]}`, convert)]),
  )
}

function convertField([, type, rule]: Field, value: unknown, path: string, convert: Convert): unknown {
  if (rule === 'map') {
    const entries = Object.entries(objectOf(value, path)).filter(([, item]) => item !== undefined && item !== null)
    return Object.fromEntries(entries.map(([key, item]) => [key, convert(type, item, path)]))
  }
  if (rule !== 'list') return convert(type, value, path)
  const items = value ?? []
  if (!Array.isArray(items) || items.some((item) => item === undefined || item === null)) throw wrong(path, 'a list')
  return items.map((item) => convert(type, item, path))
}

function objectOf(value: unknown, path: string): Fields {
  if (value === undefined || value === null) return {}
  if (typeof value !== 'object' || Array.isArray(value)) throw wrong(path, 'an object')
  return value as Fields
}
