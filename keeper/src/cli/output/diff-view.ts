/** Prints diffs: values whole, texts by lines, lists by items. */

import { shellWord, shownValue } from '../../base/safe-text.js'
import { type Difference, type DiffPart, Mark, rowsOf, unmistakable } from '../../model/difference.js'
import { counted } from './counted.js'
import { type Colour, type Output, paint } from './output.js'
import { cut, pathChange, type ShortChange } from './path-change.js'

/** A line of a view. A `row` begins with its mark. A view without room drops rows and `change` lines first. */
export interface ViewLine {
  readonly role: 'note' | 'change' | 'row'
  readonly indent: number
  readonly text: string
}

export const note = (indent: number, text: string): ViewLine => ({ role: 'note', indent, text })

export const indented = (lines: readonly ViewLine[], by: number): ViewLine[] =>
  lines.map((line) => ({ ...line, indent: line.indent + by }))

/** The lines as a terminal shows them. */
export const plainLines = (lines: readonly ViewLine[], by = 0): string[] =>
  lines.map(({ indent, text }) => ' '.repeat(indent + by) + text)

export const fileOf = (path: string): string => path.replace(/^[^(]*\//, '')

/** `paths` stand in for a diff that the client may not read, or whose values are no longer stored. */
export interface ShownDiff {
  readonly diff: Difference | null
  readonly paths: readonly ShortChange[]
  readonly pathsTotal?: number
}

/** The lines of a change. `rest` is the command that shows what the keeper left out. */
export function changeLines(output: Output, { diff, paths, pathsTotal = 0 }: ShownDiff, rest: string): ViewLine[] {
  const lines = diff?.parts.length ? partsLines(output, diff.parts) : pathLines(paths, pathsTotal)
  return diff ? [...lines, ...leftOutLines(output, diff, rest)] : lines
}

/** The first of `total` changed paths, in place of a diff. */
export const pathLines = (paths: readonly ShortChange[], total: number): ViewLine[] => [
  ...paths.map((path): ViewLine => ({ role: 'change', indent: 0, text: pathChange(path) })),
  ...(total > paths.length ? [note(0, `and ${total - paths.length} more`)] : []),
]

/** Says how much of a diff is missing; no line for a whole one. */
export function leftOutLines(output: Output, { omitted, skipped }: Difference, rest: string): ViewLine[] {
  if (omitted === 0 && !skipped) return []
  const counts = `${skipped ? 'at least ' : ''}${counted(omitted, 'more changed line')}`
  const what = omitted > 0 ? `${counts} not shown` : 'the rest of this diff is not shown'
  return [note(0, paint(output, 'yellow', `${what}: ${rest}`))]
}

/** The lines of parts. Those of a value with overlays stand below the names of these overlays. */
export function partsLines(output: Output, parts: readonly DiffPart[]): ViewLine[] {
  return parts.flatMap((part, at) => {
    const lines = [{ role: 'change', indent: 0, text: partTitle(part) } as const, ...hunkLines(output, part)]
    if (part.overlays.length === 0) return lines
    const isFirst = part.overlays.join() !== parts[at - 1]?.overlays.join()
    const head: ViewLine = { role: 'change', indent: 0, text: paint(output, 'dim', `${overlaysOf(part)}:`) }
    return [...(isFirst ? [head] : []), ...indented(lines, 2)]
  })
}

const overlaysOf = ({ overlays }: DiffPart): string => overlays.map(fileOf).join(' + ')

const colours: Readonly<Record<string, Colour>> = { [Mark.removed]: 'red', [Mark.added]: 'green' }

function hunkLines(output: Output, part: DiffPart): ViewLine[] {
  const hunks = rowsOf(part)
  const width = String(hunks.at(-1)?.reduce((max, { number }) => Math.max(max, number), 0) ?? 0).length
  const row = (mark: string, number: string, text: string): ViewLine => ({
    role: 'row',
    indent: 0,
    text: paint(output, colours[mark] ?? 'dim', `${mark} ${number.padStart(width)} │${text && ` ${text}`}`),
  })
  return hunks.flatMap((rows, at) => [
    ...(at > 0 ? [row(Mark.same, '…', '')] : []),
    ...rows.flatMap(({ mark, number, text, lacksBreak }) => [
      row(mark, String(number), text),
      ...(lacksBreak ? [row('\\', '', 'no line break at the end')] : []),
    ]),
  ])
}

/** `/maxConnections 1000 → 2000`, `/hosts 1 item added`, `comments, order or spelling of push/room.yaml`. */
function partTitle(part: DiffPart, shorten = (json: string): string => json): string {
  const { kind, before, after } = part
  const pointer = part.pointer || '/'
  const value = (json: string): string => shorten(shownValue(part.pointer, json))
  const file = before && after && before !== after ? `${before} → ${after}` : after || before
  const fate = !before ? ' added' : !after ? ' removed' : ''
  const titles: Readonly<Record<string, () => string>> = {
    value: () => `${pointer} ${value(before) || '(none)'} → ${value(after) || '(gone)'}`,
    text: () => `${part.pointer} ${editCounts(part, 'line')}`.trimStart(),
    list: () => `${pointer} ${editCounts(part, 'item')}`,
    repeat: () => `${pointer} changes as above`,
    comments: () => `comments, order or spelling of ${file}`,
    file: () => `file ${file}`,
    schema: () => `schema${file && ` ${file}`}${file && fate}`,
    overlay: () => `overlay ${file}${fate}`,
    audience: () => `audience ${before} → ${after}`,
  }
  // A newer keeper may know further kinds.
  return unmistakable(titles[kind]?.() ?? `${kind} ${part.pointer || file}`)
}

function editCounts({ removed, added }: DiffPart, unit: string): string {
  if (removed === 0) return `${counted(added, unit)} added`
  return `${counted(removed, unit)} removed${added > 0 ? `, ${added} added` : ''}`
}

/** A part in a few words, with long values cut. */
export const partSummary = (part: DiffPart): string =>
  `${part.overlays.length > 0 ? `${overlaysOf(part)}: ` : ''}${partTitle(part, cut)}`

/** True if `partSummary` of the first part says everything. */
export const fitsSummary = ({ parts, omitted, skipped }: Difference): boolean =>
  omitted === 0 &&
  !skipped &&
  parts.length <= 1 &&
  parts.every((part) => part.hunks.length === 0 && partTitle(part) === partTitle(part, cut))

/** The command that shows a whole published change of a config. `from` is 0 if the config is new. */
export const wholeDiffCommand = (name: string, from: string, to: string): string =>
  from === '0' ? `keeper get ${shellWord(name)} --revision ${to}` : `keeper diff ${shellWord(name)} ${from} ${to}`

/** The command that shows the whole difference between a live config and a directory. */
export const liveDiffCommand = (name: string, dir: string): string =>
  `keeper diff ${shellWord(name)} --live ${shellWord(dir)}`

/** Stands in for that command where it is the one that was run. */
export const NO_LARGER_DIFF = 'it is above the limit of a diff, or not stored any more; `keeper get` prints each side'
