import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Diagnostic } from '../../../compiler/types.js'
import type { Stored } from '../../../model/read.js'
import type { ChangeSetRecord, ConfigRecord } from '../../../model/records/config.js'
import { differInOperatingKeys } from '../../../model/rollout/operating.js'
import { type ConfigDraft, stoppingRoles } from '../../../model/rollout/staging.js'
import { isWaveId } from '../../../model/waves.js'
import { contentOf } from '../records/digest.js'
import type { UndoRequest } from '../requests.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { removedRecord } from './drafts.js'
import { type FoundChangeSet, findChangeSet } from './find-change-set.js'
import { planIntervention } from './intervention.js'
import { withOperatingKeys } from './operating-keys.js'
import { requireBlobs, restored } from './rollback.js'
import { planSecretUndo } from './secret-change.js'
import { type ChangedConfig, partOf, requireOwnSecret } from './undo-part.js'

/**
 * Plans the undo of a change set as one transaction. Changed and removed configs get their earlier content, added
 * configs are removed, and each of them gets a hold. Throws E_NOT_FOUND for an unknown change set or a history that is
 * too short, and E_MOVED if one of the configs has changed since.
 */
export function planUndo(
  view: PublishView,
  { changeSet, only, takeBackId }: Pick<UndoRequest, 'changeSet' | 'only' | 'takeBackId'>,
  options: PublishOptions,
): { readonly plan: ChangeSetPlan; readonly warnings: readonly Diagnostic[] } {
  const target = findChangeSet(view, changeSet)
  const { id, secret } = target.record
  if (takeBackId !== undefined && view.hasWaveEnded(id)) {
    const message = `${id} is done here, so waves do not take it back: \`keeper undo ${id}\` does`
    throw new KeeperError('E_MOVED', message, { names: [] })
  }
  if (secret) {
    if (target.isUndone) throw new KeeperError('E_MOVED', takenBackText(target), { names: [] })
    if (only !== undefined) requireOwnSecret(view, secret.name, target.modRevision, only)
    return { plan: planSecretUndo(view, target, secret, options), warnings: [] }
  }
  const all = undoableNames(view, target)
  const { names, warnings } =
    only === undefined ? { names: all, warnings: [] } : partOf(view, changedConfigs(view, target, target.open), only)
  const { drafts, blobs } = undoDrafts(view, target, names, options.changeSet)
  const holds = drafts.map(({ record }) => record.name)
  const taken = new Set(names)
  const intervention = { holds, undoes: id, ...(all.some((name) => !taken.has(name)) && { isPart: true as const }) }
  const isOpen = isOpenWave(view, target.record, options.wallMs)
  const isOnItsWay = isOpen || view.rollouts().some(({ record }) => record.id === id && !record.ended)
  const wanted = isOnItsWay ? stoppingRoles(view, drafts, target.modRevision) : drafts
  const isTakeBack = takeBackId !== undefined && isOpen
  const plan = planIntervention(view, wanted, intervention, { ...options, isTakeBack }, blobs)
  return { plan: { ...plan, blobs }, warnings }
}

/** True for a change in waves that may still be in progress. It must be recent, because no guard parks its take-back. */
export const isOpenWave = (view: PublishView, record: ChangeSetRecord, nowMs: number): boolean =>
  isUnfinishedWave(view, record) && nowMs - record.wallMs < limits.waveResumeMs

const isUnfinishedWave = (view: PublishView, { id }: ChangeSetRecord): boolean => isWaveId(id) && !view.hasWaveEnded(id)

/** The configs that the undo of a whole change set takes back. A running rollout leaves out those that apply at once. */
export function undoableNames(view: PublishView, { record: { id }, open }: FoundChangeSet): readonly string[] {
  return view.rollouts().find(({ record }) => record.id === id && !record.ended)?.record.names ?? open
}

/** Returns the configs and new blobs that the undo `undoId` would write. Throws the same errors as `planUndo`. */
export function undoDrafts(
  view: PublishView,
  target: FoundChangeSet,
  names: readonly string[],
  undoId: string,
): { drafts: ConfigDraft[]; blobs: ReadonlyMap<string, Uint8Array> } {
  const sorted = names.toSorted()
  requireUnmoved(view, target, sorted)
  const blobs = new Map<string, Uint8Array>()
  return { drafts: sorted.flatMap((name) => undoDraftOf(view, target, name, undoId, blobs)), blobs }
}

