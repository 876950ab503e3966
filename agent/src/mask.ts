/** Hides secrets in what a process says or prints. Agents and keepers share it. Pure. */

import { limits } from './limits.js'

/** From a byte up to the one before `to`. */
export type Span = readonly [from: number, to: number]

export const MASK = '***'

/** DEL. In a log file it follows the mask, up to the length of the secret. */
export const FILLER = 0x7f

const ESCAPE = 0x1b

const fillers = new RegExp(`(^\\*{0,2}|\\*{3})${String.fromCharCode(FILLER)}+`, 'g')

/** A page of a log file as people read it. A page that begins inside a mask keeps one filler, by which a keeper knows that. */
export function withoutFillers(page: Buffer): Buffer {
  if (!page.includes(FILLER)) return page
  const shorter = (all: string, stars: string): string => (stars === MASK ? MASK : all.slice(0, stars.length + 1))
  return Buffer.from(page.toString('latin1').replace(fillers, shorter), 'latin1')
}

/** One character for each byte of UTF-8, so that texts and the bytes of logs are searched alike. */
const binaryOf = (text: string): string => Buffer.from(text).toString('latin1')

/** As a string between each kind of quotes, as JSON, as the JSON of Go, and as JSON inside JSON. */
function quotedFormsOf(secret: string): string[] {
  const jsonOf = (text: string): string => JSON.stringify(text).slice(1, -1)
  const json = jsonOf(secret)
  const bare = json.replaceAll('\\"', '"')
  const ofGo = json.replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)
  return [json, jsonOf(json), ofGo, bare, bare.replaceAll("'", "\\'")]
}

/** The secret itself, quoted, and as URLs and base64 write it. A program may print the lines of a secret one by one. */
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

/** The length of the longest start of `form` with which `text` ends. Knuth-Morris-Pratt, because clients choose both. */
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

/** A short secret counts only as a word of its own. An escape or a colour in front of it is no part of a word. */
function isInWord(text: string, [from, to]: Span): boolean {
  const before = text.slice(Math.max(0, from - 12), from).replace(/(?:\\[nrt]|%[\dA-F]{2}|\[[\d;]*m)$/, ' ')
  return [before.slice(-1) + text.charAt(from), text.slice(to - 1, to + 1)].some((pair) => /^[a-z\d]{2}$/i.test(pair))
}

/** Spans that touch become one `***`. */
function replaced(bytes: Buffer, spans: readonly Span[]): Buffer {
  const parts: Buffer[] = []
  let at = 0
  for (const [from, to] of [...spans].sort(([a], [b]) => a - b)) {
    if (from > at || parts.length === 0) parts.push(bytes.subarray(at, from), Buffer.from(MASK))
    at = Math.max(at, to)
  }
  return Buffer.concat([...parts, bytes.subarray(at)])
}

/** What follows the place at which a sender has cut a text: the end, or an ellipsis. */
const cutMarks = /(?:\xEF\xBF\xBD)?(?:['"]?(?:\xE2\x80\xA6|\.\.\.)|$)/g

/** Colours, with the `[K` of grep and the `(B` of terminfo beside them. The last one may be unfinished. */
const colours = new RegExp(`${String.fromCharCode(ESCAPE)}(?:\\[[\\d;:]{0,64}(?:[mK]|$)|\\((?:B|$)|$)`, 'g')

/** A text without its colours, as a reader sees it. `placeOf` gives the index of one of its bytes in the whole text. */
function uncoloured(text: string): { readonly plain: string; placeOf(at: number): number } {
  const places = new Int32Array(text.length + 1)
  let [length, from] = [0, 0]
  const keepUntil = (to: number): void => {
    while (from < to) places[length++] = from++
  }
  const plain = text.replace(colours, (colour: string, at: number) => {
    keepUntil(at)
    from += colour.length
    return ''
  })
  keepUntil(text.length + 1)
  return { plain, placeOf: (at) => places[at] ?? text.length }
}

const reversed = (text: string): string => Buffer.from(text, 'latin1').reverse().toString('latin1')

/** The secrets of one process. */
export class Mask {
  /** Of its longest form. */
  readonly longestBytes: number
  readonly #forms: readonly string[]

  constructor(secrets: Iterable<string>) {
    this.#forms = [...new Set([...secrets].flatMap(formsOf))].filter((form) => form !== '').map(binaryOf)
    this.longestBytes = this.#forms.reduce((most, { length }) => Math.max(most, length), 0)
  }

  /** Where whole secrets stand, in no order. A secret may have colours inside. */
  find(bytes: Buffer): Span[] {
    const text = bytes.toString('latin1')
    if (!bytes.includes(ESCAPE)) return this.#spansIn(text)
    const { plain, placeOf } = uncoloured(text)
    const coloured = this.#spansIn(plain).map(([from, to]): Span => [placeOf(from), placeOf(to - 1) + 1])
    return [...this.#spansIn(text), ...coloured]
  }

  /** For a text that nobody has cut. */
  whole(text: string): string {
    const bytes = Buffer.from(text)
    const spans = this.find(bytes)
    return spans.length === 0 ? text : replaced(bytes, spans).toString()
  }

  /**
   * Also hides a secret that the sender has cut. If the text `isAtLimit` of a sender, its last bytes go whatever they are: to
   * hide them only when they begin a secret would let readers guess it byte by byte.
   */
  text(text: string, isAtLimit = false): string {
    const bytes = Buffer.from(text)
    const binary = bytes.toString('latin1')
    const spans = this.find(bytes)
    for (const { index } of [...binary.matchAll(cutMarks)].slice(-limits.secretCutsMax)) {
      const length = this.#begun(binary.slice(0, index))
      if (length >= limits.secretStartBytes) spans.push([index - length, index])
    }
    if (isAtLimit) spans.push([Buffer.byteLength(text.slice(0, -limits.secretStartBytes)), bytes.length])
    return spans.length === 0 ? text : replaced(bytes, spans).toString()
  }

  /**
   * One page of a stream. `held` is its end that may begin a secret, and goes in front of the next page. With `isAfterCut`
   * the page may begin with the rest of a secret.
   */
  page(bytes: Buffer, isAfterCut: boolean): { shown: Buffer; held: Buffer } {
    const binary = bytes.toString('latin1')
    const spans = this.find(bytes)
    if (isAfterCut) {
      const start = reversed(binary.slice(0, this.longestBytes))
      const length = this.#forms.reduce((most, form) => Math.max(most, overlap(start, reversed(form))), 0)
      if (length >= limits.secretPieceChars) spans.push([0, length])
    }
    let end = bytes.length - this.#begun(binary, true)
    if (bytes.includes(ESCAPE)) {
      const { plain, placeOf } = uncoloured(binary)
      const begun = placeOf(plain.length - this.#begun(plain, true))
      // Endless colours must not hold a stream back.
      if (bytes.length - begun <= this.longestBytes + limits.secretColourBytes) end = Math.min(end, begun)
    }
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

  /** How many bytes at the end of a text are the start of a secret. */
  #begun(text: string, isUnfinished = false): number {
    const lengthOf = (form: string): number => overlap(text, isUnfinished ? form.slice(0, -1) || '\u0100' : form)
    return this.#forms.reduce((most, form) => Math.max(most, lengthOf(form)), 0)
  }
}
