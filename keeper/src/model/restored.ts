/**
 * The first seconds after a restore. The store then has the sessions of the snapshot, and the running processes
 * reconnect one by one. Until then a caller's own list of instances is newer, so the keepers withhold theirs.
 */

import { sinceVersion } from '../base/cluster-versions.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Operation, StoreReader } from '../store/types.js'
import { hasRecord, readRecord, readRecords } from './read.js'
import { DEFAULT_NAMESPACE, encodeRecord, recordKey } from './records.js'
import { putOf } from './writes.js'

const PATH = 'sessions'

/** What the last entry of a restore writes. It depends only on the store, because each member builds that entry. */
export function writesAtRestore(store: StoreReader): Operation[] {
  if (store.clusterVersion() < sinceVersion.restored) return []
  // The ids of sessions are odd, and each restore has a greater revision than the one that its snapshot has seen.
  const id = 2n * BigInt(store.revision('system') + 1)
  return [
    { kind: 'leaseGrant', id, ttlSeconds: limits.restoredListsMs / 1_000 },
    putOf(recordKey(DEFAULT_NAMESPACE, 'restored', PATH), encodeRecord('restored', { v: 1 }), id),
  ]
}

/** True while a process that serves may not have returned since the restore. */
export const isJustRestored = (store: StoreReader): boolean => hasRecord(store, 'restored', PATH)

/** The answer to a caller that asks for a list meanwhile. It keeps its own, as it did while the keepers were down. */
export const listsWithheld = (): KeeperError =>
  new KeeperError(
    'E_UNAVAILABLE',
    `the keepers were just restored, and list no instances for ${limits.restoredListsMs / 1_000} s, while the processes return`,
  )

/** True if the keepers were just restored, and the role has a process that the snapshot lacks. */
export function hasOutgrownSnapshot(store: StoreReader, role: string): boolean {
  const restored = readRecord(store, DEFAULT_NAMESPACE, 'restored', PATH)
  if (!restored) return false
  return readRecords(store, DEFAULT_NAMESPACE, 'instance', role).some(
    ({ kv }) => kv.createRevision > restored.modRevision,
  )
}

/** True if the keepers were just restored, and the instance has had no session since. */
export function isFromSnapshot(store: StoreReader, path: string): boolean {
  const restored = readRecord(store, DEFAULT_NAMESPACE, 'restored', PATH)
  if (!restored) return false
  return (readRecord(store, DEFAULT_NAMESPACE, 'instance', path)?.modRevision ?? 0) < restored.modRevision
}

/** True if the keepers were just restored from a snapshot that has this revision. */
export const isInSnapshot = (store: StoreReader, revision: number): boolean =>
  revision > 0 && revision < (readRecord(store, DEFAULT_NAMESPACE, 'restored', PATH)?.modRevision ?? 0)
