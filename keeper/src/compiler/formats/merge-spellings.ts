/** Lays the lines of overlays over those of an INI or conf file, so that the text has the keys of one variant and no others. */

import { isDelete } from '../overlays/overlays.js'
import { at, below, child, isArray, isObject, type Json, type JsonObject } from '../text/json.js'
import { splitKey } from './indexed-keys.js'
import { cannotHold } from './print.js'
import { type Dialect, headerOf, INDENT, isBlock, isForAllHosts, textOf } from './print-sections.js'
import { isTemplate, singleValueOf } from './print-spelled.js'
import { escaped, isReadBack, joinSections, quoteOf, type Setting, type WrittenSection } from './statements.js'

/** An overlay. It has no sections if its format is not that of the base file. */
export interface Layer {
  readonly patch: Json
  readonly sections: readonly WrittenSection[]
}

export interface Merged {
  readonly text: string
  /** The pointers of the texts that may need quotes, and for which no file shows how the program wants them. */
  readonly guessed: readonly string[]
}

/** Throws E_INVALID_ARGUMENT if the format cannot hold the value. `overlays` has the weakest first. */
export function mergeSpellings(
  dialect: Dialect,
  base: readonly WrittenSection[],
  overlays: readonly Layer[],
  value: Json,
): Merged {
  const merger = new Merger(dialect, base, overlays, value)
  const text = joinSections(dialect, merger.sections)
  if (text === undefined) throw cannotHold(dialect.name, 'its texts with these indents and blocks')
  return { text, guessed: merger.guessed }
}

type Path = readonly string[]

const pointerOf = (path: Path): string => path.reduce<string>(child, '')

class Merger {
  sections: WrittenSection[] = []
  readonly guessed: string[] = []
  readonly #dialect: Dialect
  readonly #value: Json
  /** The strongest first. The base file is the last, and has no patch. */
  readonly #layers: readonly { readonly patch?: Json; readonly keys: ReadonlyMap<string, readonly Setting[]> }[]
  /** What the base file has between a key and its value. */
  readonly #gap: string
  /** The last section of each pointer. */
  readonly #lastSections = new Map<string, WrittenSection>()
  /** The pointers of the keys that have their lines. */
  readonly #done = new Set<string>()

