/** Reads the history of configs and change sets. */

import { revisionSuffix } from '../store/keys/key-range.js'
import type { StoreReader } from '../store/types.js'
import { everything, type Stored } from './read.js'
import type { ChangeSetRecord, HistoryRecord } from './records/config.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordRange } from './records.js'

/** The key of a config's history record at a revision. */
export const historyKey = (namespace: string, name: string, revision: number): Uint8Array =>
  recordKey(namespace, 'history', name, revisionSuffix(revision))

const SUFFIX = /^\d{16}$/

/** Returns the revisions in a config's history, ascending. It skips configs whose names lie below this one. */
export function historyRevisions(store: StoreReader, namespace: string, name: string): number[] {
  const range = recordRange(namespace, 'history', name)
  return store
    .keys('system', range)
    .map((key) => key.toString('latin1', range.key.length))
    .filter((suffix) => SUFFIX.test(suffix))
    .map(Number)
}

export function historyAt(
  store: StoreReader,
  namespace: string,
  name: string,
  revision: number,
): HistoryRecord | undefined {
  const kv = store.get('system', historyKey(namespace, name, revision))
  return kv && decodeRecord('history', kv.value)
}

/** The newest change sets with their revisions, newest first. */
export function newestChangeSets(store: StoreReader, namespace: string, limit: number): Stored<ChangeSetRecord>[] {
  const range = recordRange(namespace, 'changeset')
  const { kvs } = store.range('system', { ...everything, ...range, sortTarget: 'key', sortOrder: 'descend', limit })
  return kvs.map((kv) => ({ record: decodeRecord('changeset', kv.value), modRevision: kv.modRevision }))
}

/** The revision of the newest change set; 0 before the first. */
export const lastPublishRevision = (store: StoreReader): number =>
  newestChangeSets(store, DEFAULT_NAMESPACE, 1)[0]?.modRevision ?? 0
