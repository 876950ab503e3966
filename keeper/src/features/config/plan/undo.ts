import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Stored } from '../../../model/read.js'
import type { ChangeSetRecord, ConfigRecord } from '../../../model/records/config.js'
import { roleFileName } from '../../../model/role.js'
import type { Rollout } from '../../../model/rollout/record.js'
import type { Draft } from '../../../model/rollout/staging.js'
import { digestOf } from '../records/digest.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { planIntervention } from './intervention.js'
import { withOperatingKeys } from './operating-keys.js'
import { removedRecord } from './plan.js'
import { requireBlobs, restored } from './rollback.js'

/**
 * Plans the undo of a change set as one transaction. Changed and removed configs get their earlier content, added
 * configs are removed, and each of them gets a hold. Throws E_NOT_FOUND for an unknown change set or a history that is
 * too short, and E_MOVED if one of the configs has changed since.
 */
export function planUndo(view: PublishView, changeSet: string, options: PublishOptions): ChangeSetPlan {
  const { id, drafts, blobs } = undoDrafts(view, changeSet, options.changeSet)
  const holds = drafts.map(({ record }) => record.name)
  return { ...planIntervention(view, drafts, { holds, undoes: id }, options, blobs), blobs }
}

/**
 * Returns the id of the change set, and the configs and new blobs that its undo would write. `undoId` is the id of the
 * undo itself. Throws the same errors as `planUndo`.
 */
export function undoDrafts(
  view: PublishView,
  changeSet: string,
  undoId: string,
): { id: string; drafts: Draft[]; blobs: ReadonlyMap<string, Uint8Array> } {
  const target = findChangeSet(view, changeSet)
  const { id, names, removed } = target.record
  const rollout = view.rollouts().find(({ record }) => record.id === id && !record.ended)
  const all = (rollout?.record.names ?? [...names, ...removed]).toSorted()
  requireUnmoved(view, target, all)
  const blobs = new Map<string, Uint8Array>()
  return { id, drafts: all.flatMap((name) => draftOf(view, target, name, undoId, blobs)), blobs }
}

/**
 * Finds a change set by its id, a unique id prefix, or a revision such as `r12`. A config or role name selects the
 * newest change set that touched it and was not undone. '' selects the newest of all that was not undone.
 * Throws E_NOT_FOUND, E_INVALID_ARGUMENT.
 */
export function findChangeSet(
  view: Pick<PublishView, 'changeSets' | 'rollouts'>,
  which: string,
): Stored<ChangeSetRecord> {
  const newest = view.changeSets(limits.undoChangeSetsMax)
  const running = view.rollouts().filter(({ record }) => !record.ended)
  // A running rollout can always be undone, however many change sets came after it.
  const older = running.filter(({ revision }) => revision < (newest.at(-1)?.modRevision ?? 0))
  const known = [...newest, ...older.map(changeSetOf)]
  if (which === '') return newestNotUndone(known, '', () => true)
  const ofRole = running.find((rollout) => rollout.part(which))?.record.id
  const matches = (record: ChangeSetRecord) => record.id === ofRole || touches(record, which)
  const revision = /^r(\d{1,15})$/.exec(which)?.[1]
  const found = known.filter(({ record, modRevision }) =>
    revision === undefined ? record.id.startsWith(which) : modRevision === Number(revision),
  )
  const [only] = found
  // An exact id wins. A text that is both a name and the start of an id is refused as ambiguous.
  if (only?.record.id === which) return only
  if (known.some(({ record }) => matches(record))) {
    if (!only) return newestNotUndone(known, which, matches)
    const message = `${which} is a config, and the id of a change set begins with it: give r${only.modRevision}, or more of the id`
    throw new KeeperError('E_INVALID_ARGUMENT', message)
  }
  if (only && found.length === 1) return only
  const some = known.slice(0, 5).map(({ record, modRevision }) => `${record.id} (r${modRevision}, ${record.action})`)
  if (found.length > 1)
    throw new KeeperError('E_INVALID_ARGUMENT', `${which} matches several change sets: give more of the id`)
  const hint = some.length > 0 ? `; the newest are ${some.join(', ')}` : ''
  throw new KeeperError(
    'E_NOT_FOUND',
    `no change set ${which}, and none that touched a config or role of this name${hint}`,
    { changeSet: which },
  )
}

