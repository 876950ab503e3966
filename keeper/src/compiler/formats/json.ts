import { isDeepStrictEqual } from 'node:util'
import type { JSONVisitor } from 'jsonc-parser'
import { limits } from '../../base/limits.js'
import type { Issue, OnPlace } from '../text/finding.js'
import { tooDeep } from '../text/finding.js'
import { child, int64Of, type Json, keyProblem, numberProblem } from '../text/json.js'
import { jsonc } from '../text/libraries.js'
import type { Literal } from './yaml-ambiguities.js'

/** The result of a parser: a value, unless there is an error, and all issues. */
export interface Parsed {
  readonly value?: Json
  /** All documents of a YAML or .properties file that has several. `value` is the first. */
  readonly documents?: readonly Json[]
  /** The scalars of a YAML file that a schema may give another type. */
  readonly literals?: readonly Literal[]
  readonly issues: readonly Issue[]
}

/**
 * Returns the value to use for a number, boolean or date written as `literal`. If this callback is given, the parser
 * does not check numbers.
 */
export type OnLiteral = (literal: string, value: number | boolean | string) => Json

/**
 * Parses JSON (RFC 8259) strictly. A key with two values, prototype keys, nesting beyond limits.nestingDepthMax and numbers
 * that JavaScript would alter, other than 64-bit integers, are errors. Calls `onPlace` with the offsets of each key and value.
 */
export const parseJson = (text: string, onPlace?: OnPlace, onLiteral?: OnLiteral): Parsed =>
  new JsonBuilder(text, onPlace, onLiteral, false).parse()

/** JSON with line comments, block comments and trailing commas. */
export const parseJsonc = (text: string, onPlace?: OnPlace, onLiteral?: OnLiteral): Parsed =>
  new JsonBuilder(text, onPlace, onLiteral, true).parse()

/** Thrown to stop the library, which would go on after an error, and has no limit on nesting. */
class Stop {
  readonly issue: Issue
  constructor(issue: Issue) {
    this.issue = issue
  }
}

/** An object or array that has not ended yet. */
interface Container {
  readonly value: Json[] | Record<string, Json>
  readonly pointer: string
}

/** What the text must have next. `separator` is a comma, or the end of the container or the file. */
type Next = 'value' | 'key' | 'colon' | 'separator'

/** A value without quotes or brackets. */
const bareValue = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y

/** Builds the value from the events of the library's visitor, and words its errors. */
class JsonBuilder {
  readonly #text: string
  readonly #onPlace: OnPlace | undefined
  readonly #onLiteral: OnLiteral | undefined
  readonly #hasComments: boolean
  readonly #issues: Issue[] = []
  readonly #open: Container[] = []
  /** Each key that stands twice. Its values are compared at the end, when containers are complete. */
  readonly #repeats: { readonly values: readonly [Json | undefined, Json]; readonly issue: Issue }[] = []
  #root: Json | undefined
  #next: Next = 'value'
  #key = ''
  #keyOffset = 0

  constructor(text: string, onPlace: OnPlace | undefined, onLiteral: OnLiteral | undefined, hasComments: boolean) {
    this.#text = text
    this.#onPlace = onPlace
    this.#onLiteral = onLiteral
    this.#hasComments = hasComments
  }

