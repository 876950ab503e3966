/** Finds a change that was already taken back, so that a repeated `undo` notices it. */

import { limits } from '../../../base/limits.js'
import { isBy } from '../../../model/records/access.js'
import { type ChangeSetRecord, KEEPER_AUTHOR } from '../../../model/records/config.js'
import type { TimelineEntry } from '../../../model/records.js'
import { isFromFiles } from '../../../model/sources.js'
import { isWaveId } from '../../../model/waves.js'
import { valuesOf } from '../records/digest.js'
import type { PublishView } from '../types.js'
import { type ChangeHistory, isUndo, type KnownChangeSet, knownChangeSets } from './find-change-set.js'

interface Undoer {
  readonly author: string
  readonly nowMs: number
  /** The timeline since the last change set. */
  readonly since: readonly TimelineEntry[]
}

/** Only the take-back of waves is an undo with the id of a wave. */
const isTakeBack = (record: ChangeSetRecord): boolean =>
  isUndo(record) && (record.author === KEEPER_AUTHOR || isWaveId(record.id))

/**
 * The change that went back automatically, if `last` is that take-back or one of the changes that it undid. An undo
 * without a revision then means that change, and must not hit an older one.
 */
export function takenBackAt(view: ChangeHistory, last: ChangeSetRecord): KnownChangeSet | undefined {
  const known = knownChangeSets(view)
  const takeBacks = new Set(known.flatMap(({ record, isUndone }) => (isTakeBack(record) && !isUndone ? record.id : [])))
  return known.find(
    ({ record: { id }, undoneBy, isUndone }) =>
      takeBacks.has(undoneBy) && (undoneBy === last.id || (id === last.id && isUndone)),
  )
}

/**
 * The change that a person or the files took back with `last`, if a new undo probably means the same change. An author's
 * second undo goes further back, unless the change was applied again between the two.
 */
export function wentBackBy(
  view: PublishView,
  last: ChangeSetRecord,
  { author, nowMs, since }: Undoer,
): KnownChangeSet | undefined {
  const isRace = last.author !== author && nowMs - last.wallMs < limits.undoRaceMs
  // A pipeline's apply names the author of the commit, and its undo the runner.
  const isRerun = since.some((entry) => entry.code === 'E_HELD' && isBy(entry.author ?? '', author))
  if (!isFromFiles(last) && !isRace && !isRerun) return undefined
  return knownChangeSets(view).find(({ record }) => record.id === last.undoes)
}

/** The revisions of a config after which a later one brought back earlier values, by an undo or by its files. */
export function revertedRevisions(view: PublishView, name: string): Set<number> {
  const revisions = view.historyRevisions(name)
  const values = revisions.map((revision) => valuesOf(view.historyAt(name, revision)?.config))
  return new Set(
    values.flatMap((value, at) => {
      const before = values.slice(0, at).lastIndexOf(value)
      return before < 0 ? [] : revisions.slice(before + 1, at)
    }),
  )
}
