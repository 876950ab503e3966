import { limits } from '../../base/limits.js'
import { type Hunk, Mark } from '../../model/difference.js'
import { type Block, changedBlocks, type Effort, fullEffort } from './matching.js'

export interface LineSource {
  readonly removed: (before: number) => string
  readonly added: (after: number) => string
  readonly kept: (after: number) => string
}

/** Groups blocks whose context touches. `afterLength` is the number of new lines. */
export function hunksOf(blocks: readonly Block[], afterLength: number, context: number, source: LineSource): Hunk[] {
  const hunks: Hunk[] = []
  let lines: string[] = []
  // The new position up to which lines are shown.
  let shown = 0
  for (const [at, { before, beforeEnd, after, afterEnd }] of blocks.entries()) {
    const start = Math.max(shown, after - context)
    if (at === 0 || start > shown) {
      lines = []
      hunks.push({ beforeStart: before - (after - start), afterStart: start, lines })
    }
    for (let line = start; line < after; line++) lines.push(source.kept(line))
    for (let line = before; line < beforeEnd; line++) lines.push(source.removed(line))
    for (let line = after; line < afterEnd; line++) lines.push(source.added(line))
    shown = Math.min(afterEnd + context, blocks[at + 1]?.after ?? afterLength)
    for (let line = afterEnd; line < shown; line++) lines.push(source.kept(line))
  }
  return hunks
}

/** The lines of a text, each with its line break. Carriage returns end lines only in a text without line feeds. */
export function linesOf(text: string): string[] {
  const lineBreak = text.includes('\n') ? '\n' : '\r'
  const lines: string[] = []
  for (let start = 0; start < text.length;) {
    const end = text.indexOf(lineBreak, start) + 1 || text.length
    lines.push(text.slice(start, end))
    start = end
  }
  return lines
}

export function textHunks(before: string, after: string, effort: Effort): Hunk[] {
  const old = linesOf(before)
  const fresh = linesOf(after)
  return hunksOf(changedBlocks(old, fresh, effort), fresh.length, limits.diffContextLines, {
    removed: (at) => Mark.removed + old[at],
    added: (at) => Mark.added + fresh[at],
    kept: (at) => Mark.same + fresh[at],
  })
}

/** The first marked lines of the difference between two texts, for a message. */
export function changedLines(before: string, after: string): string[] {
  const all = textHunks(before, after, fullEffort()).flatMap(({ lines }) => lines)
  const shown = all.slice(0, limits.linesToCommitMax).map((line) => line.trimEnd().slice(0, limits.eventTextChars))
  return all.length > shown.length ? [...shown, '… and more: `keeper pull` writes the whole file'] : shown
}
