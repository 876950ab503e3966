/**
 * Parked change sets. A change set that a guard stops waits in the store for approval. It is stored whole, so that
 * exactly what was shown is published. A newer one of the same source replaces it.
 */

import { createHash } from 'node:crypto'
import { decodeText, encodeText } from '../../../base/codec.js'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { hasRoom } from '../../../base/shares.js'
import type { CompiledConfig } from '../../../compiler/types.js'
import type { Stored } from '../../../model/read.js'
import { isBy } from '../../../model/records/access.js'
import type { Authored, ConfigRecord, Decision, Guard, PendingRecord } from '../../../model/records/config.js'
import { recordKey, recordRange } from '../../../model/records.js'
import { quotesProcess } from '../../../model/revert-reasons.js'
import { isWaveId } from '../../../model/waves.js'
import { unchanged, Writes } from '../../../model/writes.js'
import type { Compare } from '../../../store/types.js'
import { blobsOf } from '../records/digest.js'
import { compareHashes } from '../records/writes.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { withStops } from './approval.js'
import { draftsOf, planIntervention, publishedSince, titleOf } from './intervention.js'
import { planChangeSet } from './plan.js'

/** The writes that park a change set; empty if it is parked already. */
export interface Parking {
  readonly id: string
  readonly writes: Writes
  /** The compiled configs, as a blob to write first. */
  readonly content: { readonly hash: string; readonly bytes: Uint8Array }
}

const BLOBS_COMPARED_MAX = 1_000

/**
 * Parks a plan with its compiled configs. Throws E_DECLINED if a watched folder resubmits a rejected change set, and
 * E_TOO_MANY.
 */
export function planParking(
  view: PublishView,
  configs: readonly CompiledConfig[],
  plan: ChangeSetPlan,
  options: PublishOptions,
): Parking {
  const bytes = encodeText(JSON.stringify(configs))
  const content = { hash: createHash('sha256').update(bytes).digest('hex'), bytes }
  const writes = new Writes()
  const known = view.pending().find(({ record }) => isReplacedBy(record, plan, options))
  if (known && hasSameEffect(view, known.record, content.hash, plan, options)) {
    // The client of a change in waves looks for it by its own id.
    const needsOwnId = isWaveId(options.changeSet) && known.record.id !== options.changeSet
    if (!known.record.rejected && !needsOwnId) return { id: known.record.id, writes, content }
    // A client may park a rejected change set again. A watched directory may not, because it resubmits by itself.
    if (options.action === 'watch') throw declined(known.record)
  }
  const record = pendingRecord(content.hash, plan, options)
  if (known?.record.id !== record.id) makeRoom(writes, view, known, options.author)
  const hashes = new Set([content.hash, ...plan.drafts.flatMap((draft) => blobsOf(draft.record))])
  compareHashes(writes, view, hashes, hashes.size <= BLOBS_COMPARED_MAX)
  writes.expectUnwritten(recordRange(view.namespace, 'pending'), view.revision)
  writes.put(recordKey(view.namespace, 'pending', record.id), 'pending', record)
  const { author, reason, source, changeSet, wallMs } = options
  const text = `${titleOf(record)} by ${author} ${describeGuards(plan.guards)}`
  const names = plan.deltas.map(({ name }) => name)
  writes.addToTimeline(view.namespace, wallMs, { kind: 'parked', text, author, reason, source, names, changeSet })
  return { id: record.id, writes, content }
}

/**
 * True if the plan replaces the parked change set. Both must have the same source. For an intervention (a rollback,
 * undo or edit), both must also change the same configs.
 */
const isReplacedBy = (record: PendingRecord, plan: ChangeSetPlan, { source }: PublishOptions): boolean =>
  record.source === source &&
  (record.intervention !== undefined) === (plan.intervention !== undefined) &&
  (!record.intervention || namesOf(record.changes) === namesOf(plan.deltas))

const namesOf = (changes: readonly { readonly name: string }[]): string =>
  JSON.stringify(changes.map(({ name }) => name).sort())

