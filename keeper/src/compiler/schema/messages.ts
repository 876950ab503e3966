import type { ErrorObject } from 'ajv'
import { limits } from '../../base/limits.js'
import type { Issue } from '../text/finding.js'
import { child, int64Of, isArray, isObject, type Json, shown } from '../text/json.js'
import { GO_DURATION, units } from '../text/units.js'

export interface SchemaFault extends Issue {
  readonly pointer: string
  /** JSON pointer into the schema. */
  readonly schemaPointer: string
  /** The value is an object, so several files may have set its members. */
  readonly isContainer: boolean
  /** For the rule `schema/type`: the types that the schema allows. */
  readonly types?: readonly string[]
}

type Params = Readonly<Record<string, Json>>
type Message = Pick<Issue, 'message' | 'side'> & { readonly pointer?: string; readonly anchor?: string }
type MessageWriter = (params: Params, error: ErrorObject, pointer: string) => Message

/** A longer pattern helps no reader, so its description stands in its place. */
const READABLE_PATTERN_CHARS = 80
/** A message quotes the first line of a description, up to this length. */
const ABOUT_CHARS = 200

const goDurationText = 'a duration like "300ms" or "1m30s" (units ns, us, ms, s, m, h; no spaces; at most 292 years)'

const got = (error: ErrorObject) => `, got ${shown(error.data as Json)}`
const plain =
  (text: (params: Params) => string): MessageWriter =>
  (params, error) => ({ message: `expected ${text(params)}${got(error)}` })
const limited =
  (what: string): MessageWriter =>
  ({ limit, comparison }, error) => ({
    message: `expected ${comparison ?? (error.keyword.startsWith('min') ? 'at least' : 'at most')} ${String(limit)}${what}${got(error)}`,
  })
const unknownKey =
  (key: string): MessageWriter =>
  (params, _, pointer) => ({
    pointer: child(pointer, String(params[key])),
    side: 'key',
    message: `unknown property ${JSON.stringify(params[key])}`,
  })
const missing: MessageWriter = ({ missingProperty, property }, _, pointer) => ({
  pointer: child(pointer, String(missingProperty)),
  anchor: pointer,
  message: `missing required property ${JSON.stringify(missingProperty)}${property ? ` (required by ${JSON.stringify(property)})` : ''}`,
})

const messages: Readonly<Record<string, MessageWriter>> = {
  type: ({ type }, error) => ({
    message: `expected ${typeText(type, error)}${got(error)}${typeHint(String(type), error.data)}`,
  }),
  required: missing,
  dependentRequired: missing,
  dependencies: missing,
  additionalProperties: unknownKey('additionalProperty'),
  unevaluatedProperties: unknownKey('unevaluatedProperty'),
  propertyNames: ({ propertyName }, _, pointer) => ({
    pointer: child(pointer, String(propertyName)),
    side: 'key',
    message: `the key ${JSON.stringify(propertyName)} is not allowed here`,
  }),
  enum: plain(({ allowedValues }) => `one of ${(allowedValues as readonly Json[]).map(shown).join(', ')}`),
  const: plain(({ allowedValue }) => shown(allowedValue)),
  minimum: limited(''),
  maximum: limited(''),
  exclusiveMinimum: limited(''),
  exclusiveMaximum: limited(''),
  minLength: limited(' characters'),
  maxLength: limited(' characters'),
  minItems: limited(' items'),
  maxItems: limited(' items'),
  minProperties: limited(' properties'),
  maxProperties: limited(' properties'),
  multipleOf: ({ step }, error) => ({ message: `expected a multiple of ${String(step ?? error.schema)}${got(error)}` }),
  pattern: ({ pattern }, error) => {
    const description: unknown = error.parentSchema?.description
    const exact = `expected text that matches /${String(pattern)}/${got(error)}`
    const about = typeof description === 'string' && description.trim().split('\n', 1)[0]?.slice(0, ABOUT_CHARS).trim()
    if (!about) return { message: exact }
    if (String(pattern).length <= READABLE_PATTERN_CHARS) return { message: `${exact} (${about})` }
    const wanted = /^an? /.test(about) ? about : `text that matches the pattern for "${about}"`
    return { message: `expected ${wanted}${got(error)}` }
  },
  format: plain(({ format }) => (format === GO_DURATION ? goDurationText : `text of format ${String(format)}`)),
  uniqueItems: ({ i, j }) => ({
    message: `expected different items, but items ${String(j)} and ${String(i)} are equal`,
  }),
  contains: plain(() => 'an array with an item that matches the schema’s contains'),
  not: plain(() => 'another value: this one is excluded'),
  oneOf: ({ passingSchemas }) => ({
    message: `matches several of the shapes of which one is allowed (${String(passingSchemas)})`,
  }),
  'false schema': () => ({ message: 'no value is allowed here' }),
}

