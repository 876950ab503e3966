import { limits } from '../../base/limits.js'
import { doubt, type Issue, isError, type OnPlace, type Place, tooDeep, tooManyValues } from '../text/finding.js'
import { child, type Json, keyProblem } from '../text/json.js'
import type { Doubt } from '../types.js'
import type { Parsed } from './json.js'

type Mutable = Record<string, Json>

export const duplicateRule = 'text/duplicate-key'

/** The offsets of a statement's key and value, and of the character after its value as written. */
export interface StatementSpan extends Place {
  readonly end: number
}

const curlyQuotes = (text: string): string | undefined =>
  /^[“„‘].*[”“’]$/.test(text) ? 'curly quotes are part of the value: delete them, or write straight quotes' : undefined

/**
 * Builds the value of a format whose values are all text (.properties, .env, INI, conf), path by path. Duplicate keys,
 * prototype keys, a key that is a value and a group at once, and more nesting or values than the limits are issues.
 */
export class TextTree {
  readonly issues: Issue[] = []
  /** The document that takes the values, and its pointer. */
  #root: Mutable = {}
  #at = ''
  readonly #documents: Mutable[] = [this.#root]
  readonly #onPlace: OnPlace | undefined
  readonly #conflicts = new Set<string>()
  #values = 0

  constructor(onPlace: OnPlace | undefined) {
    this.#onPlace = onPlace
    onPlace?.('', 0, 0)
  }

  /** The value, unless there are errors. */
  get parsed(): Parsed {
    const { issues } = this
    const [value = {}, second] = this.#documents
    return issues.some(isError) ? { issues } : { value, ...(second && { documents: this.#documents }), issues }
  }

  /** Later values go into a new document, with places below `pointer`. */
  beginDocument(pointer: string, offset: number): void {
    this.#root = {}
    this.#at = pointer
    this.#documents.push(this.#root)
    this.#onPlace?.(pointer, offset, offset)
  }

  doubt(kind: Doubt, rule: string, offset: number, message: string, pointer?: string): void {
    this.issues.push(doubt(kind, { rule, offset, message, ...(pointer !== undefined && { pointer }) }))
  }

  error(rule: string, offset: number, message: string, pointer?: string): void {
    this.issues.push({ rule, offset, message, ...(pointer !== undefined && { pointer }) })
  }

  /** Sets `text` at `path`. `misread` says why common parsers disagree on the value. */
  put(path: readonly string[], text: string, { key, value, end }: StatementSpan, misread = curlyQuotes(text)): void {
    const { object, name, pointer } = this.#parentOf(path, key)
    if (!object) return
    const known = Object.hasOwn(object, name) ? object[name] : text
    if (typeof known !== 'string') {
      this.#conflict(path, key, pointer)
      return
    }
    if (!this.#count(key)) return
    if (known !== text) {
      const message = `duplicate key ${JSON.stringify(path.join('.'))} with another value: delete one of the lines`
      // A rendered file keeps both lines, and the first one's placeholder would stay unfilled.
      if (`${known}${text}`.includes('${')) this.error(duplicateRule, key, message, pointer)
      else this.doubt('reading', duplicateRule, key, message, pointer)
    }
    if (misread) this.doubt('reading', 'text/value', value, misread, pointer)
    object[name] = text
    this.#onPlace?.(pointer, key, value, end)
  }

  /** Appends an item to the list at `path`. */
  push(path: readonly string[], text: string, { key, value, end }: StatementSpan, misread?: string): void {
    const { object, name, pointer } = this.#parentOf(path, key)
    if (!object) return
    const known = Object.hasOwn(object, name) ? object[name] : undefined
    if (known !== undefined && !Array.isArray(known)) {
      this.error('text/conflict', key, `${path.join('.')} has a value already and is no list`, pointer)
      return
    }
    if (!this.#count(key)) return
    const list = (known as Json[] | undefined) ?? []
    if (!known) this.#onPlace?.(pointer, key, value)
    object[name] = list
    this.#onPlace?.(child(pointer, list.length), key, value, end)
    if (misread) this.doubt('reading', 'text/value', value, misread, pointer)
    list.push(text)
  }

  group(path: readonly string[], offset: number): void {
    // `#parentOf` creates every group above the last name, so an empty last name is added.
    this.#parentOf([...path, ''], offset)
  }

  /** Reports a name once, because a section may have hundreds of keys. */
  #conflict(path: readonly string[], offset: number, pointer: string): void {
    const message = `${path.join('.')} names a value and a group of keys: rename one, or give the file the format text`
    if (!this.#conflicts.has(pointer)) this.error('text/conflict', offset, message, pointer)
    this.#conflicts.add(pointer)
  }

  /** Counts a value. Returns false above the limit, and reports only the first such value. */
  #count(offset: number): boolean {
    if (++this.#values === limits.valuesPerFileMax + 1) this.issues.push(tooManyValues(offset))
    return this.#values <= limits.valuesPerFileMax
  }

  /** Creates the groups above the last name of `path`. After an error it returns no `object`. */
  #parentOf(path: readonly string[], offset: number): { object?: Mutable; name: string; pointer: string } {
    let object = this.#root
    let pointer = this.#at
    if (path.length > limits.nestingDepthMax) {
      this.issues.push({ ...tooDeep, offset })
      return { name: '', pointer }
    }
    for (const [depth, name] of path.entries()) {
      pointer = child(pointer, name)
      const refused = keyProblem(name)
      if (refused) {
        this.error('value/unsafe-key', offset, refused, pointer)
        return { name, pointer }
      }
      if (depth === path.length - 1) return { object, name, pointer }
      const next = Object.hasOwn(object, name) ? object[name] : undefined
      if (next === undefined) {
        object[name] = {}
        this.#onPlace?.(pointer, offset, offset)
      } else if (typeof next !== 'object' || Array.isArray(next)) {
        this.#conflict(path.slice(0, depth + 1), offset, pointer)
        return { name, pointer }
      }
      object = object[name] as Mutable
    }
    return { name: '', pointer }
  }
}
