import { limits } from '../../base/limits.js'
import { type Issue, isError, type OnPlace, type Place, tooManyValues, warning } from '../text/finding.js'
import { child, type Json, keyProblem } from '../text/json.js'
import type { Parsed } from './json.js'

type Mutable = Record<string, Json>

/** The offsets of a statement's key and value, and of the character after its value as written. */
export interface Span extends Place {
  readonly end: number
}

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

  warn(rule: string, offset: number, message: string): void {
    this.issues.push(warning(rule, offset, message))
  }

  error(rule: string, offset: number, message: string, pointer?: string): void {
    this.issues.push({ rule, offset, message, ...(pointer !== undefined && { pointer }) })
  }

  /** Sets `text` at `path`. A key may stand twice with the same value. */
  put(path: readonly string[], text: string, { key, value, end }: Span): void {
    const { object, name, pointer } = this.#parentOf(path, key)
    if (!object) return
    if (Object.hasOwn(object, name) && object[name] !== text) {
      const group = typeof object[name] === 'object'
      const message = group ? `${path.join('.')} is a group already` : `duplicate key ${JSON.stringify(path.join('.'))}`
      this.error(group ? 'text/conflict' : 'text/duplicate-key', key, message, pointer)
      return
    }
    if (!this.#count(key)) return
    if (/^[“„‘].*[”“’]$/.test(text))
      this.warn('text/quotes', value, 'curly quotes are part of the value: delete them if they are not meant')
    object[name] = text
    this.#onPlace?.(pointer, key, value, end)
  }

  /** Appends an item to the list at `path`. */
  push(path: readonly string[], text: string, { key, value, end }: Span): void {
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
    list.push(text)
  }

  /** Creates the group at `path` if it is missing. */
  group(path: readonly string[], offset: number): void {
    // `#parentOf` creates every group above the last name, so an empty last name is added.
    this.#parentOf([...path, ''], offset)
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
      this.error('limit/nesting', offset, `nested deeper than ${limits.nestingDepthMax} levels`)
      return { name: '', pointer }
    }
    for (const [depth, name] of path.entries()) {
      const above = pointer
      pointer = child(pointer, name)
      const refused = keyProblem(name)
      if (refused) {
        this.error('value/unsafe-key', offset, refused, pointer)
        return { name, pointer }
      }
      if (depth === path.length - 1) return { object, name, pointer: child(above, name) }
      const next = Object.hasOwn(object, name) ? object[name] : undefined
      if (next === undefined) {
        object[name] = {}
        this.#onPlace?.(pointer, offset, offset)
      } else if (typeof next !== 'object' || Array.isArray(next)) {
        const message = `${path.slice(0, depth + 1).join('.')} has a value already and cannot be a group, too`
        this.error('text/conflict', offset, message, pointer)
        return { name, pointer }
      }
      object = object[name] as Mutable
    }
    return { name: '', pointer }
  }
}
