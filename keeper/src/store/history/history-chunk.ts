/**
 * Packs the history records of consecutive revisions into one database record. A pointer is an index record from a key
 * to a revision that replaced or deleted it (see history-codec.ts). A large revision is split into parts (parts.ts).
 */

import { ByteWriter } from '../../base/codec.js'
import type { Event, Keyspace, StatePut } from '../types.js'
import {
  anyPointed,
  CHUNK_FORMAT,
  endedKeys,
  historyKey,
  partKey,
  pointedKeys,
  pointerKey,
  writeHistory,
} from './history-codec.js'
import { type HistoryPart, packPart, writeIndex } from './parts.js'

const CHUNK_BYTES = 32 * 1024
/** Includes slack for the last record, so that the buffer rarely has to grow. */
const CAPACITY_BYTES = CHUNK_BYTES + 4 * 1024
const LENGTH_BYTES = 4
const EMPTY = Buffer.alloc(0)

export class HistoryChunk {
  readonly first: number
  readonly #to = new ByteWriter(CAPACITY_BYTES).byte(CHUNK_FORMAT)
  readonly #ends: number[] = []
  /** The revisions that need pointers in the sparse format. */
  readonly #pointed: number[] = []
  readonly #parts = new Map<number, readonly Buffer[]>()
  #partBytes = 0

  constructor(first: number) {
    this.first = first
  }

  /** One past its last revision. */
  get end(): number {
    return this.first + this.#ends.length
  }

  get bytes(): number {
    return this.#to.length + this.#partBytes
  }

  get full(): boolean {
    return this.#to.length >= CHUNK_BYTES
  }

  /** Appends the record of revision `end`, and returns its size. `packed` has the revision's earlier events. */
  append(events: readonly Event[], packed?: readonly HistoryPart[]): number {
    if (anyPointed(events)) this.#pointed.push(this.end)
    const begin = this.#to.length
    const bytesBefore = this.bytes
    // A placeholder for the record's length, which is patched below.
    this.#to.uint32(0)
    if (packed?.length) this.#appendParts([...packed, packPart(events)])
    else writeHistory(this.#to, events)
    this.#to.patchUint32(begin, this.#to.length - begin - LENGTH_BYTES)
    this.#ends.push(this.#to.length)
    return this.bytes - bytesBefore - LENGTH_BYTES
  }

  #appendParts(parts: readonly HistoryPart[]): void {
    writeIndex(this.#to, parts)
    const records = parts.map(({ record }) => record)
    this.#parts.set(this.end, records)
    for (const { length } of records) this.#partBytes += length
  }

  /** Undefined for a revision without parts. */
  parts(revision: number): readonly Buffer[] | undefined {
    return this.#parts.get(revision)
  }

  /** Returns a view of the revision's record, which is valid until the next append. */
  record(revision: number): Buffer {
    const at = revision - this.first
    // The first record starts after the chunk's format byte.
    const begin = (at === 0 ? 1 : (this.#ends[at - 1] as number)) + LENGTH_BYTES
    return this.#to.finish().subarray(begin, this.#ends[at])
  }

  /**
   * Yields the database records for a flush: the chunk itself, its parts, and pointers for the versions that were
   * replaced or deleted after `compacted`. `sparse` omits the optional pointers; see `pointedKeys`.
   */
  *puts(keyspace: Keyspace, compacted: number, sparse: boolean): Generator<StatePut> {
    // Skip a chunk that lies wholly below `compacted`, because nothing in it can be read any more.
    if (this.end <= compacted) return
    yield { key: historyKey(keyspace, this.first), value: this.#to.finish(), fresh: true }
    const [revisions, keysOf] = sparse ? [this.#pointed, pointedKeys] : [this.#all(), endedKeys]
    for (const revision of revisions) {
      if (revision <= compacted) continue
      for (const key of keysOf(this.record(revision)))
        yield { key: pointerKey(keyspace, key, revision), value: EMPTY, fresh: true }
    }
    for (const [revision, parts] of this.#parts) if (revision >= compacted) yield* partPuts(keyspace, revision, parts)
  }

  #all(): number[] {
    return this.#ends.map((_, at) => this.first + at)
  }
}

function* partPuts(keyspace: Keyspace, revision: number, parts: readonly Buffer[]): Generator<StatePut> {
  for (const [at, value] of parts.entries()) {
    yield { key: partKey(keyspace, revision, at), value, fresh: true }
    for (const key of pointedKeys(value)) yield { key: pointerKey(keyspace, key, revision), value: EMPTY, fresh: true }
  }
}
