/** Joins pprof files with their lines and all their sample types, for the tools that read pprof. */

import { constants, gzipSync } from 'node:zlib'
import {
  decodePprof,
  field,
  LOCATION_ID,
  LOCATION_LINE,
  type PprofFile,
  type PprofFunction,
  type PprofLine,
  SAMPLE_LOCATION,
  SAMPLE_VALUE,
  type ValueType,
  wireType,
} from './pprof-file.js'

const [LOCATION_MAPPING, SAMPLE_LABEL] = [2, 3]
/** The one mapping has an id, and says that the file has functions, files, lines and inlined frames. */
const MAPPING = [1, 0, 0, 0, 0, 0, 1, 1, 1, 1]
const VARINT_BYTES_MAX = 10

class Writer {
  #bytes = Buffer.allocUnsafe(64 * 1024)
  #at = 0

  get written(): Buffer {
    return this.#bytes.subarray(0, this.#at)
  }

  number(number: number, value: number): void {
    this.varint((number << 3) | wireType.varint)
    this.varint(value)
  }

  /** Writes a field of bytes, whose content `write` writes. */
  bytes(number: number, write: () => void): void {
    this.varint((number << 3) | wireType.bytes)
    this.varint(0)
    const begin = this.#at
    write()
    const length = this.#at - begin
    // The length has got one byte. If it needs more, the content moves back.
    let more = 0
    for (let rest = length; rest >= 0x80; rest >>>= 7) more++
    this.#reserve(2 * VARINT_BYTES_MAX)
    if (more > 0) this.#bytes.copyWithin(begin + more, begin, this.#at)
    this.#at = begin - 1
    this.varint(length)
    this.#at += length
  }

  /** Writes a message of single numbers, from field 1 on. */
  message(number: number, values: readonly number[]): void {
    this.bytes(number, () => {
      for (const [at, value] of values.entries()) if (value > 0) this.number(at + 1, value)
    })
  }

  raw(bytes: Uint8Array): void {
    this.#reserve(bytes.length)
    this.#bytes.set(bytes, this.#at)
    this.#at += bytes.length
  }

  /** A negative number becomes 0. */
  varint(value: number): void {
    this.#reserve(VARINT_BYTES_MAX)
    let rest = Math.max(0, value)
    for (; rest >= 0x80; rest = rest < 2 ** 31 ? rest >> 7 : Math.floor(rest / 0x80))
      this.#bytes[this.#at++] = (rest & 0x7f) | 0x80
    this.#bytes[this.#at++] = rest
  }

  #reserve(length: number): void {
    if (this.#at + length > this.#bytes.length) this.#bytes = Buffer.concat([this.written], 2 * (this.#at + length))
  }
}

/** Returns the id of a key, from 1 on. For a new key it calls `write`. */
function idOf<Key>(ids: Map<Key, number>, key: Key, write: (id: number) => void): number {
  const known = ids.get(key)
  if (known !== undefined) return known
  ids.set(key, ids.size + 1)
  write(ids.size)
  return ids.size
}

/**
 * The files' own labels are dropped, because a program may put its users' data there. Equal stacks of two files stay
 * two samples, which the tools add up.
 */
export class PprofSum {
  readonly #out = new Writer()
  readonly #strings = new Map([['', 0]])
  readonly #functions = new Map<string, number>()
  readonly #locations = new Map<string, number>()
  #sampleTypes: string | undefined
  /** That of the earliest file, as in a merge by `go tool pprof`. */
  #timeNanos = 0
  #durationNanos = 0

