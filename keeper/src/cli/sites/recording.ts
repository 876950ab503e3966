import type { KeeperError } from '../../base/errors.js'
import { isKeeperFailure } from '../../client/retry.js'
import type { Output, Table } from '../output/output.js'

export interface Recorded {
  /** The lines above the table; all lines if there is none. */
  readonly lines: string[]
  table?: Table
  readonly linesBelow: string[]
  readonly errors: string[]
  readonly values: object[]
  failure?: KeeperError
}

const nothing = (): Recorded => ({ lines: [], linesBelow: [], errors: [], values: [] })

/** `unknown: no answer in 3 s`, or the error with its code. */
export const failureText = (error: KeeperError): string =>
  isKeeperFailure(error) ? `unknown: ${error.message}` : `${error.message} (${error.code})`

/** Keeps the output of one site until it is printed with that of the others. */
export class Recording {
  readonly site: string
  readonly output: Output
  #recorded = nothing()

  constructor(site: string, { json, terminal, columns, siteOption }: Output) {
    this.site = site
    const line: Output['line'] = (text) => {
      const { table, lines, linesBelow } = this.#recorded
      for (const one of [text].flat()) if (one !== '') (table ? linesBelow : lines).push(one)
    }
    const data = (text: string): void =>
      json ? void this.#recorded.values.push({ value: text }) : line(text.split('\n'))
    this.output = {
      json,
      terminal,
      columns,
      siteOption,
      line,
      data,
      raw: async (bytes) => data(Buffer.from(bytes).toString()),
      table: (table) => {
        // A command that follows prints its table again and again. The newest replaces the one before.
        this.#recorded = { ...this.#recorded, table, linesBelow: [] }
      },
      error: (text) => void this.#recorded.errors.push(...[text].flat()),
      value: (value) => void this.#recorded.values.push(value as object),
      progress: () => {},
    }
  }

  fail(error: KeeperError): void {
    this.#recorded.failure = error
  }

  /** Returns what has come since the last call. */
  take(): Recorded {
    const taken = this.#recorded
    this.#recorded = nothing()
    return taken
  }
}