/** True if approving the parked change set would do the same as this plan. */
const hasSameEffect = (
  view: PublishView,
  record: PendingRecord,
  content: string,
  plan: ChangeSetPlan,
  { spreadMs = 0, skipsSteps = false }: PublishOptions,
): boolean =>
  record.content === content &&
  (record.spreadMs ?? 0) === spreadMs &&
  (record.skipsSteps ?? false) === skipsSteps &&
  movedSince(view, record, plan).length === 0 &&
  (record.rejected !== undefined || blockersOf(record.guards) === blockersOf(plan.guards))

/** A key for the rollouts and holds that the guards wait for (`behind`). */
const blockersOf = (guards: readonly Guard[]): string => guards.flatMap(({ behind }) => behind ?? []).join()

/** Describes the guards. Approval is mentioned unless every guard only waits for a rollout or a hold. */
const describeGuards = (guards: readonly Guard[]): string =>
  `${guards.every(({ behind }) => behind) ? '' : 'waits for approval: '}${guards.map(({ message }) => message).join('; ')}`

export const parkedError = (id: string, guards: readonly Guard[]): KeeperError =>
  new KeeperError('E_PARKED', `${id} ${describeGuards(guards)}`, { id, guards: guards.map((one) => one.kind) })

function declined({ id, rejected }: PendingRecord): KeeperError {
  const why = rejected?.reason && !quotesProcess({ reason: rejected.reason }) ? `: ${rejected.reason}` : ''
  const author = rejected?.author ?? ''
  return new KeeperError('E_DECLINED', `${author} rejected ${id}${why}`, { id, author })
}

function pendingRecord(content: string, plan: ChangeSetPlan, options: PublishOptions): PendingRecord {
  const { changeSet, source, author, reason, action, gitCommit, place = '', takeover, release, wallMs } = options
  const { spreadMs = 0, checkout, leftOut, skipsSteps, neverGoesBack, watchMs } = options
  const changes = plan.deltas.map(({ name, kind, fromRevision }) => ({ name, kind, fromRevision }))
  const { guards, intervention } = plan
  const secrets = plan.drafts.flatMap(({ record }) => record.secrets?.map(({ name }) => name) ?? [])
  return {
    v: 1,
    id: changeSet,
    source,
    content,
    changes,
    guards,
    author,
    reason,
    action,
    gitCommit,
    place,
    takeover,
    release,
    wallMs,
    ...(skipsSteps && { skipsSteps }),
    ...(neverGoesBack && { neverGoesBack }),
    ...(watchMs !== undefined && { watchMs }),
    ...(leftOut && { leftOut }),
    // `seen` is always set, because the client cannot be asked when the change set is published later.
    ...(checkout && { checkout: { seen: [], ...checkout } }),
    ...(spreadMs > 0 && { spreadMs }),
    ...(secrets.length > 0 && { secrets: [...new Set(secrets)].sort() }),
    ...(intervention && { intervention }),
  }
}

/** Removes the older parked change set of the source. Throws E_TOO_MANY at limits.pendingMax. */
function makeRoom(writes: Writes, view: PublishView, known: Stored<PendingRecord> | undefined, author: string): void {
  const others = view.pending().filter(({ record }) => record.id !== known?.record.id)
  if (known) writes.delete(recordKey(view.namespace, 'pending', known.record.id))
  if (others.length < limits.pendingMax) return
  // At the limit, the oldest rejected change set is dropped. Without one, the author's share of the limit decides.
  const oldest = others.filter(({ record }) => record.rejected).sort(byAge)[0]
  const own = (): number => others.filter(({ record }) => isBy(record.author, author)).length
  if (oldest) writes.delete(recordKey(view.namespace, 'pending', oldest.record.id))
  else if (!hasRoom(limits.pendingMax, others.length, own))
    throw new KeeperError('E_TOO_MANY', `${limits.pendingMax} change sets wait for approval already`)
}

export const byAge = (a: Stored<PendingRecord>, b: Stored<PendingRecord>): number => a.record.wallMs - b.record.wallMs

