import { limits } from '../base/limits.js'
import { oneLine } from '../base/one-line.js'
import type { Random } from '../base/random.js'
import { revisionSuffix } from '../store/keys/key-range.js'
import type { StoreReader } from '../store/types.js'
import { everything, readRecord, type Stored } from './read.js'
import type { ChangeSetRecord, HistoryRecord } from './records/config.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordPath, recordRange, type TimelineEntry } from './records.js'
import type { Writes } from './writes.js'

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
  return readRecord(store, namespace, 'history', name, revisionSuffix(revision))?.record
}

/** The newest change sets with their revisions, newest first. */
export function newestChangeSets(store: StoreReader, namespace: string, limit: number): Stored<ChangeSetRecord>[] {
  const range = recordRange(namespace, 'changeset')
  const { kvs } = store.range('system', { ...everything, ...range, sortTarget: 'key', sortOrder: 'descend', limit })
  return kvs.map((kv) => ({ record: decodeRecord('changeset', kv.value), modRevision: kv.modRevision }))
}

/** The entries of the newest records of the timeline that came after a revision. */
export function newestEntries(store: StoreReader, namespace: string, after: number, limit: number): TimelineEntry[] {
  const range = { ...recordRange(namespace, 'event'), key: recordKey(namespace, 'event', revisionSuffix(after + 1)) }
  const { kvs } = store.range('system', { ...everything, ...range, sortTarget: 'key', sortOrder: 'descend', limit })
  return kvs.flatMap(({ value }) => decodeRecord('event', value).entries)
}

export const changeSetAt = (
  store: StoreReader,
  revision: number,
  namespace = DEFAULT_NAMESPACE,
): ChangeSetRecord | undefined => readRecord(store, namespace, 'changeset', revisionSuffix(revision))?.record

/** The revision of the newest change set that wrote a config; 0 before the first. */
export function lastPublishRevision(store: StoreReader): number {
  const isOfConfigs = ({ record }: Stored<ChangeSetRecord>): boolean => record.secret === undefined
  const among = (limit: number) => newestChangeSets(store, DEFAULT_NAMESPACE, limit).find(isOfConfigs)
  return (among(1) ?? among(limits.changeSetsMax))?.modRevision ?? 0
}

/** The revisions of the oldest change sets beyond the retention limit, a few at a time. */
export function surplusChangeSets(store: StoreReader, namespace: string): number[] {
  const range = recordRange(namespace, 'changeset')
  const { count } = store.range('system', { ...everything, ...range, countOnly: true })
  // The 1 counts the change set that is about to be written.
  const surplus = Math.min(count + 1 - limits.changeSetsMax, limits.historyTrimsPerPublish)
  if (surplus <= 0) return []
  const { kvs } = store.range('system', { ...everything, ...range, keysOnly: true, limit: surplus })
  return kvs.map((kv) => Number(recordPath(kv.key).path))
}

/** Writes the record of a change set, and deletes the `surplus` ones. */
export function writeChangeSet(
  writes: Writes,
  namespace: string,
  record: ChangeSetRecord,
  surplus: readonly number[],
): void {
  // The last argument makes the store append the revision of this transaction to the key.
  writes.put(recordKey(namespace, 'changeset', ''), 'changeset', record, true)
  for (const revision of surplus) writes.delete(recordKey(namespace, 'changeset', revisionSuffix(revision)))
}

export const newChangeSetId = (random: Random): string => Buffer.from(random.bytes(8)).toString('hex')

/** `approved by lead (agreed with the room team)` */
export const approvalText = (author: string, reason: string): string =>
  `approved by ${author}${reason && ` (${oneLine(reason)})`}`

/** The timeline's line for a change set. `names` lists its configs, as far as the reader may know them. */
export const publishedText = ({ action, author, approved }: ChangeSetRecord, names: string): string =>
  `${action} by ${author}: ${names}${approved ? `, ${approvalText(approved.author, approved.reason)}` : ''}`
