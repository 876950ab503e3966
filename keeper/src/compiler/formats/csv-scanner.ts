import { limits } from '../../base/limits.js'
import type { Issue } from '../text/finding.js'

export interface Cell {
  readonly text: string
  readonly offset: number
}

export const isEmpty = ({ text }: Cell): boolean => text.trim() === ''

/** Splits a text into rows and cells by RFC 4180, with any separator and any line ends. */
export class CsvScanner {
  readonly issues: Issue[] = []
  readonly #text: string
  readonly #separator: string
  #at: number

  constructor(text: string, separator: string, start: number) {
    this.#text = text
    this.#separator = separator
    this.#at = start
  }

  /** Returns the next non-empty row, or undefined at the end. A row of `""` alone counts, as one empty string. */
  row(): Cell[] | undefined {
    while (this.#at < this.#text.length) {
      const isQuoted = this.#text[this.#at] === '"'
      const cells = [this.#cell()]
      while (this.#text[this.#at++] === this.#separator) cells.push(this.#cell())
      if (!cells.every(isEmpty) || (isQuoted && cells.length === 1)) return cells
    }
    return undefined
  }

  #cell(): Cell {
    const offset = this.#at
    if (this.#text[offset] === '"') return { text: this.#quoted(), offset }
    const text = this.#restOfCell()
    if (text.includes('"'))
      this.#error(offset + text.indexOf('"'), 'a quote inside a cell: put the whole cell in quotes')
    return { text, offset }
  }

  #quoted(): string {
    const start = this.#at
    const parts: string[] = []
    for (let from = start + 1; ;) {
      const end = this.#text.indexOf('"', from)
      if (end < 0) {
        this.#error(start, 'unfinished cell: the closing quote is missing')
        this.#at = this.#text.length
        return ''
      }
      parts.push(this.#text.slice(from, end))
      this.#at = end + 1
      if (this.#text[end + 1] !== '"') break
      parts.push('"')
      from = end + 2
    }
    const afterQuote = this.#at
    if (this.#restOfCell().trim() !== '')
      this.#error(
        afterQuote,
        `expected ${JSON.stringify(this.#separator)} or the end of the line after the closing quote`,
      )
    return parts.join('')
  }

  #restOfCell(): string {
    const start = this.#at
    for (; this.#at < this.#text.length; this.#at++) {
      const char = this.#text[this.#at]
      if (char === this.#separator || char === '\n' || char === '\r') break
    }
    return this.#text.slice(start, this.#at)
  }

  #error(offset: number, message: string): void {
    if (this.issues.length <= limits.diagnosticsMax) this.issues.push({ rule: 'csv/syntax', offset, message })
  }
}
