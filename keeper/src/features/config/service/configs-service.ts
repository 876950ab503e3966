import type {
  ChangeVerdict,
  ConfigSummary,
  ConfigsHandlers,
  ConfigView,
  GetConfigRequest__Output,
  HistoryEntry,
  HistoryRequest__Output,
  HistoryResponse,
  RollbackRequest__Output,
} from '@keeper/proto'
import { attempt } from '../../../base/attempt.js'
import { ChangeFlag } from '../../../base/change-flag.js'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { groupBy } from '../../../base/lists.js'
import { mapYielding } from '../../../base/map-yielding.js'
import { Shares } from '../../../base/shares.js'
import { audienceLabels } from '../../../model/audience.js'
import { BRIDGE_CONFIG } from '../../../model/bridge.js'
import { historyAt, historyRevisions } from '../../../model/history.js'
import { readConfigs, readPaths, readRecord } from '../../../model/read.js'
import type { HistoryRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { stagedOf } from '../../../model/rollout/record.js'
import { isOwnFile } from '../../../model/sources.js'
import { shownVerdict, unprovenRevisions } from '../../../model/verdict/read.js'
import { fencedRows } from '../../../session/fenced.js'
import { type Caller, type Calls, type Sink, uint } from '../../../session/grpc/calls.js'
import type { LedgerEntry } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'
import { deltaAt } from '../plan/past.js'
import { revertedRevisions } from '../plan/went-back.js'
import { sourceFinder } from '../records/owners.js'
import { viewOf } from '../records/view.js'
import type { RollbackRequest } from '../requests.js'
import type { ConfigDelta } from '../types.js'
import { apply, wirePath, wireResult } from './apply.js'
import { effectiveView, viewerOf, watchEffective } from './effective.js'
import { ownLabels, sessionLabels } from './followed-ledger.js'
import { ledgerChanges, ledgerView } from './ledger-view.js'
import { type ChangeRequester, requesterOf, spreadOf } from './publish-request.js'
import { secretHistory } from './secret-history.js'
import { differFor } from './wire-difference.js'

/** keeper.v1.Configs: values, history, apply, rollback, holds and the ledger. */
export function configsService(context: ConfigContext, calls: Calls): ConfigsHandlers {
  const applies = new Shares()
  const max = limits.appliesInFlightMax
  const tooMany = (): KeeperError => new KeeperError('E_TOO_MANY', `${max} directories are being applied already`)
  return {
    Apply: calls.bidi((requests, sink, caller) =>
      applies.run(caller.principal, max, tooMany, () => apply(context, requests, sink, caller)),
    ),
    Get: calls.unary(async (request, caller) => {
      const oldSinceMs = await context.quorum.read({ orOld: request.orOld, signal: caller.signal })
      return { ...get(context, request, caller), oldSinceMs }
    }),
    List: calls.unary(async (request, caller) => {
      await context.quorum.read({ orOld: request.orOld, signal: caller.signal })
      return { configs: await list(context, request.namespace || DEFAULT_NAMESPACE, request.prefix, caller) }
    }),
    Watch: calls.serverStream((request, sink, caller) => watchConfig(context, request, sink, caller)),
    History: calls.unary(async (request, caller) => {
      const oldSinceMs = await context.quorum.read({ orOld: request.orOld, signal: caller.signal })
      return { ...(await history(context, request, caller)), oldSinceMs }
    }),
    Rollback: calls.unary(async (request, caller) => {
      return wireResult(await context.publisher.rollback(rollbackFromWire(context, request, caller)), caller.rights)
    }),
    Release: calls.unary(async (request, caller) => {
      return { released: await context.publisher.release({ ...request, ...requesterOf(caller) }) }
    }),
    Ledger: calls.unary(async (request, caller) => {
      const oldSinceMs = await context.quorum.read({ orOld: request.orOld, signal: caller.signal })
      const nodes = context.unbridged?.(request.namespace || DEFAULT_NAMESPACE, [request.name || BRIDGE_CONFIG]) ?? []
      const unbridged = nodes.map(({ name }) => name).filter((name) => caller.rights.may('read', name))
      const view = await ledger(context, request)
      const { store } = context.member
      const lost =
        request.withLost && (request.namespace || DEFAULT_NAMESPACE) === DEFAULT_NAMESPACE
          ? [...unprovenRevisions(store, readPaths(store, DEFAULT_NAMESPACE, 'config')).keys()]
          : []
      return { ...view, oldSinceMs, unbridged, lostWith: lost.filter((name) => caller.rights.may('read', name)) }
    }),
    WatchLedger: calls.serverStream((request, sink, caller) => watchLedger(context, request, sink, caller)),
  }
}

/** Throws E_INVALID_ARGUMENT. */
export function rollbackFromWire(
  { compiler }: ConfigContext,
  request: RollbackRequest__Output,
  caller: ChangeRequester,
) {
  const { name, namespace, author, reason, stepsBack } = request
  const toRevision = uint('to_revision', request.toRevision)
  const who = { author: author || caller.principal, reason, ...requesterOf(caller) }
  const compile: RollbackRequest['compile'] = (tree) => compiler.compile(tree, { isUrgent: true })
  return { namespace, name, toRevision, stepsBack, spreadMs: spreadOf(request.spreadMs), compile, ...who }
}

function get(context: ConfigContext, request: GetConfigRequest__Output, { rights }: Caller): ConfigView {
  const { store } = context.member
  const namespace = request.namespace || DEFAULT_NAMESPACE
  const viewer = viewerOf(store, rights, namespace, request.asInstance, request.asLabels)
  const revision = uint('revision', request.revision)
  const which = { namespace, name: request.name, revision, stepsBack: request.stepsBack }
  return effectiveView(store, which, viewer, context.member.status().identity.storeEpoch)
}

async function list(
  context: ConfigContext,
  namespace: string,
  prefix: string,
  { rights }: ChangeRequester,
): Promise<ConfigSummary[]> {
  const { store } = context.member
  const { rows } = await context.push.cluster.query({ namespace })
  const byName = groupBy(rows, ({ name }) => name)
  const sourceOf = sourceFinder(viewOf(store, namespace))
  return readConfigs(store, namespace)
    .filter(({ record }) => record.name.startsWith(prefix))
    .map(({ record, modRevision }) => {
      const entries = byName.get(record.name) ?? []
      // In the ledger, a process that a rollout has not reached is current with the previous value.
      const rollout = stagedOf(store, namespace, record)?.rollout
      const wantsIt = (entry: LedgerEntry): boolean =>
        record.variants.some(({ hash }) => hash === entry.wantedHash) ||
        rollout?.reaches(sessionLabels(context, namespace, entry) ?? ownLabels(entry), record.name) === true
      // Only a source's own files (its settings and `_shared/` files) are listed with their source.
      const source = isOwnFile(record.name) ? sourceOf(record.name) : undefined
      return {
        name: record.name,
        revision: modRevision,
        removed: record.removed === true,
        held: readRecord(store, namespace, 'hold', record.name) !== undefined,
        audience: audienceLabels(record.audience),
        variants: record.variants.length,
        processes: entries.length,
        applied: entries.filter((entry) => entry.current && (!rollout || wantsIt(entry))).length,
        ...(source !== undefined && { source, sourceReadable: rights.may('read', `source:${source}`) }),
      }
    })
}

/** Returns a config's history, newest first. */
async function history(
  context: ConfigContext,
  request: HistoryRequest__Output,
  { signal, rights }: Caller,
): Promise<HistoryResponse> {
  const { store } = context.member
  const namespace = request.namespace || DEFAULT_NAMESPACE
  const revisions = historyRevisions(store, namespace, request.name)
  if (revisions.length === 0) throw new KeeperError('E_NOT_FOUND', `no config ${request.name}`, { name: request.name })
  const wanted = revisions.reverse().slice(0, request.limit || limits.historyRevisionsPerConfig)
  const read = (revision: number): { revision: number; record: HistoryRecord; delta: ConfigDelta | undefined }[] => {
    const record = historyAt(store, namespace, request.name, revision)
    const delta = request.diff ? deltaAt(store, namespace, request.name, revision) : undefined
    return record ? [{ revision, record, delta }] : []
  }
  const found = (await mapYielding(wanted, read, signal)).flat()
  const diffs = await differFor(rights, { signal }).ofDeltas(found.flatMap(({ delta }) => delta ?? []))
  const reverted = revertedRevisions(viewOf(store, namespace), request.name)
  const verdictAt = (revision: number): ChangeVerdict | null =>
    namespace === DEFAULT_NAMESPACE ? shownVerdict(rights, store, revision) : null
  const secretChangesOf = secretHistory(store, namespace, verdictAt)
  return {
    entries: found.map(({ revision, record, delta }, at) => ({
      ...historyEntry(revision, record, delta),
      diff: diffs[at] ?? null,
      verdict: verdictAt(revision),
      reverted: reverted.has(revision),
      secretChanges: secretChangesOf(record.config, revision, found[at - 1]?.revision),
    })),
  }
}

function historyEntry(revision: number, record: HistoryRecord, delta: ConfigDelta | undefined): HistoryEntry {
  const { author, reason, source, action, wallMs, config, approved } = record
  const { variants, removed = false, changeSet, files } = config
  return {
    revision,
    author,
    reason,
    source,
    action,
    wallMs,
    removed,
    changeSet,
    hash: variants[0]?.hash ?? '',
    file: files[0]?.path ?? '',
    fileHash: files[0]?.hash ?? '',
    fileHashes: files.map(({ hash }) => hash),
    approvedBy: approved?.author ?? '',
    approvedReason: approved?.reason ?? '',
    paths: (delta?.paths ?? []).map(wirePath),
    pathsTotal: delta?.paths.length ?? 0,
    fromRevision: delta?.fromRevision ?? 0,
  }
}

/** The ledger of one config, or of all configs if `name` is empty. Throws E_NOT_FOUND. */
async function ledger(context: ConfigContext, request: { name: string; namespace: string }) {
  const { name, namespace } = { ...request, namespace: request.namespace || DEFAULT_NAMESPACE }
  const names = name === '' ? undefined : [name]
  const [entries, keys] = await Promise.all([
    context.push.cluster.query({ namespace, names }),
    context.push.keys.reports({ namespace, names }),
  ])
  if (name !== '' && entries.rows.length === 0 && !readRecord(context.member.store, namespace, 'config', name))
    throw new KeeperError('E_NOT_FOUND', `no config ${name}, and no process asks for it`, { name })
  const view = ledgerView(context, entries)
  return { ...view, keys, rows: [...(view.rows ?? []), ...fencedRows(context, namespace, name)] }
}

async function watchLedger(
  context: ConfigContext,
  request: { name: string; namespace: string },
  sink: Sink<Awaited<ReturnType<typeof ledger>>>,
  { signal }: Caller,
): Promise<void> {
  const changes = ledgerChanges(context, request.name === '' ? undefined : [request.name], signal)
  while (!signal.aborted) {
    const view = await ledger(context, request)
    sink.send(view)
    await sink.writable()
    // Poll while many processes are joining, because the end of that burst changes no row.
    await changes.waitAtMost(context.clock, view.joining ? limits.reconnectStormOverMs : undefined)
  }
}

/**
 * Sends the value at once and after each change for this viewer. A slow reader gets only the newest value. Waits
 * for a config that does not exist yet. Throws E_INVALID_ARGUMENT for a watch of an old revision.
 */
async function watchConfig(
  context: ConfigContext,
  request: GetConfigRequest__Output,
  sink: Sink<ConfigView>,
  { signal, rights }: Caller,
): Promise<void> {
  if (uint('revision', request.revision) > 0 || request.stepsBack > 0)
    throw invalidArgument('a watch begins with what is live: no revision, no steps back')
  const { member } = context
  const namespace = request.namespace || DEFAULT_NAMESPACE
  await member.linearizableRead({ signal })
  const viewer = viewerOf(member.store, rights, namespace, request.asInstance, request.asLabels)
  const changes = new ChangeFlag(signal)
  const stop = watchEffective(context, namespace, request.name, () => changes.note())
  signal.addEventListener('abort', stop, { once: true })
  const which = { namespace, name: request.name, revision: 0, stepsBack: 0 }
  let sent = ''
  while (!signal.aborted) {
    // Checked each time, because a source's settings or `_shared/` file may move to another source, which changes who
    // may read it.
    rights.require('read', request.name)
    const view = attempt(
      () => effectiveView(member.store, which, viewer, member.status().identity.storeEpoch),
      'E_NOT_FOUND',
    )
    const identity = view ? `${view.removed} ${view.hash}` : sent
    if (view && identity !== sent) sink.send(view)
    sent = identity
    await sink.writable()
    await changes.wait()
  }
}
