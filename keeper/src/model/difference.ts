/** A change as a reviewer reads it, and its rows. The command line and the page show the same rows. */

import type { Difference__Output, DiffHunk__Output, DiffPart__Output } from '@keeper/proto'
import { visible } from '../base/safe-text.js'

/**
 * Inside a value: a `value` that is replaced, a `text` by lines, a `list` by items, or a `repeat` of a text or list
 * that was shown for fewer overlays. Beside the values: `comments` or layout of a file, a `file` that is renamed, the
 * `schema`, an `overlay` that is added or removed, or the `audience`.
 */
export type DiffKind = 'value' | 'text' | 'list' | 'repeat' | 'comments' | 'file' | 'schema' | 'overlay' | 'audience'

/** The first character of a hunk's line. `changed` is an item of a list whose changes follow as parts. */
export const Mark = { same: ' ', removed: '-', added: '+', changed: '~' } as const

export type Hunk = DiffHunk__Output
/** Its `kind` is a `DiffKind`, or a kind of a later release. */
export type DiffPart = DiffPart__Output
export type Difference = Difference__Output

/** A part with the given fields. The others are empty. */
export const diffPart = (kind: DiffKind, fields: Partial<DiffPart>): DiffPart => ({
  kind,
  pointer: '',
  overlays: [],
  before: '',
  after: '',
  hunks: [],
  ...fields,
  ...editsOf(fields.hunks ?? []),
})

export function editsOf(hunks: readonly Hunk[]): Pick<DiffPart, 'removed' | 'added'> {
  const count = (mark: string): number =>
    hunks.reduce((sum, { lines }) => sum + lines.filter((line) => line.startsWith(mark)).length, 0)
  return { removed: count(Mark.removed), added: count(Mark.added) }
}

/** One diff from several, in order. */
export const joined = (diffs: readonly Difference[]): Difference => ({
  parts: diffs.flatMap(({ parts }) => parts),
  omitted: diffs.reduce((sum, { omitted }) => sum + omitted, 0),
  skipped: diffs.some(({ skipped }) => skipped),
})

export const isEdit = (line: string): boolean => line.startsWith(Mark.removed) || line.startsWith(Mark.added)

/** One line or item, safe to display. */
export interface DiffRow {
  readonly mark: string
  /** A line's number from 1, or an item's index from 0: the old one for a removed row, else the new one. */
  readonly number: number
  readonly text: string
  /** The change adds or removes the text's final line break, and this row lacks it. */
  readonly lacksBreak: boolean
}

export function rowsOf({ kind, hunks }: DiffPart): DiffRow[][] {
  const isList = kind === 'list'
  const first = isList ? 0 : 1
  const isOpen = (line: string): boolean => !isList && isEdit(line) && !/[\r\n]$/.test(line)
  return hunks.map(({ beforeStart, afterStart, lines }) => {
    let before = beforeStart + first
    let after = afterStart + first
    const hasOneOpenEnd = lines.filter(isOpen).length === 1
    return lines.map((line) => {
      const mark = line.charAt(0)
      const number = mark === Mark.removed ? before : after
      if (mark !== Mark.added) before++
      if (mark !== Mark.removed) after++
      return { mark, number, text: shownLine(line.slice(1)), lacksBreak: hasOneOpenEnd && isOpen(line) }
    })
  })
}

/** Characters that look like a space or like nothing, beside those that `visible` knows. */
const blanks = /(?! )[\p{Zs}\p{Default_Ignorable_Code_Point}]/gu

/** Shows each character that a reader could not see, or that a terminal acts on, by its code. */
export const unmistakable = (text: string): string =>
  visible(text).replace(blanks, (char) => `\\u{${char.codePointAt(0)?.toString(16)}}`)

/** A line without its line feed. A tab is `⇥`, a carriage return `␍`, and a space at the end `·`. */
function shownLine(line: string): string {
  const text = line.endsWith('\n') ? line.slice(0, -1) : line
  const body = text.endsWith('\r') ? text.slice(0, -1) : text
  let end = body.length
  while (body[end - 1] === ' ') end--
  const marked = body.slice(0, end) + '·'.repeat(body.length - end) + text.slice(body.length)
  return unmistakable(marked.replaceAll('\t', '⇥   ').replaceAll('\r', '␍'))
}
