import { encodeText } from '../base/codec.js'
import { getOrInsert } from '../base/maps.js'
import type { KeyValue, StoreReader } from '../store/types.js'
import type { ConfigRecord } from './records/config.js'
import type { InstanceRecord } from './records/process.js'
import type { TreeMoveRecord } from './records/tree-move.js'
import {
  DEFAULT_NAMESPACE,
  decodeRecord,
  type RecordKind,
  type RecordTypes,
  recordKey,
  recordPath,
  recordRange,
} from './records.js'

/** A record with the revision it was last written at. */
export interface Stored<R> {
  readonly record: R
  readonly modRevision: number
}

/** Defaults of a range request: no limit, at the current revision. */
export const everything = { limit: 0, revision: 0, keysOnly: false, countOnly: false } as const

/** By kind, then by path. A kind without any record has no map. */
type Remembered = Map<RecordKind, Map<string, Stored<unknown> | undefined> | undefined>

/** What the running `inOnePass` has read. */
let pass: { readonly store: StoreReader; readonly records: Remembered } | undefined

/**
 * Runs a pass over thousands of processes. During it, `readRecord` decodes each record once, and does not look for
 * records of a kind that has none. `read` must neither wait nor change the store.
 */
export function inOnePass<Result>(store: StoreReader, read: () => Result): Result {
  const outer = pass
  pass = outer?.store === store ? outer : { store, records: new Map() }
  try {
    return read()
  } finally {
    pass = outer
  }
}

/** One system record with its revision; undefined if there is none. */
export function readRecord<K extends RecordKind>(
  store: StoreReader,
  namespace: string,
  kind: K,
  ...segments: string[]
): Stored<RecordTypes[K]> | undefined {
  const path = segments.join('/')
  if (pass?.store !== store || namespace !== DEFAULT_NAMESPACE) return readStored(store, namespace, kind, path)
  const known = getOrInsert(pass.records, kind, () =>
    countRecords(store, namespace, kind) > 0 ? new Map() : undefined,
  )
  const stored = known && getOrInsert(known, path, () => readStored(store, namespace, kind, path))
  return stored as Stored<RecordTypes[K]> | undefined
}

/** Within `inOnePass`: reads all records of these kinds at once, which is cheaper than looking for each. */
export function readAhead(store: StoreReader, ...kinds: RecordKind[]): void {
  if (pass?.store !== store) return
  for (const kind of kinds) {
    const all = readRecords(store, DEFAULT_NAMESPACE, kind)
    pass.records.set(kind, new Map(all.map(({ path, record, kv }) => [path, { record, modRevision: kv.modRevision }])))
  }
}

function readStored<K extends RecordKind>(
  store: StoreReader,
  namespace: string,
  kind: K,
  path: string,
): Stored<RecordTypes[K]> | undefined {
  const kv = store.get('system', recordKey(namespace, kind, path))
  return kv && { record: decodeRecord(kind, kv.value), modRevision: kv.modRevision }
}

/** All records of a kind, in key order. `path` is the part of the key after the kind. */
export function readRecords<K extends RecordKind>(
  store: StoreReader,
  namespace: string,
  kind: K,
  ...path: string[]
): { path: string; kv: KeyValue; record: RecordTypes[K] }[] {
  const { kvs } = store.range('system', { ...everything, ...recordRange(namespace, kind, ...path) })
  return kvs.map((kv) => ({ path: recordPath(kv.key).path, kv, record: decodeRecord(kind, kv.value) }))
}

/** The paths (the part of the key after the kind) of all records of a kind, in key order. */
export const readPaths = (store: StoreReader, namespace: string, kind: RecordKind, ...path: string[]): string[] =>
  store
    .range('system', { ...everything, ...recordRange(namespace, kind, ...path), keysOnly: true })
    .kvs.map(({ key }) => recordPath(key).path)

/** True if the record exists in the default namespace. */
export const hasRecord = (store: StoreReader, kind: RecordKind, path: string): boolean =>
  store.get('system', recordKey(DEFAULT_NAMESPACE, kind, path)) !== undefined

/** The id of the session that runs as this instance. It decodes no record. */
export const readSessionId = (store: StoreReader, path: string): bigint | undefined =>
  store.get('system', recordKey(DEFAULT_NAMESPACE, 'instance', path))?.lease

export const countRecords = (store: StoreReader, namespace: string, kind: RecordKind, ...path: string[]): number =>
  store.range('system', { ...everything, ...recordRange(namespace, kind, ...path), countOnly: true }).count

/** The name of a member; its id while it has none. */
export const readMemberName = (store: StoreReader, id: number): string =>
  readRecord(store, DEFAULT_NAMESPACE, 'member', String(id))?.record.name || String(id)

export const isControlPaused = (store: StoreReader): boolean => hasRecord(store, 'paused', 'control')

/** Every namespace that has records, in key order. */
export function readNamespaces(store: StoreReader): string[] {
  const found: string[] = []
  // Skip from one namespace to the next. `0` is the character after `/`, so `/a0` follows all keys below `/a/`.
  for (let key = encodeText('/'); ; key = encodeText(`/${found.at(-1)}0`)) {
    const { kvs } = store.range('system', { ...everything, key, rangeEnd: encodeText('0'), keysOnly: true, limit: 1 })
    const [next] = kvs
    if (!next) return found
    found.push(recordPath(next.key).namespace)
  }
}

export const readConfigs = (store: StoreReader, namespace: string): Stored<ConfigRecord>[] =>
  readRecords(store, namespace, 'config').map(({ record, kv }) => ({ record, modRevision: kv.modRevision }))

export const readInstances = (store: StoreReader, namespace: string): InstanceRecord[] =>
  readRecords(store, namespace, 'instance').map(({ record }) => record)

/** The subtrees of ZooKeeper's tree that are closed for a migration, or have been migrated. */
export const readMoves = (store: StoreReader): TreeMoveRecord[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'tree-move').map(({ record }) => record)
