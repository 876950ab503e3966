/** A small JSON Schema validator with a keeper's error messages, because the SDK has no schema library. */

import { isDeepStrictEqual } from 'node:util'
import { unsupported } from './refusals.js'

type Json = Readonly<Record<string, unknown>>

interface Keyword {
  /** Whether the test keeper supports this value of the keyword. Throws for an unsupported nested schema. */
  accepts(given: unknown): boolean
  /** Returns the validation error, if any. `given` is the keyword's value, and `at` is the path of `value`. */
  faultOf(given: never, value: unknown, at: string, schema: Json): string | undefined
}

/** The first validation error of a command's arguments, or undefined. Throws E_UNSUPPORTED for unknown keywords. */
export function faultOfArguments(schemaJson: string, args: string): string | undefined {
  if (schemaJson === '') return undefined
  const schema: unknown = JSON.parse(schemaJson)
  if (!isSchema(schema)) throw unsupported('this schema of a command')
  return faultOf(schema, JSON.parse(args || '{}'), 'arguments')
}

function isSchema(schema: unknown): boolean {
  if (!isObject(schema)) return typeof schema === 'boolean'
  for (const [name, given] of Object.entries(schema))
    if (!keywords.get(name)?.accepts(given)) throw unsupported(`this use of \`${name}\` in the schema of a command`)
  return true
}

function faultOf(schema: unknown, value: unknown, at: string): string | undefined {
  if (!isObject(schema)) return unless(schema === true, `${at} boolean schema is false`)
  return firstOf([...keywords], ([name, keyword]) =>
    Object.hasOwn(schema, name) ? keyword.faultOf(schema[name] as never, value, at, schema) : undefined,
  )
}

function firstOf<Item>(items: readonly Item[], find: (item: Item) => string | undefined): string | undefined {
  return items.map(find).find((fault) => fault !== undefined)
}

/** Returns `fault` unless `fits` holds. */
const unless = (fits: boolean, fault: string): string | undefined => (fits ? undefined : fault)
const isObject = (value: unknown): value is Json => typeof value === 'object' && value !== null && !Array.isArray(value)
const isText = (value: unknown): value is string => typeof value === 'string'
const isCount = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 0
const isSet = (list: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(list) && list.every(isItem) && new Set(list).size === list.length
const entriesOf = (value: unknown): [string, unknown][] => (isObject(value) ? Object.entries(value) : [])

function isPattern(given: unknown): boolean {
  try {
    return isText(given) && Boolean(new RegExp(given, 'u'))
  } catch {
    return false
  }
}

const types = new Map<unknown, (value: unknown) => boolean>([
  ['object', isObject],
  ['array', Array.isArray],
  ['string', isText],
  ['integer', Number.isInteger],
  ['number', (value) => typeof value === 'number'],
  ['boolean', (value) => typeof value === 'boolean'],
  ['null', (value) => value === null],
])

/** A keyword that only describes a schema, and never refuses a value. */
const annotation = (accepts: Keyword['accepts']): Keyword => ({ accepts, faultOf: () => undefined })

const bound = (sign: string, fits: (value: number, limit: number) => boolean): Keyword => ({
  accepts: (given) => typeof given === 'number',
  faultOf: (limit: number, value, at) =>
    unless(typeof value !== 'number' || fits(value, limit), `${at} must be ${sign} ${limit}`),
})

const length = (unit: 'characters' | 'items', excess: 'more' | 'fewer'): Keyword => ({
  accepts: isCount,
  faultOf: (limit: number, value, at) => {
    if (unit === 'items' ? !Array.isArray(value) : !isText(value)) return undefined
    const count = [...(value as Iterable<unknown>)].length
    const fits = excess === 'more' ? count <= limit : count >= limit
    return unless(fits, `${at} must NOT have ${excess} than ${limit} ${unit}`)
  },
})

/** In the order in which a keeper checks them. */
const keywords: ReadonlyMap<string, Keyword> = new Map(
  Object.entries<Keyword>({
    $schema: annotation((given) => given === 'https://json-schema.org/draft/2020-12/schema'),
    title: annotation(isText),
    description: annotation(isText),
    format: annotation(isText),
    default: annotation(() => true),
    examples: annotation(Array.isArray),
    type: {
      accepts: (given) => [given].flat().length > 0 && isSet([given].flat(), (name) => types.has(name)),
      faultOf: (names: string | string[], value, at) =>
        unless(
          [names].flat().some((name) => types.get(name)?.(value)),
          `${at} must be ${names}`,
        ),
    },
    const: {
      accepts: () => true,
      faultOf: (only, value, at) => unless(isDeepStrictEqual(only, value), `${at} must be equal to constant`),
    },
    enum: {
      accepts: (given) => Array.isArray(given) && given.length > 0,
      faultOf: (allowed: unknown[], value, at) =>
        unless(
          allowed.some((one) => isDeepStrictEqual(one, value)),
          `${at} must be equal to one of the allowed values`,
        ),
    },
    maximum: bound('<=', (value, limit) => value <= limit),
    minimum: bound('>=', (value, limit) => value >= limit),
    exclusiveMaximum: bound('<', (value, limit) => value < limit),
    exclusiveMinimum: bound('>', (value, limit) => value > limit),
    maxLength: length('characters', 'more'),
    minLength: length('characters', 'fewer'),
    pattern: {
      accepts: isPattern,
      faultOf: (pattern: string, value, at) =>
        unless(!isText(value) || new RegExp(pattern, 'u').test(value), `${at} must match pattern "${pattern}"`),
    },
    maxItems: length('items', 'more'),
    minItems: length('items', 'fewer'),
    items: {
      accepts: isSchema,
      faultOf: (schema, value, at) =>
        firstOf(Array.isArray(value) ? [...value.entries()] : [], ([i, item]) => faultOf(schema, item, `${at}/${i}`)),
    },
    required: {
      accepts: (given) => isSet(given, isText),
      faultOf: (names: string[], value, at) =>
        firstOf(names, (name) =>
          unless(!isObject(value) || name in value, `${at} must have required property '${name}'`),
        ),
    },
    additionalProperties: {
      accepts: isSchema,
      faultOf: (schema: unknown, value, at, { properties }) =>
        firstOf(
          entriesOf(value).filter(([name]) => !Object.hasOwn(properties ?? {}, name)),
          ([name, one]) =>
            schema === false ? `${at} must NOT have additional properties` : faultOf(schema, one, `${at}/${name}`),
        ),
    },
    properties: {
      accepts: (given) => isObject(given) && Object.values(given).every(isSchema),
      faultOf: (schemas, value, at) =>
        firstOf(entriesOf(schemas), ([name, schema]) =>
          isObject(value) && Object.hasOwn(value, name) ? faultOf(schema, value[name], `${at}/${name}`) : undefined,
        ),
    },
  }),
)
