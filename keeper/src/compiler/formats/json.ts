import { limits } from '../../base/limits.js'
import type { Issue, OnPlace } from '../text/finding.js'
import { child, int64Of, type Json, keyProblem, numberProblem } from '../text/json.js'

/** The result of a parser: a value, unless there is an error, and all issues. */
export interface Parsed {
  readonly value?: Json
  /** All documents of a YAML or .properties file that has several. `value` is the first. */
  readonly documents?: readonly Json[]
  readonly issues: readonly Issue[]
}

/**
 * Returns the value to use for a number, boolean or date written as `literal`. If this callback is given, the parser
 * does not check numbers.
 */
export type OnLiteral = (literal: string, value: number | boolean | string) => Json

/** Thrown inside a parser that cannot go on. */
class SyntaxFault {
  readonly offset: number
  readonly rule: string
  readonly message: string
  constructor(offset: number, rule: string, message: string) {
    this.offset = offset
    this.rule = rule
    this.message = message
  }
}

/**
 * Parses JSON (RFC 8259) strictly. Duplicate keys, prototype keys, nesting beyond limits.nestingDepthMax and numbers
 * that JavaScript would alter, other than 64-bit integers, are errors. Calls `onPlace` with the offsets of each key and value.
 */
export const parseJson = (text: string, onPlace?: OnPlace, onLiteral?: OnLiteral): Parsed =>
  parsed(new JsonParser(text, onPlace, onLiteral, false))

/** JSON with line comments, block comments and trailing commas. */
export const parseJsonc = (text: string, onPlace?: OnPlace, onLiteral?: OnLiteral): Parsed =>
  parsed(new JsonParser(text, onPlace, onLiteral, true))

function parsed(parser: JsonParser): Parsed {
  try {
    const value = parser.document()
    return parser.issues.length === 0 ? { value, issues: [] } : { issues: parser.issues }
  } catch (thrown) {
    if (!(thrown instanceof SyntaxFault)) throw thrown
    const { rule, offset, message } = thrown
    return { issues: [...parser.issues, { rule, offset, message }] }
  }
}

const numberPattern = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y
const spacePattern = /[ \t\n\r]*/y
const commentPattern = /\/\/[^\r\n]*|\/\*[\s\S]*?\*\//y
const words: Readonly<Record<string, Json>> = { true: true, false: false, null: null }

class JsonParser {
  readonly issues: Issue[] = []
  readonly #text: string
  readonly #onPlace: OnPlace | undefined
  readonly #onLiteral: OnLiteral | undefined
  readonly #hasComments: boolean
  #at = 0

  constructor(text: string, onPlace: OnPlace | undefined, onLiteral: OnLiteral | undefined, hasComments: boolean) {
    this.#text = text
    this.#onPlace = onPlace
    this.#onLiteral = onLiteral
    this.#hasComments = hasComments
  }

