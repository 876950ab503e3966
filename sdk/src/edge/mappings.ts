/** Looks up places in a source map (ECMA-426) while it streams by. A parsed map takes several times its size in memory. */

import { type JsonPath, jsonScanner, type PartReader } from './json-scanner.js'

/** Lines and columns count from 0. */
export interface TextPosition {
  readonly lineNumber: number
  readonly columnNumber: number
}

export interface SourceOrigin extends TextPosition {
  /** With the map's `sourceRoot`. */
  readonly source: string
  /** Set only if the segment begins exactly at the position. */
  readonly name: string | undefined
}

/** Gives all bytes of a text to `use`, in pieces that are valid only during the call. */
export type Pieces = (use: (piece: Buffer) => void) => Promise<void>

/** For each byte its value in base64, or -1. */
export const digits = new Int8Array(256).map((_, byte) =>
  'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'.indexOf(String.fromCharCode(byte)),
)
const [comma, semicolon] = Buffer.from(',;')
/** A digit of a number has five bits, and a sixth that says that more follow. */
const VLQ = { bits: 5, more: 32 }
/** The fields of a segment. One that has only the first marks code without a source. */
const field = { column: 0, source: 1, line: 2, sourceColumn: 3, name: 4 }

export const byPlace = (a: TextPosition, b: TextPosition): number =>
  a.lineNumber - b.lineNumber || a.columnNumber - b.columnNumber

/** Returns the origin of each place that has one. Throws if the map is damaged. */
export async function originsOf(
  map: Pieces,
  places: readonly TextPosition[],
): Promise<Map<TextPosition, SourceOrigin>> {
  const found = await segmentsAt(map, places.toSorted(byPlace))
  const wanted = {
    sources: new Set(Array.from(found.values(), ({ fields }) => fields[field.source])),
    names: new Set(Array.from(found.values(), ({ fields }) => fields[field.name])),
  } as Record<string, Set<unknown>>
  const texts = await valuesOf(
    map,
    (path) => path.at(-1) === 'sourceRoot' || wanted[path.at(-2) ?? '']?.has(path.at(-1)),
  )
  const origins = new Map<TextPosition, SourceOrigin>()
  for (const [place, { prefix, fields }] of found) {
    const [column, source, lineNumber = -1, columnNumber = -1, name] = fields
    const file = texts.get(`${prefix}sources,${source}`)
    if (!file || lineNumber < 0 || columnNumber < 0) continue
    const root = texts.get(`${prefix}sourceRoot`)?.replace(/([^/])$/, '$1/') ?? ''
    origins.set(place, {
      source: /^(?:\/|\w+:)/.test(file) ? file : root + file,
      lineNumber,
      columnNumber,
      name: column === place.columnNumber ? texts.get(`${prefix}names,${name}`) : undefined,
    })
  }
  return origins
}

/** `prefix` is the path of the segment's map, which may be a section of an index map. */
type Segments = Map<TextPosition, { readonly prefix: string; readonly fields: Int32Array }>

/** Finds the segment that covers each place. An index map is read again with the `offsets` of its sections. */
async function segmentsAt(
  map: Pieces,
  sorted: readonly TextPosition[],
  offsets?: Map<string, string>,
): Promise<Segments> {
  const found: Segments = new Map()
  let last: { readonly prefix: string; readonly decode: ReturnType<typeof segmentDecoder> } | undefined
  const endLine = (): void => last?.decode(Buffer.from(';'), 0, 1)
  const read: PartReader = (path, bytes, begin, end) => {
    if (path.at(-1) !== 'mappings') return
    const prefix = path.join().slice(0, -'mappings'.length)
    if (last?.prefix !== prefix) {
      endLine()
      const offset = (name: string): number => Number(offsets?.get(prefix.replace(/map,$/, `offset,${name}`)) ?? 0)
      const start = { lineNumber: offset('line'), columnNumber: offset('column') }
      last = { prefix, decode: segmentDecoder(sorted, start, (place, fields) => found.set(place, { prefix, fields })) }
    }
    last.decode(bytes, begin, end)
  }
  await map(jsonScanner(read))
  endLine()
  if (offsets || !last?.prefix) return found
  return await segmentsAt(map, sorted, await valuesOf(map, (path) => path.at(-2) === 'offset'))
}

/** The wanted strings and numbers of a JSON text, by their paths with commas. */
async function valuesOf(json: Pieces, isWanted: (path: JsonPath) => boolean | undefined): Promise<Map<string, string>> {
  const raw = new Map<string, string>()
  const read: PartReader = (path, bytes, begin, end) => {
    if (isWanted(path)) raw.set(path.join(), (raw.get(path.join()) ?? '') + bytes.toString('latin1', begin, end))
  }
  await json(jsonScanner(read))
  return new Map(Array.from(raw, ([path, text]) => [path, JSON.parse(`"${Buffer.from(text, 'latin1')}"`)]))
}

/** Returns a function that takes `mappings` in parts, and reports the segment that covers each of the sorted places. */
function segmentDecoder(
  places: readonly TextPosition[],
  start: TextPosition,
  cover: (place: TextPosition, fields: Int32Array) => void,
): (bytes: Buffer, begin: number, end: number) => void {
  // Each field is relative to that of the segment before, which reaches up to this one or to the end of its line.
  const fields = Int32Array.of(start.columnNumber, 0, 0, 0, 0)
  const before = { fields: new Int32Array(fields.length), count: 0 }
  const now = { line: start.lineNumber, next: 0, count: 0, value: 0, shift: 0 }
  const advance = (column: number, count: number): void => {
    for (let place = places[now.next]; place; place = places[++now.next]) {
      if (place.lineNumber > now.line || (place.lineNumber === now.line && place.columnNumber >= column)) break
      if (before.count > 0) cover(place, before.fields.slice(0, before.count))
    }
    before.fields.set(fields)
    before.count = count
  }
  return (bytes, begin, end) => {
    for (let at = begin; at < end; at++) {
      const digit = digits[bytes[at] ?? 0] ?? -1
      if (digit >= 0) {
        now.value |= (digit % VLQ.more) << now.shift
        now.shift += VLQ.bits
        if (digit >= VLQ.more) continue
        fields[now.count] = (fields[now.count] ?? 0) + (now.value & 1 ? -(now.value >>> 1) : now.value >>> 1)
        now.count++
        now.value = now.shift = 0
      } else if (bytes[at] === comma || bytes[at] === semicolon) {
        if (now.count > 0) advance(fields[field.column] ?? 0, now.count)
        now.count = 0
        if (bytes[at] === comma) continue
        advance(COLUMN_MAX, 0)
        fields[field.column] = 0
        now.line++
      }
    }
  }
}

/** V8's longest string has fewer characters. */
const COLUMN_MAX = 2 ** 29
