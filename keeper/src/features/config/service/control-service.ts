import type {
  ChangeSetView,
  ControlHandlers,
  PendingRequest__Output,
  PendingSet,
  VerdictRequest__Output,
} from '@keeper/proto'
import { invalidArgument } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { mapYielding } from '../../../base/map-yielding.js'
import type { PendingRecord } from '../../../model/records/config.js'
import type { VerdictRecord } from '../../../model/records/verdict.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { isRestored } from '../../../model/rollout/staging.js'
import { findRollout } from '../../../model/rollout/writes.js'
import { isFromFiles, isOwnFile, plainName } from '../../../model/sources.js'
import { touchGroupsOf } from '../../../model/touches.js'
import { shownVerdict } from '../../../model/verdict/read.js'
import { checkedWaveId } from '../../../model/waves.js'
import { transact } from '../../../runtime/transact.js'
import type { Calls } from '../../../session/grpc/calls.js'
import type { Rights } from '../../../session/rights.js'
import type { ConfigContext } from '../context.js'
import { decisionFor, filesDigestOf } from '../plan/approval.js'
import { type KnownChangeSet, withUndos } from '../plan/find-change-set.js'
import { byAge, findPending, parkedConfigs, pendingPlan } from '../plan/parking.js'
import { deltaAt, deltasOf, isStale } from '../plan/past.js'
import { checkDecision } from '../publish/request-checks.js'
import { viewOf } from '../records/view.js'
import type { PublishView } from '../types.js'
import { wireDeltas, wireResult } from './apply.js'
import { requireChangeSet, visibleTo } from './permitted.js'
import { type ChangeRequester, requesterOf } from './publish-request.js'
import { wireSecretChange } from './secret-history.js'
import { differFor } from './wire-difference.js'
import { wireTouches } from './wire-touches.js'

/** keeper.v1.Control: parked change sets and the decisions on them, past change sets. */
export function controlService(context: ConfigContext, calls: Calls): Omit<ControlHandlers, 'Events'> {
  const { member, publisher } = context
  return {
    Pending: calls.unary(async (request, caller) => {
      if (request.id !== '') await requireChangeSet(context, caller, ['read'], request)
      await context.quorum.read({ orOld: request.orOld, signal: caller.signal })
      return { sets: await pending(context, request, caller.rights) }
    }),
    Approve: calls.unary(async (request, caller) => {
      await requireChangeSet(context, caller, ['approve'], request)
      return wireResult(await publisher.approve(decisionRequestOf(request, caller)), caller.rights)
    }),
    PlanApproval: calls.unary(async (request, caller) => {
      await requireChangeSet(context, caller, ['read'], request)
      const planned = await publisher.approve({ ...decisionRequestOf(request, caller), dryRun: true })
      const namespace = request.namespace || DEFAULT_NAMESPACE
      const view = viewOf(member.store, namespace)
      // The last step of a rollout writes no config, so its deltas are those of the rollout's change set.
      const rollout = findRollout(view, request.id)
      const deltas = rollout?.record.names.flatMap(
        (name) => deltaAt(member.store, namespace, name, rollout.revision) ?? [],
      )
      return wireResult({ ...planned, ...(deltas && { deltas }) }, caller.rights)
    }),
    ApproveAhead: calls.unary((request, caller) => approveAhead(context, request, caller).then(() => ({}))),
    Reject: calls.unary(async (request, caller) => {
      await requireChangeSet(context, caller, ['approve'], request)
      const record = await publisher.reject(decisionRequestOf(request, caller))
      return pendingSet(viewOf(member.store, request.namespace || DEFAULT_NAMESPACE), record)
    }),
    ChangeSets: calls.unary(async (request, caller) => {
      const oldSinceMs = await context.quorum.read({ orOld: request.orOld, signal: caller.signal })
      const namespace = request.namespace || DEFAULT_NAMESPACE
      const view = { ...viewOf(member.store, namespace), storeEpoch: member.status().identity.storeEpoch }
      const visible = visibleTo(caller.rights, view)
      const restored = view.rollouts().filter((rollout) => !rollout.record.ended && isRestored(view, rollout))
      const wireSet = (set: KnownChangeSet): ChangeSetView => ({
        ...changeSetView(set),
        verdict: namespace === DEFAULT_NAMESPACE ? shownVerdict(caller.rights, member.store, set.modRevision) : null,
        waveEnded: view.hasWaveEnded(set.record.id),
        ...forWaves(view.watched(set.modRevision)?.record),
        rolloutRestored: restored.some(({ revision }) => revision === set.modRevision),
      })
      const sets = withUndos(visible.changeSets(Math.min(request.limit || 20, limits.rangeLimitDefault)))
      if (!request.diff) return { sets: sets.map(wireSet), oldSinceMs }
      const deltas = await mapYielding(
        sets,
        (set) => (set.record.secret ? [] : deltasOf(member.store, namespace, set)),
        caller.signal,
      )
      const wired = await wireDeltas(deltas.flat(), differFor(caller.rights, { signal: caller.signal }))
      const views = sets.map((set, at) => ({ ...wireSet(set), deltas: wired.splice(0, deltas[at]?.length ?? 0) }))
      return { sets: views, oldSinceMs }
    }),
  }
}

