/**
 * Converts the messages of calls to and from plain values, which keepers and agents store as JSON. In a plain value,
 * 64-bit integers are numbers, an unset optional field is absent, and an enum is a string such as `timed-out`. A
 * `Scalar` is its value, and a message whose only field is `items` is that collection. A type that is not in the
 * generated table passes unchanged.
 */

import { enums, type Field, messages } from './gen/plain.js'
import { toSafe } from './numbers.js'

type Fields = Readonly<Record<string, unknown>>
type Convert = (type: string, value: unknown, path: string) => unknown

const scalarFields: Readonly<Record<string, string>> = { string: 'text', number: 'number', boolean: 'flag' }
const zeros: Fields = { string: '', bytes: Buffer.alloc(0), bool: false, uint32: 0, uint64: 0, double: 0 }
const maxValues: Readonly<Record<string, number>> = { uint32: 2 ** 32 - 1, uint64: Number.MAX_SAFE_INTEGER }

const typeError = (path: string, expected: string): TypeError => new TypeError(`${path}: expected ${expected}`)
const isWrapper = (fields: readonly Field[]): boolean => fields[0]?.[0] === 'items' && fields.length === 1

/**
 * Converts a decoded message to a plain value. An unknown enum value becomes `other` if the enum has that value. Throws
 * for any other unknown enum value, and for an integer past 2^53 − 1.
 */
export function toPlain(type: string, value: unknown, path: string = type): unknown {
  const [fields, enumValues] = [messages[type], enums[type]]
  if (enumValues) {
    if (Object.hasOwn(enumValues, String(value))) return enumValues[String(value)]
    if (Object.values(enumValues).includes('other')) return 'other'
    throw typeError(path, Object.keys(enumValues).join(', '))
  }
  if (!fields) return type === 'uint64' ? toSafe(value as string) : (value ?? zeros[type])
  const plain = convertFields(fields, value, path, toPlain)
  if (type === 'Scalar') return plain.text ?? plain.number ?? plain.flag ?? ''
  return isWrapper(fields) ? plain.items : plain
}

/** Converts a plain value to a message, without unknown fields. Throws TypeError for a value of the wrong type. */
export function fromPlain(type: string, value: unknown, path: string = type): unknown {
  const [fields, enumValues] = [messages[type], enums[type]]
  if (value === undefined || value === null) return undefined
  // An unknown string becomes 0, the default value of the enum.
  if (enumValues) return Object.keys(enumValues).find((name) => enumValues[name] === value) ?? 0
  if (type === 'Scalar') return { [scalarFields[typeof value] ?? 'text']: checkedScalar(typeof value, value, path) }
  if (fields) return convertFields(fields, isWrapper(fields) ? { items: value } : value, path, fromPlain)
  return checkedScalar(type, value, path)
}

function checkedScalar(type: string, value: unknown, path: string): unknown {
  const max = maxValues[type]
  if (max !== undefined || type === 'double') {
    if (typeof value !== 'number' || Number.isNaN(value)) throw typeError(path, 'a number')
    return max === undefined ? value : Math.min(max, Math.max(0, Math.round(value)))
  }
  if (type === 'bool' && typeof value !== 'boolean') throw typeError(path, 'true or false')
  // The type is 'object' only when an object was given for a `Scalar`.
  if ((type === 'string' || type === 'object') && typeof value === 'object') throw typeError(path, 'a string')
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
  if (!Array.isArray(items) || items.some((item) => item === undefined || item === null))
    throw typeError(path, 'a list')
  return items.map((item) => convert(type, item, path))
}

function objectOf(value: unknown, path: string): Fields {
  if (value === undefined || value === null) return {}
  if (typeof value !== 'object' || Array.isArray(value)) throw typeError(path, 'an object')
  return value as Fields
}
