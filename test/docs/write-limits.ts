/** Writes docs/reference/limits.md from keeper/src/base/limits.ts: the limits that have a comment behind them. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { limits } from '../../keeper/src/base/limits.js'

const root = join(import.meta.dirname, '../..')
export const limitsPath = join(root, 'docs/reference/limits.md')

const head = `# Limits

Everything that clients can make a keeper hold, do or wait for has a limit. A request beyond it fails with \`E_TOO_LARGE\`, \`E_TOO_MANY\`
or a code that says more: see [errors](errors.md). The names are those of \`keeper/src/base/limits.ts\`, which also has the internal limits.
Written by \`npm run docs\`.
`

const units: readonly (readonly [number, string])[] = [
  [86_400_000, 'days'],
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1_000, 's'],
  [1, 'ms'],
]

/** `16 MiB`, `90 days`, `50,000`: by how the name ends. */
export function valueText(name: string, value: number): string {
  const count = (number: number): string => number.toLocaleString('en')
  if (/Share/.test(name)) return `${value * 100} %`
  if (/Chars/.test(name)) return `${count(value)} characters`
  if (/Seconds/.test(name)) return `${count(value)} s`
  if (/Megabytes/.test(name)) return `${count(value)} MiB`
  if (/Ms(?:M|$)/.test(name)) {
    const [size, unit] = units.find(([size]) => value % size === 0) ?? [1, 'ms']
    return `${count(value / size)} ${value === size && unit === 'days' ? 'day' : unit}`
  }
  if (!/Bytes/.test(name)) return count(value)
  const power = [3, 2, 1].find((power) => value >= 1024 ** power) ?? 0
  return `${count(value / 1024 ** power)} ${['bytes', 'KiB', 'MiB', 'GiB'][power]}`
}

export function limitsPage(): string {
  const sections: { title: string; rows: string[] }[] = []
  const folder = join(root, 'keeper/src/base/limits')
  const source = readdirSync(folder)
    .sort()
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .join('')
  for (const line of source.split('\n')) {
    const [, title] = /^ {2}\/\/ (.+)$/.exec(line) ?? []
    if (title !== undefined) sections.push({ title, rows: [] })
    const [, name = '', about] = /^ {2}(\w+): .*, \/\/ (.+)$/.exec(line) ?? []
    if (about === undefined) continue
    const value = valueText(name, limits[name as keyof typeof limits])
    sections.at(-1)?.rows.push(`| ${about} | ${value} | \`${name}\` |`)
  }
  const tables = sections
    .filter(({ rows }) => rows.length > 0)
    .map(
      ({ title, rows }) =>
        `\n## ${title[0]?.toUpperCase()}${title.slice(1)}\n\n| | limit | name |\n|---|---|---|\n${rows.join('\n')}\n`,
    )
  return head + tables.join('')
}

if (process.argv[1] === import.meta.filename) writeFileSync(limitsPath, limitsPage())
