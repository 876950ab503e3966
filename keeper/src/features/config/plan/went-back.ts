/** Finds a change that has gone back, so that a repeated `undo` or `apply` does not overlook that. */

import { limits } from '../../../base/limits.js'
import { type ChangeSetRecord, KEEPER_AUTHOR } from '../../../model/records/config.js'
import { isFromFiles, sourceParts } from '../../../model/sources.js'
import { isWaveId } from '../../../model/waves.js'
import type { PublishView } from '../types.js'
import { type KnownChangeSet, knownChangeSets, namesOf } from './find-change-set.js'
import { isOpenWave } from './undo.js'

/**
 * The change that `last` took back on its way. Its `--wait` fails then, and an undo that follows would hit another
 * change. An author's own undo does not count, because a second one is meant to go further back.
 */
export function wentBackBy(view: PublishView, last: ChangeSetRecord, author: string): KnownChangeSet | undefined {
  if (last.undoes === undefined) return undefined
  const change = knownChangeSets(view).find(({ record }) => record.id === last.undoes)
  // Only the take-back of waves is an undo with such an id.
  if (last.author === KEEPER_AUTHOR || isWaveId(last.id) || isFromFiles(last)) return change
  if (!change || last.author === author) return undefined
  const rollout = view.rollouts().find(({ record }) => record.id === last.undoes)?.record
  const wasRollingOut = rollout?.ended?.as === 'reverted' || rollout?.undone !== undefined
  return wasRollingOut || isOpenWave(view, change.record, last.wallMs) ? change : undefined
}

/** Those of the `differing` configs that the source's last publish changed, and that an undo or a rollback holds. */
export function undoneOfLastPublish(view: PublishView, source: string, differing: readonly string[]): string[] {
  const undone = differing.filter((name) => view.hold(name) && view.hold(name)?.record.action !== 'edit')
  if (undone.length === 0) return []
  const last = view
    .changeSets(limits.undoChangeSetsMax)
    .find(({ record }) => isFromFiles(record) && sourceParts(record.source).name === source)
  const published = new Set(last && namesOf(last.record))
  return undone.filter((name) => published.has(name))
}
