/**
 * Reads at a past revision: it takes the newest versions from memory and undoes the later changes from the history.
 * Each step captures memory and the disk's view synchronously, so that no flush can come between them. A pointer is an
 * index record from a key to a revision that replaced or deleted it (see history-codec.ts).
 */

import { KeeperError } from '../../base/errors.js'
import {
  after,
  compareBytes,
  contains,
  finishRange,
  type KeyRange,
  keyRange,
  overlap,
  RangePage,
  readLimit,
} from '../keys/key-range.js'
import type { KeyspaceState } from '../keys/keyspace.js'
import { decodeKv, revisionsOf } from '../keys/kv-codec.js'
import { keyText, keyView } from '../pages/page.js'
import type { Event, Keyspace, KeyValue, RangeRequest, RangeResult, StateReader } from '../types.js'
import type { History } from './history.js'
import {
  historyKey,
  historyRevision,
  partKey,
  pointerBound,
  readChunk,
  readHistory,
  readPointer,
} from './history-codec.js'
import { readIndex } from './parts.js'

/** Records scanned per step. */
const STEP_RECORDS = 512
/** Pointers followed per step. A range with few live keys may have many deleted ones. */
const STEP_POINTERS = 1_024
const STEP_BYTES = 4 * 1024 * 1024
const STEP_CHUNKS = 16

export interface HistorySource {
  readonly keyspace: KeyspaceState
  readonly history: History
}

interface Change {
  readonly key: Uint8Array
  readonly revision: number
}

interface Step {
  /** The current versions that have not changed since the requested revision. */
  readonly kvs: KeyValue[]
  /** Where the next step begins; undefined at the end. */
  readonly next: Uint8Array | undefined
  /** Key → its first change after the revision, as far as memory knows. */
  readonly changed: Map<string, Change>
  /** The pointers on disk for this step's keys. */
  readonly disk: AsyncIterable<{ key: Uint8Array; value: Uint8Array }>
}

/**
 * Reads a range at an uncompacted past revision. `past` is called at each step, because a snapshot may replace the
 * state.
 */
export async function rangeAt(
  past: () => HistorySource,
  reader: StateReader,
  request: RangeRequest,
): Promise<RangeResult> {
  past().keyspace.expectReadable(request.revision)
  const page = new RangePage(readLimit(request), request.bytesMax)
  let count = 0
  let { low, high }: { low: Uint8Array | undefined; high: Uint8Array | undefined } = keyRange(request)
  while (low && !(request.withoutCount && page.full) && (high === undefined || compareBytes(low, high) < 0)) {
    // The disk read only serves to yield to the event loop, in a way that also works in the simulator.
    while (past().history.indexSome()) await reader.get(historyKey(past().keyspace.keyspace, 0))
    const step = takeStep(past(), reader, { low, high }, request.revision)
    const { kvs, next } = await finishStep(past, reader, step, request.revision)
    past().keyspace.expectReadable(request.revision)
    count += kvs.length
    for (const kv of kvs) page.add(kv)
    low = next
  }
  return finishRange(page.kvs, request, request.revision, count)
}

/** The synchronous part of a step: reads memory and opens the disk's view. */
function takeStep({ keyspace, history }: HistorySource, reader: StateReader, range: KeyRange, revision: number): Step {
  const changed = new Map<string, Change>()
  const newest = readNewest(keyspace, range, revision, changed)
  const low = pointerBound(keyspace.keyspace, range.low)
  const bound = pointerBound(keyspace.keyspace, newest.next ?? range.high)
  // If memory has too many pointers in the range, end the step after the key of the pointer at the limit.
  const cut = history.pointerAt(low, bound, STEP_POINTERS)
  const next = cut ? after(readPointer(cut).key) : newest.next
  const high = cut ? pointerBound(keyspace.keyspace, next) : bound
  for (const pointer of history.pointers(low, high)) noteChange(changed, readPointer(pointer), revision)
  return { kvs: newest.kvs, next, changed, disk: reader.iterate({ low, high }) }
}

/** Keeps the first change of each key after `revision`. */
function noteChange(changed: Map<string, Change>, change: Change, revision: number): void {
  if (change.revision <= revision) return
  const name = keyText(change.key)
  const known = changed.get(name)
  if (!known || change.revision < known.revision) changed.set(name, change)
}

