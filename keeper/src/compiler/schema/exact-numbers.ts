/**
 * Lets Ajv check bigints, which it does not know. While it runs, the nearest double stands in for each bigint, in the
 * schema and in the value. The keywords that compare numbers are replaced by ones that look the bigint up.
 */

import type { Ajv, CodeKeywordDefinition, ErrorObject, KeywordCxt, ValidateFunction } from 'ajv'
import { canonicalText } from '../text/canonical.js'
import { at, type Json } from '../text/json.js'
import { ajvDraft07 } from '../text/libraries.js'
import { dataKeywords, namingKeywords } from './walk.js'

type Container = Record<string, Json>
type Numeric = number | bigint

/** The bigints of an object or array, by key, for which doubles stand in. */
const originals = new WeakMap<object, Map<string, bigint>>()

/** Ajv copies a default into its generated code, so a bigint there travels as a string with this prefix. */
const DEFAULT_PREFIX = '\0int64 '

/** An object or array, as one that may be changed. */
const containerOf = (value: Json): Container | undefined =>
  typeof value === 'object' && value !== null ? (value as Container) : undefined

/** Replaces, in place, each value that is no object or array. */
function replaceLeaves(value: Json, replace: (leaf: Json, container: Container, key: string) => Json): void {
  const container = containerOf(value)
  if (!container) return
  for (const [key, part] of Object.entries(container)) {
    if (containerOf(part)) replaceLeaves(part, replace)
    else container[key] = replace(part, container, key)
  }
}

function standIn(leaf: Json, container: Container, key: string): Json {
  if (typeof leaf !== 'bigint') return leaf
  originals.set(container, (originals.get(container) ?? new Map()).set(key, leaf))
  return Number(leaf)
}

const originalOf = (leaf: Json, container: object | undefined, key: string | number | undefined): Json =>
  (typeof leaf === 'number' && container ? originals.get(container)?.get(String(key)) : undefined) ?? leaf

/** A copy of the value under `key` of `container`, with its bigints. */
function exactCopy(value: Json, container: object | undefined, key: string | number | undefined): Json {
  if (typeof value !== 'object' || value === null) return originalOf(value, container, key)
  if (Array.isArray(value)) return value.map((item, index) => exactCopy(item, value, index))
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, exactCopy(part, value, name)]))
}

/** Prepares a schema for an Ajv with `useExactNumbers`, in place. With `hasNames`, the keys are no keywords. */
export function withStandIns(given: Json, hasNames = false): void {
  const schema = containerOf(given)
  if (!schema) return
  const asString = (leaf: Json): Json => (typeof leaf === 'bigint' ? `${DEFAULT_PREFIX}${leaf}` : leaf)
  for (const [key, part] of Object.entries(schema)) {
    const replace = key === 'default' ? asString : standIn
    if (!containerOf(part)) schema[key] = replace(part, schema, key)
    else if (!hasNames && dataKeywords.test(key)) replaceLeaves(part, replace)
    else withStandIns(part, !hasNames && namingKeywords.test(key))
  }
}

/** Validates a value with bigints, and fills in its defaults. Returns the errors. */
export function exactErrors(validate: ValidateFunction, value: Json): ErrorObject[] {
  if (validateOnce(validate, value) === 'defaults-were-strings') validateOnce(validate, value)
  return (validate.errors ?? []).map((error) =>
    typeof error.data === 'number' ? { ...error, data: at(value, error.instancePath) } : error,
  )
}

function validateOnce(validate: ValidateFunction, value: Json): 'done' | 'defaults-were-strings' {
  let outcome: 'done' | 'defaults-were-strings' = 'done'
  replaceLeaves(value, standIn)
  try {
    validate(value)
  } finally {
    replaceLeaves(value, (leaf, container, key) => {
      if (typeof leaf === 'string' && leaf.startsWith(DEFAULT_PREFIX)) {
        outcome = 'defaults-were-strings'
        return BigInt(leaf.slice(DEFAULT_PREFIX.length))
      }
      const original = originalOf(leaf, container, key)
      originals.get(container)?.delete(key)
      return original
    })
  }
  return outcome
}

