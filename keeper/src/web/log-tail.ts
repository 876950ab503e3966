import { consoleLimits } from '../base/limits/console.js'

const { consoleLogLines, consoleLogLineChars } = consoleLimits

export interface LogLine {
  readonly text: string
  /** The number of characters that were cut from the end of the line. */
  readonly cut: number
}

/** The last lines of a log that arrives in pages. Its memory is bounded, however long a line is. */
export class LogTail {
  readonly #decoder = new TextDecoder()
  /** The complete lines, and the last line while its newline has not arrived. */
  #complete: LogLine[] = []
  #partial: LogLine = { text: '', cut: 0 }

  get lines(): LogLine[] {
    return this.#partial.text === '' ? [...this.#complete] : [...this.#complete, this.#partial]
  }

  /** Appends a page, which may end inside a line or a character. Returns the number of lines that it completed. */
  add(page: Uint8Array): number {
    const [first = '', ...others] = this.#decoder.decode(page, { stream: true }).split('\n')
    this.#extend(first)
    for (const piece of others) {
      this.#complete.push(this.#partial)
      this.#partial = { text: '', cut: 0 }
      this.#extend(piece)
    }
    this.#complete = this.#complete.slice(-consoleLogLines)
    return others.length
  }

  #extend(piece: string): void {
    const { text, cut } = this.#partial
    const kept = piece.slice(0, consoleLogLineChars - text.length)
    this.#partial = { text: text + kept, cut: cut + piece.length - kept.length }
  }
}

/** Strips colour codes and a final carriage return, and expands tabs. The page escapes other control characters. */
export const plainLine = (text: string): string =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: a colour begins with the escape character
  text.replace(/\u001b\[[\d;]*m|\r$/g, '').replaceAll('\t', '    ')