  document(): Json {
    this.#space()
    if (this.#at === this.#text.length)
      throw new SyntaxFault(0, 'json/empty', 'empty file: write {} for a config without values')
    const value = this.#value('', this.#at, 0)
    this.#space()
    if (this.#at < this.#text.length) this.#unexpected('the end of the file')
    return value
  }

  /** `key` is the offset of the value's key, or of the value itself if it has no key. */
  #value(pointer: string, key: number, depth: number): Json {
    const char = this.#text[this.#at]
    this.#onPlace?.(pointer, key, this.#at)
    if (char === '{' || char === '[') {
      if (depth >= limits.nestingDepthMax)
        throw new SyntaxFault(this.#at, 'limit/nesting', `nested deeper than ${limits.nestingDepthMax} levels`)
      return char === '{' ? this.#object(pointer, depth + 1) : this.#array(pointer, depth + 1)
    }
    if (char === '"') return this.#string()
    if (char !== undefined && /[-\d]/.test(char)) return this.#number(pointer)
    return this.#word()
  }

  #object(pointer: string, depth: number): Json {
    const object: Record<string, Json> = {}
    this.#at++
    this.#space()
    if (this.#take('}')) return object
    do {
      this.#space()
      if (this.#endsAfterComma('}')) break
      this.#member(object, pointer, depth)
      this.#space()
    } while (this.#take(','))
    if (!this.#take('}')) this.#unexpected('"," or "}"')
    return object
  }

  #member(object: Record<string, Json>, pointer: string, depth: number): void {
    const offset = this.#at
    if (this.#text[offset] !== '"') this.#unexpected('a key in double quotes')
    const key = this.#string()
    const here = child(pointer, key)
    const refused = keyProblem(key)
    if (refused) this.issues.push({ rule: 'value/unsafe-key', offset, pointer: here, message: refused })
    else if (Object.hasOwn(object, key))
      this.issues.push({
        rule: 'json/duplicate-key',
        offset,
        pointer: here,
        message: `duplicate key ${JSON.stringify(key)}`,
      })
    this.#space()
    if (!this.#take(':')) this.#unexpected('":"')
    this.#space()
    const value = this.#value(here, offset, depth)
    if (!refused) object[key] = value
  }

  #array(pointer: string, depth: number): Json {
    const items: Json[] = []
    this.#at++
    this.#space()
    if (this.#take(']')) return items
    do {
      this.#space()
      if (this.#endsAfterComma(']')) break
      items.push(this.#value(this.#itemPointer(pointer, items.length), this.#at, depth))
      this.#space()
    } while (this.#take(','))
    if (!this.#take(']')) this.#unexpected('"," or "]"')
    return items
  }

  /** Skips building the pointer of a string item unless `onPlace` needs it, because that is slow for long lists. */
  #itemPointer(list: string, index: number): string {
    return this.#onPlace || this.#text[this.#at] !== '"' ? child(list, index) : ''
  }

  /** Scans to the closing quote. JSON.parse checks the text between. */
  #string(): string {
    const start = this.#at
    let escaped = false
    for (let end = start + 1; end < this.#text.length; end++) {
      const code = this.#text.charCodeAt(end)
      // 0x5c is the backslash, and 0x22 is the double quote.
      if (code === 0x5c) {
        escaped = true
        end++
      } else if (code === 0x22) {
        this.#at = end + 1
        return escaped ? unescaped(this.#text.slice(start, end + 1), start) : this.#text.slice(start + 1, end)
      } else if (code < 0x20) throw new SyntaxFault(end, 'json/syntax', 'control character in a string')
    }
    throw new SyntaxFault(start, 'json/syntax', 'unfinished string')
  }

  #number(pointer: string): Json {
    const offset = this.#at
    const literal = this.#match(numberPattern)
    if (literal === undefined) return this.#unexpected('a number')
    const value = Number(literal)
    if (this.#onLiteral) return this.#onLiteral(literal, value)
    const exact = int64Of(literal, value)
    if (exact !== undefined) return exact
    const message = numberProblem(literal, value)
    if (message) this.issues.push({ rule: 'value/number', offset, pointer, message })
    return value
  }

  #word(): Json {
    for (const [word, value] of Object.entries(words)) {
      if (!this.#text.startsWith(word, this.#at)) continue
      this.#at += word.length
      return value
    }
    return this.#unexpected('a value')
  }

  #space(): void {
    do this.#match(spacePattern)
    while (this.#hasComments && this.#match(commentPattern) !== undefined)
  }

  /** Whether a trailing comma precedes `end`. Only JSONC, the variant with comments, allows that. */
  #endsAfterComma(end: string): boolean {
    return this.#hasComments && this.#text[this.#at] === end
  }

  #take(char: string): boolean {
    if (this.#text[this.#at] !== char) return false
    this.#at++
    return true
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const found = pattern.exec(this.#text)?.[0]
    if (found !== undefined) this.#at += found.length
    return found
  }

  #unexpected(expected: string): never {
    const found = this.#at < this.#text.length ? JSON.stringify(this.#text[this.#at]) : 'the end of the file'
    throw new SyntaxFault(this.#at, 'json/syntax', `expected ${expected}, found ${found}${this.#jsoncHint()}`)
  }

  #jsoncHint(): string {
    if (this.#hasComments) return ''
    const next = this.#text.slice(this.#at, this.#at + 2)
    if (/^(?:\/[/*]|#)/.test(next)) return ': comments (// and /* */) need the name .jsonc'
    const isAfterComma = /^[\]}]/.test(next) && this.#text.slice(0, this.#at).trimEnd().endsWith(',')
    return isAfterComma ? ': delete the comma before it' : ''
  }
}

function unescaped(quoted: string, offset: number): string {
  try {
    return JSON.parse(quoted) as string
  } catch {
    throw new SyntaxFault(offset, 'json/syntax', 'string with an escape that JSON does not have')
  }
}