function readNewest(
  keyspace: KeyspaceState,
  range: KeyRange,
  revision: number,
  changed: Map<string, Change>,
): Pick<Step, 'kvs' | 'next'> {
  const kvs: KeyValue[] = []
  let seen = 0
  let bytes = 0
  let next: Uint8Array | undefined
  const { kv } = keyspace.tables
  kv.scan(range.low, range.high, (page, slot) => {
    if (seen++ === STEP_RECORDS || bytes > STEP_BYTES) {
      next = Buffer.from(keyView(page, slot))
      return false
    }
    const { createRevision, modRevision } = revisionsOf(kv.peek(page, slot))
    if (createRevision > revision) return true
    const key = Buffer.from(keyView(page, slot))
    if (modRevision > revision) {
      noteChange(changed, { key, revision: modRevision }, revision)
      return true
    }
    const payload = kv.valueAt(page, slot)
    bytes += payload.length
    kvs.push(decodeKv(key, payload))
    return true
  })
  return { kvs, next }
}

/** Completes a step from disk. It may end the step early, so use the returned `next`. */
async function finishStep(
  past: () => HistorySource,
  reader: StateReader,
  { changed, kvs, disk, next: end }: Step,
  revision: number,
): Promise<Pick<Step, 'kvs' | 'next'>> {
  let [next, followed] = [end, 0]
  for await (const record of disk) {
    const change = readPointer(record.key)
    if (next && compareBytes(change.key, next) >= 0) break
    noteChange(changed, change, revision)
    if (++followed === STEP_POINTERS) next = after(change.key)
  }
  const isWithin = ({ key }: { readonly key: Uint8Array }) => !next || compareBytes(key, next) < 0
  const older = await versionsAt(past, reader, [...changed.values()].filter(isWithin), revision)
  const all = [...kvs.filter(isWithin), ...older]
  return { next, kvs: older.length === 0 ? all : all.sort((left, right) => compareBytes(left.key, right.key)) }
}

/**
 * The versions that were current at `revision`, each found by walking back from a later change of its key. With
 * sparse pointers this takes several rounds.
 */
async function versionsAt(
  past: () => HistorySource,
  reader: StateReader,
  changes: readonly Change[],
  revision: number,
): Promise<KeyValue[]> {
  const found: KeyValue[] = []
  const versionBefore = versionReader(past, reader)
  for (let left = changes; left.length > 0;) {
    const further: Change[] = []
    // Sort by revision, so that changes in the same chunk are read together.
    for (const change of left.toSorted((one, other) => one.revision - other.revision)) {
      const before = await versionBefore(change)
      // The key did not exist at `revision`. Had an earlier version been deleted since, the delete would have left a
      // pointer, and the walk would have started there.
      if (!before || before.createRevision > revision) continue
      if (before.modRevision <= revision) found.push(before)
      else further.push({ key: change.key, revision: before.modRevision })
    }
    left = further
  }
  return found
}

/** Returns a function that reads a key's version before a change. It caches the last record or part. */
function versionReader(
  past: () => HistorySource,
  reader: StateReader,
): (change: Change) => Promise<KeyValue | undefined> {
  const recordOf = recordReader(past, reader)
  let last: { readonly revision: number; readonly versions: Map<string, KeyValue | undefined> } | undefined
  return async ({ key, revision }) => {
    const name = keyText(key)
    // The cached part may have the key's second event, as after a put and the revocation of its lease.
    const isFirst = last?.versions.has(name) && last.versions.get(name)?.modRevision !== revision
    if (last?.revision === revision && isFirst) return last.versions.get(name)
    for await (const events of eventsOf(past, reader, revision, await recordOf(revision), keyRange({ key }))) {
      // Reversed, so that a key's first event wins. A second event's previous version is from this same revision.
      last = { revision, versions: new Map(events.reverse().map(({ kv, prevKv }) => [keyText(kv.key), prevKv])) }
      if (last.versions.has(name)) return last.versions.get(name)
    }
    return undefined
  }
}

