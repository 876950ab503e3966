/**
 * Deletes compacted history from disk, one batch per flush. It reads the records of a range of revisions in the
 * background, and hands their keys to the next flush. Reads never depend on its progress.
 *
 * A chunk has the events of consecutive revisions. A part has some events of one large revision. A pointer is an index
 * record from a key to a revision that replaced or deleted it. See history-codec.ts.
 */

import { after } from '../keys/key-range.js'
import { keyText } from '../pages/page.js'
import type { Keyspace, StateReader } from '../types.js'
import { endedKeys, historyKey, historyRevision, partKey, pointedKeys, pointerKey, readChunk } from './history-codec.js'

/** Limits of one batch. The flush re-reads the records that it deletes, so a larger batch slows it. */
const BATCH_KEYS = 16_384
const BATCH_BYTES = 64 * 1024 * 1024

interface DeleteBatch {
  readonly upTo: number
  readonly deletes: readonly Uint8Array[]
}

export class Collector {
  readonly #keyspace: Keyspace
  readonly #reader: StateReader
  /** Pointers up to this revision are deleted from disk, and so are the chunks that end below this revision. */
  #collected: number
  /** Parts before this key are deleted, or in a flush that the reader does not see yet. */
  #nextPart: Uint8Array
  #ready: DeleteBatch | undefined
  #running: Promise<void> | undefined

  constructor(keyspace: Keyspace, reader: StateReader, collected: number) {
    this.#keyspace = keyspace
    this.#reader = reader
    this.#collected = collected
    this.#nextPart = partKey(keyspace, collected, 0)
  }

  get collected(): number {
    return this.#collected
  }

  /** Hands out the keys that the next flush must delete. Empty if no batch is ready. */
  take(): readonly Uint8Array[] {
    const batch = this.#ready
    this.#ready = undefined
    if (!batch) return []
    this.#collected = batch.upTo
    return batch.deletes
  }

  /** Starts reading the next batch at or below `upTo`, unless one is being read or is ready. */
  start(upTo: number): void {
    if (this.#running || this.#ready || upTo <= this.#collected) return
    this.#running = this.#readParts(upTo)
      .then((batch) => batch ?? this.#read(upTo))
      .then((batch) => {
        this.#ready = batch
      })
      // Ignore a disk failure: the batch is retried, and any reader of the record reports the failure.
      .catch(() => undefined)
      .finally(() => {
        this.#running = undefined
      })
  }

  /** Resolves when no read is in flight. */
  async settled(): Promise<void> {
    await this.#running
  }

  /** Reads the next batch of parts, which are deleted before their chunks. Undefined if none is left below `upTo`. */
  async #readParts(upTo: number): Promise<DeleteBatch | undefined> {
    const keyspace = this.#keyspace
    const deletes: Uint8Array[] = []
    let bytes = 0
    for await (const { key, value } of this.#reader.iterate({
      low: this.#nextPart,
      high: partKey(keyspace, upTo, 0),
    })) {
      const revision = historyRevision(key)
      for (const ended of pointedKeys(value)) deletes.push(pointerKey(keyspace, ended, revision))
      deletes.push(Buffer.from(key))
      bytes += value.length
      if (deletes.length > BATCH_KEYS || bytes > BATCH_BYTES) break
    }
    const lastPart = deletes.at(-1)
    if (!lastPart) return undefined
    this.#nextPart = after(lastPart)
    // `#collected` does not advance, because the chunks of these parts are still on disk.
    return { upTo: this.#collected, deletes }
  }

  async #read(upTo: number): Promise<DeleteBatch> {
    const from = this.#collected
    const keyspace = this.#keyspace
    const deletes: Uint8Array[] = []
    let bytes = 0
    for await (const { key, value } of this.#reader.iterate({
      low: await this.#firstKey(from),
      high: historyKey(keyspace, upTo + 1),
    })) {
      const first = historyRevision(key)
      const records = readChunk(value)
      const last = Math.min(upTo, first + records.length - 1)
      const begin = Math.max(first, from + 1)
      const left = records
        .slice(begin - first, last + 1 - first)
        .map((record, at) => ({ record, revision: begin + at }))
      const keysOf = (await this.#isSparse(left)) ? pointedKeys : endedKeys
      for (const { record, revision } of left)
        for (const ended of keysOf(record)) deletes.push(pointerKey(keyspace, ended, revision))
      // Keep the chunk that contains revision `upTo`, because that revision's events can still be watched.
      if (first + records.length <= upTo) deletes.push(Buffer.from(key))
      bytes += value.length
      if (deletes.length > BATCH_KEYS || bytes > BATCH_BYTES) return { upTo: last, deletes }
    }
    return { upTo, deletes }
  }

  /**
   * True if the chunk was written in the sparse format, which omits optional pointers (see `pointedKeys`). The disk
   * does not record the format. A chunk from before `sinceVersion.smallState` has all pointers, except those of revisions that
   * were already compacted when it was written. So this method looks up the first and the last optional pointer, and
   * the chunk is sparse if neither exists.
   */
  async #isSparse(records: readonly { readonly record: Uint8Array; readonly revision: number }[]): Promise<boolean> {
    const optionalPointer = ({ record, revision }: (typeof records)[number]): Buffer | undefined => {
      const pointed = new Set(pointedKeys(record).map(keyText))
      const key = endedKeys(record).find((ended) => !pointed.has(keyText(ended)))
      return key && pointerKey(this.#keyspace, key, revision)
    }
    for (const some of [records, [...records].reverse()]) {
      for (const one of some) {
        const pointer = optionalPointer(one)
        if (!pointer) continue
        if (await this.#reader.get(pointer)) return false
        break
      }
    }
    return true
  }

  /** Key of the chunk that holds `revision`, or a lower bound for the next chunk. */
  async #firstKey(revision: number): Promise<Uint8Array> {
    const range = { low: historyKey(this.#keyspace, 0), high: historyKey(this.#keyspace, revision + 1) }
    for await (const { key } of this.#reader.iterate({ ...range, reverse: true, limit: 1 })) return key
    return range.high
  }
}
