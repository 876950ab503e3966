/** Masks secrets in the messages and output of a process. Pure; agents and keepers share it. */

import { limits } from '../limits.js'

/** A byte range; `to` is exclusive. */
export type Span = readonly [from: number, to: number]

export const MASK = '***'

/** DEL. In a log file it pads the mask to the secret's length, so that offsets do not change. */
export const FILLER = 0x7f

const ESCAPE = 0x1b

/** Matches the padding after a mask, or after the rest of a mask that began on the previous page. */
const fillers = new RegExp(`(^\\*{0,2}|\\*{3})${String.fromCharCode(FILLER)}+`, 'g')

/** Removes the padding from a page of a log. A page that begins inside a mask keeps one filler to mark that. */
export function withoutFillers(page: Buffer): Buffer {
  if (!page.includes(FILLER)) return page
  const shorter = (all: string, stars: string): string => (stars === MASK ? MASK : all.slice(0, stars.length + 1))
  return Buffer.from(page.toString('latin1').replace(fillers, shorter), 'latin1')
}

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

/** All forms to search for: plain, escaped, URL-encoded and base64, and each line, which a program may print alone. */
function formsOf(secret: string): string[] {
  const bytes = Buffer.from(secret)
  const lines = secret.split('\n').map((line) => line.trim())
  // Inside a longer text, such as `user:password`, base64 has three alignments.
  const inside = [0, 1, 2].map((at) => bytes.subarray(at, bytes.length - ((bytes.length - at) % 3)).toString('base64'))
  return [
    ...[secret, secret.trim(), ...quotedFormsOf(secret)],
    ...[encodeURIComponent(bytes.toString()), bytes.toString('base64')],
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

/** Matches where a sender may have truncated a text: an ellipsis or the end, with a U+FFFD before it, as UTF-8. */
const cutMarks = /(?:\xEF\xBF\xBD)?(?:['"]?(?:\xE2\x80\xA6|\.\.\.)|$)/g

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

/** Finds and masks the secrets of one process. */
export class Mask {
  /** The length of the longest form of any secret. */
  readonly longestBytes: number
  readonly #forms: readonly string[]

  constructor(secrets: Iterable<string>) {
    this.#forms = [...new Set([...secrets].flatMap(formsOf))].filter((form) => form !== '').map(binaryOf)
    this.longestBytes = this.#forms.reduce((max, { length }) => Math.max(max, length), 0)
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
    for (const { index } of [...binary.matchAll(cutMarks)].slice(-limits.secretCutsMax)) {
      const length = this.#partialSecretLength(binary.slice(0, index))
      if (length >= limits.secretStartBytes) spans.push([index - length, index])
    }
    if (isAtLimit) spans.push([Buffer.byteLength(text.slice(0, -limits.secretStartBytes)), bytes.length])
    return spans.length === 0 ? text : replaced(bytes, spans).toString()
  }

  /**
   * Masks one page of a stream. `held` is its tail that may start a secret; prepend it to the next page. With
   * `isAfterCut` the page may begin in the middle of a secret.
   */
  page(bytes: Buffer, isAfterCut: boolean): { shown: Buffer; held: Buffer } {
    const binary = bytes.toString('latin1')
    const spans = this.find(bytes)
    if (isAfterCut) {
      const start = reversed(binary.slice(0, this.longestBytes))
      const length = this.#forms.reduce((max, form) => Math.max(max, overlap(start, reversed(form))), 0)
      if (length >= limits.secretPieceChars) spans.push([0, length])
    }
    let end = bytes.length - this.#partialSecretLength(binary, true)
    if (bytes.includes(ESCAPE)) {
      const { plain, originalIndexOf } = uncoloured(binary)
      const begun = originalIndexOf(plain.length - this.#partialSecretLength(plain, true))
      // An endless run of colour codes must not hold the stream back.
      if (bytes.length - begun <= this.longestBytes + limits.secretColourBytes) end = Math.min(end, begun)
    }
    // A complete secret that crosses `end` is held back whole.
    for (const [from, to] of spans.sort(([a], [b]) => b - a)) if (from < end && to > end) end = from
    const before = spans.filter(([from]) => from < end)
    return { shown: replaced(bytes.subarray(0, end), before), held: bytes.subarray(end) }
  }

  #spansIn(text: string): Span[] {
    const spans: Span[] = []
    for (const form of this.#forms)
      for (let at = text.indexOf(form); at >= 0; ) {
        const span: Span = [at, at + form.length]
        const isSecret = form.length >= limits.secretPieceChars || !isInWord(text, span)
        if (isSecret) spans.push(span)
        at = text.indexOf(form, isSecret ? span[1] : at + 1)
      }
    return spans
  }

  /** How many bytes at the end of a text match the start of a secret. `isUnfinished` excludes a whole secret. */
  #partialSecretLength(text: string, isUnfinished = false): number {
    // U+0100 stands in for an empty form. It matches nothing, because each character of the text is one byte.
    const lengthOf = (form: string): number => overlap(text, isUnfinished ? form.slice(0, -1) || '\u0100' : form)
    return this.#forms.reduce((max, form) => Math.max(max, lengthOf(form)), 0)
  }
}
