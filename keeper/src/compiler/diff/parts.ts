/** Describes the change of a value for a reviewer: texts by lines, lists by items, and other values whole. */

import { plainJson } from '@keeper/proto/wire'
import { limits } from '../../base/limits.js'
import { type DiffPart, diffPart, Mark } from '../../model/difference.js'
import { canonicalText } from '../text/canonical.js'
import { below, child, isArray, isObject, type Json, type JsonObject } from '../text/json.js'
import { hunksOf, textHunks } from './hunks.js'
import { type Block, changedBlocks, type Effort, fullEffort, unlikeBlocks } from './matching.js'

interface Walk {
  readonly emit: (part: DiffPart) => void
  readonly effort: Effort
}

/** Calls `emit` for each change, in the order of keys. A side is undefined if there is no value. */
export function emitParts(before: Json | undefined, after: Json | undefined, emit: (part: DiffPart) => void): void {
  compare(before, after, '', { emit, effort: fullEffort() })
}

/** True for a string with a line break. One with half a surrogate pair is left to JSON, because UTF-8 would lose it. */
const isText = (value: Json | undefined): boolean =>
  typeof value === 'string' && /[\r\n]/.test(value) && !/\p{Cs}/u.test(value)

const hasText = (value: Json): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(hasText) : isText(value)

/** True if a value that is added or removed reads well as JSON in one line. */
const isInline = (value: Json | undefined, pointer: string): boolean => {
  if (typeof value !== 'object' || value === null) return !isText(value)
  if (Object.keys(value).length === 0) return true
  return pointer !== '' && !hasText(value) && plainJson(value).length <= limits.diffInlineChars
}

const jsonOf = (value: Json | undefined): string => (value === undefined ? '' : plainJson(value))

function compare(before: Json | undefined, after: Json | undefined, pointer: string, walk: Walk): void {
  if (before === after) return
  if (isObject(before) && isObject(after)) compareObjects(before, after, pointer, walk)
  else if (isArray(before) && isArray(after)) compareLists(before, after, pointer, walk)
  else if (isInline(before, pointer) && isInline(after, pointer))
    walk.emit(diffPart('value', { pointer, before: jsonOf(before), after: jsonOf(after) }))
  else if (typeof before === 'string' && typeof after === 'string' && !/\p{Cs}/u.test(before + after))
    compareTexts(before, after, pointer, walk)
  else if (before !== undefined && after !== undefined) {
    compare(before, undefined, pointer, walk)
    compare(undefined, after, pointer, walk)
  } else compareWithNothing(before, after, pointer, walk)
}

/** Shows an object, a list or a text that only one side has. */
function compareWithNothing(before: Json | undefined, after: Json | undefined, pointer: string, walk: Walk): void {
  const value = before ?? after
  if (isObject(value)) compareObjects((before ?? {}) as JsonObject, (after ?? {}) as JsonObject, pointer, walk)
  else if (isArray(value)) compareLists((before ?? []) as Json[], (after ?? []) as Json[], pointer, walk)
  else compareTexts((before ?? '') as string, (after ?? '') as string, pointer, walk)
}

function compareTexts(before: string, after: string, pointer: string, { emit, effort }: Walk): void {
  emit(diffPart('text', { pointer, hunks: textHunks(before, after, effort) }))
}

function compareObjects(before: JsonObject, after: JsonObject, pointer: string, walk: Walk): void {
  for (const key of [...new Set([...Object.keys(before), ...Object.keys(after)])].sort()) {
    const old = below(before, key)
    const fresh = below(after, key)
    if (old !== fresh) compare(old, fresh, child(pointer, key), walk)
  }
}

/**
 * Emits one part with the added and removed items. Then it compares each item that changed in place, under its new
 * index, and shows by lines the texts in added and removed items.
 */
function compareLists(before: readonly Json[], after: readonly Json[], pointer: string, walk: Walk): void {
  const old = before.map(canonicalText)
  const fresh = after.map(canonicalText)
  // New index → old index of the items that changed in place.
  const pairs = new Map<number, number>()
  const blocks = changedBlocks(old, fresh, walk.effort).flatMap((block) =>
    unpaired(before, after, block, pairs, walk.effort),
  )
  const withTexts: [before: Json | undefined, after: Json | undefined, index: number][] = []
  const hunks = hunksOf(blocks, after.length, limits.diffContextItems, {
    kept: (at) => (pairs.has(at) ? Mark.changed : Mark.same) + brief(after[at]),
    removed(at) {
      if (!hasText(before[at] as Json)) return Mark.removed + jsonOf(before[at])
      withTexts.push([before[at], undefined, at])
      return Mark.removed + brief(before[at])
    },
    added(at) {
      if (!hasText(after[at] as Json)) return Mark.added + jsonOf(after[at])
      withTexts.push([undefined, after[at], at])
      return Mark.added + brief(after[at])
    },
  })
  if (hunks.length > 0) walk.emit(diffPart('list', { pointer, hunks }))
  for (const [at, from] of pairs) compare(before[from], after[at], child(pointer, at), walk)
  for (const [removed, added, at] of withTexts) compare(removed, added, child(pointer, at), walk)
}

function brief(item: Json | undefined): string {
  const json = jsonOf(item)
  const max = limits.diffContextItemChars
  return json.length <= max ? json : `${json.slice(0, max).replace(/[\ud800-\udbff]$/, '')}…`
}

/**
 * Pairs the old and new items of a block that are the same item, changed: those that are alike, and those that replace
 * each other one for one. Adds them to `pairs`, and returns the rest of the block.
 */
function unpaired(
  before: readonly Json[],
  after: readonly Json[],
  block: Block,
  pairs: Map<number, number>,
  effort: Effort,
): Block[] {
  const candidates = (block.beforeEnd - block.before) * (block.afterEnd - block.after)
  const isSearched = candidates > 1 && candidates <= limits.diffPairsMax && effort.steps > 0
  const unlike = isSearched ? unlikeBlocks(block, (one, other) => isAlike(before[one], after[other], effort)) : [block]
  const rest = unlike.filter((one) => one.beforeEnd - one.before !== one.afterEnd - one.after)
  let from = block.before
  let to = block.after
  const end = { before: block.beforeEnd, beforeEnd: block.beforeEnd, after: block.afterEnd, afterEnd: block.afterEnd }
  for (const next of [...rest, end]) {
    while (to < next.after) pairs.set(to++, from++)
    from = next.beforeEnd
    to = next.afterEnd
  }
  return rest
}

/** True for two objects in which at least half of the members are equal. */
function isAlike(before: Json | undefined, after: Json | undefined, effort: Effort): boolean {
  if (!isObject(before) || !isObject(after) || effort.steps <= 0) return false
  const equal = Object.entries(before).filter(([key, value]) => {
    const old = jsonOf(value)
    const fresh = jsonOf(below(after, key))
    effort.steps -= old.length + fresh.length
    return old === fresh
  })
  return 2 * equal.length >= Math.max(Object.keys(before).length, Object.keys(after).length)
}