/** Returns the params of Ajv's error, or undefined if the data is valid. */
type Check = (data: Json) => ErrorObject['params'] | undefined

/**
 * A keyword that gets its own value and the data with their bigints. It generates code, because Ajv copies all earlier
 * errors each time a keyword's function returns one.
 */
function exactKeyword(
  keyword: string,
  checkFor: (wanted: Json) => Check,
  type?: 'number' | 'array',
): CodeKeywordDefinition & { readonly keyword: string } {
  const { _ } = ajvDraft07()
  const code = (context: KeywordCxt): void => {
    const { gen, data, it, schema, parentSchema } = context
    const check = checkFor(exactCopy(schema, parentSchema, keyword))
    const ref = (...place: Parameters<typeof exactCopy>) => check(exactCopy(...place))
    const call = _`${gen.scopeValue('keyword', { ref })}(${data}, ${it.parentData}, ${it.parentDataProperty})`
    const found = gen.const('found', call)
    context.setParams({ found })
    context.fail(found)
  }
  return {
    keyword,
    ...(type && { type }),
    code,
    error: { message: 'not valid', params: ({ params }) => _`${params.found}` },
  }
}

const limit = (keyword: string, comparison: string, holds: (data: Numeric, limit: Numeric) => boolean) =>
  exactKeyword(
    keyword,
    (limit) => (data) => (holds(data as Numeric, limit as Numeric) ? undefined : { limit, comparison }),
    'number',
  )

function oneOf(allowed: readonly Json[], params: ErrorObject['params']): Check {
  const identities = new Set(allowed.map(identityOf))
  return (data) => (identities.has(identityOf(data)) ? undefined : params)
}

/** Equal for equal values, whether a number is a double or a bigint. */
const identityOf = (value: Json): string => canonicalText(value).replaceAll('\t', '')

function duplicateIn(items: readonly Json[]): { i: number; j: number } | undefined {
  const seen = new Map<string, number>()
  for (const [i, identity] of items.map(identityOf).entries()) {
    const j = seen.get(identity)
    if (j !== undefined) return { i, j }
    seen.set(identity, i)
  }
  return undefined
}

/** Divides the decimal numbers as they are written, because 0.3 / 0.1 is no whole number in binary. */
export function divides(step: Numeric, value: Numeric): boolean {
  const [a, b] = [decimalOf(value), decimalOf(step)]
  const least = Math.min(a.exponent, b.exponent)
  return (a.digits * 10n ** BigInt(a.exponent - least)) % (b.digits * 10n ** BigInt(b.exponent - least)) === 0n
}

/** The number as digits × 10^exponent. */
function decimalOf(value: Numeric): { digits: bigint; exponent: number } {
  if (typeof value === 'bigint') return { digits: value, exponent: 0 }
  const [, whole = '0', fraction = '', exponent] = /(\d)\.?(\d*)e(.+)/.exec(value.toExponential()) ?? []
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length }
}

/** Replaces Ajv's keywords that compare numbers. They are slower than its own, so other schemas do without them. */
export function useExactNumbers(ajv: Ajv): void {
  const keywords = [
    limit('minimum', '>=', (data, limit) => data >= limit),
    limit('maximum', '<=', (data, limit) => data <= limit),
    limit('exclusiveMinimum', '>', (data, limit) => data > limit),
    limit('exclusiveMaximum', '<', (data, limit) => data < limit),
    exactKeyword(
      'multipleOf',
      (step) => (data) => (divides(step as Numeric, data as Numeric) ? undefined : { step }),
      'number',
    ),
    exactKeyword('const', (allowedValue) => oneOf([allowedValue], { allowedValue })),
    exactKeyword('enum', (allowedValues) => oneOf(allowedValues as Json[], { allowedValues })),
    exactKeyword('uniqueItems', (isWanted) => (data) => (isWanted ? duplicateIn(data as Json[]) : undefined), 'array'),
  ]
  for (const definition of keywords) ajv.removeKeyword(definition.keyword).addKeyword(definition)
}
