/**
 * Finds the unfinished changes that a folder ends, and so need not wait for:
 *
 * - a rollout or a change in waves, if the files give the values from before it, or still earlier ones
 * - a parked change set of the same source, if the files lack it
 * - a rollout of the same source that came out of a restored snapshot
 */

import { attempt } from '../../../base/attempt.js'
import { limits } from '../../../base/limits.js'
import { commitIdOf, hasUncommittedEdits } from '../../../model/commits.js'
import type { PendingRecord, SourceRecord } from '../../../model/records/config.js'
import { isAtLastStep, type Rollout } from '../../../model/rollout/record.js'
import {
  type ConfigDraft,
  isBlocking,
  isRestored,
  rolloutConflicts,
  stoppingRoles,
} from '../../../model/rollout/staging.js'
import { writeEnd, writeOvertaken } from '../../../model/rollout/writes.js'
import type { Writes } from '../../../model/writes.js'
import { contentOf, digestOf, valuesOf } from '../records/digest.js'
import type { PublishOptions, PublishView } from '../types.js'
import { type FoundChangeSet, findChangeSet } from './find-change-set.js'
import { clusterFileGuards } from './guards.js'
import type { Proposal } from './proposal.js'
import { isOpenWave, undoableNames, undoDrafts } from './undo.js'

export interface WayBack {
  /** After `outdated` and `restored`, the files then go by steps of their own. */
  readonly why: 'reverted' | 'outdated' | 'restored'
  readonly id: string
  readonly rollout: Rollout | undefined
  /** They reach all processes at once, and no guard parks them. */
  readonly drafts: readonly ConfigDraft[]
  /** Their values that neither the store nor the folder has. */
  readonly blobs: ReadonlyMap<string, Uint8Array>
}

type Files = Pick<Proposal, 'drafts' | 'heldDrafts'>

export function waysBack(view: PublishView, files: Files, options: PublishOptions): WayBack[] {
  const { wasParked, onlyBack, source } = options
  const drafts = [...files.drafts, ...files.heldDrafts]
  if (wasParked || drafts.length === 0) return []
  const staged = files.drafts.filter(({ operating }) => !operating)
  const running = view.rollouts().filter(({ record }) => !record.ended)
  const blocking = running.filter((rollout) => isBlocking(rollout, drafts)).map(({ record }) => record.id)
  return [...new Set([...(onlyBack?.wave ? [onlyBack.wave] : []), ...blocking])].flatMap((id): WayBack[] => {
    const rollout = running.find(({ record }) => record.id === id)
    const target = ifUndoable(() => findChangeSet(view, id))
    if (!target || target.record.secret || !(rollout || isOpenWave(view, target.record, options.wallMs))) return []
    const back = ifUndoable(() => revertOf(view, target, files, options))
    const others = running.filter((one) => one !== rollout)
    if (back?.drafts[0] && rolloutConflicts(others, back.drafts).length === 0)
      return [{ ...back, id, rollout, drafts: stoppingRoles(view, back.drafts, target.modRevision) }]
    if (rollout?.record.source !== source || !isRestored(view, rollout) || !isBlocking(rollout, staged)) return []
    // What has reached all its processes stays. The rest goes by the steps of the new rollout.
    const partway = new Set(rollout.record.roles.flatMap((part) => (isAtLastStep(part) ? [] : part.names)))
    const undo = ifUndoable(() => undoDrafts(view, target, [...partway], options.changeSet))
    return undo && (!onlyBack || onlyBack.alsoRestored) ? [{ why: 'restored', id, rollout, ...undo }] : []
  })
}

/** Undefined if the history lacks the change or the values before it, or if its configs have changed since. */
const ifUndoable = <Result>(read: () => Result): Result | undefined => attempt(read, 'E_NOT_FOUND', 'E_MOVED')