  constructor(dialect: Dialect, base: readonly WrittenSection[], overlays: readonly Layer[], value: Json) {
    this.#dialect = dialect
    this.#value = value
    this.#layers = [
      ...overlays.toReversed().map(({ patch, sections }) => ({ patch, keys: this.#keysOf(sections) })),
      { keys: this.#keysOf(base) },
    ]
    this.#gap = gapOf(base.flatMap(({ settings }) => settings).find(({ text }) => text !== '')) ?? dialect.gap
    for (const section of base) this.#keep(section)
    for (const { sections } of overlays) for (const section of sections) this.#addFromOverlay(section)
    this.#addRest([], value as JsonObject)
    // A block without lines would be read as a key.
    this.sections = this.sections.filter(({ header, settings }) => settings.length > 0 || /^\s*\[/.test(header))
  }

  #keysOf(sections: readonly WrittenSection[]): Map<string, Setting[]> {
    const keys = new Map<string, Setting[]>()
    for (const { path, settings } of sections)
      for (const setting of settings) {
        const pointer = pointerOf(this.#keyPath(path, setting))
        const known = keys.get(pointer) ?? []
        known.push(setting)
        keys.set(pointer, known)
      }
    return keys
  }

  /** The path of a setting's key in the value. A schema may have made a list `a` of the keys `a[0]` and `a[1]`. */
  #keyPath(section: Path, { key }: Setting): Path {
    const isPresent = this.#at([...section, key]) !== undefined
    return [...section, isPresent ? key : (splitKey(key)?.name ?? key)]
  }

  #at(path: Path): Json | undefined {
    return at(this.#value, pointerOf(path))
  }

  /** Takes a section of the base file. Its own lines keep their places, also between those of other keys. */
  #keep({ path, header, settings }: WrittenSection): void {
    if (!isObject(this.#at(path))) return
    const section: WrittenSection = { path, header, settings: [] }
    this.sections.push(section)
    this.#lastSections.set(pointerOf(path), section)
    const isKept = new Map<string, boolean>()
    for (const setting of settings) {
      const key = this.#keyPath(path, setting)
      const pointer = pointerOf(key)
      if (!isKept.has(pointer)) isKept.set(pointer, this.#writtenFor(key)?.includes(setting) === true)
      if (isKept.get(pointer)) {
        section.settings.push(setting)
        this.#done.add(pointer)
      } else section.settings.push(...this.#settingsFor(key, setting.indent))
    }
  }

  #addFromOverlay({ path, settings }: WrittenSection): void {
    for (const setting of settings) this.#add(this.#keyPath(path, setting))
  }

  /** Adds what no file of this format has: defaults, and the keys of other overlays. */
  #addRest(path: Path, object: JsonObject): void {
    const entries = Object.entries(object)
    if (entries.length === 0 && !isBlock(path)) this.#sectionAt(path)
    for (const [key, part] of entries) {
      if (isObject(part) && !this.#done.has(pointerOf([...path, key]))) this.#addRest([...path, key], part)
      else this.#add([...path, key])
    }
  }

  #add(key: Path): void {
    if (this.#done.has(pointerOf(key)) || this.#at(key) === undefined) return
    const { path, settings } = this.#sectionAt(key.slice(0, -1))
    const indent = settings.at(-1)?.indent ?? (this.#dialect.blockOf(path) === undefined ? '' : INDENT)
    settings.push(...this.#settingsFor(key, indent))
  }

  #sectionAt(path: Path): WrittenSection {
    const known = this.#lastSections.get(pointerOf(path))
    if (known) return known
    const section = { path, header: headerOf(this.#dialect, path, true), settings: [] }
    const forAll = isBlock(path) ? this.sections.findIndex((one) => isForAllHosts(this.#dialect, one.path)) : -1
    this.sections.splice(forAll < 0 ? this.sections.length : forAll, 0, section)
    this.#lastSections.set(pointerOf(path), section)
    return section
  }

  /** The lines of the file that sets a key last. Undefined if it has none that give the value. */
  #writtenFor(key: Path): readonly Setting[] | undefined {
    if (this.#at(key) === undefined) return undefined
    const last = this.#layers.find(({ patch }) => patch === undefined || changes(patch, key))
    const settings = last?.keys.get(pointerOf(key))
    const fits = (one: Setting): boolean =>
      !isTemplate(one.text) || singleValueOf(this.#value, key.slice(0, -1), one) !== undefined
    return settings?.every(fits) ? settings : undefined
  }

  /** The lines of a key, unless it has them already. */
  #settingsFor(key: Path, indent: string): Setting[] {
    const pointer = pointerOf(key)
    const value = this.#at(key)
    if (value === undefined || this.#done.has(pointer)) return []
    const written = this.#writtenFor(key)
    if (!written && isObject(value)) return []
    this.#done.add(pointer)
    if (written)
      return written.map((one) => ({
        ...one,
        indent,
        written: one.written.replaceAll(`\n${one.indent}`, `\n${indent}`),
      }))
    const model = this.#layers.map(({ keys }) => keys.get(pointer)?.[0]).find((one) => one !== undefined)
    const mark = isArray(value) ? this.#dialect.itemMark : ''
    return (isArray(value) ? value : [value]).map((item) => this.#spell(key, mark, item, indent, model))
  }

  /** Writes a value that no line has. It takes the quotes of `model`, a line of the same key, where they fit. */
  #spell(path: Path, mark: string, value: Json, indent: string, model: Setting | undefined): Setting {
    const dialect = this.#dialect
    const pointer = pointerOf(path)
    if (isArray(value) || isObject(value)) throw cannotHold(dialect.name, `the lists or objects in the list ${pointer}`)
    const key = path.at(-1) ?? ''
    const text = textOf(dialect, value)
    const head = key + mark + (gapOf(model) ?? this.#gap)
    const usual = model ? quoteOf(model) : ''
    // Redis and OpenSSH refuse a key without a value.
    const found = [usual, '"']
      .filter((quote) => quote !== '' || text !== '' || /[=:]\s*$/.test(head))
      .map((quote) => ({ key, text, indent, head, written: quote + escaped(text, quote, indent) + quote }))
      .find((one) => isReadBack(dialect, one))
    if (!found) throw cannotHold(dialect.name, `the key or the text of ${pointer}`)
    if (model ? quoteOf(found) !== usual : !isOneWord(text)) this.guessed.push(pointer)
    return found
  }
}

/** What a setting has between its key and its value. */
const gapOf = (setting: Setting | undefined): string | undefined =>
  setting?.written ? /(?<!\s)\s*(?:[=:]\s*)?$/.exec(setting.head)?.[0] : undefined

const isOneWord = (text: string): boolean => /^[\w./:@+-]*$/.test(text)

/** Does a patch set, delete or replace the value at `path`? */
function changes(patch: Json | undefined, [name, ...rest]: Path): boolean {
  if (patch === undefined) return false
  return name === undefined || !isObject(patch) || isDelete(patch) || changes(below(patch, name), rest)
}
