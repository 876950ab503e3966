/** Turns measured figures into the text of docs/performance.md and of the README's table. */

import { median } from '../report.js'
import type { Row, Subject, Table } from './rows.js'

/** What one sitting measured. */
export interface Sitting {
  readonly machine: string
  /** The name and version of each system. */
  readonly titles: Readonly<Record<Subject, string>>
  /** The arguments of a bench → the numbers of each of its runs, by their paths. */
  readonly runs: Record<string, readonly Readonly<Record<string, number>>[]>
  /** The seconds that each bench took, by its arguments. */
  readonly seconds: Record<string, number>
}

/** The median over the runs. Throws unless each run has exactly one such number. */
export function figureOf({ run, path, paths, times = 1 }: Row, subject: Subject, { runs }: Sitting): number {
  const pattern = new RegExp(`(?:^| )${(paths?.[subject] ?? path).replace('$', subject)}$`, 'i')
  const values = (runs[run] ?? [{}]).map((numbers) => {
    const [found, ...more] = Object.entries(numbers).filter(([key]) => pattern.test(key))
    if (!found || more.length > 0) throw new Error(`${run}: expected one figure that matches ${pattern}`)
    return found[1]
  })
  return median(values) * times
}

function cellsOf(row: Row, columns: readonly Subject[], measured: readonly Subject[], sitting: Sitting): string[] {
  return columns.map((subject) => {
    if (!(row.only ?? measured).includes(subject)) return ''
    const figure = figureOf(row, subject, sitting)
    return `${figure.toLocaleString('en', { maximumSignificantDigits: row.digits ?? (figure < 10 ? 2 : 3) })} ${row.unit}`.trim()
  })
}

const markdown = (head: readonly string[], rows: readonly string[][]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')

const commandOf = ({ run, rounds }: Row, { runs }: Sitting): string =>
  `\`${run}\`${rounds === 'slow' && runs[run]?.length === 1 ? ', one round' : ''}`

export function section({ title, intro, subjects, rows }: Table, sitting: Sitting): string {
  const head = ['', ...subjects.map((subject) => sitting.titles[subject]), '`npm run bench --`']
  const lines = rows.map((row, at) => [
    row.label,
    ...cellsOf(row, subjects, subjects, sitting),
    row.run === rows[at - 1]?.run ? '' : commandOf(row, sitting),
  ])
  return `## ${title}\n\n${intro}\n\n${markdown(head, lines)}\n`
}

export const performancePage = (tables: readonly Table[], sitting: Sitting): string => `# Performance

\`npm run bench -- all\` prints this page. Each figure is the median of at least three rounds, unless its command says otherwise. All come from one sitting on this machine, which was otherwise idle for each figure of time or CPU:
${sitting.machine}.
Servers and clients share these cores, and fsync is on. So compare the columns, and expect other numbers on separate hosts.
The floor is a bare \`node:http2\` server that exchanges the same frames, and stores nothing. A row without a command has that of the row above.

${tables.map((table) => section(table, sitting)).join('\n')}`

export function headlines(tables: readonly Table[], sitting: Sitting): string {
  const columns = ['keeper', 'etcd', 'zookeeper'] as const
  const lines = tables.flatMap(({ rows, subjects }) =>
    rows.flatMap((row) => (row.headline ? [[row.headline, ...cellsOf(row, columns, subjects, sitting)]] : [])),
  )
  return markdown(['', ...columns.map((subject) => sitting.titles[subject])], lines)
}
