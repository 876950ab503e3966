/** Finds the separator of a CSV file, and a title above its header, from the first rows. */

import { doubt, type Issue } from '../text/finding.js'
import { type Cell, CsvScanner, isEmpty } from './csv-scanner.js'

export interface CsvLayout {
  readonly separator: string
  /** Offset of the table, after any `sep=` line. */
  readonly start: number
  readonly issues: readonly Issue[]
}

/** The first rows of a file, split by one separator. */
interface Sample {
  readonly separator: string
  readonly rows: readonly (readonly Cell[])[]
  /** Cells of the first row. */
  readonly width: number
  /** All rows have that width, and all quotes are valid. */
  readonly isTable: boolean
}

const separators = [',', ';', '\t', '|']
const sampleRows = 50
/** Excel's way to name the separator. */
const separatorLine = /^"?sep=([^"\r\n])"?[,;\t ]*(?:[\r\n]|$)/i

export function layoutOf(text: string): CsvLayout {
  const [line = '', named] = separatorLine.exec(text) ?? []
  const samples = (named === undefined ? separators : [named]).map((one) => sampleOf(text, one, line.length))
  // 1 if the separator gives a table of several columns, otherwise 0. Such separators rank first, then the widest.
  const splits = (sample: Sample): number => Number(sample.isTable && sample.width > 1)
  const [best, next] = samples.toSorted((a, b) => splits(b) - splits(a) || b.width - a.width) as [Sample, Sample?]
  if (named === undefined && isOneColumn(best, samples[0] as Sample)) {
    const message = `read as one column, because only the header has ${JSON.stringify(best.separator)}: if that is meant, write a first line sep=,`
    return { separator: ',', start: 0, issues: [doubt('reading', { rule: 'csv/separator', offset: 0, message })] }
  }
  const issues = titleIssues(text, best, splits(best) ? [best] : samples)
  if (next && splits(next)) {
    const [taken, other] = [best, next].map(({ separator }) => JSON.stringify(separator))
    const message = `read as separated by ${taken}, but ${other} fits too: name the separator in a first line, as sep=;`
    issues.push(doubt('reading', { rule: 'csv/separator', offset: 0, message }))
  }
  return { separator: best.separator, start: line.length, issues }
}

/** True if the file has one column, and only its header contains another separator, as in `allow|deny`. */
const isOneColumn = (best: Sample, byComma: Sample): boolean =>
  byComma.isTable &&
  !best.isTable &&
  !best.rows[0]?.slice(1).every(isEmpty) &&
  best.rows.slice(1).every((row) => row.length === 1)

function sampleOf(text: string, separator: string, start: number): Sample {
  const scanner = new CsvScanner(text, separator, start)
  const rows: Cell[][] = []
  for (let row = scanner.row(); row && rows.length < sampleRows; row = scanner.row()) rows.push(row)
  // Drop rows such as `;;;`. They are empty rows of a file that uses another separator.
  const filled = rows.filter((row) => row.length > 1 || !/^[,;\t|]+$/.test(row[0]?.text ?? ''))
  const width = filled[0]?.length ?? 0
  const isTable = scanner.issues.length === 0 && filled.every((row) => row.length === width)
  return { separator, rows: filled, width, isTable }
}

/** Reports a title line above the header. It is not skipped, because it could be a header that lacks names. */
function titleIssues(text: string, best: Sample, samples: readonly Sample[]): Issue[] {
  const [first, second, third] = best.rows.map((row) => row[0])
  if (!first || !second) return []
  const hasGap = (from: Cell, to: Cell): boolean => /\n[,;\t ]*\r?\n$/.test(text.slice(from.offset, to.offset))
  const isSeparated = third !== undefined && hasGap(first, second) && !hasGap(second, third)
  const table = samples.map(tableBelowTitle).find((rows) => rows !== undefined)
  if (!table) {
    const message = 'this row names the columns, but stands apart like a title: delete the title or the empty row'
    return isSeparated ? [doubt('slip', { rule: 'csv/title', offset: first.offset, message })] : []
  }
  const [header = []] = table
  const names = header.map((cell) => cell.text).join(', ')
  const message = `a title above the header (${names})? The first row must name every column: delete the rows above it`
  if (!best.isTable || best.width > 1) return [{ rule: 'csv/title', offset: first.offset, message }]
  // The file is also a valid one-column list whose cells contain semicolons.
  return [
    doubt('slip', {
      rule: 'csv/title',
      offset: first.offset,
      message: `${message}. For one column, write a first line sep=,`,
    }),
  ]
}

/** Returns the rows from the real header on, if a later row looks like the header; otherwise undefined. */
function tableBelowTitle({ rows }: Sample): Sample['rows'] | undefined {
  const counts = rows.map((row) => row.filter((cell) => !isEmpty(cell)).length)
  // The candidate header is the first row with the most filled cells. A title row above it has at most two.
  const at = counts.indexOf(Math.max(...counts))
  const table = rows.slice(at)
  const [header = []] = table
  const hasNames = header.every((cell) => isEmpty(cell) || /^\s*[\p{L}_#]/u.test(cell.text))
  const isAbove = at > 0 && counts.slice(0, at).every((count) => count <= 2)
  return isAbove && hasNames && table.length > 1 && table.every((row) => row.length === header.length)
    ? table
    : undefined
}
