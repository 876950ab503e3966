/** Finds the lines or items that two sequences have in common, with a bound on the work. */

import type { ChangeObject } from 'diff'
import { diffArrays } from 'diff'
import { limits } from '../../base/limits.js'

/** The old positions `before` up to `beforeEnd` are replaced by the new ones `after` up to `afterEnd`. */
export interface Block {
  readonly before: number
  readonly beforeEnd: number
  readonly after: number
  readonly afterEnd: number
}

/** The search steps that are left. All texts and lists of one value share them. */
export interface Effort {
  steps: number
}

export const fullEffort = (): Effort => ({ steps: limits.diffSearchStepsMax })

/** Says that the old position `before` and the new position `after` match. Both ascend from call to call. */
type OnMatch = (before: number, after: number) => void

/**
 * The blocks in which two sequences differ, in order. They always turn `before` into `after`. They are the fewest
 * possible for a few edits, and grow once `effort` is spent.
 */
export function changedBlocks(before: readonly string[], after: readonly string[], effort: Effort): Block[] {
  const all = { before: 0, beforeEnd: before.length, after: 0, afterEnd: after.length }
  const middle = trimmed(before, after, all)
  return blocksBetween(middle, (onMatch) => {
    const old = middle.beforeEnd - middle.before
    const fresh = middle.afterEnd - middle.after
    if (old + fresh > limits.diffIndexedLinesMax) matchInWindows(before, after, middle, effort, onMatch)
    else if (old > 0 && fresh > 0) matchShared(before, after, middle, effort, onMatch)
  })
}

/** What remains of a block without the positions that `isAlike` pairs. It takes quadratic time. */
export function unlikeBlocks(block: Block, isAlike: (before: number, after: number) => boolean): Block[] {
  const positions = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at)
  const changes = diffArrays(positions(block.before, block.beforeEnd), positions(block.after, block.afterEnd), {
    comparator: isAlike,
  })
  return blocksBetween(block, (onMatch) => walk(changes, block, Number.POSITIVE_INFINITY, onMatch))
}

function blocksBetween(whole: Block, search: (onMatch: OnMatch) => void): Block[] {
  const blocks: Block[] = []
  let { before, after } = whole
  const onMatch: OnMatch = (beforeEnd, afterEnd) => {
    if (beforeEnd > before || afterEnd > after) blocks.push({ before, beforeEnd, after, afterEnd })
    before = beforeEnd + 1
    after = afterEnd + 1
  }
  search(onMatch)
  onMatch(whole.beforeEnd, whole.afterEnd)
  return blocks
}

/** The block without its common start and end. */
function trimmed<Token>(old: readonly Token[], fresh: readonly Token[], block: Block): Block {
  let { before, beforeEnd, after, afterEnd } = block
  while (before < beforeEnd && after < afterEnd && old[before] === fresh[after]) {
    before++
    after++
  }
  while (before < beforeEnd && after < afterEnd && old[beforeEnd - 1] === fresh[afterEnd - 1]) {
    beforeEnd--
    afterEnd--
  }
  return { before, beforeEnd, after, afterEnd }
}

/** Searches only among the lines that both sides have, so that a line with new content costs no step. */
function matchShared(
  before: readonly string[],
  after: readonly string[],
  block: Block,
  effort: Effort,
  onMatch: OnMatch,
): void {
  const ids = new Map<string, number>()
  const allOld = before.slice(block.before, block.beforeEnd).map((line) => {
    const id = ids.get(line) ?? ids.size
    if (id === ids.size) ids.set(line, id)
    return id
  })
  const fresh: number[] = []
  const freshAt: number[] = []
  const isShared = new Uint8Array(ids.size)
  for (let at = block.after; at < block.afterEnd; at++) {
    const id = ids.get(after[at] as string)
    if (id === undefined) continue
    isShared[id] = 1
    fresh.push(id)
    freshAt.push(at)
  }
  const oldAt = [...allOld.keys()].filter((at) => isShared[allOld[at] as number])
  const old = oldAt.map((at) => allOld[at] as number)
  match(old, fresh, ids.size, effort, (one, other) =>
    onMatch(block.before + (oldAt[one] as number), freshAt[other] as number),
  )
}