/** The parked change set with this id or unique beginning of an id. Throws E_NOT_FOUND, E_INVALID_ARGUMENT. */
export function findPending(view: Pick<PublishView, 'pending'>, id: string): Stored<PendingRecord> {
  const found = view.pending().filter(({ record }) => id !== '' && record.id.startsWith(id))
  const exact = found.find(({ record }) => record.id === id) ?? (found.length === 1 ? found[0] : undefined)
  if (exact) return exact
  if (found.length > 1) throw invalidArgument(`${found.length} parked change sets begin with ${id}`)
  const message = `no change set ${id} is parked (\`keeper pending\` shows those that are): it was approved or rejected, a newer one of its source replaced it, or it was too old`
  throw new KeeperError('E_NOT_FOUND', message, { id })
}

/** The parked configs. Throws E_NOT_FOUND if their blob is deleted. */
export function parkedConfigs(view: Pick<PublishView, 'blob'>, record: PendingRecord): readonly CompiledConfig[] {
  const bytes = view.blob(record.content)
  if (!bytes) throw new KeeperError('E_NOT_FOUND', `what ${record.id} would publish is gone`, { id: record.id })
  return JSON.parse(decodeText(bytes)) as readonly CompiledConfig[]
}

/**
 * Plans the approval of a parked change set. Throws E_PENDING_STALE if it is too old or its configs have changed since
 * it was parked. Also throws E_NOT_FOUND, E_DECLINED, E_ROLLING_OUT and E_SECRET_UNKNOWN.
 */
export function planApproval(view: PublishView, id: string, approved: Decision): ChangeSetPlan {
  const { wallMs } = approved
  const { record } = findPending(view, id)
  if (record.rejected) throw declined(record)
  if (record.wallMs < wallMs - limits.pendingAgeMs) throw pendingStale(record, `it is older than ${days} days`)
  // If the change set waits for a rollout, approval publishes it while that rollout still runs (`beside`).
  const beside = record.guards.some(({ kind }) => kind === 'rollout')
  const options = { ...optionsOf(record), wallMs, beside, approved }
  const plan = planParked(view, record, options)
  const [problem] = plan.problems
  if (problem) throw problem.code === 'E_ROLLING_OUT' ? problem : pendingStale(record, problem.message)
  const others = movedSince(view, record, plan)
  if (others.length > 0) throw pendingStale(record, `${others.slice(0, 5).join(', ')} moved since`, others)
  return { ...plan, compares: [...plan.compares, stillParked(view, record)] }
}

/** The options for resuming a parked change set. Its `--release` does not release a hold that was set later. */
export function resumedOptions(
  view: PublishView,
  { record, modRevision }: Stored<PendingRecord>,
  wallMs: number,
): PublishOptions {
  const release = record.release.filter((name) => (view.hold(name)?.modRevision ?? 0) < modRevision)
  return { ...optionsOf(record), release, wallMs }
}

/** Plans a parked change set as if its source sent it now. Throws E_NOT_FOUND, E_DECLINED, E_SECRET_UNKNOWN. */
export function planResumption(view: PublishView, options: PublishOptions): ChangeSetPlan {
  const { record } = findPending(view, options.changeSet)
  if (record.rejected) throw declined(record)
  const plan = planParked(view, record, options)
  return { ...plan, compares: [...plan.compares, stillParked(view, record)] }
}

const days = limits.pendingAgeMs / 86_400_000

const pendingStale = ({ id }: PendingRecord, why: string, names: readonly string[] = []): KeeperError =>
  new KeeperError('E_PENDING_STALE', `${id} can no longer be approved: ${why}`, { id, names: names.slice(0, 100) })

/** What approving the change set would change, and for which processes. */
export const pendingPlan = (view: PublishView, record: PendingRecord): Pick<ChangeSetPlan, 'deltas' | 'touches'> =>
  planParked(view, record, optionsOf(record))