  parse(): Parsed {
    const visitor: JSONVisitor = {
      onObjectBegin: (offset) => this.#begin({}, offset),
      onArrayBegin: (offset) => this.#begin([], offset),
      onObjectEnd: (offset) => this.#end(offset),
      onArrayEnd: (offset) => this.#end(offset),
      onObjectProperty: (key, offset) => this.#takeKey(key, offset),
      onLiteralValue: (value: Json, offset, length) =>
        this.#add(typeof value === 'number' ? this.#number(value, offset, length) : value, offset),
      onSeparator: (separator) => {
        this.#next = separator === ':' || this.#isInArray() ? 'value' : 'key'
      },
      onError: (_, offset, length) => {
        throw new Stop(this.#syntaxIssue(offset, length))
      },
    }
    try {
      jsonc().visit(this.#text, visitor, {
        disallowComments: !this.#hasComments,
        allowTrailingComma: this.#hasComments,
      })
    } catch (thrown) {
      if (!(thrown instanceof Stop)) throw thrown
      this.#issues.push(thrown.issue)
    }
    for (const { values, issue } of this.#repeats) if (!isDeepStrictEqual(...values)) this.#issues.push(issue)
    return this.#issues.length === 0 ? { value: this.#root as Json, issues: [] } : { issues: this.#issues }
  }

  #isInArray(): boolean {
    return Array.isArray(this.#open.at(-1)?.value)
  }

  /** The pointer of the value that comes next. */
  #pointer(): string {
    const parent = this.#open.at(-1)
    return parent ? child(parent.pointer, Array.isArray(parent.value) ? parent.value.length : this.#key) : ''
  }

  #add(value: Json, offset: number): void {
    const parent = this.#open.at(-1)?.value
    this.#onPlace?.(this.#pointer(), parent && !Array.isArray(parent) ? this.#keyOffset : offset, offset)
    if (!parent) this.#root = value
    else if (Array.isArray(parent)) parent.push(value)
    else if (!keyProblem(this.#key)) this.#set(parent, value)
    this.#next = 'separator'
  }

  #set(object: Record<string, Json>, value: Json): void {
    const key = this.#key
    if (Object.hasOwn(object, key)) {
      const place = { offset: this.#keyOffset, pointer: this.#pointer() }
      const issue = { rule: 'json/duplicate-key', ...place, message: `duplicate key ${JSON.stringify(key)}` }
      this.#repeats.push({ values: [object[key], value], issue })
    }
    object[key] = value
  }

  #begin(value: Container['value'], offset: number): void {
    const pointer = this.#pointer()
    this.#add(value, offset)
    if (this.#open.length >= limits.nestingDepthMax) throw new Stop({ ...tooDeep, offset })
    this.#open.push({ value, pointer })
    this.#next = Array.isArray(value) ? 'value' : 'key'
  }

  #end(offset: number): void {
    // At the end of the file, the library ends a container before it reports that the bracket is missing.
    if (offset === this.#text.length) return
    this.#open.pop()
    this.#next = 'separator'
  }

  #takeKey(key: string, offset: number): void {
    this.#key = key
    this.#keyOffset = offset
    this.#next = 'colon'
    const refused = keyProblem(key)
    if (refused) this.#report('value/unsafe-key', offset, refused)
  }

  #number(value: number, offset: number, length: number): Json {
    const literal = this.#text.slice(offset, offset + length)
    if (this.#onLiteral) return this.#onLiteral(literal, value)
    const exact = int64Of(literal, value)
    if (exact !== undefined) return exact
    const message = numberProblem(literal, value)
    if (message) this.#report('value/number', offset, message)
    return value
  }

  #report(rule: string, offset: number, message: string): void {
    this.#issues.push({ rule, offset, pointer: this.#pointer(), message })
  }

  /** The library names only the token that is wrong. This names the character, and what was expected there. */
  #syntaxIssue(offset: number, length: number): Issue {
    const text = this.#text
    if (offset === text.length && this.#root === undefined)
      return { rule: 'json/empty', offset: 0, message: 'empty file: write {} for a config without values' }
    if (text[offset] === '"' && (this.#next === 'value' || this.#next === 'key'))
      return stringIssue(text, offset, length)
    bareValue.lastIndex = offset
    // The token begins well, as `true;` or `1.` does.
    if (this.#next === 'value' && bareValue.test(text)) return this.#unexpected('separator', bareValue.lastIndex)
    return this.#unexpected(this.#next, offset)
  }

  #unexpected(next: Next, offset: number): Issue {
    const char = this.#text[offset]
    const expected = {
      value: char === '-' ? 'a number' : 'a value',
      key: 'a key in double quotes',
      colon: '":"',
      separator: this.#open.length === 0 ? 'the end of the file' : `"," or "${this.#isInArray() ? ']' : '}'}"`,
    }[next]
    const found = char === undefined ? 'the end of the file' : JSON.stringify(char)
    const hint = this.#hasComments ? '' : jsoncHint(this.#text, offset)
    return { rule: 'json/syntax', offset, message: `expected ${expected}, found ${found}${hint}` }
  }
}

/** What is wrong with the string token at `offset`. The token ends before a line break. */
function stringIssue(text: string, offset: number, length: number): Issue {
  const rule = 'json/syntax'
  const inner = text.slice(offset + 1, offset + length + 1).replace(/\\./gs, '__')
  const stop = inner.search(/"|[^ -\uffff]/)
  if (stop < 0) return { rule, offset, message: 'unfinished string' }
  if (inner[stop] === '"') return { rule, offset, message: 'string with an escape that JSON does not have' }
  return { rule, offset: offset + 1 + stop, message: 'control character in a string' }
}

/** Advice for strict JSON that has a comment or a trailing comma at `offset`. */
function jsoncHint(text: string, offset: number): string {
  const next = text.slice(offset, offset + 2)
  if (/^(?:\/[/*]|#)/.test(next)) return ': comments (// and /* */) need the name .jsonc'
  const isAfterComma = /^[\]}]/.test(next) && text.slice(0, offset).trimEnd().endsWith(',')
  return isAfterComma ? ': delete the comma before it' : ''
}
