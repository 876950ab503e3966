import { attempt } from '../../base/attempt.js'
import type { OnPlace } from '../text/finding.js'
import { child } from '../text/json.js'

/**
 * Finds the places of all keys and values in a TOML text. The text must be valid, because nothing is checked here. A
 * table with several headers has the place of the first.
 */
export function tomlPlaces(text: string, onPlace: OnPlace): void {
  new TomlScanner(text, onPlace).document()
}

/** `from` is the offset of the key, or of the value if it is an item. */
export interface TomlSpan {
  readonly from: number
  readonly start: number
  readonly end: number
}

export interface TomlListener {
  header(pointer: string, offset: number): void
  /** Called for each value after an `=` or in an array, after the values in it. */
  value(pointer: string, span: TomlSpan): void
  /** Called after `value` for a key that begins its line. */
  statement(pointer: string, span: TomlSpan): void
}

/** As `tomlPlaces`, for an editor. */
export function tomlSpans(text: string, listener: TomlListener): void {
  new TomlScanner(text, undefined, listener).document()
}

interface Key {
  readonly name: string
  readonly offset: number
}

class TomlScanner {
  readonly #text: string
  readonly #onPlace: OnPlace | undefined
  readonly #listener: TomlListener | undefined
  readonly #seen = new Set<string>()
  /** Pointer of an array of tables → how many it has. */
  readonly #tables = new Map<string, number>()
  #at = 0

  constructor(text: string, onPlace: OnPlace | undefined, listener?: TomlListener) {
    this.#text = text
    this.#listener = listener
    this.#onPlace = onPlace
  }

  document(): void {
    this.#place('', 0, 0)
    let table = ''
    for (this.#blank(); this.#at < this.#text.length; this.#blank()) {
      if (this.#text[this.#at] === '[') table = this.#header()
      else this.#member(table, true)
    }
  }

  /** `[a.b]` or `[[a.b]]`: gives the pointer of the table that it opens. */
  #header(): string {
    const offset = this.#at
    const isArray = this.#text[++this.#at] === '['
    if (isArray) this.#at++
    const keys = this.#keys(']')
    if (isArray) this.#at++
    let pointer = ''
    keys.forEach((key, index) => {
      pointer = child(pointer, key.name)
      this.#place(pointer, key.offset, offset)
      if (isArray && index === keys.length - 1) this.#tables.set(pointer, (this.#tables.get(pointer) ?? 0) + 1)
      const count = this.#tables.get(pointer)
      if (count === undefined) return
      // A path through an array of tables continues in the array's latest table.
      pointer = child(pointer, count - 1)
      this.#place(pointer, key.offset, offset)
    })
    this.#listener?.header(pointer, offset)
    return pointer
  }

  #member(table: string, isStatement = false): void {
    const from = this.#at
    const keys = this.#keys('=')
    this.#blank()
    let pointer = table
    for (const key of keys) {
      pointer = child(pointer, key.name)
      this.#place(pointer, key.offset, this.#at)
    }
    const span = this.#value(pointer, from)
    if (isStatement) this.#listener?.statement(pointer, span)
  }

  /** Dotted keys up to and past `end`. */
  #keys(end: string): Key[] {
    const keys: Key[] = []
    while (this.#at < this.#text.length) {
      const char = this.#text[this.#at] as string
      if (char === end) {
        this.#at++
        return keys
      }
      if (char === '.' || char === ' ' || char === '\t') this.#at++
      else keys.push(this.#key())
    }
    return keys
  }

  #key(): Key {
    const offset = this.#at
    const quote = this.#text[offset]
    if (quote !== '"' && quote !== "'") {
      const name = this.#match(/[\w-]+/y)
      if (name === '') this.#at++
      return { name, offset }
    }
    this.#string()
    return { name: unquoted(this.#text.slice(offset, this.#at)), offset }
  }

  #value(pointer: string, from: number): TomlSpan {
    const start = this.#at
    const char = this.#text[this.#at]
    if (char === '[') this.#array(pointer)
    else if (char === '{') this.#inlineTable(pointer)
    else if (char === '"' || char === "'") this.#string()
    else this.#at = start + this.#match(/[^\n#,\]}]+/y).trimEnd().length
    const span = { from, start, end: this.#at }
    this.#listener?.value(pointer, span)
    return span
  }

  #array(pointer: string): void {
    this.#at++
    for (let index = 0; !this.#closed(']'); index++) {
      const item = child(pointer, index)
      this.#place(item, this.#at, this.#at)
      this.#value(item, this.#at)
    }
  }

  #inlineTable(pointer: string): void {
    this.#at++
    while (!this.#closed('}')) this.#member(pointer)
  }

  /** Skips the separator between items. If `end` follows, consumes it and returns true. */
  #closed(end: string): boolean {
    this.#blank()
    if (this.#text[this.#at] === ',') {
      this.#at++
      this.#blank()
    }
    if (this.#at < this.#text.length && this.#text[this.#at] !== end) return false
    this.#at++
    return true
  }

  #string(): void {
    const quote = this.#text[this.#at] as string
    const fence = this.#text.startsWith(quote.repeat(3), this.#at) ? quote.repeat(3) : quote
    this.#at += fence.length
    while (this.#at < this.#text.length && !this.#text.startsWith(fence, this.#at))
      this.#at += quote === '"' && this.#text[this.#at] === '\\' ? 2 : 1
    this.#at += fence.length
    // A multi-line string may end with one or two quotes of its own.
    for (let extra = 0; fence.length === 3 && extra < 2 && this.#text[this.#at] === quote; extra++) this.#at++
  }

  /** White space, newlines and comments. */
  #blank(): void {
    this.#match(/(?:[ \t\r\n]+|#[^\n]*)*/y)
  }

  #match(pattern: RegExp): string {
    pattern.lastIndex = this.#at
    const found = pattern.exec(this.#text)?.[0] ?? ''
    this.#at += found.length
    return found
  }

  #place(pointer: string, key: number, value: number): void {
    if (!this.#onPlace || this.#seen.has(pointer)) return
    this.#seen.add(pointer)
    this.#onPlace(pointer, key, value)
  }
}

function unquoted(quoted: string): string {
  if (quoted.startsWith("'")) return quoted.slice(1, -1)
  const decode = (_: string, hex: string): string => String.fromCodePoint(Number.parseInt(hex, 16))
  return attempt(() => JSON.parse(quoted.replace(/\\U([\da-fA-F]{8})/g, decode))) ?? quoted.slice(1, -1)
}
