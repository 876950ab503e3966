/** Changes.Plan: receives a directory like an apply, and sends what an apply would change, for which processes. */

import type { ApplyRequest__Output, PlannedConfig, PlannedOutcome, PlanPiece, PlanSummary } from '@keeper/proto'
import { asKeeperError } from '../../../base/errors.js'
import { audienceLabels } from '../../../model/audience.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { wireRollout } from '../../../model/rollout/planned.js'
import type { Caller, Sink } from '../../../session/grpc/calls.js'
import { wireStatus } from '../../../session/grpc/wire-status.js'
import type { CompileOutput } from '../compile/types.js'
import type { ConfigContext } from '../context.js'
import { accessWarnings, idleReleases } from '../plan/plan.js'
import { slotWarnings } from '../plan/slot-notes.js'
import { ProcessLabels } from '../records/process-labels.js'
import { viewOf } from '../records/view.js'
import { keyOrderNotes } from '../review/key-order.js'
import { reviewPublish } from '../review/review.js'
import type { LiveProcess, Outcome, Review, ReviewedConfig } from '../review/types.js'
import { gather, wireDiagnostics } from './apply.js'
import { checkCluster, publishRequest } from './publish-request.js'

export async function plan(
  context: ConfigContext,
  requests: AsyncIterable<ApplyRequest__Output>,
  sink: Sink<PlanPiece>,
  caller: Caller,
): Promise<void> {
  const { rights, signal } = caller
  const { header, tree } = await gather(requests)
  const namespace = header.namespace || DEFAULT_NAMESPACE
  const { clusterId, storeEpoch } = context.member.status().identity
  checkCluster(header, clusterId)
  const output = await context.compiler.compile(tree)
  rights.ask('compiled', { names: output.configs.map(({ name }) => name), takeover: header.takeover })
  const request = publishRequest(header, output, caller)
  await context.member.linearizableRead({ signal })
  const [{ processes, unreachable }, readers] = await Promise.all([
    liveProcesses(context, namespace),
    context.push.cluster.readers(),
  ])
  const options = {
    takeover: false,
    release: [],
    gitCommit: '',
    ...request,
    changeSet: '',
    wallMs: context.clock.wall(),
  }
  const labels = new ProcessLabels()
  const view = { ...viewOf(context.member.store, namespace, labels, options.wallMs), readers }
  const review = reviewPublish(view, output, options, processes, {
    planned: request.planned,
    againstLive: header.againstLive,
  })
  const blob = (hash: string) => output.blobs.get(hash) ?? view.blob(hash)
  const { records, operations } = review
  const permission = header.againstLive ? 'read' : 'publish'
  const warnings = context.checkChange?.({ rights, namespace, permission, isPlan: true, records, operations, blob })
  const refusals = [context.publisher.refusedHere() ?? [], review.refusals].flat()
  const diagnostics = [
    ...output.diagnostics,
    ...idleReleases(view, options.release),
    ...accessWarnings(warnings),
    ...slotWarnings(view, review.records, blob),
    ...(await keyOrderNotes(view, output)),
  ]
  const summary = summaryOf({ ...output, diagnostics }, { ...review, refusals })
  sink.send({ summary: { ...summary, clusterId, storeEpoch, unreachableMembers: unreachable } })
  for (const config of review.configs) if (!sink.send({ config: wireConfig(config) })) await sink.writable()
}

/** The live processes of a namespace, asked of all members. */
export async function liveProcesses(
  { hub }: ConfigContext,
  namespace: string,
): Promise<{ processes: LiveProcess[]; unreachable: string[] }> {
  const { rows, unreachable } = await hub.clusterInstances()
  const silent = new Set(unreachable)
  const mine = rows.filter((row) => row.namespace === namespace)
  const processes = mine.map(({ identity, connected, member }): LiveProcess => {
    const { cluster, role, instance, labels } = identity
    const state = silent.has(member) ? 'unknown' : connected ? 'connected' : 'away'
    return { instance, labels: { ...labels, cluster, role, instance }, state }
  })
  processes.sort((a, b) => (a.instance < b.instance ? -1 : 1))
  return { processes, unreachable: unreachable.map((member) => hub.nameOf(member)) }
}

const summaryOf = (output: CompileOutput, review: Review): PlanSummary => ({
  ok: output.ok,
  diagnostics: wireDiagnostics(output.diagnostics),
  refusals: review.refusals.map((refusal) => wireStatus(asKeeperError(refusal))),
  revision: review.revision,
  configs: review.configs.length,
  processes: review.processes,
  affected: review.affected,
  unknown: review.unknown,
  holds: review.holds.map((hold) => ({ ...hold })),
  guards: review.guards.map((guard) => ({ ...guard })),
  rollouts: review.rollouts.map(wireRollout),
})

export const wireConfig = (config: ReviewedConfig): PlannedConfig => ({
  name: config.name,
  kind: config.kind,
  fromRevision: config.fromRevision,
  digest: config.digest,
  audience: audienceLabels(config.audience),
  nobody: config.audience.nobody === true,
  hasSchema: config.hasSchema,
  processes: config.processes,
  affected: config.affected,
  outcomes: config.outcomes.map(wireOutcome),
  outcomesTotal: config.outcomesTotal,
  types: config.types.map((type) => ({ ...type, overlays: [...type.overlays] })),
})

const wireOutcome = (outcome: Outcome): PlannedOutcome => ({
  ...outcome,
  overlays: [...outcome.overlays],
  overlaysBefore: [...outcome.overlaysBefore],
  instances: [...outcome.instances],
  paths: outcome.paths.map(({ pointer, before = '', after = '' }) => ({
    pointer,
    beforeJson: before,
    afterJson: after,
  })),
})
