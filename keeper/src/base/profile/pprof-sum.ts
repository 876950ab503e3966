/** Adds up pprof files with their lines and all their sample types, for the tools that read pprof. */

import { gzipSync } from 'node:zlib'
import { type FunctionInput, type LineInput, Profile, StringTable, type ValueType } from 'pprof-format'
import { decodePprof } from './pprof.js'

type Numeric = number | bigint

/** Gives each distinct key a number, from 1 on, as pprof's ids are. */
class Numbered<Item> {
  readonly items: Item[] = []
  readonly #ids = new Map<string, number>()

  idOf(key: string, make: (id: number) => Item): number {
    const id = this.#ids.get(key) ?? this.items.push(make(this.items.length + 1))
    this.#ids.set(key, id)
    return id
  }
}

/** The one mapping. It tells the tools that they need no executable to look up the functions. */
const MAPPING = { id: 1, hasFunctions: true, hasFilenames: true, hasLineNumbers: true, hasInlineFrames: true }

/** The files' own labels are dropped, because a program may put its users' data there. */
export class PprofSum {
  readonly #strings = new StringTable()
  readonly #functions = new Numbered<FunctionInput>()
  readonly #locations = new Numbered<{ id: number; mappingId: number; line: LineInput[] }>()
  readonly #samples = new Numbered<{ locationId: number[]; value: number[]; label: { key: number; str: number }[] }>()
  #head: (Pick<Profile, 'period' | 'timeNanos'> & { types: string; sampleType: Type[]; periodType: Type }) | undefined
  #durationNanos = 0

  /**
   * Adds a file, each of whose samples gets the `labels`. With the `sign` -1 it is subtracted. Returns false, and adds
   * nothing, if its sample types are not those of the first file.
   */
  add(file: Profile, labels: Readonly<Record<string, string>> = {}, sign: 1 | -1 = 1): boolean {
    const text = (index: Numeric = 0): number => this.#strings.dedup(file.stringTable.strings[Number(index)] ?? '')
    const typeOf = (one?: ValueType): Type => ({ type: text(one?.type), unit: text(one?.unit) })
    const [sampleType, { period, timeNanos }] = [file.sampleType.map(typeOf), file]
    const types = JSON.stringify(sampleType)
    this.#head ??= { types, sampleType, periodType: typeOf(file.periodType), period, timeNanos }
    if (types !== this.#head.types) return false
    const functions = new Map<Numeric, number>()
    for (const one of file.function) {
      const [name, filename, { startLine }] = [text(one.name), text(one.filename), one]
      const make = (id: number): FunctionInput => ({ id, name, systemName: name, filename, startLine })
      functions.set(one.id, this.#functions.idOf(`${name} ${filename} ${startLine}`, make))
    }
    const locations = new Map<Numeric, number>()
    for (const one of file.location) {
      const line = one.line.flatMap(({ functionId, line }) => {
        const id = functions.get(functionId)
        return id ? { functionId: id, line } : []
      })
      const key = line.map((place) => `${place.functionId}:${place.line}`).join()
      locations.set(
        one.id,
        this.#locations.idOf(key, (id) => ({ id, mappingId: MAPPING.id, line })),
      )
    }
    const label = Object.entries(labels)
      .filter(([, value]) => value !== '')
      .map(([key, value]) => ({ key: this.#strings.dedup(key), str: this.#strings.dedup(value) }))
    const labelKey = JSON.stringify(label)
    for (const one of file.sample) {
      const locationId = one.locationId.map((id) => locations.get(id) ?? 0).filter((id) => id > 0)
      const id = this.#samples.idOf(labelKey + locationId.join(), () => ({ locationId, label, value: [] }))
      const value = this.#samples.items[id - 1]?.value ?? []
      for (const at of sampleType.keys()) value[at] = (value[at] ?? 0) + sign * Number(one.value[at] ?? 0)
    }
    this.#durationNanos += Number(file.durationNanos)
    return true
  }

  /** The gzipped file. `comments` are what `go tool pprof -comments` shows. */
  encode(comments: readonly string[] = [], durationNanos: number = this.#durationNanos): Buffer {
    const { types: _, ...head } = this.#head ?? { types: '' }
    const sum = new Profile({
      ...head,
      durationNanos,
      comment: comments.map((one) => this.#strings.dedup(one)),
      stringTable: this.#strings,
      mapping: [MAPPING],
      function: this.#functions.items,
      location: this.#locations.items,
      sample: this.#samples.items.filter(({ value }) => value.some((one) => one > 0)),
    })
    return gzipSync(sum.encode(), { level: FAST_GZIP })
  }
}

const FAST_GZIP = 3

interface Type {
  readonly type: number
  readonly unit: number
}

/** What a process has added to a cumulative profile in `seconds`, given its files from before and after. */
export function pprofBetween(before: Uint8Array, after: Uint8Array, seconds: number): Buffer {
  const sum = new PprofSum()
  sum.add(decodePprof(after))
  sum.add(decodePprof(before), {}, -1)
  return sum.encode([], seconds * 1e9)
}
