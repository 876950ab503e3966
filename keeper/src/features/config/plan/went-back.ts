/** Finds a change that has gone back, so that a repeated `undo` or `apply` does not overlook that. */

import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { isBy } from '../../../model/records/access.js'
import { type ChangeSetRecord, KEEPER_AUTHOR } from '../../../model/records/config.js'
import type { TimelineEntry } from '../../../model/records.js'
import { isFromFiles, sourceParts } from '../../../model/sources.js'
import { isWaveId } from '../../../model/waves.js'
import type { PublishResult, PublishView } from '../types.js'
import { type KnownChangeSet, knownChangeSets, namesOf } from './find-change-set.js'

interface Undoer {
  readonly author: string
  readonly nowMs: number
  /** The timeline since the last change set. */
  readonly since: readonly TimelineEntry[]
}

/**
 * The change that `last` took back, if an undo may still mean it, as one after a failed `--wait` does. An author's
 * second undo is meant to go further back, unless a rerun of the change came between the two.
 */
export function wentBackBy(
  view: PublishView,
  last: ChangeSetRecord,
  { author, nowMs, since }: Undoer,
): KnownChangeSet | undefined {
  // Only the take-back of waves is an undo with such an id.
  const isAutomatic = last.author === KEEPER_AUTHOR || isWaveId(last.id) || isFromFiles(last)
  const isRace = last.author !== author && nowMs - last.wallMs < limits.undoRaceMs
  // A pipeline's apply names the author of the commit, and its undo the runner.
  const isRerun = since.some((entry) => entry.code === 'E_HELD' && isBy(entry.author ?? '', author))
  if (!isAutomatic && !isRace && !isRerun) return undefined
  return knownChangeSets(view).find(({ record }) => record.id === last.undoes)
}

/** E_HELD for a publish that changed nothing, because an undo or a rollback holds the source's last change. */
export function rerunRefusal(
  view: PublishView,
  source: string,
  { deltas, files }: PublishResult,
): KeeperError | undefined {
  if (deltas.length > 0 || !files) return undefined
  const held = files.differing.filter((name) => view.hold(name) && view.hold(name)?.record.action !== 'edit')
  if (held.length === 0) return undefined
  const last = view
    .changeSets(limits.undoChangeSetsMax)
    .find(({ record }) => isFromFiles(record) && sourceParts(record.source).name === source)
  const published = new Set(last && namesOf(last.record))
  const names = held.filter((name) => published.has(name))
  if (names.length === 0) return undefined
  const advice = files.advice ? `; ${files.advice}` : ''
  return new KeeperError(
    'E_HELD',
    `the files are not live: their change of ${briefList(names)} was taken back${advice}`,
    { names: names.slice(0, 100) },
  )
}
