/** All replicated state in one object, so that a snapshot replaces it in one step. */

import { CLUSTER_VERSION, sinceVersion } from '../base/cluster-versions.js'
import { ByteReader, ByteWriter } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import { Blobs } from './blobs/blobs.js'
import { Dedup } from './commands/dedup.js'
import { DeletesInProgress } from './commands/stepped-deletes.js'
import { Collector } from './history/collector.js'
import { History } from './history/history.js'
import { isHistory } from './history/history-codec.js'
import { HistoryMeter, type Metered } from './history/history-meter.js'
import { KeyspaceState } from './keys/keyspace.js'
import type { Journal } from './pages/journal.js'
import { lazily } from './pages/lazily.js'
import { StateHash } from './pages/state-hash.js'
import {
  addTables,
  createTables,
  dirtyBytes,
  heldBytes,
  META,
  TableLoader,
  type Tables,
  tablesFlushed,
  takeTables,
} from './tables.js'
import { Tree } from './tree/tree.js'
import type { Keyspace, StatePut, StateReader } from './types.js'

/** Formats of the meta record. Format 1 is written until the cluster version reaches `sinceVersion.smallState`. */
const META_FORMATS = [1, 2]
const META_KEY = Buffer.of(META)
/** The table number under which the meta record enters the state hash. No real table has this number. */
const META_TABLE = 0
const EMPTY = Buffer.alloc(0)

export interface Side {
  readonly keyspace: KeyspaceState
  readonly history: History
  readonly collector: Collector
  readonly meter: HistoryMeter
}

interface SideMeta {
  readonly revision: number
  readonly compacted: number
  readonly metered: Metered
  /** The revision up to which this member has deleted compacted history from disk. It is not in the state hash. */
  readonly collected: number
}

const freshSide: SideMeta = { revision: 1, compacted: 0, metered: { total: 0, base: 0, marked: 0 }, collected: 0 }

interface Shared {
  readonly reader: StateReader
  readonly tables: Tables
  readonly hash: StateHash
  readonly journal: Journal
}

function newShared(reader: StateReader): Shared {
  const [hash, journal]: [StateHash, Journal] = [new StateHash(), []]
  return { reader, hash, journal, tables: createTables(hash, journal, reader) }
}

export class State {
  readonly journal: Journal
  readonly blobs: Blobs
  readonly dedup: Dedup
  readonly deletes: DeletesInProgress
  readonly tree: Tree
  readonly user: Side
  readonly system: Side
  clusterVersion: number
  readonly #hash: StateHash
  readonly #tables: Tables
  /** The same as a list, because each write and heartbeat asks for their size. */
  readonly #tableList: readonly Tables[keyof Tables][]

