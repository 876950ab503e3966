import { plainJson } from '@keeper/proto/wire'
import { below, child, isArray, isObject, type Json } from '../text/json.js'
import { cannotHold } from './print.js'

/** Prints a list of objects by RFC 4180, with commas and line feeds. Throws E_INVALID_ARGUMENT for another item. */
export function printCsv(value: Json): string {
  const rows = (isArray(value) ? value : [value]).map((row, at) => {
    if (isObject(row)) return row
    throw cannotHold('CSV', `${child('', at)}, which is no object`)
  })
  const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))].sort()
  if (columns.length === 0) return ''
  const lines = [columns, ...rows.map((row) => columns.map((name) => textOf(below(row, name))))]
  // Readers skip an empty line, so one empty cell needs its quotes.
  return lines.map((cells) => `${cells.map(quoted).join(',') || '""'}\n`).join('')
}

/** A list or an object becomes JSON, which a schema reads back. */
function textOf(cell: Json | undefined): string {
  if (cell === undefined || cell === null) return ''
  return typeof cell === 'object' ? plainJson(cell) : String(cell)
}

/** Other separators get quotes too, because many readers guess the separator. */
const quoted = (text: string): string => (/[",;|\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)
