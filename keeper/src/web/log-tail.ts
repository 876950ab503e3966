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
  #whole: LogLine[] = []
  #open: LogLine = { text: '', cut: 0 }

  get lines(): LogLine[] {
    return this.#open.text === '' ? [...this.#whole] : [...this.#whole, this.#open]
  }

  /** Appends a page, which may end inside a line or a character. Returns the number of lines that it completed. */
  add(page: Uint8Array): number {
    const [first = '', ...others] = this.#decoder.decode(page, { stream: true }).split('\n')
    this.#extend(first)
    for (const piece of others) {
      this.#whole.push(this.#open)
      this.#open = { text: '', cut: 0 }
      this.#extend(piece)
    }
    this.#whole = this.#whole.slice(-consoleLogLines)
    return others.length
  }

  #extend(piece: string): void {
    const { text, cut } = this.#open
    const kept = piece.slice(0, consoleLogLineChars - text.length)
    this.#open = { text: text + kept, cut: cut + piece.length - kept.length }
  }
}

/** Strips colour codes and a final carriage return, and expands tabs. The page escapes other control characters. */
export const plainLine = (text: string): string =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: a colour begins with the escape character
  text.replace(/\u001b\[[\d;]*m|\r$/g, '').replaceAll('\t', '    ')
