/** Changes.Plan: receives a directory as Configs.Apply does, and sends what would change for which processes. */

import type { ApplyRequest__Output, PlannedConfig, PlannedOutcome, PlanPiece, PlanSummary } from '@keeper/proto'
import { asKeeperError } from '../../../base/errors.js'
import type { CompileOutput } from '../../../compiler/types.js'
import { audienceLabels } from '../../../model/audience.js'
import { labelsOf } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { isOwnFile } from '../../../model/sources.js'
import type { Caller, Sink } from '../../../session/grpc/calls.js'
import { wireStatus } from '../../../session/grpc/wire-status.js'
import type { Rights } from '../../../session/rights.js'
import type { ConfigContext } from '../context.js'
import { keyWarnings } from '../keys/key-warnings.js'
import { RecordSides } from '../plan/deltas.js'
import { driftDiagnostics } from '../plan/drift.js'
import { asStored } from '../plan/own-files.js'
import { accessWarnings, idleReleases } from '../plan/plan.js'
import { overlayWarnings } from '../plan/site-overlays.js'
import { slotWarnings } from '../plan/slot-notes.js'
import { renderWarnings } from '../publish/render-warnings.js'
import { urlRefusal } from '../publish/secret-urls.js'
import { hidingSecrets } from '../publish/transaction.js'
import { lostAudiences } from '../publish/warnings.js'
import { folderOptionsOf } from '../publish/write-requests.js'
import { sourceFinder } from '../records/owners.js'
import { viewOf } from '../records/view.js'
import { reviewPublish } from '../review/review.js'
import type { Review, ReviewedConfig, ReviewedProcess, ValueTransition } from '../review/types.js'
import type { PublishView } from '../types.js'
import { wireDiagnostics, wirePath } from './apply.js'
import { checkCluster, publishRequest, requireDirectory } from './publish-request.js'
import { gather } from './tree-gatherer.js'
import { wireFiles, wireUnseen } from './wire-checkout.js'
import { differFor, type ReviewedDiffs } from './wire-difference.js'
import { maySee, wireRollout, wireTouches } from './wire-touches.js'

export async function plan(
  context: ConfigContext,
  requests: AsyncIterable<ApplyRequest__Output>,
  sink: Sink<PlanPiece>,
  caller: Caller,
): Promise<void> {
  const { rights, signal } = caller
  const { header, tree } = await gather(requests, { parts: context.parts, principal: caller.principal, sink })
  const namespace = header.namespace || DEFAULT_NAMESPACE
  const { clusterId, storeEpoch } = context.member.status().identity
  checkCluster(header, clusterId)
  const compiled = await context.compiler.compile(tree, { source: header.source })
  await context.member.linearizableRead({ signal })
  // A comparison with the live configs uses the source that owns them, not the one that the client names.
  const source = header.againstLive ? sourceOfFolder(viewOf(context.member.store, namespace), compiled) : undefined
  const asked = { ...header, source: source ?? header.source, dryRun: true }
  requireDirectory(caller, asked, compiled)
  const request = publishRequest(asked, compiled, caller)
  const [{ processes, unreachable }, readers] = await Promise.all([
    liveProcesses(context, namespace),
    context.push.cluster.readers(),
  ])
  const wallMs = context.clock.wall()
  const view = { ...context.publisher.views(namespace, wallMs), readers, storeEpoch }
  const { output, release } = asStored(view, request)
  const options = {
    takeover: false,
    gitCommit: '',
    ...request,
    ...folderOptionsOf(request),
    release,
    changeSet: '',
    wallMs,
    neverGoesBack: context.publisher.neverTakesBack,
  }
  const nameOf = (labels: ReviewedProcess['labels']): string => nameFor(rights, labels)
  const named = processes.map((one) => ({ ...one, instance: nameOf(one.labels) }))
  const review = await hidingSecrets({ rights, permission: 'publish' }, () =>
    reviewPublish(view, output, options, named, {
      planned: request.planned,
      againstLive: header.againstLive,
      nameOf,
      wholeOf: header.wholeDiffOf,
    }),
  )

  const { records, operations, blobs } = review
  const blob = (hash: string) => blobs.get(hash) ?? view.blob(hash)
  const permission = header.againstLive ? 'read' : 'publish'
  const warnings = context.checkChange?.({ rights, namespace, permission, isPlan: true, records, operations, blob })
  const ofSecrets = urlRefusal(context.publisher.secrets, view, header.againstLive ? [] : records, blob)
  const refusals = [context.publisher.refusedHere() ?? [], review.refusals, ofSecrets ?? []].flat()
  const drafts = records.map((record) => ({ record, before: view.config(record.name) }))
  const diagnostics = [
    ...output.diagnostics,
    ...idleReleases(view, options.release),
    ...lostAudiences(view, review.records),
    ...overlayWarnings(output),
    ...accessWarnings(warnings),
    ...accessWarnings(await context.collectChangeWarnings?.({ records, blob })),
    ...slotWarnings(view, review.records, blob),
    // The warnings about held configs come on request.
    ...driftDiagnostics(view, { files: review.files, held: review.holds }).filter(
      ({ severity }) => header.reportDrift || severity === 'note',
    ),
    ...(await renderWarnings(view, output, drafts, context.clock)),
    ...(await keyWarnings(context.push.keys, view, { drafts, blobs })),
  ]
  const summary = summaryOf({ ...output, diagnostics }, { ...review, refusals })
  const touches = wireTouches(review.touches, rights)
  sink.send({ summary: { ...summary, touches, clusterId, storeEpoch, unreachableMembers: unreachable } })
  const { wholeDiffOf } = header
  const differ = differFor(rights, { size: wholeDiffOf === '' ? 'plan' : 'whole', signal })
  for (const [at, config] of review.configs.entries()) {
    const draft = wholeDiffOf === '' || wholeDiffOf === config.name ? drafts[at] : undefined
    const sides = draft && new RecordSides(draft.before?.record, draft.record, { fresh: blobs, stored: view })
    const diffs = sides && (await differ.ofReviewed(config, sides))
    if (!sink.send({ config: wireConfig(config, diffs) })) await sink.writable()
  }
}

