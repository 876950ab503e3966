/**
 * Stores the results of each session's requests, so that a retry has no second effect. Three bounds apply:
 * - The session's low-water mark. The client has received all results below that sequence number.
 * - A limit on the results per session.
 * - Limits on the number of sessions and on total bytes. The least recently used session is evicted.
 *
 * A plain put is a transaction whose only result is a put without a previous value. A run is a series of plain puts
 * with consecutive sequence numbers and revisions. The results of a run share one row.
 */

import { ByteReader, ByteWriter } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { unpooled } from '../../base/shared-bytes.js'
import { idBytes, numberBytes, prefixEnd, readId, readNumber, writeNumber } from '../keys/kv-codec.js'
import { keyView } from '../pages/page.js'
import type { PagedMap } from '../pages/paged-map.js'
import type { CommandResult, RequestId } from '../types.js'
import { decodeResult, encodeResult, encodeRun, isPlainPut, resultsIn } from './result-codec.js'

export interface DedupTables {
  /** Session → its row. */
  readonly dedupSessions: PagedMap
  /** Entry index of the last use, then session → nothing. This is the order of eviction. */
  readonly dedupOrder: PagedMap
  /** Session, then sequence → one result, or the run that begins at this sequence; see result-codec.ts. */
  readonly dedupResults: PagedMap
}

interface SessionRow {
  /** Results below this sequence are forgotten. It lags the client's mark by less than `LOW_WATER_STEP`. */
  lowWater: number
  /** Rows in `dedupResults`. */
  results: number
  /** The entry index of the session's last use, accurate to `TOUCH_ENTRIES`. */
  touched: number
}

/** A session's last use is updated at most once per this number of entries, to save writes. */
const TOUCH_ENTRIES = 1_024
/** The low-water mark advances only in steps of at least this size, so that results are dropped in batches. */
const LOW_WATER_STEP = 64
/** The limit on cached session rows. */
const CACHED_MAX = 16_384
const EMPTY = Buffer.alloc(0)

const encodeRow = (row: SessionRow) =>
  new ByteWriter(24).uint(row.lowWater).uint(row.results).uint(row.touched).finish()

function decodeRow(bytes: Uint8Array): SessionRow {
  const from = new ByteReader(bytes)
  return { lowWater: from.uint(), results: from.uint(), touched: from.uint() }
}

function resultKey(session: Uint8Array, sequence: number): Buffer {
  const key = Buffer.allocUnsafe(16)
  key.set(session)
  writeNumber(key, 8, sequence)
  return key
}
const orderKey = (touched: number, session: Uint8Array) => Buffer.concat([numberBytes(touched), session])

/** Results of plain puts with consecutive sequences and revisions, not yet written to the table. */
interface Run {
  readonly cached: CachedSession
  readonly first: number
  readonly revision: number
  count: number
}

/** A session's row while it is in use. Derived from the tables, and written back at the end of each entry. */
interface CachedSession {
  readonly session: Buffer
  readonly row: SessionRow
  /** No result of a greater sequence is remembered. */
  highest: number
  changed: boolean
}

export class Dedup {
  readonly #tables: DedupTables
  readonly #cache = new Map<bigint, CachedSession>()
  /** The open run of the entry that is being applied. */
  #run: Run | undefined

  constructor(tables: DedupTables) {
    this.#tables = tables
  }

  /**
   * The recorded result, `forgotten` when it may have been executed and is no longer known, or undefined for a new
   * request.
   */
  find(id: RequestId): CommandResult | 'forgotten' | undefined {
    const cached = this.#sessionOf(id.session)
    if (id.sequence < Math.max(id.lowWater, cached?.row.lowWater ?? 0)) return 'forgotten'
    if (!cached || id.sequence > cached.highest) return undefined
    return this.#inRun(cached, id.sequence) ?? this.#inTable(cached, id.sequence)
  }

  /** Stores the result of a new request at entry `index`. With `runs`, consecutive plain puts share one row. */
  record(id: RequestId, result: CommandResult, index: number, runs: boolean): void {
    const cached = this.#sessionOf(id.session) ?? this.#begin(id.session, index)
    const { session, row } = cached
    if (!this.#continues(cached, id.sequence, result)) this.#keep(cached, id.sequence, result, runs)
    cached.highest = Math.max(cached.highest, id.sequence)
    cached.changed = true
    if (index - row.touched >= TOUCH_ENTRIES) this.#touch(cached, index)
    if (id.lowWater - row.lowWater >= LOW_WATER_STEP) this.#forgetBelow(id.lowWater, cached)
    if (row.results > limits.dedupResultsPerSession) this.#forgetBelow(this.#endOfFirst(session), cached)
    // Evict other sessions until the tables are within their limits.
    while (this.#full() && this.#evictOldest(session));
  }

  /** Writes the open run and the changed session rows to the tables. Call at the end of each entry. */
  finishEntry(): void {
    this.#endRun()
    for (const cached of this.#cache.values()) {
      if (!cached.changed) continue
      cached.changed = false
      this.#tables.dedupSessions.put(cached.session, encodeRow(cached.row))
    }
    if (this.#cache.size > CACHED_MAX) this.#cache.clear()
  }

  /** Extends the open run if this result continues it. Returns whether it did. */
  #continues(cached: CachedSession, sequence: number, result: CommandResult): boolean {
    const run = this.#run
    if (run?.cached !== cached || sequence !== run.first + run.count) return false
    if (result.revision !== run.revision + run.count || !isPlainPut(result)) return false
    run.count++
    return true
  }

  #keep(cached: CachedSession, sequence: number, result: CommandResult, runs: boolean): void {
    this.#endRun()
    cached.row.results++
    if (runs && isPlainPut(result)) this.#run = { cached, first: sequence, revision: result.revision, count: 1 }
    else this.#tables.dedupResults.put(resultKey(cached.session, sequence), encodeResult(result))
  }

