/**
 * One keyspace: the newest version of each key, and leases with their keys. Changes emit the events that form the
 * history; see history.ts. Lengths and revisions are validated here, so that no caller can bypass the checks.
 */

import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { eventBytes, type HistoryPart, PART, packPart } from '../history/parts.js'
import { packJournal } from '../pages/journal.js'
import { keyView } from '../pages/page.js'
import type { PagedMap, Visit } from '../pages/paged-map.js'
import { type BatchLimit, takeRecords } from '../pages/take-records.js'
import type { TreeEvent } from '../tree/types.js'
import type { Event, Keyspace, KeyValue, Lease, RangeRequest, RangeResult } from '../types.js'
import { finishRange, isSingle, type KeyRange, keyRange, RangePage, readLimit, unneededFirst } from './key-range.js'
import { decodeKv, decodeLease, encodeKv, encodeLease, idBytes, type LeaseRow, prefixEnd, readId } from './kv-codec.js'

/** The tables of one keyspace; see tables.ts. */
export interface KeyspaceTables {
  readonly kv: PagedMap
  readonly leases: PagedMap
  /** Lease id and key → nothing. */
  readonly leaseKeys: PagedMap
}

/** One command's changes: all events of one revision. */
export interface RevisionEvents {
  /** Revision of whatever the command writes. */
  readonly revision: number
  readonly wallMs: number
  /** The events after those in `packed`. Empty only while the command has written nothing. */
  readonly events: Event[]
  /** Bytes of the keys and values in `events`. */
  eventBytes: number
  /** The earlier events of a large change, encoded to save memory. Undefined if events must not be packed. */
  readonly packed: HistoryPart[] | undefined
  readonly treeEvents: TreeEvent[]
  /** Leases that the command has ended. */
  readonly revoked: bigint[]
  /** Returns the next candidate for an id that the store must choose, such as a lease id. */
  readonly nextId: () => bigint
}

const EMPTY = Buffer.alloc(0)

export class KeyspaceState {
  readonly keyspace: Keyspace
  readonly tables: KeyspaceTables
  /** 1 for the empty store, as in etcd. compacted ≤ revision. */
  revision = 1
  compacted = 0

  constructor(keyspace: Keyspace, tables: KeyspaceTables) {
    this.keyspace = keyspace
    this.tables = tables
  }

  get(key: Uint8Array): KeyValue | undefined {
    const payload = this.tables.kv.get(key)
    return payload && decodeKv(Buffer.from(key), payload)
  }

  /** Reads the newest versions. `revision` only labels the result. */
  range(request: RangeRequest, revision: number): RangeResult {
    if (isSingle(request)) {
      const kv = this.get(request.key)
      return finishRange(kv && !request.countOnly ? [kv] : [], request, revision, kv ? 1 : 0)
    }
    const range = keyRange(request)
    const count = this.tables.kv.count(range.low, range.high)
    const kvs = this.read(range, readLimit(request), request.bytesMax, unneededFirst(request, count))
    return finishRange(kvs, request, revision, count)
  }

  /** The newest versions of a range, up to `limit` keys and `bytes` bytes. The first one may exceed `bytes`. */
  read(range: KeyRange, limit: number, bytes = Number.POSITIVE_INFINITY, skip = 0): KeyValue[] {
    const found = new RangePage(limit, bytes)
    if (found.full) return []
    const { kv } = this.tables
    const add: Visit = (page, slot) => {
      found.add(decodeKv(Buffer.from(keyView(page, slot)), kv.valueAt(page, slot)))
      return !found.full
    }
    kv.scan(range.low, range.high, add, skip)
    return found.kvs
  }

  /** True if the range is within these limits. Stops scanning once it exceeds one. */
  fits(range: KeyRange, { keys, bytes }: BatchLimit): boolean {
    const { kv } = this.tables
    let [keysLeft, bytesLeft] = [keys, bytes]
    kv.scan(range.low, range.high, (page, slot) => {
      bytesLeft -= kv.peek(page, slot).length
      return --keysLeft >= 0 && bytesLeft >= 0
    })
    return keysLeft >= 0 && bytesLeft >= 0
  }