  /** Adds a file, each of whose samples gets the `labels`. Returns false if its sample types are not the first one's. */
  add(file: PprofFile, labels: Readonly<Record<string, string>> = {}): boolean {
    const out = this.#out
    if (this.#sampleTypes === undefined) this.#begin(file)
    if (this.#sampleTypes !== file.sampleTypes.join()) return false
    const functions = new Map<PprofFunction, number>()
    const ids = file.locations.map((lines) => this.#locationId(lines, functions))
    const label = new Writer()
    for (const [key, value] of Object.entries(labels))
      if (value !== '') label.message(SAMPLE_LABEL, [this.#text(key), this.#text(value)])
    const { written: labelBytes } = label
    for (const { stack, values } of file.samples)
      out.bytes(field.sample, () => {
        out.bytes(SAMPLE_LOCATION, () => {
          for (const at of stack) out.varint(ids[at] ?? 0)
        })
        out.bytes(SAMPLE_VALUE, () => {
          for (let at = 0; at < file.sampleTypes.length; at++) out.varint(values[at] ?? 0)
        })
        out.raw(labelBytes)
      })
    if (file.timeNanos > 0) this.#timeNanos = Math.min(this.#timeNanos || file.timeNanos, file.timeNanos)
    this.#durationNanos += file.durationNanos
    return true
  }

  /** Ends the sum, and returns the gzipped file. `comments` are what `go tool pprof -comments` shows. */
  encode(comments: readonly string[] = []): Buffer {
    const out = this.#out
    out.number(field.timeNanos, this.#timeNanos)
    out.number(field.durationNanos, this.#durationNanos)
    for (const comment of comments) out.number(field.comment, this.#text(comment))
    for (const text of this.#strings.keys()) out.bytes(field.string, () => out.raw(Buffer.from(text)))
    return gzipSync(out.written, { level: constants.Z_BEST_SPEED })
  }

  #begin({ sampleTypes, periodType, period }: PprofFile): void {
    const textsOf = (type: ValueType): number[] => type.map((text) => this.#text(text))
    this.#sampleTypes = sampleTypes.join()
    for (const type of sampleTypes) this.#out.message(field.sampleType, textsOf(type))
    this.#out.message(field.periodType, textsOf(periodType))
    this.#out.number(field.period, period)
    this.#out.message(field.mapping, MAPPING)
  }

  #text(text: string): number {
    return this.#strings.get(text) ?? this.#strings.set(text, this.#strings.size).size - 1
  }

  /** `functions` has the ids of the functions of the same file that were looked up before. */
  #locationId(lines: readonly PprofLine[], functions: Map<PprofFunction, number>): number {
    const out = this.#out
    let key = ''
    for (const { of, line } of lines) {
      if (!functions.has(of)) functions.set(of, this.#functionId(of))
      key += `${functions.get(of)}:${line} `
    }
    return idOf(this.#locations, key, (id) =>
      out.bytes(field.location, () => {
        out.number(LOCATION_ID, id)
        out.number(LOCATION_MAPPING, 1)
        for (const { of, line } of lines) out.message(LOCATION_LINE, [functions.get(of) ?? 0, line])
      }),
    )
  }

  #functionId(one: PprofFunction): number {
    const [name, file] = [this.#text(one.name), this.#text(one.file)]
    const write = (id: number): void => this.#out.message(field.function, [id, name, name, file, one.startLine])
    return idOf(this.#functions, `${name} ${file} ${one.startLine}`, write)
  }
}

/** One file without labels, in which equal stacks are added up. The samples of `earlier` are subtracted. */
export function folded(file: PprofFile, earlier: PprofFile = { ...file, samples: [] }): Buffer {
  const sums = new Map<string, { stack: readonly number[]; values: number[] }>()
  for (const [{ locations, samples }, sign] of [
    [file, 1],
    [earlier, -1],
  ] as const) {
    const places = locations.map((lines) => lines.map(({ of, line }) => `${of.name}:${line}`).join())
    for (const { stack, values } of samples) {
      const key = stack.map((at) => places[at]).join()
      const same = sums.get(key) ?? { stack, values: [] }
      for (const [at, value] of values.entries()) same.values[at] = (same.values[at] ?? 0) + sign * value
      sums.set(key, same)
    }
  }
  const samples = [...sums.values()].filter(({ values }) => values.some((value) => value > 0))
  const sum = new PprofSum()
  sum.add({ ...file, samples, timeNanos: earlier.timeNanos })
  return sum.encode()
}

/** What a process has added to a cumulative profile in `seconds`, given its files from before and after. */
export const pprofBetween = (before: Uint8Array, after: Uint8Array, seconds: number): Buffer =>
  folded({ ...decodePprof(after), durationNanos: seconds * 1e9 }, decodePprof(before))
