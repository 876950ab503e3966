import { plainJson } from '@keeper/proto/wire'
import { below, child, isArray, isObject, type Json } from '../text/json.js'
import { layoutOf } from './csv-layout.js'
import { CsvScanner } from './csv-scanner.js'
import { cannotHold } from './print.js'

/** How a CSV file begins. */
interface Header {
  /** The line `sep=;`, or ''. */
  readonly above: string
  readonly separator: string
  /** In their order, also those without a name. */
  readonly columns: readonly string[]
}

/** The spelling of a CSV file, from its first rows. */
export function csvSpellingOf(text: string): string {
  const { separator, start } = layoutOf(text)
  const columns = (new CsvScanner(text, separator, start).row() ?? []).map((cell) => cell.text)
  return JSON.stringify({ above: text.slice(0, start).replace(/\r$/, '\n'), separator, columns } satisfies Header)
}

/**
 * Prints a list of objects by RFC 4180, with line feeds. Without a spelling it has commas and sorted columns. Throws
 * E_INVALID_ARGUMENT for another item.
 */
export function printCsv(value: Json, spelling: string | undefined): string {
  const header: Header | undefined = spelling === undefined ? undefined : JSON.parse(spelling)
  const { above = '', separator = ',', columns: written = [] } = header ?? {}
  const rows = (isArray(value) ? value : [value]).map((row, at) => {
    if (isObject(row)) return row
    throw cannotHold('CSV', `${child('', at)}, which is no object`)
  })
  const names = new Set(rows.flatMap((row) => Object.keys(row)))
  const kept = written.filter((name) => rows.length === 0 || names.has(name) || name.trim() === '')
  for (const name of kept) names.delete(name)
  const columns = [...kept, ...[...names].sort()]
  if (columns.length === 0) return ''
  const lines = [columns, ...rows.map((row) => columns.map((name) => textOf(below(row, name))))]
  // Without a source to go by, other separators get quotes too, because many readers guess the separator.
  const special = header ? /["\r\n]/ : /[";|\t\r\n]/
  const quoted = (text: string): string =>
    special.test(text) || text.includes(separator) ? `"${text.replaceAll('"', '""')}"` : text
  // Readers skip an empty line, so one empty cell needs its quotes.
  return above + lines.map((cells) => `${cells.map(quoted).join(separator) || '""'}\n`).join('')
}

/** A list or an object becomes JSON, which a schema reads back. */
function textOf(cell: Json | undefined): string {
  if (cell === undefined || cell === null) return ''
  return typeof cell === 'object' ? plainJson(cell) : String(cell)
}