function typeText(type: Json | undefined, error: ErrorObject): string {
  const text = isArray(type) ? type.join(' or ') : String(type)
  const { unit, format } = (error.parentSchema ?? {}) as { unit?: string; format?: string }
  if (format === GO_DURATION && text === 'string') return goDurationText
  const known = unit === undefined ? undefined : units[unit]
  return known ? `${text} of ${unit}, or text like ${known.examples}` : text
}

function typeHint(types: string, value: unknown): string {
  if (typeof value !== 'string') return ''
  if (/integer|number/.test(types) && /^-?\d[\d.]*[,'\s]\d[\d.,'\s]*$/.test(value))
    return ': write a decimal point, and no separator of thousands'
  if (/integer|number/.test(types) && /^[-+]?\d{19,}$/.test(value))
    return int64Of(value, Number(value)) === undefined
      ? ': it is beyond the range of int64'
      : ': write it without quotes'
  if (/array|object/.test(types) && /^\s*[[{]/.test(value))
    return ': a text with brackets must be JSON, with double quotes'
  return ''
}

const composites = new Set(['anyOf', 'oneOf'])
/** Ajv reports these in addition to the error itself. */
const silent = new Set(['if', '$ref', '$dynamicRef'])

/** Ajv's errors with readable messages. The errors in the branches of an anyOf or oneOf become one. */
export function faultsOf(all: readonly ErrorObject[]): SchemaFault[] {
  const errors = all.slice(0, limits.diagnosticsMax + 1)
  // A oneOf with `passingSchemas` failed because several branches matched, so it has no branch errors to fold.
  const isComposite = (error: ErrorObject) => composites.has(error.keyword) && !error.params.passingSchemas
  const outers = errors.flatMap((error, index) => (isComposite(error) ? [{ error, index }] : []))
  const inner = new Map(outers.map(({ error, index }) => [error, innerOf(error, index, errors)]))
  const folded = new Set([...inner.values()].flat())
  return (
    errors
      // An error with `propertyName` is a detail of a `propertyNames` error, which is reported instead.
      .filter((error) => !silent.has(error.keyword) && error.propertyName === undefined && !folded.has(error))
      .map((error) => {
        const branches = inner.get(error)
        return branches ? noneOf(error, branches) : faultOf(error)
      })
  )
}

/** The errors in the branches of a failed anyOf or oneOf. */
const innerOf = (outer: ErrorObject, index: number, errors: readonly ErrorObject[]): ErrorObject[] =>
  errors.filter(
    (error, at) => error.schemaPath.startsWith(`${outer.schemaPath}/`) || (at < index && isByReference(error, outer)),
  )

/** An error in a branch that is a `$ref`: its schema path begins at the definition, not at the branch. */
function isByReference(error: ErrorObject, outer: ErrorObject): boolean {
  const holder = outer.schemaPath.slice(0, outer.schemaPath.lastIndexOf('/'))
  return (
    /^#\/(?:\$defs|definitions)\//.test(error.schemaPath) &&
    (holder === '#' || !error.schemaPath.startsWith(`${holder}/`)) &&
    `${error.instancePath}/`.startsWith(`${outer.instancePath}/`)
  )
}

function faultOf(error: ErrorObject): SchemaFault {
  const pointer = error.instancePath
  const write = messages[error.keyword]
  const message: Message = write?.(error.params as Params, error, pointer) ?? { message: error.message ?? 'not valid' }
  return {
    rule: `schema/${error.keyword.replace(' ', '-')}`,
    pointer,
    ...message,
    ...(error.keyword === 'type' && { types: [error.params.type].flat().map(String) }),
    schemaPointer: decodeURIComponent(error.schemaPath.replace(/^[^#]*#/, '')),
    isContainer: isObject(error.data as Json),
  }
}

function noneOf(error: ErrorObject, inner: readonly ErrorObject[]): SchemaFault {
  // True if every branch failed only on the type of this value. The message can then list the types.
  const here = inner.every((one) => one.keyword === 'type' && one.instancePath === error.instancePath)
  const types = [...new Set(inner.flatMap((one) => typeText((one.params as Params).type, one)))]
  const reasons = [...new Set(inner.map((one) => faultOf(one)).map((one) => `${one.pointer} ${one.message}`.trim()))]
  const message =
    here && types.length > 0
      ? `expected ${types.join(' or ')}${got(error)}`
      : `matches none of the allowed shapes: ${reasons.slice(0, 4).join(' · ')}`
  return { ...faultOf(error), message }
}