  /** Writes a key and returns its previous version. Throws E_LEASE_NOT_FOUND, E_INVALID_ARGUMENT or E_TOO_LARGE. */
  put(key: Uint8Array, value: Uint8Array, lease: bigint, change: RevisionEvents): KeyValue | undefined {
    expectKey(key)
    if (value.length > limits.valueBytesMax)
      throw new KeeperError('E_TOO_LARGE', `value of ${value.length} bytes, limit ${limits.valueBytesMax}`)
    const old = this.tables.kv.get(key)
    const previous = old && decodeKv(key, old)
    this.#moveLease(key, previous?.lease ?? 0n, lease)
    const { revision } = change
    const kv: KeyValue = {
      key,
      value,
      createRevision: previous?.createRevision ?? revision,
      modRevision: revision,
      version: (previous?.version ?? 0) + 1,
      lease,
    }
    this.tables.kv.put(key, encodeKv(kv), old)
    const { keyspace } = this
    this.#emit(change, previous ? { keyspace, type: 'put', kv, prevKv: previous } : { keyspace, type: 'put', kv })
    return previous
  }

  /** Deletes the first keys of a range, and gives their last versions. */
  deleteFirst(range: KeyRange, change: RevisionEvents, most: BatchLimit = PART): KeyValue[] {
    return takeRecords(this.tables.kv, range.low, range.high, most).map(({ key, value }) => {
      const kv = decodeKv(key, value)
      this.#moveLease(key, kv.lease, 0n)
      this.#deleted(kv, change)
      return kv
    })
  }

  /** Grants a lease; `id` 0n picks a free id. Throws E_LEASE_EXISTS or E_INVALID_ARGUMENT. */
  grant(id: bigint, ttlSeconds: number, change: RevisionEvents): Lease {
    if (id < 0n) throw invalidArgument(`lease id ${id} is negative`)
    if (ttlSeconds > limits.leaseTtlSecondsMax)
      throw invalidArgument(`lease of ${ttlSeconds} s, limit ${limits.leaseTtlSecondsMax}`)
    if (this.tables.leases.has(idBytes(id))) throw new KeeperError('E_LEASE_EXISTS', `lease ${id} exists`)
    const chosen = id === 0n ? this.#freeId(change) : id
    const ttl = Math.max(limits.leaseTtlSecondsMin, ttlSeconds)
    const row: LeaseRow = { ttlSeconds: ttl, grantedWallMs: change.wallMs, keys: 0 }
    this.tables.leases.put(idBytes(chosen), encodeLease(row))
    return { id: chosen, keyspace: this.keyspace, ...row }
  }

  /** Deletes the lease and its keys, in key order. Throws E_LEASE_NOT_FOUND. */
  revoke(id: bigint, change: RevisionEvents): void {
    // `#leaseRow` throws if the lease does not exist.
    this.#leaseRow(id)
    const prefix = idBytes(id)
    const takeEntries = () => takeRecords(this.tables.leaseKeys, prefix, prefixEnd(prefix), PART)
    for (let entries = takeEntries(); entries.length > 0; entries = takeEntries()) {
      for (const entry of entries) {
        const kv = this.get(entry.key.subarray(prefix.length))
        if (!kv) continue
        this.tables.kv.delete(kv.key)
        this.#deleted(kv, change)
      }
    }
    this.tables.leases.delete(prefix)
    change.revoked.push(id)
  }

  lease(id: bigint): Lease | undefined {
    const payload = this.tables.leases.get(idBytes(id))
    return payload && { id, keyspace: this.keyspace, ...decodeLease(payload) }
  }