  private constructor({ reader, tables, hash, journal }: Shared, meta: Meta) {
    this.#hash = hash
    this.#tables = tables
    this.#tableList = Object.values(tables)
    this.journal = journal
    this.blobs = new Blobs(this.#tables)
    this.dedup = new Dedup(this.#tables)
    this.deletes = new DeletesInProgress(this.#tables.deletesUnderWay)
    this.tree = new Tree(tables)
    const t = this.#tables
    const user = { kv: t.userKv, leases: t.userLeases, leaseKeys: t.userLeaseKeys }
    const system = { kv: t.systemKv, leases: t.systemLeases, leaseKeys: t.systemLeaseKeys }
    this.user = createSide(new KeyspaceState('user', user), reader, t, meta.user)
    this.system = createSide(new KeyspaceState('system', system), reader, t, meta.system)
    this.clusterVersion = meta.clusterVersion
  }

  static empty(reader: StateReader): State {
    return new State(newShared(reader), { user: freshSide, system: freshSide, clusterVersion: 0 })
  }

  /** Loads the flushed state. Throws E_CORRUPT if its hash differs from the hash that was flushed with it. */
  static async load(
    reader: StateReader,
    records: AsyncIterable<{ key: Uint8Array; value: Uint8Array }>,
  ): Promise<State> {
    const shared = newShared(reader)
    const loader = new TableLoader(shared.tables)
    let meta: Uint8Array | undefined
    for await (const { key, value } of records) {
      if (isHistory(key) || loader.add(key, value)) continue
      if (Buffer.compare(key, META_KEY) !== 0)
        throw new KeeperError('E_DATA_VERSION', `state record of unknown kind ${key[0]}`)
      meta = Buffer.from(value)
    }
    if (!meta && loader.empty) return State.empty(reader)
    if (!meta) throw new KeeperError('E_CORRUPT', 'the state has no meta record')
    loader.finish()
    const state = new State(shared, decodeMeta(meta))
    // The meta record begins with a format byte and the state hash as 16 hex digits.
    const flushed = new ByteReader(meta).raw(17).subarray(1).toString('latin1')
    if (state.hash() !== flushed)
      throw new KeeperError('E_CORRUPT', `state hash ${state.hash()}, but ${flushed} was flushed`)
    return state
  }

  side(keyspace: Keyspace): Side {
    return keyspace === 'user' ? this.user : this.system
  }

  hash(): string {
    return this.#withMeta(this.#hash.copy()).hex()
  }

  /** Recomputes the hash from scratch, to check the incremental one. Slow. */
  recomputeHash(): string {
    const hash = new StateHash()
    addTables(this.#tables, hash)
    return this.#withMeta(hash).hex()
  }

  bytes(): number {
    return this.#tableList.reduce((sum, { bytes }) => sum + bytes, this.user.meter.bytes + this.system.meter.bytes)
  }

  dirtyBytes(): number {
    return dirtyBytes(this.#tables) + this.user.history.deletedBytes + this.system.history.deletedBytes
  }

  /** Bytes of the large blob chunks that no flush has taken yet. */
  freshLargeBytes(): number {
    return this.#tables.blobChunks.overflow.freshLargeBytes
  }

  /** Bytes of blobs in memory; the others lie on disk. */
  heldBlobBytes(): number {
    return heldBytes(this.#tables)
  }

  /** Call once the last `takeFlush` is readable on disk. */
  flushed(): void {
    tablesFlushed(this.#tables)
  }

  takeFlush(): { puts: Iterable<StatePut>; deletes: readonly Uint8Array[]; bytes: number } {
    const { puts, deletes, bytes } = takeTables(this.#tables)
    const parts: Iterable<StatePut>[] = [puts]
    const gone = [...deletes]
    let total = bytes
    for (const { keyspace, history, collector } of [this.user, this.system]) {
      for (const key of collector.take()) gone.push(key)
      const taken = history.take(keyspace.compacted, this.clusterVersion >= sinceVersion.smallState)
      parts.push(taken.puts)
      total += taken.bytes
      collector.start(Math.min(keyspace.compacted, history.diskRevision))
    }
    parts.push([{ key: META_KEY, value: this.#encodeMeta() }])
    return { puts: lazily(() => allOf(parts)), deletes: gone, bytes: total }
  }

  #withMeta(hash: StateHash): StateHash {
    const logical = this.#logicalMeta().finish()
    hash.add(META_TABLE, EMPTY, logical, 0, logical.length)
    return hash
  }

  /** The metadata that is identical on all members at the same index. */
  #logicalMeta(): ByteWriter {
    const to = new ByteWriter(64)
    for (const { keyspace, meter } of [this.user, this.system]) {
      const { total, base, marked } = meter.metered
      to.uint(keyspace.revision).uint(keyspace.compacted).uint(total).uint(base).uint(marked)
    }
    return to.uint(this.clusterVersion)
  }

  #encodeMeta(): Buffer {
    const to = new ByteWriter(128).byte(metaFormat(this.clusterVersion)).raw(Buffer.from(this.hash(), 'latin1'))
    to.raw(this.#logicalMeta().finish())
    return to.uint(this.user.collector.collected).uint(this.system.collector.collected).finish()
  }
}

function* allOf<T>(parts: readonly Iterable<T>[]): Generator<T> {
  for (const part of parts) yield* part
}

const metaFormat = (clusterVersion: number): number => (clusterVersion < sinceVersion.smallState ? 1 : 2)

interface Meta {
  readonly user: SideMeta
  readonly system: SideMeta
  readonly clusterVersion: number
}

function createSide(keyspace: KeyspaceState, reader: StateReader, tables: Tables, meta: SideMeta): Side {
  keyspace.revision = meta.revision
  keyspace.compacted = meta.compacted
  return {
    keyspace,
    history: new History(keyspace.keyspace, meta.revision),
    collector: new Collector(keyspace.keyspace, reader, meta.collected),
    meter: new HistoryMeter(keyspace.keyspace, tables.historyMarks, meta.metered),
  }
}

/** Throws E_DATA_VERSION for a state of a newer keeper. */
function decodeMeta(bytes: Uint8Array): Meta {
  const from = new ByteReader(bytes)
  const format = from.byte()
  if (!META_FORMATS.includes(format)) throw new KeeperError('E_DATA_VERSION', `meta record has format ${format}`)
  // Skip the state hash, which `State.load` checks.
  from.raw(16)
  const readSide = () => ({
    revision: from.uint(),
    compacted: from.uint(),
    metered: { total: from.uint(), base: from.uint(), marked: from.uint() },
  })
  const user = readSide()
  const system = readSide()
  const clusterVersion = from.uint()
  if (clusterVersion > CLUSTER_VERSION)
    throw new KeeperError('E_DATA_VERSION', `the state has cluster version ${clusterVersion}: use a newer keeper`)
  return {
    user: { ...user, collected: from.uint() },
    system: { ...system, collected: from.uint() },
    clusterVersion,
  }
}
