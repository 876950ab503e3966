/** Masks secrets in the messages and output of a process. Pure; the SDK, agents and keepers share it. */

import { limits } from '../limits.js'

/** A byte range; `to` is exclusive. */
export type Span = readonly [from: number, to: number]

export const MASK = '***'

const ESCAPE = 0x1b

/** Converts text to one character for each UTF-8 byte, so that strings and log bytes are searched alike. */
const binaryOf = (text: string): string => Buffer.from(text).toString('latin1')

/** The escaped forms of a secret: inside either kind of quotes, JSON, Go's JSON, and JSON inside JSON. */
function quotedFormsOf(secret: string): string[] {
  const jsonOf = (text: string): string => JSON.stringify(text).slice(1, -1)
  const json = jsonOf(secret)
  const bare = json.replaceAll('\\"', '"')
  const ofGo = json.replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)
  return [json, jsonOf(json), ofGo, bare, bare.replaceAll("'", "\\'")]
}

/** Puts a text on one line. */
export const folded = (text: string): string => text.replace(/[\s\p{Cc}]+/gu, ' ').trim()

/** All forms to search for: plain, folded, escaped, URL-encoded and base64, and each line, which may be printed alone. */
function formsOf(secret: string): string[] {
  const bytes = Buffer.from(secret)
  const inUrl = encodeURIComponent(bytes.toString())
  const lines = secret.split('\n').flatMap((line) => [line.trim(), folded(line)])
  // Inside a longer text, such as `user:password`, base64 has three alignments.
  const inside = [0, 1, 2].map((at) => bytes.subarray(at, bytes.length - ((bytes.length - at) % 3)).toString('base64'))
  return [
    ...[secret, secret.trim(), folded(secret), ...quotedFormsOf(secret)],
    // Python's `quote` keeps slashes.
    ...[inUrl, inUrl.replaceAll('%2F', '/'), bytes.toString('base64')],
    ...[...lines, ...inside].filter((part) => part.length >= limits.secretStartBytes),
  ]
}

/** The length of the longest prefix of `form` that ends `text`. Knuth-Morris-Pratt keeps hostile input linear. */
function overlap(text: string, form: string): number {
  const tail = text.slice(-form.length)
  if (!tail.includes(form.charAt(0))) return 0
  const border = new Int32Array(tail.length + 1)
  const next = (length: number, char: string | undefined): number => {
    let at = length
    while (at > 0 && form[at] !== char) at = border[at] ?? 0
    return form[at] === char ? at + 1 : 0
  }
  for (let at = 1; at < tail.length; at++) border[at + 1] = next(border[at] ?? 0, form[at])
  let length = 0
  for (const char of tail) length = next(length, char)
  return length
}