  leases(): Lease[] {
    const leases: Lease[] = []
    this.tables.leases.scan(EMPTY, undefined, (page, slot) => {
      const row = decodeLease(this.tables.leases.valueAt(page, slot))
      leases.push({ id: readId(keyView(page, slot)), keyspace: this.keyspace, ...row })
      return true
    })
    return leases
  }

  /** Keys bound to a lease, in order. */
  leaseKeys(id: bigint, limit?: number): Buffer[] {
    const prefix = idBytes(id)
    return this.tables.leaseKeys.keys(prefix, prefixEnd(prefix), limit).map((entry) => entry.subarray(8))
  }

  /** Throws E_COMPACTED or E_FUTURE_REVISION unless the revision can be read. 0 means the newest revision. */
  expectReadable(revision: number): void {
    if (revision > this.revision)
      throw new KeeperError('E_FUTURE_REVISION', `revision ${revision}, newest ${this.revision}`)
    if (revision > 0 && revision < this.compacted)
      throw new KeeperError('E_COMPACTED', `revision ${revision} is compacted up to ${this.compacted}`)
  }

  /** Throws E_COMPACTED if the revision is already compacted, and E_FUTURE_REVISION if it does not exist yet. */
  compact(revision: number): void {
    if (revision <= this.compacted) throw new KeeperError('E_COMPACTED', `already compacted up to ${this.compacted}`)
    this.expectReadable(revision)
    this.compacted = revision
  }

  #deleted(kv: KeyValue, change: RevisionEvents): void {
    const tombstone: KeyValue = {
      key: kv.key,
      value: EMPTY,
      createRevision: 0,
      modRevision: change.revision,
      version: 0,
      lease: 0n,
    }
    this.#emit(change, { keyspace: this.keyspace, type: 'delete', kv: tombstone, prevKv: kv })
  }

  #emit(change: RevisionEvents, event: Event): void {
    const { events, packed } = change
    if (packed && (events.length >= PART.keys || change.eventBytes >= PART.bytes)) {
      packed.push(packPart(events.splice(0)))
      packJournal(this.tables.kv.journal)
      change.eventBytes = 0
    }
    events.push(event)
    change.eventBytes += eventBytes(event)
  }

  /** Moves a key from one lease to another. 0n means no lease. Throws E_LEASE_NOT_FOUND before it changes anything. */
  #moveLease(key: Uint8Array, from: bigint, to: bigint): void {
    if (from === to) return
    if (to !== 0n) this.tables.leaseKeys.put(Buffer.concat([this.#countKeys(to, 1), key]), EMPTY)
    if (from !== 0n) this.tables.leaseKeys.delete(Buffer.concat([this.#countKeys(from, -1), key]))
  }

  /** Changes the number of a lease's keys. Returns the lease's id as bytes. */
  #countKeys(id: bigint, by: number): Buffer {
    const bytes = idBytes(id)
    const old = this.#leaseRow(id, bytes)
    const { ttlSeconds, grantedWallMs, keys } = decodeLease(old)
    this.tables.leases.put(bytes, encodeLease({ ttlSeconds, grantedWallMs, keys: keys + by }), old)
    return bytes
  }

  /** The encoded row of a lease. Throws E_LEASE_NOT_FOUND. */
  #leaseRow(id: bigint, bytes = idBytes(id)): Buffer {
    const payload = this.tables.leases.get(bytes)
    if (!payload) throw new KeeperError('E_LEASE_NOT_FOUND', `no lease ${id}`)
    return payload
  }

  #freeId(change: RevisionEvents): bigint {
    for (;;) {
      const id = change.nextId()
      if (id !== 0n && !this.tables.leases.has(idBytes(id))) return id
    }
  }
}

export function expectKey(key: Uint8Array): void {
  if (key.length === 0) throw invalidArgument('the key is empty')
  if (key.length > limits.keyBytesMax)
    throw new KeeperError('E_TOO_LARGE', `key of ${key.length} bytes, limit ${limits.keyBytesMax}`)
}
