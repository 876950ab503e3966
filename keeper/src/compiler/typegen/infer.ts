/** Drafts a schema from the values of a config. docs/reference/drafts.md has the rules. */

import { getOrInsert } from '../../base/maps.js'
import { INT64 } from '../schema/int64.js'
import { child, hasBigInt, isArray, isObject, type Json, type JsonObject, shown, typeName } from '../text/json.js'
import { GO_DURATION, isGoDuration, toUnit } from '../text/units.js'
import { areAlike, hasDataKeys, type Position, type Purpose, wordsOf } from './data-keys.js'
import type { TypedConfig } from './typed-configs.js'
import { type WrittenValues, writtenFloat } from './written.js'

/** The type that a file of generated code has for a value. */
export interface EarlierType {
  readonly kind: 'struct' | 'map' | 'list' | 'string' | 'duration' | 'integer' | 'number' | 'any' | 'other'
  /** The type of a member. Lists and maps ignore the key. */
  below(key: string): EarlierType | undefined
}

export interface InferredSchema {
  readonly schema: JsonObject
  /** The pointers at which the earlier type was kept, although a new draft has a better one. `*` is any item. */
  readonly kept: readonly string[]
}

/** Drafts the schema of a config. Where the values still fit `earlier`, that type stays. */
export function draftOf(
  { name, values, isText, written }: TypedConfig,
  purpose: Purpose,
  earlier?: EarlierType,
): InferredSchema {
  const drafter = new Drafter(written, isText, purpose)
  const top = {
    values,
    written: written.of(name),
    earlier,
    name: name.slice(name.lastIndexOf('/') + 1),
    pointer: '',
    position: 'top',
  } as const
  return { schema: drafter.schemaOf(top), kept: drafter.kept }
}

/** All values at one place of a config. */
interface Sample {
  readonly values: readonly Json[]
  /** The same place in the files. */
  readonly written: readonly Json[]
  readonly earlier: EarlierType | undefined
  /** The nearest key of a struct, or else the config's name. */
  readonly name: string
  /** For the values of a map, its keys. */
  readonly keys?: readonly string[]
  readonly pointer: string
  readonly position: Position
}

class Drafter {
  readonly kept: string[] = []
  readonly #written: WrittenValues
  readonly #isText: boolean
  readonly #purpose: Purpose

  constructor(written: WrittenValues, isText: boolean, purpose: Purpose) {
    this.#purpose = purpose
    this.#written = written
    this.#isText = isText
  }

