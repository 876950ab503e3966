import { isArray, isObject, itemsOf, type Json, type JsonObject } from '../text/json.js'
import { quantityPattern, units } from '../text/units.js'
import { type SchemaDialect, toDraft07 } from './draft-07.js'

/** The schemas of one config for editors, in draft-07. Each is a file of its own in the same folder. */
export interface EditorSchemas {
  /** For NAME.yaml. */
  readonly config: JsonObject
  /** For NAME@label=value.yaml: nothing is required, everything can be deleted. */
  readonly overlay: JsonObject
  /** For NAME.overlays.yaml; refers to the overlay's file by `overlayUrl`. */
  readonly overlays: JsonObject
}

/**
 * Turns the schema of a config into schemas for editors. These also accept the text that may replace a value in a file:
 * `"300s"` where there is a `unit`, `${ref:…}` and `${secret:…}` anywhere. Editors ignore the keyword `unit`.
 */
export function forEditors(schema: JsonObject, overlayUrl: string): EditorSchemas {
  const $schema = 'http://json-schema.org/draft-07/schema#'
  const whole = '/keeperWhole'
  const overlay = {
    $schema,
    ...toDraft07(schema, overlayDialect(whole)),
    keeperDelete: deletion,
    keeperWhole: toDraft07(schema, configDialect(whole)),
  }
  return {
    config: { $schema, ...toDraft07(schema, configDialect('')) },
    overlay,
    overlays: { $schema, ...overlaysOf(overlayUrl) },
  }
}

const deletion: JsonObject = {
  type: 'object',
  title: '$delete',
  description: 'Deletes the value that the base has.',
  properties: { $delete: { const: true } },
  required: ['$delete'],
  additionalProperties: false,
}

const whenSchema: JsonObject = {
  type: 'object',
  additionalProperties: { type: ['string', 'array'], items: { type: 'string' }, minItems: 1 },
  minProperties: 1,
}

const overlaysOf = (overlayUrl: string): JsonObject => ({
  type: 'array',
  items: {
    type: 'object',
    properties: {
      when: {
        description:
          'The labels of the processes that the overlay is for: all must match. In a list, one of its entries.',
        oneOf: [whenSchema, { type: 'array', items: whenSchema, minItems: 1 }],
      },
      set: { $ref: overlayUrl },
    },
    required: ['when', 'set'],
    additionalProperties: false,
  },
})

/** The dialect for a whole config. `root` is the pointer of its schema in the generated file. */
const configDialect = (root: string): SchemaDialect => ({
  finish: (schema, pointer) => (pointer === '' ? schema : allowPlaceholders(schema)),
  // Inside `not` and `if`, a schema that accepts more would change the meaning.
  below: (keyword) => (keyword === 'not' || keyword === 'if' ? plainDialect(root) : configDialect(root)),
  refer: (pointer) => `#${root}${pointer}`,
})

const plainDialect = (root: string): SchemaDialect => ({
  finish: (schema) => schema,
  below: () => plainDialect(root),
  refer: (pointer) => `#${root}${pointer}`,
})

/** Keywords that need the whole object. They do not apply to an overlay, which is partial. */
const wholeOnly = /^(?:required|minProperties|dependencies|if|then|else|not)$/

/** The dialect for an overlay: objects are partial, arrays are whole. `whole` points to the schema for whole values. */
const overlayDialect = (whole: string): SchemaDialect => ({
  finish: (schema, pointer) => {
    const { oneOf, ...rest } = pointer === '' ? schema : allowPlaceholders(schema)
    // A partial object may fit several branches, so `oneOf` becomes `anyOf`.
    const choice = oneOf === undefined ? rest : { ...rest, allOf: [...itemsOf(rest.allOf), { anyOf: oneOf }] }
    const { properties, additionalProperties: others } = choice
    const named = Object.entries(isObject(properties) ? properties : {}).map(([key, one]) => [key, deletable(one)])
    return {
      ...choice,
      ...(isObject(properties) && { properties: Object.fromEntries(named) }),
      ...(isObject(others) && { additionalProperties: deletable(others) }),
    }
  },
  below: (keyword) => {
    if (wholeOnly.test(keyword)) return undefined
    return /^(?:items|additionalItems|contains)$/.test(keyword) ? configDialect(whole) : overlayDialect(whole)
  },
  refer: (pointer) => `#${pointer}`,
})

const deletable = (schema: Json): JsonObject => ({ anyOf: [schema, { $ref: '#/keeperDelete' }] })

const reference = '\\$\\{(?:ref|secret):[^}]+\\}'

/** Also allows the text that may replace a value. */
function allowPlaceholders(schema: JsonObject): JsonObject {
  const types = isArray(schema.type) ? schema.type.map(String) : typeof schema.type === 'string' ? [schema.type] : []
  return looser(types.length === 0 || types.includes('string') ? withPattern(schema) : withText(schema, types))
}

const withPattern = (schema: JsonObject): JsonObject =>
  typeof schema.pattern === 'string' ? { ...schema, pattern: `(?:${schema.pattern})|${reference}` } : schema

function withText(schema: JsonObject, types: readonly string[]): JsonObject {
  const { unit } = schema
  const known = typeof unit === 'string' ? units[unit] : undefined
  const quantity = known ? `${quantityPattern(known)}|` : ''
  const expected = `expected ${types.join(' or ')}${known ? `, or text such as ${known.examples}` : ''}, or \${ref:…}`
  return { ...schema, type: [...types, 'string'], pattern: quantity + reference, patternErrorMessage: expected }
}

const exact = ['enum', 'const', 'format', 'maxLength']

/** Lets a schema accept a placeholder: the `exact` keywords then apply only to other values. */
function looser(schema: JsonObject): JsonObject {
  const strict = Object.entries(schema).filter(([keyword]) => exact.includes(keyword))
  if (strict.length === 0) return schema
  const rest = Object.fromEntries(Object.entries(schema).filter(([keyword]) => !exact.includes(keyword)))
  const choice = { anyOf: [Object.fromEntries(strict), { type: 'string', pattern: reference }] }
  return 'anyOf' in rest ? { ...rest, allOf: [...itemsOf(rest.allOf), choice] } : { ...rest, ...choice }
}
