import { sinceVersion } from '../../../base/cluster-versions.js'
import { getOrInsert } from '../../../base/maps.js'
import { linesOf } from '../../../model/grants.js'
import { readUnhealthy } from '../../../model/health.js'
import { historyAt, historyRevisions, newestChangeSets, surplusChangeSets } from '../../../model/history.js'
import { readPendingDeletes } from '../../../model/pending-deletes.js'
import { readPlaced } from '../../../model/placements.js'
import { readJoinedLabels, readProcess } from '../../../model/process.js'
import { readConfigs, readPaths, readRecord, readRecords } from '../../../model/read.js'
import { labelsOf } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../../model/records.js'
import { readRoleNames, roleFileName } from '../../../model/role.js'
import { secretsViewOf } from '../../../model/secret-writes.js'
import { readShutOut } from '../../../model/shut-out.js'
import { readWatched, storesVerdicts } from '../../../model/verdict/stored.js'
import type { Member } from '../../../node/types.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import type { StoreReader } from '../../../store/types.js'
import type { PublishView } from '../types.js'
import { contentOf } from './digest.js'
import { ProcessLabels } from './process-labels.js'
import { respellingOf } from './respelling.js'

/** Returns the view of the store that a plan reads. Without `nowMs`, the view reports no process as unhealthy. */
export function viewOf(
  store: StoreReader,
  namespace: string,
  labels = new ProcessLabels(),
  nowMs?: number,
): PublishView {
  return {
    ...secretsViewOf(store, namespace),
    config: (name) => readRecord(store, namespace, 'config', name),
    content: (name) => contentOf(readRecord(store, namespace, 'config', name)?.record),
    createRevision: (name) => store.get('system', recordKey(namespace, 'config', name))?.createRevision ?? 0,
    hold: (name) => readRecord(store, namespace, 'hold', name),
    hasWaveEnded: (id) => readRecord(store, namespace, 'wave', id) !== undefined,
    approval: (id) => readRecord(store, namespace, 'approval', id)?.record,
    heldNames: () => readPaths(store, namespace, 'hold'),
    configNames: () => readPaths(store, namespace, 'config'),
    secretNames: () => readPaths(store, namespace, 'secret'),
    source: (source) => readRecord(store, namespace, 'source', source),
    sources: () =>
      readRecords(store, namespace, 'source').map(({ path, record, kv }) => ({
        source: path,
        stored: { record, modRevision: kv.modRevision },
      })),
    pending: () =>
      readRecords(store, namespace, 'pending').map(({ record, kv }) => ({ record, modRevision: kv.modRevision })),
    historyRevisions: (name) => historyRevisions(store, namespace, name),
    historyAt: (name, revision) => historyAt(store, namespace, name, revision),
    configs: () => readConfigs(store, namespace),
    changeSets: (limit) => newestChangeSets(store, namespace, limit),
    changeSetAt: (revision) => readRecord(store, namespace, 'changeset', revisionSuffix(revision)),
    surplusChangeSets: () => surplusChangeSets(store, namespace),
    pendingDeletes: () => readPendingDeletes(store),
    blob: (hash) => store.blob(hash),
    blobPieces: (hash) => store.blobPieces(hash),
    respelling: respellingOf,
    hasBlob: (hash) => store.hasBlob(hash),
    blobBytes: (hash) => store.blobBytes(hash),
    hasSecret: (name) => store.get('system', recordKey(namespace, 'secret', name)) !== undefined,
    processes: () => labels.read(store, namespace),
    shutOutBy: (file) => readShutOut(store, linesOf(file)).map(({ identity }) => labelsOf(identity)),
    process: (path) => readProcess(store, path),
    hasJoined: (path) => readJoinedLabels(store, path).length > 0,
    // HTTP readers are not in the store. A caller that needs them asks the members.
    readers: [],
    roleFiles: () => readRoleNames(store).map(roleFileName),
    slotHolders: (role) =>
      new Set(
        // A slot record outlives its holder. Its `session` is empty once the holder is known to have ended.
        readRecords(store, namespace, 'slot', role).flatMap(({ record }) => (record.session ? [record.instance] : [])),
      ),
    // `ledSinceMs: 0` allows no grace period after an outage of the keepers.
    unhealthy: (role) =>
      new Set(nowMs === undefined ? [] : readUnhealthy(store, role, { nowMs, ledSinceMs: 0 }).keys()),
    storesVerdicts: storesVerdicts(store, namespace),
    hasOlderKeepers: store.clusterVersion() < sinceVersion.verdicts,
    watched: (revision) => readWatched(store, revision),
    placed: (role) => readPlaced(store, role),
  }
}

/** Gives views that cache the labels of all processes and the digests of all configs, which each plan reads. */
export type Views = (namespace: string, nowMs: number) => PublishView

export function rememberingViews(member: Member): Views {
  let known: { readonly labels: ProcessLabels; readonly content: PublishView['content'] } | undefined
  return (namespace, nowMs) => {
    // A client may name any namespace, and the watches never end.
    if (namespace !== DEFAULT_NAMESPACE) return viewOf(member.store, namespace, new ProcessLabels(), nowMs)
    known ??= { labels: new ProcessLabels().watch(member, namespace), content: liveDigests(member, namespace) }
    return { ...viewOf(member.store, namespace, known.labels, nowMs), content: known.content }
  }
}

/**
 * Returns a function that gives `contentOf` a live config. Each publish compares all configs of its folder, so it reads
 * a record only once after its change. The watch lasts as long as the member.
 */
function liveDigests(
  member: Pick<Member, 'onApplied' | 'onReplaced' | 'store'>,
  namespace: string,
): (name: string) => string {
  const known = new Map<string, string>()
  watchRecords(member, namespace, ['config'], ({ kind, path }) => {
    if (kind === '') known.clear()
    else known.delete(path)
  })
  return (name) => {
    const digest = getOrInsert(known, name, () =>
      contentOf(readRecord(member.store, namespace, 'config', name)?.record),
    )
    // A missing config is not cached, because a plan may name any config, and no change would ever remove its entry.
    if (digest === '') known.delete(name)
    return digest
  }
}