const changeSetOf = ({ record, revision }: Rollout): Stored<ChangeSetRecord> => ({
  record: { ...record, removed: [], action: 'apply' },
  modRevision: revision,
})

/** Did the change set touch the config, or the file of the role? */
const touches = ({ names, removed }: ChangeSetRecord, name: string): boolean =>
  [name, roleFileName(name)].some((one) => names.includes(one) || removed.includes(one))

/** The newest matching change set that was not undone. */
function newestNotUndone(
  known: readonly Stored<ChangeSetRecord>[],
  name: string,
  matches: (record: ChangeSetRecord) => boolean,
): Stored<ChangeSetRecord> {
  const undone = new Set<string>()
  // `known` is newest first. An undo that was itself undone is skipped, so its target counts again.
  for (const changeSet of known) {
    const { id, undoes } = changeSet.record
    if (undone.has(id)) continue
    if (undoes !== undefined) undone.add(undoes)
    else if (matches(changeSet.record)) return changeSet
  }
  const isUndo = ({ record }: Stored<ChangeSetRecord>) => record.undoes !== undefined && matches(record)
  const last = known.find(isUndo)?.record.id
  const redo = last === undefined ? '' : `: all were; \`keeper undo ${last}\` takes the last undo back`
  throw new KeeperError('E_NOT_FOUND', `there is no change set${name === '' ? '' : ` of ${name}`} to take back${redo}`)
}

function requireUnmoved(view: PublishView, target: Stored<ChangeSetRecord>, names: readonly string[]): void {
  const moved = names.filter((name) => !isUnchangedSince(view, target.modRevision, name))
  if (moved.length === 0) return
  const described = moved.slice(0, 5).map((name) => `${name} (r${view.config(name)?.modRevision ?? 0})`)
  const message = `changed since r${target.modRevision}: ${described.join(', ')}; take those changes back first, or roll single names back with \`keeper rollback NAME --to N\``
  throw new KeeperError('E_MOVED', message, { names: moved.slice(0, 100) })
}

/**
 * True if the live config still has the content that the change set at `revision` wrote. A later change that was undone
 * does not count. Nor does a change of a role file's keys, such as `count`, during that change set's rollout.
 */
function isUnchangedSince(view: PublishView, revision: number, name: string): boolean {
  const live = view.config(name)
  const left = view.historyAt(name, revision)?.config
  if (!live || !left) return false
  return live.record.stagedBy?.revision === revision || contentOf(live.record) === contentOf(left)
}

const contentOf = (record: ConfigRecord): string => (record.removed ? '' : digestOf(record))

function draftOf(
  view: PublishView,
  target: Stored<ChangeSetRecord>,
  name: string,
  changeSet: string,
  blobs: Map<string, Uint8Array>,
): Draft[] {
  const live = view.config(name)
  if (!live) return []
  const old = recordBefore(view, target, name)
  if (old && contentOf(old) !== contentOf(live.record)) requireBlobs(view, old, `before r${target.modRevision}`)
  // `stagedBy` marks a role file that was edited during its rollout. The undo keeps those edits, such as `count`.
  const rolledOut = live.record.stagedBy && view.historyAt(name, target.modRevision)?.config
  const wanted =
    old && !old.removed && rolledOut ? withOperatingKeys(view, { old, rolledOut, live: live.record }, blobs) : old
  const record = wanted ? restored(wanted, live, changeSet) : removedRecord(live.record, changeSet)
  if (contentOf(record) === contentOf(live.record)) return []
  return [{ record, before: live }]
}

/**
 * Returns a config's record from before the change set, or undefined if the change set added the config. Throws
 * E_NOT_FOUND if the history does not reach back that far.
 */
function recordBefore(view: PublishView, target: Stored<ChangeSetRecord>, name: string): ConfigRecord | undefined {
  const revisions = view.historyRevisions(name)
  const before = revisions.findLast((revision) => revision < target.modRevision)
  if (before !== undefined) return view.historyAt(name, before)?.config
  const isHistoryTruncated = view.createRevision(name) < target.modRevision
  if (isHistoryTruncated)
    throw new KeeperError('E_NOT_FOUND', `the history of ${name} before r${target.modRevision} is gone`)
  return undefined
}
