/** What the command line prints: tables and colour on a terminal, plain when piped, JSON when asked. */

import { randomUUID } from 'node:crypto'
import { stripVTControlCharacters } from 'node:util'
import { plainJson } from '@keeper/proto/wire'
import { spokenDuration } from '../../base/duration-text.js'
import { safeJson, safeLine, safeLines } from '../../base/safe-text.js'
import { padded, widest } from './width.js'

/** Text to print. Each string is one line. Control characters are escaped, because the text may be untrusted. */
export type Lines = string | readonly string[]

export interface Table {
  readonly head: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** Stands in place of a table without rows. */
  readonly empty: string
  /** For each row, the lines below it. */
  readonly below?: readonly (readonly string[])[]
  /** The columns that may be left out to fit the terminal, the least useful first. */
  readonly expendable?: readonly string[]
}

export interface Output {
  readonly json: boolean
  readonly terminal: boolean
  /** The width of the terminal, or the usual width if it reports none. */
  readonly columns: number
  /**
   * ` --site NAME`, and on a terminal the typed options of the connection. An advised command needs them, because the same
   * revision is another change elsewhere.
   */
  readonly siteOption: string
  line(text: Lines): void
  error(text: Lines): void
  /** Prints a table. Those of several sites become one. */
  table(table: Table): void
  /** Prints a value for scripts: unchanged in a pipe, with control characters escaped on a terminal. */
  data(text: string): void
  /** Writes bytes or text unchanged, and resolves when the stream has taken them. */
  raw(data: string | Uint8Array): Promise<void>
  /** One JSON value per line. */
  value(value: unknown): void
  /** Replaces the previous progress line. An empty text removes it. Prints nothing when piped. */
  progress(text: string): void
}

interface Stream {
  write(data: string | Uint8Array, done?: () => void): unknown
  readonly isTTY?: boolean
  readonly columns?: number
}

const USUAL_COLUMNS = 80
const GAP = '  '

export function createOutput(json: boolean, stdout: Stream = process.stdout, stderr: Stream = process.stderr): Output {
  let hasProgressLine = false
  const endProgress = () => {
    if (hasProgressLine) stderr.write('\n')
    hasProgressLine = false
  }
  return {
    json,
    terminal: stdout.isTTY === true && !json,
    columns: stdout.columns || USUAL_COLUMNS,
    siteOption: '',
    table(given) {
      endProgress()
      const { head, rows, empty, below = [] } = fitted(given, stdout.columns || USUAL_COLUMNS)
      stdout.write(shownLines(table(head, rows, empty).flatMap((line, at) => [line, ...(below[at - 1] ?? [])])))
    },
    line(text) {
      endProgress()
      stdout.write(shownLines(text))
    },
    error(text) {
      endProgress()
      stderr.write(shownLines(text))
    },
    data(text) {
      endProgress()
      stdout.write(`${stdout.isTTY === true ? safeLines(text) : text}\n`)
    },
    raw: (data) => new Promise((resolve) => stdout.write(data, () => resolve())),
    value(value) {
      endProgress()
      stdout.write(`${safeJson(plainJson(value) ?? 'null')}\n`)
    },
    progress(text) {
      if (stderr.isTTY !== true || json) return
      stderr.write(`\r\x1b[2K${shown(text)}`)
      hasProgressLine = text !== ''
    },
  }
}

/** A placeholder for the escape character in coloured text. It is random, so that untrusted text cannot contain it. */
const OWN_ESCAPE = randomUUID()
/** A placeholder for a space at which no line breaks. */
const OWN_SPACE = randomUUID()

const shown = (text: string): string => safeLine(text).replaceAll(OWN_ESCAPE, '\x1b').replaceAll(OWN_SPACE, ' ')

/** The characters that a terminal shows of a text. */
export const uncoloured = (text: string): string => stripVTControlCharacters(shown(text))

/** Keeps a command on one line, so that it can be copied. The result must be printed through an `Output`. */
export const unbroken = (output: Output, text: string): string =>
  output.terminal ? text.replaceAll(' ', OWN_SPACE) : text

const shownLines = (text: Lines): string =>
  [text]
    .flat()
    .map((line) => `${shown(line)}\n`)
    .join('')

const codes = { red: 31, green: 32, yellow: 33, dim: 2, bold: 1 } as const
export type Colour = keyof typeof codes

/** Colours text. The result contains placeholders, so it must be printed through an `Output`. */
export const paint = (output: Output, colour: Colour, text: string): string =>
  output.terminal && !process.env.NO_COLOR ? `${OWN_ESCAPE}[${codes[colour]}m${text}${OWN_ESCAPE}[0m` : text

/** Leaves out the expendable columns that have no value, and then as many as it takes to fit into `columns`. */
export function fitted(given: Table, columns: number): Table {
  const { head, rows, expendable } = given
  if (!expendable) return given
  const cellsAt = (at: number): string[] => rows.map((row) => safeLine(row[at] ?? ''))
  const widths = new Map(head.map((heading, at) => [heading, widest([heading, ...cellsAt(at)]) + GAP.length]))
  for (const heading of expendable)
    if (cellsAt(head.indexOf(heading)).every((cell) => cell === '-')) widths.delete(heading)
  const fits = (): boolean => [...widths.values()].reduce((sum, width) => sum + width, -GAP.length) <= columns
  for (const heading of expendable) if (!fits()) widths.delete(heading)
  const kept = (cells: readonly string[]): string[] => cells.filter((_, at) => widths.has(head[at] ?? ''))
  return { ...given, head: kept(head), rows: rows.map(kept) }
}

/** The lines of a table with aligned columns; only `empty` if there are no rows. */
export function table(head: readonly string[], given: readonly (readonly string[])[], empty = 'none'): string[] {
  if (given.length === 0) return [empty]
  const rows = [head, ...given.map((row) => row.map(safeLine))]
  const widths = head.slice(0, -1).map((_, at) => widest(rows.map((row) => row[at] ?? '')))
  const format = (row: readonly string[]) =>
    row
      .map((cell, at) => (at === row.length - 1 ? cell : padded(cell, widths[at] ?? 0)))
      .join(GAP)
      .trimEnd()
  return rows.map(format)
}

/** `3 s ago`, `5 min ago`; `-` for never. */
export function ago(unixMs: number, nowMs: number): string {
  if (unixMs === 0) return '-'
  const seconds = Math.max(0, Math.round((nowMs - unixMs) / 1000))
  return `${spokenDuration(seconds * 1_000)} ago`
}
