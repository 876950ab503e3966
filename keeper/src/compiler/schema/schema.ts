import type { Ajv, ErrorObject, Options } from 'ajv'
import { LRUCache } from 'lru-cache'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { parseJson } from '../formats/json.js'
import type { Issue } from '../text/finding.js'
import { child, copy, hasBigInt, isObject, type Json, type JsonObject } from '../text/json.js'
import { ajvDraft07, ajvDraft2020, ajvFormats } from '../text/libraries.js'
import { GO_DURATION, isGoDuration, units } from '../text/units.js'
import { applyUnits, usesUnits, withUnitDefaults } from './convert.js'
import { divides, exactErrors, useExactNumbers, withStandIns } from './exact-numbers.js'
import { INT64 } from './int64.js'
import { faultsOf, type SchemaFault } from './messages.js'
import { narrowed } from './narrowed.js'
import { unknownWords } from './unknown-words.js'
import { quietKeyword, thriftyOptions, type Validators, validatorsOf } from './validators.js'
import { dataKeywords, namingKeywords } from './walk.js'

export interface ConfigSchema {
  /** As written. */
  readonly source: Json
  /** Fills in defaults, turns quantities into numbers, and checks the result. Changes `value`. */
  check(value: Json): { value: Json; faults: readonly SchemaFault[] }
  /** Gives the value of `check`, without the work of describing its faults. */
  fill(value: Json): Json
}

export interface SchemaResult {
  readonly schema?: ConfigSchema
  readonly issues: readonly Issue[]
}

/** The compiled form of an empty schema takes as much memory as so many characters of a usual one. */
const emptySchemaChars = 256
/** A schema above the limit is kept too, because thousands of configs may share it. */
const sizeOf = (_: SchemaResult, text: string): number =>
  Math.min(text.length + emptySchemaChars, limits.knownSchemaChars / 2)

const draft07 = /^https?:\/\/json-schema\.org\/draft-07\/schema#?$/
const draft2020 = /^https?:\/\/json-schema\.org\/draft\/2020-12\/schema#?$/
/** An Ajv instance keeps the unknown formats of every schema that it compiled, so it is replaced after this many. */
const schemasPerInstance = 2_000
const narrowedMax = 16

/**
 * Compiles schemas of draft-07 and 2020-12 (the default). Nothing is ever fetched. Files with the same text share a
 * schema.
 */
export class SchemaCompiler {
  readonly #known = new LRUCache<string, SchemaResult>({ maxSize: limits.knownSchemaChars, sizeCalculation: sizeOf })
  /** By the text of a narrowed schema, because many configs may share one. */
  readonly #narrowed = new LRUCache<string, Validators>({ max: narrowedMax })
  readonly #instances = new Map<string, { readonly ajv: Ajv; warnings: string[]; used: number }>()

  compile(text: string): SchemaResult {
    const result = this.#known.get(text) ?? this.#read(text)
    this.#known.set(text, result)
    return result
  }

  /**
   * As `compile`, for a schema without any issue, and for values that have passed it except in the top-level keys
   * `changing`. Those are asked for at the first check. Compiling the rest would take most of the time.
   */
  compileAgain(text: string, changing: () => ReadonlySet<string> | undefined): SchemaResult {
    const source = this.#known.has(text) || text.includes(INT64) ? undefined : parseJson(text).value
    if (!isObject(source) || hasBigInt(source)) return this.compile(text)
    const { $id: _, $schema: dialect, ...schema } = source
    const hasUnits = usesUnits(schema)
    const prepared = (hasUnits ? withUnitDefaults(copy(schema)) : schema) as JsonObject
    let validators: Validators | undefined
    const compile = (): Validators => {
      const keys = changing()
      const part = keys ? narrowed(prepared, keys) : prepared
      const draft = draftOf(String(dialect)) ?? '2020'
      const key = draft + JSON.stringify(part)
      const made = this.#narrowed.get(key) ?? validatorsOf(this.#instance(draft, false).ajv, part)
      this.#narrowed.set(key, made)
      return made
    }
    const lazy = (): Validators => (validators ??= compile())
    return { schema: configSchema(source, hasUnits ? prepared : undefined, lazy, false), issues: [] }
  }