  #endRun(): void {
    const run = this.#run
    if (!run) return
    this.#run = undefined
    this.#tables.dedupResults.put(resultKey(run.cached.session, run.first), encodeRun(run))
  }

  #inRun(cached: CachedSession, sequence: number): CommandResult | undefined {
    const run = this.#run
    if (run?.cached !== cached || sequence < run.first || sequence >= run.first + run.count) return undefined
    return decodeResult(encodeRun(run), sequence - run.first)
  }

  #inTable(cached: CachedSession, sequence: number): CommandResult | undefined {
    const row = this.#rowAt(cached.session, sequence)
    return row && sequence < row.end ? decodeResult(row.bytes, sequence - row.first) : undefined
  }

  /** The row that has the result of `sequence`, or the last one before. */
  #rowAt(session: Buffer, sequence: number): { first: number; end: number; bytes: Buffer } | undefined {
    const row = this.#tables.dedupResults.floor(resultKey(session, sequence))
    // A key starts with the 8 bytes of its session id. The nearest lower row may belong to another session.
    if (!row || session.compare(row.key, 0, 8) !== 0) return undefined
    const first = readNumber(row.key, 8)
    return { first, end: first + resultsIn(row.value), bytes: row.value }
  }

  #sessionOf(id: bigint): CachedSession | undefined {
    const cached = this.#cache.get(id)
    if (cached) return cached
    const session = idBytes(id)
    const bytes = this.#tables.dedupSessions.get(session)
    if (!bytes) return undefined
    return this.#remember(id, { row: decodeRow(bytes), highest: this.#highestSequence(session), changed: false })
  }

  #begin(id: bigint, index: number): CachedSession {
    const session = idBytes(id)
    const row: SessionRow = { lowWater: 0, results: 0, touched: index }
    this.#tables.dedupOrder.put(orderKey(index, session), EMPTY)
    this.#tables.dedupSessions.put(session, encodeRow(row))
    return this.#remember(id, { row, highest: 0, changed: true })
  }

  #remember(id: bigint, state: Omit<CachedSession, 'session'>): CachedSession {
    const cached = { session: unpooled(idBytes(id)), ...state }
    this.#cache.set(id, cached)
    return cached
  }

  /** Raises the low-water mark and drops the rows below it, except a run that spans the mark. */
  #forgetBelow(lowWater: number, { session, row }: CachedSession): void {
    row.lowWater = lowWater
    const last = this.#rowAt(session, lowWater - 1)
    const end = last && last.end > lowWater ? last.first : lowWater
    row.results -= this.#tables.dedupResults.drop(session, resultKey(session, end))
  }

  /** The first sequence after the session's first row. */
  #endOfFirst(session: Buffer): number {
    let end = 0
    this.#tables.dedupResults.scan(session, undefined, (page, slot) => {
      end = readNumber(keyView(page, slot), 8) + resultsIn(this.#tables.dedupResults.peek(page, slot))
      return false
    })
    return end
  }

  #highestSequence(session: Buffer): number {
    const last = this.#rowAt(session, Number.MAX_SAFE_INTEGER)
    return last ? last.end - 1 : 0
  }

  #touch({ session, row }: CachedSession, index: number): void {
    this.#tables.dedupOrder.delete(orderKey(row.touched, session))
    this.#tables.dedupOrder.put(orderKey(index, session), EMPTY)
    row.touched = index
  }

  #full(): boolean {
    return (
      this.#tables.dedupSessions.size > limits.dedupSessionsMax ||
      this.#tables.dedupResults.bytes > limits.dedupBytesMax
    )
  }

  /** Evicts the least recently used session other than `current`. Returns false if there is none. */
  #evictOldest(current: Uint8Array): boolean {
    let oldest: Buffer | undefined
    this.#tables.dedupOrder.scan(EMPTY, undefined, (page, slot) => {
      const key = Buffer.from(keyView(page, slot))
      // The session id follows the 8 bytes of the entry index. Returning true continues the scan.
      if (current.every((byte, at) => byte === key[8 + at])) return true
      oldest = key
      return false
    })
    if (!oldest) return false
    const session = oldest.subarray(8)
    this.#cache.delete(readId(session))
    this.#tables.dedupOrder.delete(oldest)
    this.#tables.dedupSessions.delete(session)
    this.#tables.dedupResults.drop(session, prefixEnd(session))
    return true
  }
}