/** The drafts that do what an undo of `target` would do. Undefined if they revert only a part, which no process has tried. */
function revertOf(
  view: PublishView,
  target: FoundChangeSet,
  { drafts, heldDrafts }: Files,
  { changeSet }: PublishOptions,
): Pick<WayBack, 'why' | 'drafts' | 'blobs'> | undefined {
  const byName = new Map([...drafts, ...heldDrafts].map((draft) => [draft.record.name, draft]))
  const { drafts: undo, blobs } = undoDrafts(view, target, undoableNames(view, target), changeSet)
  /** True if the files give the values of the undo, or of one of the last `revisions` revisions before the change. */
  const goesBack = ({ record, before: live }: ConfigDraft, revisions: number): boolean => {
    const { name } = record
    const values = valuesOf((byName.get(name) ?? live)?.record)
    const earlier = view.historyRevisions(name).filter((revision) => revision < target.modRevision)
    // An undo keeps a `count` that was changed meanwhile. The files may revert that too.
    const isEarlier = (revision: number): boolean => valuesOf(view.historyAt(name, revision)?.config) === values
    return valuesOf(record) === values || earlier.slice(-revisions).some(isEarlier)
  }
  // If only comments or schemas changed, any files give the earlier values. Then the text must be reverted too.
  const hasReturned = ({ record, before: live }: ConfigDraft): boolean => {
    const own = byName.get(record.name)?.record
    return (own && valuesOf(own) !== valuesOf(live?.record)) || contentOf(record) === contentOf(own)
  }
  const isExact = undo.every((one) => goesBack(one, 1))
  const isLeft = (one: ConfigDraft): boolean =>
    goesBack(one, 1) || (hasReturned(one) && goesBack(one, limits.staleRevisionsMax))
  if (!undo.every(isLeft) || !undo.some(hasReturned)) return undefined
  const held = new Set(heldDrafts)
  const reverting = undo.flatMap((undone): ConfigDraft[] => {
    const own = byName.get(undone.record.name)
    if (!own || clusterFileGuards([own]).length > 0) return []
    // A hold does not block the revert, but it keeps its edit, such as the `count` of a `keeper scale`.
    if (held.has(own)) return [{ ...undone, inPlaceOf: own.record }]
    return [isExact ? { record: own.record, before: own.before } : undone]
  })
  return { why: isExact ? 'reverted' : 'outdated', drafts: reverting, blobs }
}

/**
 * The change set that the source has parked, if the files revert some of it. A checkout must have its commit, because
 * otherwise a colleague may simply not know of it. Without git, the files must give the live values.
 */
export function revertedParking(
  view: PublishView,
  { drafts, heldDrafts, files }: Proposal,
  { source, checkout, place }: PublishOptions,
): PendingRecord | undefined {
  const changed = new Set([...[...drafts, ...heldDrafts].map(({ record }) => record.name), ...files.differing])
  const parked = view.pending().find(({ record }) => record.source === source && !record.intervention)?.record
  if (!parked || parked.rejected || parked.changes.every(({ name }) => changed.has(name))) return undefined
  const { gitCommit } = parked
  if (!checkout || gitCommit === '') return drafts.length === 0 ? parked : undefined
  // An incomplete checkout has the commit, and perhaps not its files.
  if (checkout.lacking?.length) return undefined
  const hasSeenEdits = !hasUncommittedEdits(gitCommit) || place === parked.place
  return hasSeenEdits && checkout.commits.includes(commitIdOf(gitCommit)) ? parked : undefined
}

/** The part of a proposal that takes one change back. For the source, its other files stay unpublished. */
export function narrowed(
  { tree }: Proposal,
  source: SourceRecord | undefined,
  drafts: readonly ConfigDraft[],
): Proposal {
  const files = { differing: [], released: [], restored: [] }
  const nothingElse = { held: [], heldDrafts: [], otherOwners: [], stale: [], files }
  return { ...nothingElse, tree, drafts, published: publishedWith(source?.published ?? {}, drafts) }
}

/** The whole proposal, with the drafts that revert a change in place of those of the same configs. */
export function withReverts(proposal: Proposal, reverting: readonly ConfigDraft[]): Proposal {
  const back = new Map(reverting.map((draft) => [draft.record.name, draft]))
  const ofHeld = reverting.filter(({ inPlaceOf }) => inPlaceOf)
  return {
    ...proposal,
    drafts: [...proposal.drafts.map((draft) => back.get(draft.record.name) ?? draft), ...ofHeld],
    heldDrafts: proposal.heldDrafts.filter(({ record }) => !back.has(record.name)),
    held: proposal.held.filter(({ name }) => !back.has(name)),
    published: publishedWith(proposal.published, ofHeld),
  }
}

function publishedWith(before: Proposal['published'], drafts: readonly ConfigDraft[]): Proposal['published'] {
  const published = new Map(Object.entries(before))
  for (const record of drafts.map((draft) => draft.inPlaceOf ?? draft.record)) {
    if (record.removed) published.delete(record.name)
    else published.set(record.name, digestOf(record))
  }
  return Object.fromEntries(published)
}

const reasons: Readonly<Record<WayBack['why'], string>> = {
  reverted: 'its files were reverted',
  outdated: 'its files were reverted to an earlier state',
  restored: 'it came out of a snapshot, and gave way to newer files',
}

export function writeWayBack(writes: Writes, { why, rollout, drafts }: WayBack, options: PublishOptions): void {
  const by = { author: options.author, wallMs: options.wallMs, reason: reasons[why] }
  if (rollout && drafts.length === 0) writeOvertaken(writes, rollout, by)
  else if (rollout) writeEnd(writes, rollout, { ...by, as: 'reverted' })
}

/** For the output of a publish or a dry run. */
export const wayBackText = ({ why, id, rollout }: WayBack): string =>
  `${rollout ? `the rollout r${rollout.revision}` : id} ends at once, without a hold: ${reasons[why]}`