/** Rejects with E_PERMISSION and E_INVALID_ARGUMENT. */
async function approveAhead(
  context: ConfigContext,
  wire: VerdictRequest__Output,
  caller: ChangeRequester,
): Promise<void> {
  const { filesDigest, names } = wire
  const id = checkedWaveId(wire.id)
  const request = decisionRequestOf(wire, caller)
  checkDecision(request)
  const configs = names.filter((name) => !isOwnFile(name))
  if (!/^[0-9a-f]{64}$/.test(filesDigest) || names.length === 0)
    throw invalidArgument('give the files_digest and the names of the parked change set')
  // The permission on a source's own files follows from that on its configs.
  for (const name of configs.length > 0 ? configs : names) caller.rights.require('approve', name)
  await transact(context, { principal: caller.principal, namespace: request.namespace || DEFAULT_NAMESPACE }, (tx) => {
    const approved = decisionFor(request, tx.wallMs)
    tx.set('approval', id, { v: 1, verdict: approved, filesDigest, names: names.map(plainName) })
  })
}

function decisionRequestOf({ namespace, id, author, reason, stop }: VerdictRequest__Output, caller: ChangeRequester) {
  return { namespace, id, stop, author: author || caller.principal, reason, ...requesterOf(caller) }
}

/** Lists all parked change sets if `id` is empty. Otherwise it returns that one change set, with its deltas. */
async function pending(
  { member, push, clock }: ConfigContext,
  { namespace, id, wholeDiff }: PendingRequest__Output,
  rights: Rights,
): Promise<PendingSet[]> {
  const readers = id === '' ? [] : await push.cluster.readers()
  const view = { ...viewOf(member.store, namespace || DEFAULT_NAMESPACE, undefined, clock.wall()), readers }
  if (id === '') return [...view.pending()].sort(byAge).map(({ record }) => pendingSet(view, record))
  const { record } = findPending(view, id)
  const plan = pendingPlan(view, record)
  const touches = wireTouches(touchGroupsOf(plan.touches), rights)
  const set = pendingSet(view, record)
  const deltas = await wireDeltas(plan.deltas, differFor(rights, { size: wholeDiff ? 'whole' : 'response' }))
  const filesDigest = record.intervention ? '' : filesDigestOf(record.source, parkedConfigs(view, record))
  return [{ ...set, deltas, touches, filesDigest }]
}

const pendingSet = (view: PublishView, record: PendingRecord): PendingSet => ({
  id: record.id,
  source: record.source,
  author: record.author,
  reason: record.reason,
  action: record.action,
  gitCommit: record.gitCommit,
  wallMs: record.wallMs,
  expiresMs: record.wallMs + limits.pendingAgeMs,
  guards: record.guards.map((guard) => ({ ...guard })),
  names: record.changes.slice(0, limits.eventNamesMax).map(({ name }) => name),
  changes: record.changes.length,
  stale: isStale(view, record),
  rejectedBy: record.rejected?.author ?? '',
  rejectedReason: record.rejected?.reason ?? '',
  lacksSecrets: record.secrets?.filter((name) => !view.hasSecret(name)) ?? [],
})

export function changeSetView(set: KnownChangeSet): ChangeSetView {
  const { id, names, removed, author, reason, source, action, wallMs, approved, secret } = set.record
  return {
    revision: set.modRevision,
    id,
    names: [...names],
    removed: [...removed],
    author,
    reason,
    source,
    action,
    wallMs,
    approvedBy: approved?.author ?? '',
    approvedReason: approved?.reason ?? '',
    undoneBy: set.undoneBy,
    undone: set.isUndone,
    isRevert: set.record.undoes !== undefined && isFromFiles(set.record),
    ...(secret && { secret: wireSecretChange(set, secret) }),
  }
}

function forWaves(record: VerdictRecord | undefined): Pick<ChangeSetView, 'isKept' | 'isDoubted'> {
  return { isKept: record?.subject.isKept === true, isDoubted: !!record?.result && record.result.is !== 'good' }
}
