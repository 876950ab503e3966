/**
 * Recent history that may not be on disk yet. Each revision has one record with its events, and consecutive records
 * form a chunk. A record stays here until the flush after the one that wrote it, so a reader always finds a revision
 * here or on disk. `collector.ts` deletes history below `compacted`.
 */

import { partitionPoint } from '../../base/partition-point.js'
import { lazily } from '../pages/lazily.js'
import { keyView } from '../pages/page.js'
import { PagedMap } from '../pages/paged-map.js'
import { StateHash } from '../pages/state-hash.js'
import type { Event, Keyspace, StatePut } from '../types.js'
import { HistoryChunk } from './history-chunk.js'
import { endedKeys, pointerKey } from './history-codec.js'
import type { HistoryPart } from './parts.js'

const EMPTY = Buffer.alloc(0)
/** Pointers built per call of `indexSome`. */
const INDEX_STEP_KEYS = 2_000

export class History {
  readonly #keyspace: Keyspace
  #next: number
  /** The chunks in order, without gaps. The last one may still grow. */
  #chunks: HistoryChunk[] = []
  /** How many of `#chunks` the last flush took. */
  #taken = 0
  /** Bytes of large revisions and of records that begin with a delete, since the last flush. */
  #deletedBytes = 0
  /** Pointers from each key to the revisions here that replaced or deleted it. Built on the first read of the past. */
  #pointers: PagedMap | undefined
  /** `#pointers` is complete up to this revision. */
  #indexed = 0
  /** How many parts of the next revision are already in `#pointers`. A large revision has several parts. */
  #indexedParts = 0

  constructor(keyspace: Keyspace, revision: number) {
    this.#keyspace = keyspace
    this.#next = revision + 1
  }

  /** Every revision up to this one is on disk. */
  get diskRevision(): number {
    return (this.#chunks[0]?.first ?? this.#next) - 1
  }

  /** Unflushed bytes of the history of deletes, which can be far larger than their entries. */
  get deletedBytes(): number {
    return this.#deletedBytes
  }

  /** Appends the next revision's record, and returns its size. `packed` has the revision's earlier events. */
  append(events: readonly Event[], packed?: readonly HistoryPart[]): number {
    let last = this.#chunks.length > this.#taken ? this.#chunks.at(-1) : undefined
    if (!last || last.full) {
      last = new HistoryChunk(this.#next)
      this.#chunks.push(last)
    }
    this.#next++
    const bytes = last.append(events, packed)
    if (packed?.length || events[0]?.type === 'delete') this.#deletedBytes += bytes
    return bytes
  }

  /** The record of a revision that is still here. */
  record(revision: number): Buffer | undefined {
    return this.#chunkOf(revision)?.record(revision)
  }

  /** The parts of a large revision that is still here. */
  parts(revision: number): readonly Buffer[] | undefined {
    return this.#chunkOf(revision)?.parts(revision)
  }

  /** Extends the pointer index by one step. Returns false when it is complete. */
  indexSome(): boolean {
    this.#index(INDEX_STEP_KEYS)
    return this.#indexed < this.#next - 1
  }

  /** Pointers with low ≤ pointer key < high, in order. */
  pointers(low: Uint8Array, high: Uint8Array): Buffer[] {
    return this.#index(Number.POSITIVE_INFINITY).keys(low, high)
  }

  /** The pointer at zero-based position `place` in the range; undefined if there are too few. */
  pointerAt(low: Uint8Array, high: Uint8Array, place: number): Buffer | undefined {
    let [before, found]: [number, Buffer | undefined] = [0, undefined]
    this.#index(Number.POSITIVE_INFINITY).scan(low, high, (page, slot) => {
      if (before++ < place) return true
      found = Buffer.from(keyView(page, slot))
      return false
    })
    return found
  }

  /**
   * The records for the next flush, built lazily. Drops the chunks that the previous flush wrote. `sparse` omits the
   * optional pointers.
   */
  take(compacted: number, sparse: boolean): { readonly puts: Iterable<StatePut>; readonly bytes: number } {
    this.#chunks = this.#chunks.slice(this.#taken)
    this.#taken = this.#chunks.length
    this.#pointers = undefined
    this.#deletedBytes = 0
    const [chunks, keyspace] = [this.#chunks.slice(), this.#keyspace]
    const puts = lazily(() => chunkPuts(chunks, keyspace, compacted, sparse))
    return { puts, bytes: chunks.reduce((sum, { bytes }) => sum + bytes, 0) }
  }

  #chunkOf(revision: number): HistoryChunk | undefined {
    const chunk = this.#chunks[partitionPoint(this.#chunks, ({ end }) => end <= revision)]
    return chunk && chunk.first <= revision ? chunk : undefined
  }

  #index(most: number): PagedMap {
    if (!this.#pointers) {
      this.#pointers = new PagedMap(0, new StateHash(), [])
      this.#indexed = this.diskRevision
      this.#indexedParts = 0
    }
    for (let made = 0; made < most && this.#indexed < this.#next - 1;) {
      const revision = this.#indexed + 1
      const records = this.parts(revision) ?? [this.record(revision)]
      const record = records[this.#indexedParts]
      const ended = record ? endedKeys(record) : []
      for (const key of ended) this.#pointers.put(pointerKey(this.#keyspace, key, revision), EMPTY)
      made += 1 + ended.length
      // The index is never rolled back, so discard its undo log.
      this.#pointers.journal.length = 0
      this.#indexedParts = (this.#indexedParts + 1) % records.length
      if (this.#indexedParts === 0) this.#indexed++
    }
    return this.#pointers
  }
}

function* chunkPuts(
  chunks: readonly HistoryChunk[],
  keyspace: Keyspace,
  compacted: number,
  sparse: boolean,
): Generator<StatePut> {
  for (const chunk of chunks) yield* chunk.puts(keyspace, compacted, sparse)
}
