/** JSON values, which the files of every format become, and JSON pointers into them (RFC 6901). */

/** A bigint is an integer beyond ±(2^53 − 1) that fits 64 bits. Every other number is a `number`. */
export type Json = null | boolean | number | bigint | string | readonly Json[] | JsonObject
export interface JsonObject {
  readonly [key: string]: Json
}

export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const isArray = (value: Json | undefined): value is readonly Json[] => Array.isArray(value)

export const itemsOf = (value: Json | undefined): readonly Json[] => (isArray(value) ? value : [])

export type TypeName = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null'

export function typeName(value: Json): TypeName {
  if (value === null) return 'null'
  if (isArray(value)) return 'array'
  return typeof value === 'bigint' ? 'number' : (typeof value as TypeName)
}

/** `child('/a', 'b/c')` is `/a/b~1c`. */
export const child = (pointer: string, key: string | number): string =>
  `${pointer}/${typeof key === 'number' ? key : key.includes('~') || key.includes('/') ? escapeKey(key) : key}`

/** `['a', 0]` is `/a/0`. */
export const pointerOf = (path: readonly (string | number)[]): string => path.reduce<string>(child, '')

const escapeKey = (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1')

/** The steps of a pointer: `/a/b~1c` → `['a', 'b/c']`; '' → []. */
export const steps = (pointer: string): string[] =>
  pointer
    .split('/')
    .slice(1)
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))

/** The member or item `step` of a value, or undefined. Own keys only; an array index has no leading zero. */
export function below(value: Json | undefined, step: string): Json | undefined {
  if (isArray(value)) return indexPattern.test(step) ? value[Number(step)] : undefined
  return isObject(value) && Object.hasOwn(value, step) ? value[step] : undefined
}

const indexPattern = /^(?:0|[1-9]\d*)$/

/** The value at `pointer`, or undefined when there is none. */
export const at = (value: Json, pointer: string): Json | undefined =>
  steps(pointer).reduce<Json | undefined>(below, value)

/** `value` with `inner` under the keys of `path`; undefined removes the last key. */
export function withValue(value: Json | undefined, [key, ...rest]: readonly string[], inner: Json | undefined): Json {
  if (key === undefined) return inner ?? null
  const { [key]: before, ...others } = isObject(value) ? value : {}
  return rest.length === 0 && inner === undefined ? others : { ...others, [key]: withValue(before, rest, inner) }
}

/** The pointer of the container: `/a/b` → `/a`; '' stays ''. */
export const parent = (pointer: string): string => pointer.slice(0, Math.max(0, pointer.lastIndexOf('/')))

/** The pointer, its container, and so on up to the root. */
export function upwards(pointer: string): string[] {
  const all = [pointer]
  for (let up = pointer; up !== ''; all.push(up)) up = parent(up)
  return all
}

/** A deep copy that shares nothing with `value`, so that it may be changed. limits.nestingDepthMax bounds the depth. */
export function copy(value: Json): Json {
  if (isArray(value)) return value.map(copy)
  if (!isObject(value)) return value
  const out: Record<string, Json> = {}
  for (const key of Object.keys(value)) out[key] = copy(value[key] as Json)
  return out
}

export function hasBigInt(value: Json): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'bigint'
  return (isArray(value) ? value : Object.values(value)).some(hasBigInt)
}

const shownMax = 60

/** Formats a value for a message, as truncated JSON. */
export function shown(value: Json | undefined): string {
  if (isArray(value)) return `an array of ${value.length}`
  if (isObject(value)) return 'an object'
  const text = value === undefined ? 'nothing' : typeof value === 'bigint' ? String(value) : JSON.stringify(value)
  return text.length <= shownMax ? text : `${text.slice(0, shownMax)}… (${text.length} characters)`
}

/** Keys that reach into JavaScript's prototypes. They are refused in every format. */
const refused = new Set(['__proto__', 'constructor', 'prototype'])

/** Why `key` is refused, or undefined when it is not. */
export const keyProblem = (key: string): string | undefined =>
  refused.has(key) ? `the key ${JSON.stringify(key)} is not allowed` : undefined

const integerPattern = /^(?:[-+]?\d+|0x[\da-f]+|0o[0-7]+|0b[01]+)$/i

/** The exact value of an integer that a double would change, if it fits 64 bits. `value` is the nearest double. */
export function int64Of(literal: string, value: number): bigint | undefined {
  if (Number.isSafeInteger(value) || !(Math.abs(value) <= 2 ** 63) || !integerPattern.test(literal)) return undefined
  const exact = BigInt(literal)
  return BigInt.asIntN(64, exact) === exact ? exact : undefined
}

/**
 * Why JavaScript would change a number of a file, or undefined when it would not. `literal` is the number's text
 * without underscores. Integers must lie within ±(2^53 − 1). Fractions may be rounded to the nearest double, but not to
 * infinity, to zero or to another whole number.
 */
export function numberProblem(literal: string, value: number): string | undefined {
  if (Number.isNaN(value)) return 'NaN is not a number that JSON has; quote it if text is meant'
  if (!Number.isFinite(value)) return `${literal} is out of range; quote it if text is meant`
  if (integerPattern.test(literal)) {
    if (Number.isSafeInteger(value)) return undefined
    const range = int64Of(literal, value) === undefined ? 'the range of int64' : '±(2^53 − 1)'
    return `${literal} is beyond ${range} and would be changed; quote it`
  }
  if (value === 0 && /[1-9]/.test(literal.split(/e/i, 1)[0] ?? ''))
    return `${literal} is too small and would become 0; quote it`
  if (Number.isInteger(value) && !Number.isSafeInteger(value) && significant(literal) !== significant(String(value)))
    return `${literal} would be changed to ${value}; quote it`
  return undefined
}

/** Digits of a decimal without sign, point, exponent and outer zeros. */
const significant = (literal: string): string =>
  (literal.split(/e/i, 1)[0] ?? '').replace(/[-+.]/g, '').replace(/^0+|0+$/g, '')