/** The source that publishes the first config of a folder. */
function sourceOfFolder(view: PublishView, { configs }: CompileOutput): string | undefined {
  const first = configs.find(({ name }) => !isOwnFile(name))
  return first && sourceFinder(view)(first.name)
}

/** Hides the instance name of a process for which the client has no permission. The process is still counted. */
const nameFor = (rights: Rights, { cluster, role, instance = '' }: ReviewedProcess['labels']): string =>
  maySee(rights, `${cluster}/${role}/${instance}`) ? instance : '(hidden)'

export async function liveProcesses(
  { hub }: ConfigContext,
  namespace: string,
): Promise<{ processes: ReviewedProcess[]; unreachable: string[] }> {
  const { rows, unreachable } = await hub.clusterInstances()
  const silent = new Set(unreachable)
  const inNamespace = rows.filter((row) => row.namespace === namespace)
  const processes = inNamespace.map(({ identity, connected, member }): ReviewedProcess => {
    const state = silent.has(member) ? 'unknown' : connected ? 'connected' : 'away'
    return { instance: identity.instance, labels: labelsOf(identity), state }
  })
  processes.sort((a, b) => (a.instance < b.instance ? -1 : 1))
  return { processes, unreachable: unreachable.map((member) => hub.nameOf(member)) }
}

const summaryOf = (output: CompileOutput, review: Review): PlanSummary => ({
  ok: output.ok,
  diagnostics: wireDiagnostics(output.diagnostics),
  refusals: review.refusals.map((refusal) => wireStatus(asKeeperError(refusal))),
  unseen: wireUnseen(review.refusals),
  ...wireFiles(review.files),
  revision: review.revision,
  configs: review.configs.length,
  processes: review.processes,
  affected: review.affected,
  unknown: review.unknown,
  holds: review.holds.map((hold) => ({ ...hold })),
  guards: review.guards.map((guard) => ({ ...guard })),
  rollouts: review.rollouts.map(wireRollout),
  watch: review.watch ?? null,
})

export const wireConfig = (config: ReviewedConfig, diffs: ReviewedDiffs | undefined): PlannedConfig => ({
  name: config.name,
  kind: config.kind,
  fromRevision: config.fromRevision,
  digest: config.digest,
  audience: audienceLabels(config.audience),
  nobody: config.audience.nobody === true,
  hasSchema: config.hasSchema,
  processes: config.processes,
  affected: config.affected,
  outcomes: config.outcomes.map((outcome, at) => ({ ...wireOutcome(outcome), diff: diffs?.outcomes[at] ?? null })),
  diff: diffs?.beside ?? null,
  outcomesTotal: config.outcomesTotal,
  types: config.types.map((type) => ({ ...type, overlays: [...type.overlays] })),
})

const wireOutcome = ({ compared: _, ...outcome }: ValueTransition): PlannedOutcome => ({
  ...outcome,
  overlays: [...outcome.overlays],
  overlaysBefore: [...outcome.overlaysBefore],
  instances: [...outcome.instances],
  paths: outcome.paths.map(wirePath),
})