/** Whether a span is part of a longer word, where a short secret is not masked. Escapes and colours end a word. */
function isInWord(text: string, [from, to]: Span): boolean {
  const before = text.slice(Math.max(0, from - 12), from).replace(/(?:\\[nrt]|%[\dA-F]{2}|\[[\d;]*m)$/, ' ')
  return [before.slice(-1) + text.charAt(from), text.slice(to - 1, to + 1)].some((pair) => /^[a-z\d]{2}$/i.test(pair))
}

/** Replaces spans with `***`. Adjacent spans become one. */
function replaced(bytes: Buffer, spans: readonly Span[]): Buffer {
  const parts: Buffer[] = []
  let at = 0
  for (const [from, to] of [...spans].sort(([a], [b]) => a - b)) {
    if (from > at || parts.length === 0) parts.push(bytes.subarray(at, from), Buffer.from(MASK))
    at = Math.max(at, to)
  }
  return Buffer.concat([...parts, bytes.subarray(at)])
}

/** Matches where a sender may have cut or masked the rest of a secret: an ellipsis, a mask or the end, as UTF-8. */
const endMarks = /(?:\xEF\xBF\xBD)?(?:['" ]?(?:\xE2\x80\xA6|\.\.\.|\*{3,})|$)/g

/** Matches where a sender may have cut or masked the start of a secret. */
const startMarks = /(?:\xE2\x80\xA6|\*{3,}) ?/g

/** Matches a word. A quote ends it, unless that lies between two letters. */
const words = /(?:[^\t-\r "']|(?<=\w\\?)["'](?=\w))+/g

const lastMatches = (text: string, marks: RegExp): RegExpExecArray[] =>
  [...text.matchAll(marks)].slice(-limits.secretCutsMax)

const HASHES = 2 ** 16

/** A cheap hash of the piece at an offset. It spares most look-ups, because a config may have megabytes. */
const hashAt = (text: string, at: number): number =>
  (text.charCodeAt(at) * 3_571 + text.charCodeAt(at + 2) * 97 + text.charCodeAt(at + 4)) % HASHES

/** The words of `text` that share `limits.secretPieceChars` bytes in a row with one of `forms`. */
function wordsWithPieces(text: string, forms: readonly string[]): Span[] {
  const size = limits.secretPieceChars
  const pieces = Array.from({ length: Math.max(0, text.length - size + 1) }, (_, at) => text.slice(at, at + size))
  const unseen = new Set(pieces)
  const hashes = new Uint8Array(HASHES)
  for (const piece of unseen) hashes[hashAt(piece, 0)] = 1
  for (const form of forms)
    for (let at = 0; at + size <= form.length; at++)
      if (hashes[hashAt(form, at)]) unseen.delete(form.slice(at, at + size))
  const spans = pieces.flatMap((piece, at): Span[] => (unseen.has(piece) ? [] : [[at, at + size]]))
  const isHidden = new Uint8Array(text.length)
  for (const [from, to] of spans) isHidden.fill(1, from, to)
  for (const { index, 0: word } of text.matchAll(words))
    if (isHidden.subarray(index, index + word.length).includes(1)) spans.push([index, index + word.length])
  return spans
}

/** ANSI colour codes, with grep's `[K` and terminfo's `(B`. The last one may be incomplete. */
const colours = new RegExp(`${String.fromCharCode(ESCAPE)}(?:\\[[\\d;:]{0,64}(?:[mK]|$)|\\((?:B|$)|$)`, 'g')

/** Strips colour codes. `originalIndexOf` maps an index in the result to the index in `text`. */
function uncoloured(text: string): { readonly plain: string; originalIndexOf(at: number): number } {
  const indexes = new Int32Array(text.length + 1)
  let [length, from] = [0, 0]
  const keepUntil = (to: number): void => {
    while (from < to) indexes[length++] = from++
  }
  const plain = text.replace(colours, (colour: string, at: number) => {
    keepUntil(at)
    from += colour.length
    return ''
  })
  keepUntil(text.length + 1)
  return { plain, originalIndexOf: (at) => indexes[at] ?? text.length }
}

const reversed = (text: string): string => Buffer.from(text, 'latin1').reverse().toString('latin1')

export class Mask {
  /** The length of the longest form of any secret. */
  readonly longestBytes: number
  /** The most bytes that a secret takes in a stream, with colour codes inside. */
  readonly contextBytes: number
  readonly #forms: readonly string[]

  constructor(secrets: Iterable<string>) {
    this.#forms = [...new Set([...secrets].flatMap(formsOf))].filter((form) => form !== '').map(binaryOf)
    this.longestBytes = this.#forms.reduce((max, { length }) => Math.max(max, length), 0)
    this.contextBytes = this.longestBytes + limits.secretColourBytes
  }

  /** The spans of complete secrets, unordered. A secret may have colour codes inside. */
  find(bytes: Buffer): Span[] {
    const text = bytes.toString('latin1')
    if (!bytes.includes(ESCAPE)) return this.#spansIn(text)
    const { plain, originalIndexOf } = uncoloured(text)
    const coloured = this.#spansIn(plain).map(
      ([from, to]): Span => [originalIndexOf(from), originalIndexOf(to - 1) + 1],
    )
    return [...this.#spansIn(text), ...coloured]
  }

  /** Masks a text that was not truncated. */
  whole(text: string): string {
    const bytes = Buffer.from(text)
    const spans = this.find(bytes)
    return spans.length === 0 ? text : replaced(bytes, spans).toString()
  }

  /**
   * Masks a text, including a secret that the sender has truncated. With `isAtLimit` the last bytes are always masked,
   * because masking them only when they match would let readers guess a secret byte by byte.
   */
  text(text: string, isAtLimit = false): string {
    const bytes = Buffer.from(text)
    const binary = bytes.toString('latin1')
    const spans = this.find(bytes)
    for (const { index } of lastMatches(binary, endMarks)) {
      const length = this.#partialSecretLength(binary.slice(0, index))
      if (length >= limits.secretStartBytes) spans.push([index - length, index])
    }
    for (const { index, 0: mark } of lastMatches(binary, startMarks)) {
      const from = index + mark.length
      const length = this.#secretEndLength(binary.slice(from))
      if (length >= limits.secretStartBytes) spans.push([from, from + length])
    }
    if (isAtLimit) spans.push([Buffer.byteLength(text.slice(0, -limits.secretStartBytes)), bytes.length])
    return spans.length === 0 ? text : replaced(bytes, spans).toString()
  }

  /**
   * Masks the secrets, and each word with a piece of one. It drops colour codes. Use it for a text that may quote any
   * part of a secret, or if the mask was made of strings that have a secret somewhere.
   */
  pieces(text: string): string {
    if (this.#forms.length === 0) return uncoloured(text).plain
    const bytes = Buffer.from(uncoloured(text).plain)
    return replaced(bytes, [...this.find(bytes), ...wordsWithPieces(bytes.toString('latin1'), this.#forms)]).toString()
  }

  /**
   * Masks one page of a stream. `held` is its tail that may start a secret; prepend it to the next page. With
   * `isAfterCut` the page may begin in the middle of a secret.
   */
  page(bytes: Buffer, isAfterCut: boolean): { shown: Buffer; held: Buffer } {
    const binary = bytes.toString('latin1')
    const spans = this.find(bytes)
    if (isAfterCut) {
      const length = this.#secretEndLength(binary)
      if (length >= limits.secretPieceChars) spans.push([0, length])
    }
    let end = bytes.length - this.#partialSecretLength(binary, true)
    if (bytes.includes(ESCAPE)) {
      const { plain, originalIndexOf } = uncoloured(binary)
      const begun = originalIndexOf(plain.length - this.#partialSecretLength(plain, true))
      // An endless run of colour codes must not hold the stream back.
      if (bytes.length - begun <= this.contextBytes) end = Math.min(end, begun)
    }
    // A complete secret that crosses `end` is held back whole.
    for (const [from, to] of spans.sort(([a], [b]) => b - a)) if (from < end && to > end) end = from
    const before = spans.filter(([from]) => from < end)
    return { shown: replaced(bytes.subarray(0, end), before), held: bytes.subarray(end) }
  }

  #spansIn(text: string): Span[] {
    const spans: Span[] = []
    for (const form of this.#forms)
      for (let at = text.indexOf(form); at >= 0;) {
        const span: Span = [at, at + form.length]
        const isSecret = form.length >= limits.secretPieceChars || !isInWord(text, span)
        if (isSecret) spans.push(span)
        at = text.indexOf(form, isSecret ? span[1] : at + 1)
      }
    return spans
  }

  /** How many bytes at the start of a text match the end of a secret. */
  #secretEndLength(text: string): number {
    const start = reversed(text.slice(0, this.longestBytes))
    if (start === '') return 0
    return this.#forms.reduce((max, form) => Math.max(max, overlap(start, reversed(form.slice(-start.length)))), 0)
  }

  /** How many bytes at the end of a text match the start of a secret. `isUnfinished` excludes a whole secret. */
  #partialSecretLength(text: string, isUnfinished = false): number {
    // U+0100 stands in for an empty form. It matches nothing, because each character of the text is one byte.
    const lengthOf = (form: string): number => overlap(text, isUnfinished ? form.slice(0, -1) || '\u0100' : form)
    return this.#forms.reduce((max, form) => Math.max(max, lengthOf(form)), 0)
  }
}

/** The `given` values, after the newest of those `before` that they replace. */
export function withFormer(before: readonly string[], given: readonly string[]): string[] {
  const current = new Set(given)
  const former = before.filter((value) => !current.has(value)).slice(-limits.formerSecretsMax)
  let chars = former.reduce((sum, { length }) => sum + length, 0)
  while (former.length > 1 && chars > limits.formerSecretsCharsMax) chars -= former.shift()?.length ?? 0
  return [...former, ...current]
}

const stringsIn = (value: unknown): string[] => {
  const strings: string[] = []
  // A loop, because a value may be nested deeper than the stack.
  for (const left = [value]; left.length > 0;) {
    const one = left.pop()
    if (typeof one === 'string') strings.push(one)
    else if (typeof one === 'object' && one !== null) for (const inner of Object.values(one)) left.push(inner)
  }
  return strings
}

/** The secrets that `Mask.pieces` cannot find inside a longer string. The keepers name them beside a value. */
export const shortSecretsOf = (secrets: readonly string[]): string[] =>
  secrets.map((secret) => secret.trim()).filter((secret) => Buffer.byteLength(secret) < limits.secretPieceChars)

/** The strings of the configs that hold secrets, and their former ones. Only the keepers know which part is secret. */
export class SecretStrings {
  readonly #byConfig = new Map<string, readonly string[]>()

  /** `shortSecrets` is as `ConfigChange.short_secrets`. */
  learn(config: string, value: unknown, shortSecrets: readonly string[] = []): void {
    const strings = withFormer(this.#byConfig.get(config) ?? [], [...stringsIn(value), ...shortSecrets])
    this.#byConfig.delete(config)
    this.#byConfig.set(config, strings)
    const [oldest] = this.#byConfig.keys()
    if (oldest !== undefined && this.#byConfig.size > limits.subscriptionsMax) this.#byConfig.delete(oldest)
  }

  all(): string[] {
    return [...this.#byConfig.values()].flat()
  }
}
