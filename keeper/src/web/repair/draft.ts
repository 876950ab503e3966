/** The text in the editor, and the live file that it was made from. */

import { type StructuredPatch, structuredPatch } from 'diff'
import { consoleLimits } from '../../base/limits/console.js'
import type { LiveFile } from '../../features/console/types.js'

export interface Draft {
  readonly base: LiveFile
  /** The text in the form of a text area: with line feeds, and without a byte order mark. */
  readonly text: string
}

export const editorText = ({ text }: LiveFile): string => text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')

export const draftOf = (base: LiveFile): Draft => ({ base, text: editorText(base) })

export const isEdited = ({ base, text }: Draft): boolean => text !== editorText(base)

/** Restores the live file's byte order mark and line ends, so that `keeper pull` changes only the edited lines. */
export const fileText = ({ base, text }: Draft): string =>
  (base.text.startsWith('\ufeff') ? '\ufeff' : '') + text.replaceAll('\n', /\r\n?|\n/.exec(base.text)?.[0] ?? '\n')

/** Computes a line diff. Returns undefined if too many lines differ. */
export const patchOf = (before: string, after: string, context: number): StructuredPatch | undefined =>
  structuredPatch('', '', before, after, '', '', { context, maxEditLength: consoleLimits.consoleDiffLinesMax })

/** The text with both the draft's changes and those of a newer file. Undefined if they touch the same lines. */
export function merged({ base, text }: Draft, live: LiveFile): string | undefined {
  const original = editorText(base)
  const [mine, theirs] = [text, editorText(live)].map((after) => patchOf(original, after, 0))
  if (!mine || !theirs) return undefined
  const hunks = [...mine.hunks, ...theirs.hunks].sort((a, b) => a.oldStart - b.oldStart)
  // A pure insertion has no old lines. It counts as one, so that two insertions at the same place conflict.
  const overlaps = hunks.some(
    ({ oldStart, oldLines }, at) =>
      (hunks[at + 1]?.oldStart ?? Number.POSITIVE_INFINITY) < oldStart + Math.max(1, oldLines),
  )
  if (overlaps) return undefined
  // The library's applyPatch would bring its parser into the page, which has a size limit.
  const lines = original.split(/(?<=\n)/)
  for (const hunk of hunks.toReversed()) lines.splice(hunk.oldStart - 1, hunk.oldLines, addedText(hunk.lines))
  return lines.join('')
}

/** The text that a hunk adds. A line that begins with a backslash says that the line before it has no line end. */
const addedText = (lines: readonly string[]): string =>
  lines.map((line, at) => (line[0] === '+' ? line.slice(1) + (lines[at + 1]?.[0] === '\\' ? '' : '\n') : '')).join('')

const excerptChars = 40

/** Shortens two values to excerpts around their first difference. */
export function excerpts(before: string, after: string): string[] {
  let same = 0
  while (same < before.length && before[same] === after[same]) same++
  const isLong = Math.max(before.length, after.length) > excerptChars
  const from = isLong ? Math.max(0, same - excerptChars / 2) : 0
  return [before, after].map(
    (text) =>
      `${from > 0 ? '…' : ''}${text.slice(from, from + excerptChars)}${text.length > from + excerptChars ? '…' : ''}` ||
      '–',
  )
}
