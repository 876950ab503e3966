/** Configs.Apply: receives a directory, compiles and publishes it, and reports how many processes have applied it. */

import type {
  ApplyHeader__Output,
  ApplyRequest__Output,
  ApplyResponse,
  PathChange,
  ConfigDelta as WireConfigDelta,
  Diagnostic as WireDiagnostic,
  PublishResult as WirePublishResult,
} from '@keeper/proto'
import { briefList } from '../../../base/brief-list.js'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { CompileOutput, Diagnostic } from '../../../compiler/types.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../../model/records.js'
import { reasonFor } from '../../../model/revert-reasons.js'
import { type Rollout, readRollout } from '../../../model/rollout/record.js'
import type { Caller, Sink } from '../../../session/grpc/calls.js'
import { wireStatus } from '../../../session/grpc/wire-status.js'
import type { Rights } from '../../../session/rights.js'
import type { ConfigContext } from '../context.js'
import { driftDiagnostics } from '../plan/drift.js'
import { viewOf } from '../records/view.js'
import type { ConfigDelta, Owners, PathDelta, PublishResult } from '../types.js'
import { ledgerChanges, ledgerView } from './ledger-view.js'
import { checkCluster, publishRequest, requireDirectory } from './publish-request.js'
import { gather } from './tree-gatherer.js'
import { wireFiles, wireUnseen } from './wire-checkout.js'
import { type Differ, differFor } from './wire-difference.js'
import { wireRollout, wireTouches } from './wire-touches.js'

/**
 * Publishes the directory and sends the result. If the client asked to wait, it then sends ledger views until enough
 * processes have applied the change, that goal is out of reach, or the timeout passes.
 */
export async function apply(
  context: ConfigContext,
  requests: AsyncIterable<ApplyRequest__Output>,
  sink: Sink<ApplyResponse>,
  caller: Caller,
): Promise<void> {
  const { header, result } = await gatheredAndPublished(context, requests, sink, caller)
  sink.send({ result })
  // A `waitShare` of 0 means that the client does not wait.
  if (!result.ok || !result.changed || header.waitShare === 0) return
  const names = (result.deltas ?? []).map((delta) => delta.name ?? '')
  await follow(context, header.namespace || DEFAULT_NAMESPACE, names, result.changeSet ?? '', header, sink, caller)
}

async function gatheredAndPublished(
  context: ConfigContext,
  requests: AsyncIterable<ApplyRequest__Output>,
  sink: Sink<ApplyResponse>,
  caller: Caller,
): Promise<{ header: ApplyHeader__Output; result: WirePublishResult }> {
  const { header, tree } = await gather(requests, { parts: context.parts, principal: caller.principal, sink })
  if (!(header.waitShare >= 0 && header.waitShare <= 1))
    throw invalidArgument(`wait_share is a share between 0 and 1, not ${header.waitShare}`)
  const namespace = header.namespace || DEFAULT_NAMESPACE
  // Read before the compile, because a takeover may take only from the sources that were owners at the request.
  const seen = header.takeover ? await context.publisher.owners(namespace) : undefined
  const [output] = await Promise.all([
    context.compiler.compile(tree, { source: header.source }),
    context.member.linearizableRead({ signal: caller.signal }),
  ])
  requireDirectory(caller, header, output)
  return { header, result: await publish(context, header, { output, seen }, caller) }
}

/** Errors that the sender can fix. They are sent as a result; all others fail the call. */
export const refusals = new Set([
  'E_INVALID_CONFIG',
  'E_HELD',
  'E_NOT_OWNER',
  'E_TAKEN_OVER',
  'E_STALE_SOURCE',
  'E_CONFLICT',
  'E_TOO_LARGE',
  'E_MOVED',
  'E_TYPE_CHANGED',
  'E_SETTINGS_DIFFER',
])

async function publish(
  context: ConfigContext,
  header: ApplyHeader__Output,
  { output, seen }: { output: CompileOutput; seen: Owners | undefined },
  caller: Caller,
): Promise<WirePublishResult> {
  const request = publishRequest(header, output, caller)
  try {
    checkCluster(header, context.member.status().identity.clusterId)
    const result = await context.publisher.publish({ ...request, ...(seen && { seen }) })
    const view = viewOf(context.member.store, header.namespace || DEFAULT_NAMESPACE)
    const held = result.held ?? []
    const undone = held.filter(({ action }) => action !== 'edit').map(({ name }) => name)
    // The author's next `undo` finds this entry, and asks before it goes further back.
    if (undone.length > 0 && result.deltas.length === 0 && !header.dryRun) {
      const refusal = new KeeperError('E_HELD', `its change of ${briefList(undone)} was taken back`)
      await context.publisher.noteRefusal({ ...request, request: undefined }, refusal)
    }
    const drift = header.reportDrift ? driftDiagnostics(view, result) : []
    const wire = await wireResult({ ...result, diagnostics: [...result.diagnostics, ...drift] }, caller.rights)
    return { ...wire, waiting: [...new Set([...(result.files?.waiting ?? []), ...undone])] }
  } catch (error) {
    if (!(error instanceof KeeperError) || !refusals.has(error.code)) throw error
    const unseen = wireUnseen([error])
    // The client answers `unseen` and sends the directory again, so nothing is refused yet.
    if (!header.dryRun && unseen.length === 0) await context.publisher.noteRefusal(request, error)
    const diagnostics = wireDiagnostics(output.diagnostics)
    return { ok: false, changed: false, diagnostics, status: wireStatus(error), unseen }
  }
}

