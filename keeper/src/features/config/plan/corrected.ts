/** Finds the held configs whose files have been corrected since their hold was set. */

import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { KEEPER_AUTHOR } from '../../../model/records/config.js'
import { isOpen } from '../../../model/verdict/stored.js'
import { valuesOf } from '../records/digest.js'
import type { PublishView } from '../types.js'
import { withDependents } from './dependents.js'
import type { Folder, JudgedEdit, PastRevision } from './folder.js'

/** `unaffected`: the interventions changed neither the config's files nor its values, but for example its audience. */
type Correction = 'corrected' | 'uncorrected' | 'unaffected'

/**
 * Returns those of the `held` configs that may be published:
 *
 * - A config that was undone or rolled back, if its files bring back nothing of the mistake.
 * - An edited config, if its files have the edit.
 * - All configs of a change that went back, once one of them is corrected. If the keepers or waves took it back, any
 *   other value counts as a correction, unless that is `isRelapse` or `isBlindRetry`.
 */
export function correctedOf(view: PublishView, folder: Folder, held: readonly string[]): string[] {
  /** Cached by the revision of a change set, because each of its configs needs the same answer. */
  const earlierCorrections = new Map<number, boolean>()
  const wasCorrectedAt = (revision: number): boolean =>
    getOrInsert(earlierCorrections, revision, () => hasReleasedCorrection(view, folder, revision))
  const judged = held.map((name) => {
    const past = sinceFiles(folder.pastOf(name))
    const { rollout, author, isTakeBack = false } = view.hold(name)?.record ?? {}
    const meaningOf = folder.meaningOf(name)
    const meant = meaningOf(folder.configs.get(name))
    const hasOtherValues = meant !== meaningOf(past[0]?.entry.config)
    const isTakenBack = isTakeBack || (rollout !== undefined && author === KEEPER_AUTHOR)
    const isNew = (hasOtherValues && !isBlindRetry(view, folder, name, past)) || wasCorrectedAt(past[0]?.revision ?? 0)
    const isRetried = isTakenBack && isNew && !isRelapse(view, name)
    if (isRetried) return { name, rollout, correction: 'corrected' }
    // A comment or another layout changes the line of a mistake, but not its value.
    const isSameMistake = !hasOtherValues && meant !== meaningOf(view.config(name)?.record)
    return { name, rollout, correction: isSameMistake ? 'uncorrected' : correctionOf(folder, name, past) }
  })
  const retried = new Set(
    judged.flatMap(({ rollout, correction }) => (correction === 'corrected' ? (rollout ?? []) : [])),
  )
  const reachOf = (wanted: Correction): Set<string> => {
    const names = judged
      .filter(({ rollout = '', correction }) => (retried.has(rollout) ? 'corrected' : correction) === wanted)
      .map(({ name }) => name)
    return withDependents(names, [...folder.configs.values()])
  }
  const going = reachOf('corrected')
  const staying = reachOf('uncorrected')
  return held.filter((name) => going.has(name) && !staying.has(name))
}

/** True if the files keep every reverted value while the processes are still unhealthy, so a retry would prove nothing. */
function isBlindRetry(view: PublishView, folder: Folder, name: string, past: readonly PastRevision[]): boolean {
  const [mistake, back] = [past[0]?.entry.config, past.at(-1)]
  const watched = back && view.watched(back.revision)
  if (!watched || !isOpen(watched.record)) return false
  return folder.judgeValues(name, back.entry.config, mistake, mistake).every(({ fate }) => fate === 'kept')
}

/** True if two take-backs came close together. Otherwise frequent edits would bring the mistake back again and again. */
function isRelapse(view: PublishView, name: string): boolean {
  const heldMs = view.hold(name)?.record.wallMs ?? 0
  // The newest revision is the take-back that holds it.
  for (const revision of view.historyRevisions(name).toReversed().slice(1)) {
    const entry = view.historyAt(name, revision)
    if (!entry || heldMs - entry.wallMs > limits.takeBackRelapseMs) return false
    if (entry.author === KEEPER_AUTHOR) return true
  }
  return false
}

/** True if the keepers took back a config of that change set, whose corrected files an earlier apply has released. */
const hasReleasedCorrection = (view: PublishView, folder: Folder, revision: number): boolean =>
  (view.changeSetAt(revision)?.record.names ?? []).some((name) => {
    if (view.hold(name)) return false
    const [published, next] = folder.pastOf(name).filter((one) => one.revision >= revision)
    return (
      next?.entry.author === KEEPER_AUTHOR && valuesOf(folder.configs.get(name)) !== valuesOf(published?.entry.config)
    )
  })

/** The newest revision that the files had, and the interventions after it. */
export function sinceFiles(past: readonly PastRevision[]): PastRevision[] {
  const newest = past.findLastIndex(({ wasInFiles }) => wasInFiles)
  return past.slice(Math.max(0, newest))
}

/** The lines of a held config's files that an intervention has taken out, as `FILE:LINE`. */
export const undoneLinesOf = (folder: Folder, name: string): string[] =>
  editsOf(folder, name, sinceFiles(folder.pastOf(name)), 'judge').flatMap((edit) => folder.linesAgainst(name, edit))

function editsOf(
  folder: Folder,
  name: string,
  past: readonly PastRevision[],
  how: 'judge' | 'judgeValues',
): JudgedEdit[] {
  const configs = past.map(({ entry }) => entry.config)
  return configs.slice(1).flatMap((after, at) => folder[how](name, configs[at], after, configs.at(-1)))
}

function correctionOf(folder: Folder, name: string, past: readonly PastRevision[]): Correction {
  const ofFiles = editsOf(folder, name, past, 'judge')
  // A config that went back only for a value that it refers to has no edit of its own files.
  const edits = ofFiles.length > 0 ? ofFiles : editsOf(folder, name, past, 'judgeValues')
  if (edits.length === 0) return 'unaffected'
  // Any other value corrects a mistake. But it must not replace an edit, because the files' author may not know of that.
  const isEdited = past.at(-1)?.entry.action === 'edit'
  const isCorrected = edits.every(({ fate }) => fate === 'kept' || (fate === 'overwritten' && !isEdited))
  return isCorrected ? 'corrected' : 'uncorrected'
}