  #read(text: string): SchemaResult {
    const parsed = parseJson(text)
    if (parsed.value === undefined) return parsed
    const source = parsed.value
    if (!isObject(source)) return invalidSchema('', 'expected a JSON Schema: an object')
    const dialect = source.$schema ?? 'https://json-schema.org/draft/2020-12/schema'
    const draft = typeof dialect !== 'string' ? undefined : draftOf(dialect)
    if (!draft) return invalidSchema('/$schema', 'expected JSON Schema draft-07 or 2020-12')
    const issues = checkStrings(source)
    return issues.length > 0 ? { issues } : this.#compile(source, draft, text.includes(INT64) || hasBigInt(source))
  }

  /** `isExact` means that the schema has or allows integers beyond 2^53. */
  #compile(source: JsonObject, draft: '07' | '2020', isExact: boolean): SchemaResult {
    const instance = this.#instance(draft, isExact)
    // Drop `$id`. A schema may refer only to its own file, and the id could collide with another file's.
    const { $id: _, $schema: __, ...schema } = copy(source) as Record<string, Json>
    if (isExact) withStandIns(schema)
    if (!instance.ajv.validateSchema(schema)) return { issues: distinct(faultsOf(instance.ajv.errors ?? [])) }
    instance.warnings = []
    try {
      const hasUnits = usesUnits(schema)
      const prepared = (hasUnits ? withUnitDefaults(schema) : schema) as JsonObject
      const unknown = unknownWords(instance.ajv, prepared)
      const validators = validatorsOf(instance.ajv, prepared)
      // Ajv names a misspelled keyword too, but without its place.
      const issues = instance.warnings
        .filter((message) => !unknown.some(({ word }) => message.endsWith(JSON.stringify(word))))
        .map((message): Issue => ({ severity: 'warning', rule: 'schema/strict', message }))
      return {
        schema: configSchema(source, hasUnits ? prepared : undefined, () => validators, isExact),
        issues: [...unknown.flatMap(({ issue }) => issue ?? []), ...issues],
      }
    } catch (thrown) {
      // A RangeError is a stack overflow.
      return invalidSchema('', thrown instanceof RangeError ? endlessRecursionMessage : asKeeperError(thrown).message)
    }
  }

  #instance(draft: '07' | '2020', isExact: boolean) {
    const key = `${draft} ${isExact}`
    const known = this.#instances.get(key)
    if (known && known.used++ < schemasPerInstance) return known
    const fresh = { ajv: undefined as unknown as Ajv, warnings: [] as string[], used: 0 }
    const note = (...parts: unknown[]) => void fresh.warnings.push(parts.join(' '))
    const options: Options = {
      allErrors: true,
      useDefaults: true,
      ownProperties: true,
      verbose: true,
      strict: false,
      strictSchema: 'log',
      ...thriftyOptions,
      logger: { log: note, warn: note, error: note },
    }
    const ajv = newAjv(draft, options)
    ajvFormats().default(ajv)
    ajv.addKeyword({ keyword: 'unit', schemaType: 'string', metaSchema: { enum: Object.keys(units) } })
    ajv.addFormat(GO_DURATION, isGoDuration)
    ajv.addKeyword('onChange')
    ajv.addKeyword('drafted')
    ajv.addKeyword(quietKeyword)
    ajv.removeKeyword('multipleOf')
    ajv.addKeyword({ keyword: 'multipleOf', type: 'number', schemaType: 'number', errors: false, validate: divides })
    if (isExact) useExactNumbers(ajv)
    const instance = Object.assign(fresh, { ajv })
    this.#instances.set(key, instance)
    return instance
  }
}

const newAjv = (draft: '07' | '2020', options: Options): Ajv =>
  draft === '07' ? new (ajvDraft07().Ajv)(options) : (new (ajvDraft2020().Ajv2020)(options) as unknown as Ajv)