/** The configs of a change set, as far as the history reaches. */
function changedConfigs(
  view: PublishView,
  { modRevision }: Stored<ChangeSetRecord>,
  names: readonly string[],
): ChangedConfig[] {
  return names.flatMap((name) => {
    const after = view.historyAt(name, modRevision)?.config ?? view.config(name)?.record
    const earlier = view.historyRevisions(name).findLast((revision) => revision < modRevision)
    return after ? { after, before: view.historyAt(name, earlier ?? 0)?.config } : []
  })
}

const takenBackText = ({ modRevision }: FoundChangeSet): string => `r${modRevision} is taken back already`

function requireUnmoved(view: PublishView, target: FoundChangeSet, names: readonly string[]): void {
  const moved = names.filter((name) => !isUnchangedSince(view, target, name))
  if (moved.length === 0) return
  const described = moved.slice(0, 5).map((name) => `${name} (r${view.config(name)?.modRevision ?? 0})`)
  const advice = target.isUndone
    ? takenBackText(target)
    : 'take those changes back first, or roll single names back with `keeper rollback NAME --to N`'
  const message = `changed since r${target.modRevision}: ${described.join(', ')}; ${advice}`
  throw new KeeperError('E_MOVED', message, { names: moved.slice(0, 100) })
}

/**
 * True if the live config still has the content that the change set wrote. A later change that was undone does not count.
 * Nor does a change of a role file's operating keys, such as `count`, during that change set's rollout or its waves.
 */
function isUnchangedSince(view: PublishView, { record, modRevision }: FoundChangeSet, name: string): boolean {
  const live = view.config(name)?.record
  const left = view.historyAt(name, modRevision)?.config
  if (!live || !left) return false
  if (live.stagedBy?.revision === modRevision || contentOf(live) === contentOf(left)) return true
  return isUnfinishedWave(view, record) && differInOperatingKeys(left, live, view.blob)
}

function undoDraftOf(
  view: PublishView,
  target: Stored<ChangeSetRecord>,
  name: string,
  changeSet: string,
  blobs: Map<string, Uint8Array>,
): ConfigDraft[] {
  const live = view.config(name)
  if (!live) return []
  const old = recordBefore(view, target, name)
  // Only operating keys can have changed since, such as `count`. The undo keeps those edits.
  const rolledOut = view.historyAt(name, target.modRevision)?.config
  const isEdited = rolledOut !== undefined && contentOf(rolledOut) !== contentOf(live.record)
  const withEdits = (): ConfigRecord | undefined =>
    old && !old.removed && isEdited ? withOperatingKeys(view, { old, rolledOut, live: live.record }, blobs) : old
  return draftOf(view, { name, old, revision: target.modRevision }, changeSet, withEdits)
}

/** The draft that restores `old`, the record from before `revision`. There is none if that is live. */
export function draftOf(
  view: PublishView,
  { name, old, revision }: { readonly name: string; readonly old: ConfigRecord | undefined; readonly revision: number },
  changeSet: string,
  adapted: () => ConfigRecord | undefined = () => old,
): ConfigDraft[] {
  const live = view.config(name)
  if (!live) return []
  if (old && contentOf(old) !== contentOf(live.record)) requireBlobs(view, old, `before r${revision}`)
  const wanted = adapted()
  const record = wanted ? restored(view, wanted, live, changeSet) : removedRecord(view, live.record, changeSet)
  return contentOf(record) === contentOf(live.record) ? [] : [{ record, before: live }]
}

/**
 * Returns a config's record from before the change set, or undefined if the change set added the config. Throws
 * E_NOT_FOUND if the history does not reach back that far.
 */
export function recordBefore(
  view: PublishView,
  target: Stored<ChangeSetRecord>,
  name: string,
): ConfigRecord | undefined {
  const revisions = view.historyRevisions(name)
  const before = revisions.findLast((revision) => revision < target.modRevision)
  if (before !== undefined) return view.historyAt(name, before)?.config
  const isHistoryTruncated = view.createRevision(name) < target.modRevision
  if (isHistoryTruncated)
    throw new KeeperError('E_NOT_FOUND', `the history of ${name} before r${target.modRevision} is gone`)
  return undefined
}
