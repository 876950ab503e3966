import { limits } from '../../base/limits.js'
import { doubt, type Issue, isError, type OnPlace, tooManyValues } from '../text/finding.js'
import { child, type Json, keyProblem, shown } from '../text/json.js'
import { conflictAt } from './causes.js'
import { layoutOf } from './csv-layout.js'
import { type Cell, CsvScanner, isEmpty } from './csv-scanner.js'
import type { Parsed } from './json.js'

/**
 * CSV as spreadsheets save it: the first row names the columns, each other row becomes an object of texts. Empty rows
 * and columns are skipped. A row that lacks a cell, or has a value in no named column, is an error.
 */
export function parseCsv(text: string, onPlace?: OnPlace): Parsed {
  const layout = layoutOf(text)
  if (layout.issues.some(isError)) return { issues: layout.issues }
  const scanner = new CsvScanner(text, layout.separator, layout.start)
  onPlace?.('', 0, 0)
  const header = scanner.row()
  if (!header) return { issues: [{ rule: 'csv/empty', message: 'empty file: the first row names the columns' }] }
  const names = namesOf(header, new CsvScanner(text, layout.separator, layout.start))
  while (names.at(-1) === '') names.pop()
  const issues = [...layout.issues, ...headerProblems(header)]
  const rows: Json[] = []
  for (let row = scanner.row(); row && issues.length <= limits.diagnosticsMax; row = scanner.row()) {
    if ((rows.length + 1) * names.length > limits.valuesPerFileMax) return { issues: [tooManyValues(offsetOf(row))] }
    const problem = conflictAt(text, offsetOf(row)) ?? rowProblem(names, header.length, row)
    if (problem) issues.push(problem)
    rows.push(rowOf(names, row, child('', rows.length), onPlace))
  }
  issues.push(...scanner.issues)
  return issues.some(isError) ? { issues } : { value: rows, issues }
}

const offsetOf = (row: readonly Cell[]): number => row[0]?.offset ?? 0

/** Returns the column names, with '' for an unnamed one. Whitespace counts as a name if the column has values. */
function namesOf(header: readonly Cell[], scanner: CsvScanner): string[] {
  const names = header.map((cell) => (isEmpty(cell) ? '' : cell.text))
  // Header cells that hold only white space: text → column index.
  const blank = new Map(header.flatMap((cell, at) => (isEmpty(cell) && cell.text !== '' ? [[cell.text, at]] : [])))
  for (let row = scanner.row(); row && blank.size > 0; row = scanner.row())
    for (const [name, at] of blank) if (row[at]?.text.trim()) names[at] = name
  return names
}

function headerProblems(header: readonly Cell[]): Issue[] {
  const seen = new Set<string>()
  const named = header.filter((cell) => !isEmpty(cell))
  return named.flatMap(({ text, offset }): Issue[] => {
    const unsafe = keyProblem(text)
    if (unsafe) return [{ rule: 'value/unsafe-key', offset, message: unsafe }]
    if (seen.has(text)) return [{ rule: 'csv/header', offset, message: `duplicate column ${shown(text)}` }]
    seen.add(text)
    if (text === text.trim()) return []
    return [
      doubt('reading', {
        rule: 'csv/header',
        offset,
        message: `the column is named ${shown(text)}: delete the spaces around the cells`,
      }),
    ]
  })
}

/**
 * Checks one row against the header. `names` has '' for an unnamed column, and ends with the last named one. `width` is
 * the number of cells in the header.
 */
function rowProblem(names: readonly string[], width: number, row: readonly Cell[]): Issue | undefined {
  const offset = offsetOf(row)
  const stray = row.find((cell, at) => !names[at] && !isEmpty(cell))
  if (row.length < names.length || (stray && row.length > width))
    return { rule: 'csv/cells', offset, message: `expected ${width} cells, as the header has, found ${row.length}` }
  if (stray)
    return { rule: 'csv/header', offset: stray.offset, message: `${shown(stray.text)} is in a column without a name` }
  if (names.length > 1 && names.every((name, at) => row[at]?.text === name))
    return doubt('slip', {
      rule: 'csv/header',
      offset,
      message: 'this row repeats the header, and is read as values: delete it',
    })
  return undefined
}

function rowOf(names: readonly string[], row: readonly Cell[], pointer: string, onPlace: OnPlace | undefined): Json {
  onPlace?.(pointer, offsetOf(row), offsetOf(row))
  const object: Record<string, Json> = {}
  row.forEach((cell, at) => {
    const name = names[at]
    if (!name) return
    object[name] = cell.text
    onPlace?.(child(pointer, name), cell.offset, cell.offset)
  })
  return object
}
