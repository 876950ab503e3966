/**
 * Decodes the parts of pprof's profile.proto that Keeper uses. A role's day has millions of numbers, for which the
 * general decoders of protobuf and of pprof take several seconds.
 */

import { gunzipSync } from 'node:zlib'
import { limits } from '../limits.js'

export interface PprofFunction {
  name: string
  file: string
  startLine: number
}

export interface PprofLine {
  readonly of: PprofFunction
  readonly line: number
}

export interface PprofSample {
  /** Indexes into `locations`, innermost first. */
  readonly stack: readonly number[]
  /** One for each of `sampleTypes`. */
  readonly values: readonly number[]
}

export type ValueType = readonly [type: string, unit: string]

export interface PprofFile {
  readonly sampleTypes: readonly ValueType[]
  readonly periodType: ValueType
  readonly period: number
  readonly timeNanos: number
  readonly durationNanos: number
  readonly comments: readonly string[]
  /** Each has several lines if functions are inlined there, innermost first. */
  readonly locations: readonly (readonly PprofLine[])[]
  readonly samples: readonly PprofSample[]
}

export const field = {
  sampleType: 1,
  sample: 2,
  mapping: 3,
  location: 4,
  function: 5,
  string: 6,
  timeNanos: 9,
  durationNanos: 10,
  periodType: 11,
  period: 12,
  comment: 13,
} as const

export const wireType = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 } as const

/** Walks over the fields of one message. Throws RangeError if it is cut. */
class Fields {
  /** The current field: its number, and its value if it is a number, or else where its bytes begin and end. */
  number = 0
  value = 0
  begin = 0
  end = 0
  #isBytes = false
  readonly #bytes: Buffer
  readonly #limit: number
  #at: number

  constructor(bytes: Buffer, begin: number, end: number) {
    this.#bytes = bytes
    this.#at = begin
    this.#limit = end
  }

  next(): boolean {
    if (this.#at >= this.#limit) return false
    const tag = this.#varint()
    const type = tag & 7
    this.number = tag >>> 3
    this.#isBytes = type === wireType.bytes
    this.value = type === wireType.varint ? this.#varint() : 0
    const length = this.#isBytes ? this.#varint() : type === wireType.fixed64 ? 8 : type === wireType.fixed32 ? 4 : 0
    this.begin = this.#at
    this.end = this.#at += length
    if (length < 0 || this.#at > this.#limit) throw new RangeError('the profile is cut')
    return true
  }

  inner(): Fields {
    return new Fields(this.#bytes, this.begin, this.end)
  }

  /** Adds the numbers of a repeated field, which may be packed. */
  addTo(numbers: number[]): void {
    if (!this.#isBytes) numbers.push(this.value)
    else for (this.#at = this.begin; this.#at < this.end;) numbers.push(this.#varint())
  }

  /** A message of single numbers, by their field numbers. */
  numbers(): number[] {
    const numbers = [0, 0, 0, 0, 0, 0]
    while (this.next()) if (this.number < numbers.length) numbers[this.number] = this.value
    return numbers
  }

  #varint(): number {
    // Most numbers have one or two bytes.
    const first = this.#bytes[this.#at] ?? 0x80
    if (first < 0x80) {
      this.#at++
      return first
    }
    const second = this.#bytes[this.#at + 1] ?? 0x80
    if (second >= 0x80) return this.#longVarint()
    this.#at += 2
    return (first & 0x7f) | (second << 7)
  }

  /** A number beyond 2^53 is rounded, and a negative one is -1. */
  #longVarint(): number {
    let value = 0
    for (let scale = 1; this.#at < this.#limit; scale *= 0x80) {
      const byte = this.#bytes[this.#at++] ?? 0
      value += (byte & 0x7f) * scale
      if (byte < 0x80) return value < 2 ** 63 ? value : -1
    }
    throw new RangeError('the profile is cut')
  }
}

/** Decodes a gzipped pprof file. Throws if it is damaged or too large. */
export function decodePprof(zipped: Uint8Array, bytesMax: number = limits.profileUnpackedBytesMax): PprofFile {
  const bytes = gunzipSync(zipped, { maxOutputLength: bytesMax, chunkSize: 256 * 1024 })
  const [strings, comments, scalars]: [string[], number[], number[]] = [[], [], []]
  const parts: Record<number, Fields[]> = {}
  for (const number of [field.sampleType, field.sample, field.location, field.function, field.periodType])
    parts[number] = []
  // A message may refer to those after it, so they are read in a second pass.
  for (const top = new Fields(bytes, 0, bytes.length); top.next();)
    if (top.number === field.string) strings.push(bytes.toString('utf8', top.begin, top.end))
    else if (top.number === field.comment) top.addTo(comments)
    else if (parts[top.number]) parts[top.number]?.push(top.inner())
    else if (top.number <= field.period) scalars[top.number] = top.value
  const partsOf = (number: number): Fields[] => parts[number] ?? []
  const text = (index = 0): string => strings[index] ?? ''
  const typesOf = (number: number): ValueType[] =>
    partsOf(number)
      .map((one) => one.numbers())
      .map(([, type, unit]) => [text(type), text(unit)])
  const functions = new Map<number | undefined, PprofFunction>()
  for (const one of partsOf(field.function)) {
    const [, id, name, , file, startLine = 0] = one.numbers()
    functions.set(id, { name: text(name), file: text(file), startLine })
  }
  const indexes: number[] = []
  const locations = partsOf(field.location).map((one, index) => {
    const lines: PprofLine[] = []
    while (one.next())
      if (one.number === LOCATION_ID) indexes[one.value] = index
      else if (one.number === LOCATION_LINE) {
        const numbers = one.inner().numbers()
        lines.push({ of: functions.get(numbers[1]) ?? UNKNOWN, line: numbers[2] ?? 0 })
      }
    return lines
  })
  return {
    sampleTypes: typesOf(field.sampleType),
    periodType: typesOf(field.periodType)[0] ?? ['', ''],
    period: scalars[field.period] ?? 0,
    timeNanos: scalars[field.timeNanos] ?? 0,
    durationNanos: scalars[field.durationNanos] ?? 0,
    comments: comments.map((index) => text(index)),
    locations,
    samples: partsOf(field.sample).map((one) => sampleOf(one, indexes)),
  }
}

export const [LOCATION_ID, LOCATION_LINE] = [1, 4]
export const [SAMPLE_LOCATION, SAMPLE_VALUE] = [1, 2]
const UNKNOWN: PprofFunction = { name: '', file: '', startLine: 0 }

function sampleOf(fields: Fields, indexes: readonly number[]): PprofSample {
  const stack: number[] = []
  const values: number[] = []
  while (fields.next())
    if (fields.number === SAMPLE_LOCATION) fields.addTo(stack)
    else if (fields.number === SAMPLE_VALUE) fields.addTo(values)
  for (let at = 0; at < stack.length; at++) stack[at] = indexes[stack[at] ?? 0] ?? -1
  return { stack: stack.includes(-1) ? stack.filter((index) => index >= 0) : stack, values }
}
