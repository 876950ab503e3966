/**
 * The two layers of storage. `RawDisk` is files and LevelDB, or the simulator's failing disk. `MemberDisk` is Keeper's
 * format on top of it: checksums, chained entries, linked flushes and recovery.
 *
 * The side file, member.json, names the folder's owner and condition. The mark file records where the log ends, so
 * that a lost tail can be detected (see marks.ts).
 */

import type { ConfState, Entry, HardState } from '../raft/types.js'
import type { StateFlush, StateReader } from '../store/types.js'

export interface RawBatchOperation {
  readonly type: 'put' | 'del'
  readonly key: Uint8Array
  readonly value?: Uint8Array
}

/** An ordered key-value database that promises only what LevelDB promises. */
export interface RawDb {
  /**
   * Atomic, and durable on resolving if `sync` is set. A large batch comes as slices, so that other work can run
   * between them. If the iterable throws, nothing is written. A slice is valid only until the next is requested.
   */
  batch(
    operations: readonly RawBatchOperation[] | AsyncIterable<readonly RawBatchOperation[]>,
    options: { sync: boolean },
  ): Promise<void>
  get(key: Uint8Array): Promise<Uint8Array | undefined>
  getSync(key: Uint8Array): Uint8Array | undefined
  /** The values in the order of `keys`, from one consistent view. */
  getMany(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | undefined)[]>
  /** Iterates over low ≤ key < high, in a consistent view taken at the call. */
  iterate(range: {
    low?: Uint8Array
    high?: Uint8Array
    reverse?: boolean
    limit?: number
  }): AsyncIterable<{ key: Uint8Array; value: Uint8Array }>
  /** Drops a key range: low ≤ key < high. Not synced, not atomic: a crash may leave some of it. */
  clear(range: { low: Uint8Array; high: Uint8Array }): Promise<void>
  /** Replaces the database with an empty one, even if it is too damaged to clear. No read may be in progress. */
  renew(): Promise<void>
  close(): Promise<void>
}

export interface RawSegment {
  readonly number: number
  /** Its size, which no write changes. */
  readonly bytes: number
}

/**
 * The log's segment files. They have a fixed size and are written in place, so that a synced write changes no file
 * system metadata. segment-records.ts defines their content.
 */
export interface RawLog {
  /** The least and the greatest size that a segment should have on this disk. */
  readonly segmentBytes: { readonly min: number; readonly max: number }
  /** All segments, ordered by number, except any whose creation a crash interrupted. */
  segments(): Promise<readonly RawSegment[]>
  /** Reads `count` bytes at offset `at`; fewer if the segment ends first. */
  read(number: number, at: number, count: number): Promise<Uint8Array>
  /**
   * Overwrites bytes within a segment, durably. Calls must not overlap. After a crash, each sector holds either its
   * old or its new content, in any combination.
   */
  write(number: number, at: number, bytes: Uint8Array): Promise<void>
  /** Durably creates a segment of `bytes` zeros, replacing any with this number. Rejects with E_NO_SPACE. */
  make(number: number, bytes: number): Promise<void>
  /** Durably renames a segment to an unused number, keeping its content. */
  renumber(from: number, to: number): Promise<void>
  remove(numbers: readonly number[]): Promise<void>
}

/** Bytes of one slot of the mark file. */
export const MARK_SLOT_BYTES = 64 * 1024

export interface RawDisk {
  /** Takes the folder's lock. Rejects with E_DATA_LOCKED. */
  open(): Promise<void>
  state(): Promise<RawDb>
  log(): Promise<RawLog>
  /** The side file's bytes; undefined if there is none. */
  readSide(): Promise<Uint8Array | undefined>
  /** Replaces the side file atomically. Resolves once the file and its folder are synced. */
  writeSide(bytes: Uint8Array): Promise<void>
  /** Both slots of the mark file; undefined where nothing was ever written. */
  readMarks(): Promise<readonly [Uint8Array | undefined, Uint8Array | undefined]>
  /** Durably overwrites one slot with at most MARK_SLOT_BYTES. A crash can damage only this slot. */
  writeMark(slot: 0 | 1, bytes: Uint8Array): Promise<void>
  /** Returns the free and total space of the folder's file system. May be called before `open`. */
  space(): Promise<{ readonly freeBytes: number; readonly totalBytes: number }>
  /**
   * Keeps a filler file of size `bytes`, to be deleted when the disk is full. 0 deletes it. May be called before
   * `open`.
   */
  setBallast(bytes: number): Promise<void>
  /**
   * Grows the reserve file, so that the state can be opened on a full disk after `next` more bytes are written.
   * Returns false, without growing the file, if less than `leave` bytes would stay free. Only `open` deletes the file.
   * Rejects with E_NO_SPACE or E_DISK.
   */
  reserve(wanted: { readonly next: number; readonly leave: number }): Promise<boolean>
  close(): Promise<void>
}

export interface MemberIdentity {
  readonly clusterId: string
  readonly memberId: number
  readonly memberName: string
  readonly storeEpoch: number
}