/** Tries a shortest diff. If that needs many edits, it splits both sides at their unique lines. */
function match(old: number[], fresh: number[], idCount: number, effort: Effort, onMatch: OnMatch): void {
  const all = { before: 0, beforeEnd: old.length, after: 0, afterEnd: fresh.length }
  const changes = shortest(old, fresh, limits.diffQuickEditsMax, effort)
  if (changes) {
    walk(changes, all, Number.POSITIVE_INFINITY, onMatch)
    return
  }
  let before = 0
  let after = 0
  for (const [beforeEnd, afterEnd] of anchors(old, fresh, idCount)) {
    matchInWindows(old, fresh, { before, beforeEnd, after, afterEnd }, effort, onMatch)
    onMatch(beforeEnd, afterEnd)
    before = beforeEnd + 1
    after = afterEnd + 1
  }
  matchInWindows(old, fresh, { ...all, before, after }, effort, onMatch)
}

type Change = Pick<ChangeObject<unknown>, 'added' | 'removed' | 'count'>

/** A shortest diff; undefined if it needs more than `editsMax` edits, or more steps than are left. */
function shortest<Line>(old: Line[], fresh: Line[], editsMax: number, effort: Effort): Change[] | undefined {
  if (effort.steps <= 0) return undefined
  const maxEditLength = Math.min(editsMax, Math.ceil(Math.sqrt(effort.steps)))
  const changes = diffArrays(old, fresh, { maxEditLength })
  const edits = changes?.reduce((sum, { added, removed, count }) => sum + (added || removed ? count : 0), 0)
  effort.steps -= (edits ?? maxEditLength) ** 2
  return changes
}

/** Reports the matches of a diff until one side has advanced by `length`. Returns the positions that it reached. */
function walk(
  changes: readonly Change[],
  start: Pick<Block, 'before' | 'after'>,
  length: number,
  onMatch: OnMatch,
): Pick<Block, 'before' | 'after'> {
  let { before, after } = start
  for (const { added, removed, count } of changes) {
    for (let step = 0; step < count; step++) {
      if (Math.max(before - start.before, after - start.after) >= length) return { before, after }
      if (!added && !removed) onMatch(before, after)
      if (!added) before++
      if (!removed) after++
    }
  }
  return { before, after }
}

/** Matches a block window by window. It trusts only the first half of each, because a window's end is arbitrary. */
function matchInWindows<Line>(
  old: readonly Line[],
  fresh: readonly Line[],
  block: Block,
  effort: Effort,
  onMatch: OnMatch,
): void {
  const size = limits.diffWindowLines
  const { beforeEnd, afterEnd } = block
  let { before, after } = block
  while (before < beforeEnd && after < afterEnd) {
    if (old[before] === fresh[after]) {
      onMatch(before++, after++)
      continue
    }
    const isLast = beforeEnd - before <= size && afterEnd - after <= size
    const oldWindow = old.slice(before, Math.min(beforeEnd, before + size))
    const changes = shortest(oldWindow, fresh.slice(after, Math.min(afterEnd, after + size)), 2 * size, effort)
    if (!changes) return
    effort.steps -= oldWindow.length
    ;({ before, after } = walk(changes, { before, after }, isLast ? Number.POSITIVE_INFINITY : size / 2, onMatch))
  }
}

/** The longest series of lines that each side has exactly once, and in the same order: their old and new positions. */
function anchors(old: readonly number[], fresh: readonly number[], idCount: number): [number, number][] {
  const counts = new Uint32Array(idCount)
  const freshAt = new Uint32Array(idCount)
  for (const id of old) counts[id] = (counts[id] as number) + 1
  for (const [at, id] of fresh.entries()) {
    counts[id] = (counts[id] as number) + 1
    freshAt[id] = at
  }
  const placeOf = (at: number): number => freshAt[old[at] as number] as number
  // Patience sorting: `ends[n]` is the old position that ends the best series of n + 1 lines.
  const ends: number[] = []
  const previous = new Map<number, number | undefined>()
  for (const [at, id] of old.entries()) {
    // Both sides have every line, so two occurrences are one on each side.
    if (counts[id] !== 2) continue
    let low = 0
    for (let high = ends.length; low < high;) {
      const middle = (low + high) >> 1
      if (placeOf(ends[middle] as number) < placeOf(at)) low = middle + 1
      else high = middle
    }
    previous.set(at, low > 0 ? ends[low - 1] : undefined)
    ends[low] = at
  }
  const series: [number, number][] = []
  for (let at = ends.at(-1); at !== undefined; at = previous.get(at)) series.push([at, placeOf(at)])
  return series.reverse()
}