const draftOf = (dialect: string) =>
  draft2020.test(dialect) ? ('2020' as const) : draft07.test(dialect) ? ('07' as const) : undefined

const endlessRecursionMessage = 'the schema refers to itself without end'

const invalidSchema = (pointer: string, message: string): SchemaResult => ({
  issues: [{ rule: 'schema/invalid', pointer, message }],
})

const endlessRecursion: SchemaFault = {
  rule: 'schema/recursion',
  pointer: '',
  schemaPointer: '',
  isContainer: true,
  message: endlessRecursionMessage,
}

function configSchema(
  source: Json,
  unitSchema: Json | undefined,
  validators: () => Validators,
  isExact: boolean,
): ConfigSchema {
  const hasDefaults = hasKey(source, 'default')
  const errorsOf = (value: Json, areWanted: boolean): ErrorObject[] => {
    const { quiet, full } = validators()
    // Under any schema a bigint counts as an integer, so that only `int64Faults` reports a missing format.
    if (isExact || hasBigInt(value)) return exactErrors(full(), value)
    // A default that the first run fills in could hide an error from the second.
    const untouched = areWanted && hasDefaults ? copy(value) : value
    return quiet(value) || !areWanted || full()(untouched) ? [] : (full().errors ?? [])
  }
  const check = (value: Json, areFaultsWanted: boolean): ReturnType<ConfigSchema['check']> => {
    const converted = unitSchema === undefined ? value : applyUnits(unitSchema, unitSchema, value)
    try {
      return { value: converted, faults: faultsOf(errorsOf(converted, areFaultsWanted)) }
    } catch (thrown) {
      // A RangeError is a stack overflow.
      if (!(thrown instanceof RangeError)) throw thrown
      return { value: converted, faults: [endlessRecursion] }
    }
  }
  return { source, check: (value) => check(value, true), fill: (value) => check(value, false).value }
}

const hasKey = (value: Json, key: string): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (Object.hasOwn(value, key) || Object.values(value).some((part) => hasKey(part, key)))

/** Errors for which Ajv gives no place: references to other files, and invalid patterns. */
function checkStrings(schema: Json, pointer = '', issues: Issue[] = []): Issue[] {
  if (typeof schema !== 'object' || schema === null) return issues
  for (const [key, value] of Object.entries(schema)) {
    const here = child(pointer, key)
    if (typeof value === 'string') {
      const message = stringProblem(key, value, pointer === '')
      if (message) issues.push({ rule: key === 'pattern' ? 'schema/pattern' : 'schema/ref', pointer: here, message })
    } else if (dataKeywords.test(key)) continue
    else if (namingKeywords.test(key) && isObject(value))
      for (const [name, part] of Object.entries(value)) {
        const message = key === 'patternProperties' ? patternProblem(name) : undefined
        if (message) issues.push({ rule: 'schema/pattern', pointer: child(here, name), side: 'key', message })
        checkStrings(part, child(here, name), issues)
      }
    else checkStrings(value, here, issues)
  }
  return issues
}

function stringProblem(key: string, value: string, isRoot: boolean): string | undefined {
  if (key === 'pattern') return patternProblem(value)
  if (key === '$id' && !isRoot) return 'an $id inside the schema is not supported: refer to #/$defs/… or an $anchor'
  if (key !== '$ref' && key !== '$dynamicRef' && key !== '$recursiveRef') return undefined
  return value.startsWith('#') ? undefined : `${key} may only point into the same file (#/…): nothing is fetched`
}

function patternProblem(pattern: string): string | undefined {
  try {
    new RegExp(pattern, 'u')
    return undefined
  } catch (thrown) {
    return thrown instanceof Error ? thrown.message : String(thrown)
  }
}

function distinct(faults: readonly SchemaFault[]): Issue[] {
  // The first error at a pointer is the cause. The others come from branches of the meta-schema.
  const seen = new Map(faults.toReversed().map((fault) => [fault.pointer, fault]))
  return [...seen.values()].map(({ schemaPointer: _, isContainer: __, ...fault }) => ({
    ...fault,
    rule: 'schema/invalid',
  }))
}