/** Returns a function that reads one revision's record from memory or disk. It caches the last chunk. */
function recordReader(past: () => HistorySource, reader: StateReader): (revision: number) => Promise<Uint8Array> {
  let chunk: Chunk | undefined
  return async (revision) => {
    const known = chunk?.records[revision - chunk.first] ?? past().history.record(revision)
    if (known) return known
    chunk = await readChunkOf(past, reader, revision)
    return chunk.records[revision - chunk.first] as Uint8Array
  }
}

/** The events of a revision. A large one comes part by part, without the parts that lie outside `range`. */
async function* eventsOf(
  past: () => HistorySource,
  reader: StateReader,
  revision: number,
  record: Uint8Array,
  range: KeyRange,
): AsyncGenerator<Event[]> {
  const { keyspace } = past().keyspace
  const index = readIndex(record)
  if (!index) yield readHistory(keyspace, revision, record)
  for (const [at, keys] of index?.entries() ?? []) {
    if (!overlap(keys, range)) continue
    const part = past().history.parts(revision)?.[at] ?? (await reader.get(partKey(keyspace, revision, at)))
    if (!part) throw missing(past().keyspace, revision)
    yield readHistory(keyspace, revision, part)
  }
}

interface Chunk {
  readonly keyspace: Keyspace
  readonly first: number
  /** One record per revision, starting at `first`. */
  readonly records: readonly Uint8Array[]
}

/** The chunk on disk that holds `revision`. Throws E_COMPACTED, E_CORRUPT. */
async function readChunkOf(past: () => HistorySource, reader: StateReader, revision: number): Promise<Chunk> {
  const { keyspace } = past().keyspace
  const [low, high] = [historyKey(keyspace, 0), historyKey(keyspace, revision + 1)]
  for await (const { key, value } of reader.iterate({ low, high, reverse: true, limit: 1 })) {
    const chunk = { keyspace, first: historyRevision(key), records: readChunk(value) }
    if (revision < chunk.first + chunk.records.length) return chunk
  }
  throw missing(past().keyspace, revision)
}

function missing(keyspace: KeyspaceState, revision: number): KeeperError {
  return revision <= keyspace.compacted
    ? new KeeperError('E_COMPACTED', `revision ${revision} is compacted up to ${keyspace.compacted}`)
    : new KeeperError('E_CORRUPT', `history of revision ${revision} is missing`)
}

/** Events from revision `from` to the newest one at the call, for keys in the range, in order. */
export async function* eventsSince(
  past: () => HistorySource,
  reader: StateReader,
  from: number,
  range: KeyRange,
): AsyncGenerator<readonly Event[]> {
  const to = past().keyspace.revision
  // Revision 1 is the empty store, so the first events are at revision 2.
  for (let next = Math.max(from, 2); next <= to;) {
    if (next < past().keyspace.compacted) throw missing(past().keyspace, next)
    const here = past().history.record(next)
    for (const record of here ? [here] : await readRecords(past, reader, next, to)) {
      for await (const events of eventsOf(past, reader, next++, record, range)) {
        const wanted = events.filter((event) => contains(range, event.kv.key))
        if (wanted.length > 0) yield wanted
      }
    }
  }
}

/** Reads a batch of revisions from disk, starting at `first`, so that no iterator stays open for a slow consumer. */
async function readRecords(
  past: () => HistorySource,
  reader: StateReader,
  first: number,
  to: number,
): Promise<Uint8Array[]> {
  const begin = await readChunkOf(past, reader, first)
  const { keyspace } = begin
  const records: Uint8Array[] = []
  let bytes = 0
  const add = (chunk: Chunk) => {
    const end = Math.min(to + 1, chunk.first + chunk.records.length)
    for (let revision = first + records.length; revision < end; revision++) {
      const record = chunk.records[revision - chunk.first] as Uint8Array
      records.push(record)
      bytes += record.length
    }
  }
  add(begin)
  const [low, high] = [historyKey(keyspace, first + records.length), historyKey(keyspace, to + 1)]
  for await (const { key, value } of reader.iterate({ low, high, limit: STEP_CHUNKS })) {
    if (historyRevision(key) !== first + records.length || bytes > STEP_BYTES) break
    add({ keyspace, first: historyRevision(key), records: readChunk(value) })
  }
  return records
}