  schemaOf(given: Sample): JsonObject {
    const { values } = given
    if (values.every((value) => value === null)) return {}
    const sample = { ...given, written: this.#written.follow(given.written) }
    const number = values.some(isNumber) ? this.#numberType(sample) : ''
    const types = [...new Set(values.map((value) => (isNumber(value) ? number : typeName(value))))].sort()
    const items = values.filter(isArray).flat()
    return {
      type: types.length === 1 ? (types[0] as string) : types,
      ...(number === 'integer' && values.some((value) => typeof value === 'bigint') && { format: INT64 }),
      ...(types.includes('object') && this.#object(sample)),
      ...(items.length > 0 && { items: this.schemaOf(itemsOf(sample, items, sample.written.filter(isArray).flat())) }),
      ...(types.every((type) => type === 'string' || type === 'null') && this.#text(sample)),
    }
  }

  #numberType({ values, written, earlier, pointer }: Sample): string {
    const isFraction = (value: Json) => typeof value === 'number' && !Number.isInteger(value)
    if (values.some(isFraction) || earlier?.kind === 'number') return 'number'
    if (!written.includes(writtenFloat)) return 'integer'
    return this.#keeps(earlier?.kind === 'integer', pointer) ? 'integer' : 'number'
  }

  #text({ values, name, keys = [], earlier, pointer, position }: Sample): JsonObject {
    const texts = values.filter((value) => typeof value === 'string')
    const isQuantity =
      position !== 'top' && texts.some((text) => text !== '0') && !mayBeMilliOrMega(texts, [name, ...keys])
    const isDuration = (isQuantity || earlier?.kind === 'duration') && texts.every(isGoDuration)
    return {
      ...(isDuration && !this.#keeps(earlier?.kind === 'string', pointer) && { format: GO_DURATION }),
      ...(this.#isText && typeHint(texts)),
      ...(isQuantity && unitHint(texts)),
    }
  }

  #object(sample: Sample): JsonObject {
    const members = byKey(sample.values)
    const written = byKey(sample.written)
    if (this.#isMap(sample, members)) {
      const all = [...members.values()].flat()
      const values = { ...itemsOf(sample, all, [...written.values()].flat()), keys: [...members.keys()] }
      // An open schema lets no integer beyond 2^53 pass.
      if (hasBigInt(all)) return { additionalProperties: this.schemaOf(values) }
      const isOneType = new Set(all.filter((value) => value !== null).map(typeName)).size === 1
      if (values.earlier ? values.earlier.kind === 'any' : !isOneType) return {}
      const isOpen = !areAlike(all.filter(isObject)) && values.earlier?.kind !== 'struct'
      return { additionalProperties: isOpen ? { type: 'object' } : this.schemaOf(values) }
    }
    const properties = [...members].map(([key, values]) => [
      key,
      this.schemaOf({
        values,
        written: written.get(key) ?? [],
        earlier: sample.earlier?.kind === 'struct' ? sample.earlier.below(key) : undefined,
        name: key,
        pointer: child(sample.pointer, key),
        position: 'member',
      }),
    ])
    const tables = sample.values.filter(isObject).length
    const required = [...members].filter(([, values]) => values.length === tables).map(([key]) => key)
    return {
      properties: Object.fromEntries(properties),
      ...(required.length > 0 && { required }),
      additionalProperties: false,
    }
  }

  #isMap({ values, name, position, earlier, pointer }: Sample, members: ReadonlyMap<string, Json[]>): boolean {
    if (earlier?.kind === 'map') return true
    const isData = hasDataKeys(name, position, values.filter(isObject), members, this.#purpose)
    return isData && !this.#keeps(earlier?.kind === 'struct', pointer)
  }

  #keeps(isKept: boolean, pointer: string): boolean {
    if (isKept) this.kept.push(pointer || '/')
    return isKept
  }
}

const itemsOf = (container: Sample, values: readonly Json[], written: readonly Json[]): Sample => ({
  values,
  written,
  earlier: container.earlier?.kind === 'struct' ? undefined : container.earlier?.below(''),
  name: container.name,
  pointer: child(container.pointer, '*'),
  position: 'item',
})

/** The values of each key in those of `values` that are objects. */
function byKey(values: readonly Json[]): Map<string, Json[]> {
  const members = new Map<string, Json[]>()
  for (const [key, value] of values.filter(isObject).flatMap((object) => Object.entries(object)))
    getOrInsert(members, key, () => []).push(value)
  return members
}

const isNumber = (value: Json): boolean => typeof value === 'number' || typeof value === 'bigint'

/** `cpu: 500m` and `heap: 512m` are no minutes. */
function mayBeMilliOrMega(texts: readonly string[], names: readonly string[]): boolean {
  const words = names.flatMap(wordsOf).join(' ')
  return (
    texts.every((text) => /^[\d.]+m?$/.test(text)) &&
    /cpu|mem|heap|size|buf|byte|disk|storage|xm[sx]|limit|request|quota|capacity|distance|radius|length/.test(words) &&
    !/time|interval|ttl|period|delay|duration|window/.test(words)
  )
}

/** Suggests a `unit` in a comment where all texts are durations or sizes. */
function unitHint(texts: readonly string[]): JsonObject {
  const [first = ''] = texts
  const unit = ['s', 'ms', 'bytes'].find((one) => texts.every((text) => Number.isInteger(toUnit(text, one))))
  if (unit === undefined) return {}
  return {
    $comment: `${shown(first)} looks like a quantity: with "type": "number", "unit": "${unit}" it is ${toUnit(first, unit)} to services`,
  }
}

const textTypes: readonly (readonly [string, RegExp])[] = [
  ['boolean', /^(?:true|false)$/],
  ['integer', /^-?(?:0|[1-9]\d{0,14})$/],
  ['number', /^-?(?:0|[1-9]\d{0,14})(?:\.\d+)?$/],
]

/**
 * Suggests a type for text from a format without types. The draft does not set it, because services would get another value:
 * the version 2.10 would be 2.1. The comment does not quote the text, which may be a password.
 */
function typeHint(texts: readonly string[]): JsonObject {
  const [type] = textTypes.find(([, pattern]) => texts.every((text) => pattern.test(text))) ?? []
  return type ? { $comment: `services get text; with "type": "${type}" Keeper checks and converts it` } : {}
}