export async function wireResult(result: PublishResult, rights: Rights): Promise<WirePublishResult> {
  const { secret, deltas, rollouts = [], revision, changeSet } = result
  if (!secret) return await wireOfConfigs(result, rights)
  // The permission on a secret does not cover the configs that name it.
  const isKnown = (name: string): boolean => rights.may('read', name) || rights.may('undo', name)
  const shown = {
    deltas: deltas.filter(({ name }) => isKnown(name)),
    rollouts: rollouts.filter(({ role }) => isKnown(role)),
  }
  return {
    ...(await wireOfConfigs({ ...result, ...shown }, rights)),
    secret: { name: secret.name, version: secret.version, revision, changeSet },
  }
}

const wireOfConfigs = async (result: PublishResult, rights: Rights): Promise<WirePublishResult> => ({
  ok: true,
  changed: result.changed,
  revision: result.revision,
  changeSet: result.changeSet,
  // Only a dry run has the content of added and removed configs. History and Control.Pending have it for the others.
  deltas: await wireDeltas(result.deltas, differFor(rights, { changesOnly: result.changed || !!result.parked?.id })),
  ...(result.touches && { touches: wireTouches(result.touches, rights) }),
  diagnostics: wireDiagnostics(result.diagnostics),
  held: (result.held ?? []).map((one) => ({ ...one })),
  ...wireFiles(result.files),
  rollouts: (result.rollouts ?? []).map(wireRollout),
  ...(result.watch && { watch: result.watch }),
  ...(result.parked && {
    parked: { id: result.parked.id, guards: result.parked.guards.map(({ message }) => message) },
  }),
})

export async function wireDeltas(deltas: readonly ConfigDelta[], differ: Differ): Promise<WireConfigDelta[]> {
  const diffs = await differ.ofDeltas(deltas)
  return deltas.map(({ name, kind, fromRevision, paths, reaches }, at) => ({
    name,
    kind,
    fromRevision,
    reaches,
    paths: paths.map(wirePath),
    diff: diffs[at] ?? null,
  }))
}

export const wirePath = ({ pointer, before = '', after = '' }: PathDelta): PathChange => ({
  pointer,
  beforeJson: before,
  afterJson: after,
})

export const wireDiagnostics = (diagnostics: readonly Diagnostic[]): WireDiagnostic[] =>
  diagnostics.slice(0, limits.diagnosticsMax).map(({ missingRef: _, doubt: _doubt, ...diagnostic }) => diagnostic)

/** Whether a rollout is still running and restarts the processes of some role. */
const bringsProgram = (rollout: Rollout | undefined): boolean =>
  rollout !== undefined &&
  !rollout.record.ended &&
  rollout.record.roles.some(({ restarts, hasStartOnly }) => restarts ?? hasStartOnly)

async function follow(
  context: ConfigContext,
  namespace: string,
  names: readonly string[],
  changeSet: string,
  { waitShare, waitTimeoutMs }: ApplyHeader__Output,
  sink: Sink<ApplyResponse>,
  { signal: clientGone, rights }: Pick<Caller, 'signal' | 'rights'>,
): Promise<void> {
  const ended = new AbortController()
  const timeoutMs = Math.min(waitTimeoutMs || limits.applyWaitDefaultMs, limits.applyWaitMaxMs)
  const cancel = context.clock.setTimer(timeoutMs, () => ended.abort())
  clientGone.addEventListener('abort', () => ended.abort(), { once: true })
  const changes = ledgerChanges(context, names, ended.signal)
  const unlisten = context.systemKeys.listen(recordKey(namespace, 'rollout', changeSet), () => changes.note())
  // The ledger does not cover programs, so a restart is done only when its rollout ends.
  let isRestarting = false
  try {
    for (;;) {
      const entries = await context.push.cluster.query({ namespace, names })
      const rollout = readRollout(context.member.store, namespace, changeSet)
      if (rollout?.record.ended?.as === 'reverted') {
        const reason = reasonFor(rights, context.member.store, rollout.record.ended)
        throw new KeeperError('E_MOVED', `the rollout went back: ${reason}`)
      }
      if (rollout?.record.undone) throw new KeeperError('E_MOVED', 'a part of the change set was undone')
      // A process that the rollout has not reached is current in the ledger, but does not have the change yet.
      const rows = entries.rows.map((row) =>
        rollout?.hasReached(`${row.cluster}/${row.role}`, row.instance) === false ? { ...row, current: false } : row,
      )
      // The ZooKeeper nodes to which the bridge has not yet written these configs.
      const nodes = context.unbridged?.(namespace, names) ?? []
      const progress = { ...ledgerView(context, { ...entries, rows }), unbridged: nodes.map(({ name }) => name) }
      sink.send({ progress })
      const { processes = 0, current = 0, rejected = 0, failed = 0 } = progress
      const wanted = Math.ceil(processes * waitShare)
      isRestarting = bringsProgram(rollout)
      const isBridging = nodes.some((node) => !node.failed)
      const isOutOfReach = processes - rejected - failed < wanted
      if (!isRestarting && !isBridging && (current >= wanted || isOutOfReach)) return
      await sink.writable()
      await changes.waitAtMost(context.clock, isBridging ? limits.bridgeWaitMs : undefined)
    }
  } catch (error) {
    // After the timeout the call ends normally: the last view shows the missing processes.
    if (!ended.signal.aborted) throw error
    if (isRestarting)
      throw new KeeperError('E_ROLLING_OUT', 'the wait timed out while the new program was still being deployed')
  } finally {
    unlisten()
    cancel()
    ended.abort()
  }
}