/** Throws E_SECRET_UNKNOWN if a secret that it names was removed. */
function planParked(view: PublishView, record: PendingRecord, options: PublishOptions): ChangeSetPlan {
  try {
    return planContent(view, record, options)
  } catch (thrown) {
    throw thrown instanceof KeeperError && thrown.code === 'E_SECRET_UNKNOWN' ? lacksSecret(record, thrown) : thrown
  }
}

function lacksSecret({ id }: PendingRecord, { message, details }: KeeperError): KeeperError {
  const [name = 'NAME'] = details.missing as string[]
  const remedy = `put it again (\`keeper secret put ${name}\`), or \`keeper reject ${id}\``
  return new KeeperError('E_SECRET_UNKNOWN', `${id} cannot be approved: ${message}; ${remedy}`, { ...details, id })
}

function planContent(view: PublishView, record: PendingRecord, options: PublishOptions): ChangeSetPlan {
  const { intervention } = record
  if (!intervention) {
    const output = { configs: parkedConfigs(view, record), blobs: new Map(), diagnostics: [], ok: true }
    return planChangeSet(view, output, view.source(record.source), options)
  }
  const content = parkedConfigs(view, record) as readonly ConfigRecord[]
  return planIntervention(view, withStops(draftsOf(view, content, record.id), options.approved), intervention, options)
}

/** The options of the parked request. The change set keeps its id. */
const optionsOf = (record: PendingRecord): PublishOptions => {
  const { source, author, reason, action, takeover, release, id, gitCommit, place, wallMs, spreadMs = 0 } = record
  const { checkout, changes, leftOut, skipsSteps, neverGoesBack, watchMs } = record
  const folder = { gitCommit, place, ...(checkout && { checkout }) }
  const holds = { release, restorable: changes.map(({ name }) => name), ...(leftOut && { leftOut }) }
  const delivery = { spreadMs, skipsSteps, neverGoesBack, watchMs }
  const by = { source, author, reason, action, wallMs }
  return { ...by, ...folder, ...holds, ...delivery, takeover, changeSet: id, wasParked: true }
}

const movedSince = (view: PublishView, record: PendingRecord, plan: ChangeSetPlan): string[] => [
  ...moved(record, plan),
  ...(record.intervention ? publishedSince(view, record.intervention) : []),
]

/** Returns the configs that `plan` would change differently from what was shown when the change set was parked. */
export function moved({ changes }: PendingRecord, plan: ChangeSetPlan): string[] {
  const line = (one: { name: string; kind: string; fromRevision: number }) =>
    `${one.name} ${one.kind} ${one.fromRevision}`
  const then = new Map(changes.map((one) => [line(one), one.name]))
  const now = new Map(plan.deltas.map((one) => [line(one), one.name]))
  const differ = [...then].filter(([key]) => !now.has(key)).concat([...now].filter(([key]) => !then.has(key)))
  return [...new Set(differ.map(([, name]) => name))]
}

/** A compare that the record is unchanged, so that only one of two concurrent decisions succeeds. */
function stillParked(view: PublishView, { id }: PendingRecord): Compare {
  const stored = view.pending().find(({ record }) => record.id === id)
  return unchanged(recordKey(view.namespace, 'pending', id), stored)
}

/**
 * Marks a parked change set as rejected. The record stays for a while, so that a watched folder does not park it
 * again.
 */
export function planRejection(
  view: PublishView,
  id: string,
  { author, reason, wallMs }: Authored,
): { readonly writes: Writes; readonly record: PendingRecord } {
  const stored = findPending(view, id)
  if (stored.record.rejected) throw declined(stored.record)
  const record: PendingRecord = { ...stored.record, rejected: { author, reason, wallMs } }
  const writes = new Writes()
  const key = recordKey(view.namespace, 'pending', record.id)
  writes.expect(key, stored)
  writes.put(key, 'pending', record)
  const text = `${titleOf(record)} is rejected by ${author}`
  const { source } = record
  writes.addToTimeline(view.namespace, wallMs, { kind: 'rejected', text, author, reason, source, changeSet: record.id })
  return { writes, record }
}
