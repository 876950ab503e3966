import { isUtf8 } from 'node:buffer'
import { attempt } from '../../base/attempt.js'
import { limits } from '../../base/limits.js'
import type { Issue } from './finding.js'

/** A file's text (a byte order mark stripped), or why it has none. */
export type Decoded = { readonly text: string } | { readonly issue: Issue }

export const fileTooLarge = (bytes: number | bigint): string =>
  `file of ${bytes} bytes; at most ${limits.fileBytesMax} are allowed: split it into several configs`

/** Magic numbers of files that are not readable text, in hexadecimal, each with its error message. */
const signatures: readonly (readonly [RegExp, string])[] = [
  [/^(?:504b0304|d0cf11e0)/, 'a workbook or an archive, not a text: save it as CSV UTF-8'],
  [/^1f8b/, 'compressed with gzip: unpack the file'],
  [/^7b5c7274/, 'rich text (RTF): save the file as plain text'],
  [/^00000000/, 'zero bytes in place of a text: the file is damaged'],
  [/^(?:fffe0000|0000feff|..000000|000000)/, 'UTF-32: save the file as UTF-8'],
]

/**
 * Decodes a UTF-8 or UTF-16 file of at most limits.fileBytesMax, or returns the error with its position. Code pages are
 * refused, because Windows-1252 and GBK cannot be told apart by their bytes.
 */
export function decodeSource(bytes: Uint8Array): Decoded {
  if (bytes.length > limits.fileBytesMax)
    return { issue: { rule: 'limit/file-size', message: fileTooLarge(bytes.length) } }
  const head = Buffer.from(bytes.subarray(0, 4)).toString('hex')
  const message = signatures.find(([pattern]) => pattern.test(head))?.[1]
  if (message) return { issue: { rule: 'text/utf8', message } }
  // UTF-16 shows in its byte order mark, or in the zero byte of a first character from ASCII.
  const encoding = /^(?:fffe|..00)/.test(head) ? 'utf-16le' : /^(?:feff|00)/.test(head) ? 'utf-16be' : 'utf-8'
  const text = attempt(() => new TextDecoder(encoding, { fatal: true }).decode(bytes))
  if (text === undefined) return { issue: invalidUtf8(bytes) }
  // A single zero byte inside a line may be part of a value. Zero bytes close together or at the start of a line mean
  // UTF-16 or a damaged file.
  const zero = text.search(/\0[\s\S]?\0|^\0/m)
  if (zero < 0) return { text: tidied(text) }
  const mixed = 'a zero byte: the file is damaged, or a part of it is UTF-16; save it as UTF-8'
  return { issue: { rule: 'text/utf8', ...new LineIndex(text).position(zero), message: mixed } }
}

/** Decodes a file that is written again byte for byte. So it must be UTF-8, and keeps its byte order mark. */
export function decodeVerbatim(bytes: Uint8Array): Decoded {
  if (bytes.length > limits.fileBytesMax)
    return { issue: { rule: 'limit/file-size', message: fileTooLarge(bytes.length) } }
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  const zero = buffer.indexOf(0)
  if (zero < 0) return isUtf8(buffer) ? { text: buffer.toString() } : { issue: invalidUtf8(bytes) }
  const isUtf16 = /^(?:fffe|feff|(?:(?!00)..00){4}|(?:00(?!00)..){4})/.test(buffer.toString('hex', 0, 8))
  const message = isUtf16
    ? 'UTF-16: save the file as UTF-8, because the format text keeps its bytes'
    : `a binary file, not a text (byte ${zero + 1} is zero): take it out of the directory, or out of formats in the settings`
  return { issue: { rule: isUtf16 ? 'text/utf8' : 'text/binary', message } }
}

export function sourceText(bytes: Uint8Array): string {
  const decoded = decodeSource(bytes)
  return 'text' in decoded ? decoded.text : ''
}

/**
 * Removes the byte order marks inside concatenated files, and the final Ctrl-Z that Windows' `copy` adds. If the text
 * has no line feeds, its carriage returns (classic Mac OS line ends) become line feeds.
 */
function tidied(raw: string): string {
  const text = (raw.endsWith('\x1a') ? raw.slice(0, -1) : raw).replace(/(^|\n)\ufeff/g, '$1')
  return text.includes('\n') ? text : text.replaceAll('\r', '\n')
}

/** Turns each carriage return that ends a line alone into a line feed. Offsets stay the same. */
export const withLineFeeds = (text: string): string => text.replace(/\r(?!\n)/g, '\n')

/** Invalid bytes decode to U+FFFD, so the text differs from the file where they begin. */
function invalidUtf8(bytes: Uint8Array): Issue {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  const end = Buffer.from(decoder.decode(bytes)).findIndex((byte, at) => byte !== bytes[at])
  // With `stream`, a character that is cut in two at the end is left out.
  const valid = end < 0 ? undefined : decoder.decode(bytes.subarray(0, end), { stream: true })
  const place = valid !== undefined && new LineIndex(valid).position(valid.length)
  return { rule: 'text/utf8', ...place, message: 'not UTF-8: save the file as UTF-8' }
}

/** Turns offsets into lines and columns, both 1-based, columns in UTF-16 code units. */
export class LineIndex {
  readonly #starts: number[] = [0]

  constructor(text: string) {
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.#starts.push(at + 1)
  }

  position(offset: number): { line: number; column: number } {
    let low = 0
    let high = this.#starts.length
    while (high - low > 1) {
      const middle = (low + high) >>> 1
      if ((this.#starts[middle] ?? 0) <= offset) low = middle
      else high = middle
    }
    return { line: low + 1, column: offset - (this.#starts[low] ?? 0) + 1 }
  }
}