/** A member that was there when the cluster began. */
export interface StoredFounder {
  readonly id: number
  readonly name: string
  /** Its peer address at that time, `host:port`. */
  readonly peer: string
  /** The id of its data folder at that time. */
  readonly folder: string
}

/** The id of a member's data folder, and the founders of its cluster. */
export interface Home {
  /** A random id, created with the folder. A member that returns with another id has lost its disk. */
  readonly folder: string
  /** Empty for a cluster that began with one member. */
  readonly founders: readonly StoredFounder[]
}

/** What a data folder held when it was opened. */
export interface Recovered {
  readonly identity: MemberIdentity
  readonly home: Home
  readonly hardState: HardState
  /** Entries after the flush's applied index, contiguous and verified. */
  readonly entries: readonly Entry[]
  /** The log position of the verified state flush; index 0 for an empty one. */
  readonly flush: { readonly index: number; readonly term: number; readonly confState: ConfState }
  /**
   * While `recovering`, the member must not vote, campaign or acknowledge. `reason` then says why: `lost-tail` (the
   * mark file records a synced append that the log lacks), `hole` (data is missing), `bad-sum` (a checksum mismatch) or
   * `lost-disk`.
   */
  readonly condition: FolderCondition
  readonly reason?: string
  /** True if this open found damage. A member can be `recovering` from earlier damage even when this is false. */
  readonly damaged: boolean
  /** Descriptions of the damage that was found or repaired, for logging. */
  readonly notes: readonly string[]
}

export type FolderCondition = 'clean' | 'recovering'

/** A consistent view of one flush: its log position and all its records. */
export interface SnapshotView {
  readonly index: number
  readonly term: number
  readonly confState: ConfState
  readonly count: number
  /** The verified records in key order. Iterate only once. Rejects with E_CORRUPT at the end if some are missing. */
  readonly records: AsyncIterable<{ key: Uint8Array; value: Uint8Array }>
}

/** A snapshot's records on disk, not yet installed. Install or discard it exactly once. */
export interface StagedSnapshot {
  readonly count: number
  /** Deletes the records. The deletion is not synced, so the next start deletes what a crash leaves behind. */
  discard(): Promise<void>
}

export interface DiskSpace {
  readonly freeBytes: number
  /** True if so little is free that writes that grow the store should be refused. */
  readonly low: boolean
}

/** One member's durable state. Every method but reads is called by one writer, in order. */
export interface MemberDisk {
  readonly recovered: Recovered
  /**
   * Writes entries and hard state atomically, and resolves once they are synced. Entries at or below the last index
   * replace the log's suffix. Calls made during a write share the next write. A hard state that only moves `commit` is
   * written with the next entries, because Raft may forget it. With `force` there is a synced write in any case. Rejects
   * with E_DISK or E_NO_SPACE. After a failed write, every later write rejects with E_DISK.
   */
  append(batch: Append): Promise<void>
  /**
   * Writes the state's changes in one atomic, synced batch, after which the log may be truncated. It first waits until
   * the entries that the flush covers are durable here. Rejects with E_NO_SPACE if the flush does not fit. Nothing was
   * written then, and the same flush may be retried.
   */
  flush(flush: StateFlush, confState: ConfState): Promise<void>
  /** Drops entries at or below `index`, which must not lie above the last verified flush. */
  truncateLog(index: number): Promise<void>
  /** Yields all records of the last flush, verified one by one. Rejects with E_CORRUPT. */
  stateRecords(): AsyncIterable<{ key: Uint8Array; value: Uint8Array }>
  /**
   * The records that `OpenOptions.keep` selected at open, in key order. Each is released as it is yielded. Undefined
   * if there were none, on a second call, and after the first flush.
   */
  kept(): Iterable<{ key: Uint8Array; value: Uint8Array }> | undefined
  /** A consistent view of the last flush, unaffected by later flushes. Rejects with E_CORRUPT. */
  openSnapshot(): Promise<SnapshotView>
  readonly reader: StateReader
  /**
   * Writes a snapshot's records next to the state; they take effect only with `installSnapshot`. Appends and flushes
   * continue meanwhile. If the disk fails or `records` throws, it discards the records and rejects.
   */
  stageSnapshot(records: AsyncIterable<{ key: Uint8Array; value: Uint8Array }>): Promise<StagedSnapshot>
  /** Replaces the whole state and log by a staged snapshot, atomically as seen after a crash. */
  installSnapshot(snapshot: {
    readonly index: number
    readonly term: number
    readonly confState: ConfState
    readonly staged: StagedSnapshot
  }): Promise<void>
  /** Durably enters or leaves the recovering condition. */
  setCondition(condition: FolderCondition, reason?: string): Promise<void>
  /** The result of the last check of free space. */
  space(): DiskSpace
  /** Makes writes that wait for disk space reject with E_NO_SPACE. */
  waitNoMore(): void
  /** Pending while the folder is being reopened and synchronous reads fail; otherwise undefined. */
  opening(): Promise<void> | undefined
  close(): Promise<void>
}

export interface Append {
  readonly entries: readonly Entry[]
  readonly hardState?: HardState
  /** Write a record even if there are no entries and neither term nor vote has changed. */
  readonly force?: boolean
}
