/**
 * The types of the replicated state machine. `apply` is pure: the same log gives the same bytes on every member.
 * Revisions, versions and indexes are safe integers; lease and session ids are 64-bit and bigint.
 */

import type { TreeAction, TreeCommandResult, TreeEdit, TreeEvent, TreeReader } from './tree/types.js'

/**
 * `user` is etcd's model, for users; `system` holds Keeper's own records (see `model/`). Each has its own revisions
 * and leases.
 */
export type Keyspace = 'user' | 'system'

export interface KeyValue {
  readonly key: Uint8Array
  readonly value: Uint8Array
  readonly createRevision: number
  readonly modRevision: number
  /** 1 when created; 0 on the tombstone of an event. */
  readonly version: number
  /** 0n for none. */
  readonly lease: bigint
}

/** Identifies a mutating request for ever: retries with the same id get the first result. */
export interface RequestId {
  readonly session: bigint
  readonly sequence: number
  /** The client has the results of all lower sequence numbers, so the store may forget those. */
  readonly lowWater: number
}

export interface Command {
  readonly requestId?: RequestId
  /** The client on whose behalf the command runs; `system` for the keeper itself. */
  readonly principal: string
  readonly body: CommandBody
}

/** The content of one entry. The leader adds time and a seed, so that applying it is deterministic. */
export interface CommandBatch {
  /** The leader's wall clock, milliseconds since the Unix epoch. */
  readonly wallMs: number
  /** The leader's random seed for this batch, for ids that the store must choose (a lease id of 0n). */
  readonly seed: bigint
  readonly commands: readonly Command[]
}

export type CommandBody =
  | { readonly kind: 'txn'; readonly keyspace: Keyspace; readonly txn: Txn }
  | { readonly kind: 'leaseGrant'; readonly keyspace: Keyspace; readonly id: bigint; readonly ttlSeconds: number }
  | { readonly kind: 'leaseRevoke'; readonly keyspace: Keyspace; readonly id: bigint }
  | { readonly kind: 'compact'; readonly keyspace: Keyspace; readonly revision: number }
  /** One chunk of a content-addressed blob; the blob exists once all `chunks` are there and their SHA-256 is `hash`. */
  | {
      readonly kind: 'blobPut'
      readonly hash: string
      readonly chunk: number
      readonly chunks: number
      readonly bytes: Uint8Array
    }
  /**
   * Composes a blob of pieces, which are kept as long as the blob exists. Each piece must be a complete blob that is
   * not composed itself.
   */
  | { readonly kind: 'blobCompose'; readonly hash: string; readonly pieces: readonly string[] }
  | { readonly kind: 'blobDelete'; readonly hashes: readonly string[] }
  /** Executes the command in blob `hash`, then deletes the blob. This makes a command larger than an entry atomic. */
  | { readonly kind: 'blobExecute'; readonly hash: string }
  /** Raises the cluster version, the highest version that all members understand. New kinds of commands need it. */
  | { readonly kind: 'clusterVersion'; readonly version: number }
  /** Changes ZooKeeper's tree or its sessions. It takes no request id, because its result is not remembered. */
  | { readonly kind: 'tree'; readonly action: TreeAction }
  /** A transaction of the system keyspace. If its compares hold, the edits of the tree commit with it. */
  | { readonly kind: 'treeTxn'; readonly txn: Txn; readonly edits: readonly TreeEdit[] }

/**
 * etcd's transaction, plus three additions for the system keyspace: blob and term compares, lease operations, and
 * revision-suffixed keys.
 */
export interface Txn {
  readonly compares: readonly Compare[]
  readonly success: readonly Operation[]
  readonly failure: readonly Operation[]
}

export type Comparison = 'equal' | 'greater' | 'less' | 'notEqual'

export type Compare =
  | {
      readonly target: 'version' | 'createRevision' | 'modRevision'
      readonly key: Uint8Array
      readonly rangeEnd?: Uint8Array
      readonly comparison: Comparison
      readonly operand: number
    }
  | {
      readonly target: 'lease'
      readonly key: Uint8Array
      readonly rangeEnd?: Uint8Array
      readonly comparison: Comparison
      readonly operand: bigint
    }
  | {
      readonly target: 'value'
      readonly key: Uint8Array
      readonly rangeEnd?: Uint8Array
      readonly comparison: Comparison
      readonly operand: Uint8Array
    }
  /** True if the blob is stored and complete. */
  | { readonly target: 'blob'; readonly hash: string }
  /** True when the entry's Raft term is `term`. It keeps a deposed leader's queued writes from taking effect. */
  | { readonly target: 'term'; readonly term: number }

export type Operation =
  | PutOperation
  | DeleteOperation
  | { readonly kind: 'range'; readonly range: RangeRequest }
  | { readonly kind: 'txn'; readonly txn: Txn }
  | { readonly kind: 'leaseGrant'; readonly id: bigint; readonly ttlSeconds: number }
  | { readonly kind: 'leaseRevoke'; readonly id: bigint }

export interface PutOperation {
  readonly kind: 'put'
  readonly key: Uint8Array
  readonly value: Uint8Array
  readonly lease: bigint
  /** Appends the transaction's revision to the key as 16 decimal digits, so that each write makes a new record. */
  readonly revisionSuffix: boolean
  readonly prevKv: boolean
  readonly ignoreValue: boolean
  readonly ignoreLease: boolean
}

export interface DeleteOperation {
  readonly kind: 'delete'
  readonly key: Uint8Array
  /** As in etcd: absent = one key; a single zero byte = all keys from `key` on. */
  readonly rangeEnd?: Uint8Array
  readonly prevKv: boolean
}

export interface RangeRequest {
  readonly key: Uint8Array
  readonly rangeEnd?: Uint8Array
  /** 0: no limit. */
  readonly limit: number
  /** 0: the current one. */
  readonly revision: number
  readonly keysOnly: boolean
  readonly countOnly: boolean
  readonly sortTarget?: 'key' | 'version' | 'create' | 'mod' | 'value'
  readonly sortOrder?: 'ascend' | 'descend'
  readonly minModRevision?: number
  readonly maxModRevision?: number
  readonly minCreateRevision?: number
  readonly maxCreateRevision?: number
  /**
   * The size limit of the result. The result still has at least one key, and sets `more` if it was cut. Do not use
   * this with sorted or filtered ranges.
   */
  readonly bytesMax?: number
  /** Returns `count` as 0, so that a read of history can stop at the limit. Not for sorted or filtered ranges. */
  readonly withoutCount?: boolean
}

export interface RangeResult {
  readonly revision: number
  readonly kvs: readonly KeyValue[]
  readonly more: boolean
  readonly count: number
}

export type OperationResult =
  | { readonly kind: 'put'; readonly prevKv?: KeyValue }
  | {
      readonly kind: 'delete'
      readonly deleted: number
      readonly prevKvs: readonly KeyValue[]
      /** Set if there are more keys to delete. Proposing the same command again continues the delete. */
      readonly more?: true
    }
  | { readonly kind: 'range'; readonly result: RangeResult }
  | { readonly kind: 'txn'; readonly succeeded: boolean; readonly results: readonly OperationResult[] }
  | { readonly kind: 'leaseGrant'; readonly id: bigint; readonly ttlSeconds: number }
  | { readonly kind: 'leaseRevoke' }

/** Each command of an entry has its own outcome; one that fails changes nothing. */
export type CommandResult =
  | {
      readonly ok: true
      readonly revision: number
      readonly succeeded: boolean
      readonly results: readonly OperationResult[]
      /** Set if this is the stored result of an earlier execution of the request. A large one lacks its key-values. */
      readonly repeated?: true
      readonly tree?: TreeCommandResult
    }
  | {
      readonly ok: false
      readonly revision: number
      readonly code: import('../base/errors.js').ErrorCode
      readonly message: string
    }

export interface Event {
  readonly keyspace: Keyspace
  readonly type: 'put' | 'delete'
  /** The version after the change. For a delete it is a tombstone with only key and modRevision. */
  readonly kv: KeyValue
  readonly prevKv?: KeyValue
}

/** The effects of one entry. `events` are in order, and those of one revision are adjacent. */
export interface AppliedEntry {
  readonly index: number
  readonly term: number
  readonly wallMs: number
  readonly results: readonly CommandResult[]
  readonly events: readonly Event[]
  /** Set if `events` omits a large revision of the user keyspace. Read it with `eventsSince`. */
  readonly hasLargeRevision?: true
  /** What happened to ZooKeeper's tree, in order. */
  readonly treeEvents?: readonly TreeEvent[]
}

export interface Lease {
  readonly id: bigint
  readonly keyspace: Keyspace
  readonly ttlSeconds: number
  readonly grantedWallMs: number
  /** The number of keys bound to the lease. */
  readonly keys: number
}

export interface StatePut {
  readonly key: Uint8Array
  readonly value: Uint8Array
  /** True if no earlier flush wrote this key. */
  readonly fresh?: boolean
}

/** One durable step of the state machine: everything that changed since the flush before, as raw records. */
export interface StateFlush {
  readonly appliedIndex: number
  readonly appliedTerm: number
  /** Generated lazily, so that the writer need not hold all of them. Every iteration yields the same records. */
  readonly puts: Iterable<StatePut>
  readonly deletes: readonly Uint8Array[]
  /** Approximate size of `puts`; absent or 0 if unknown. */
  readonly bytes?: number
}

/** The store's access to flushed records, such as history and blobs. `storage/` implements it. */
export interface StateReader {
  get(key: Uint8Array): Promise<Uint8Array | undefined>
  /** A synchronous `get`. Throws E_UNAVAILABLE while the folder is being reopened, E_CORRUPT or E_DISK. */
  getSync(key: Uint8Array): Uint8Array | undefined
  /** Changes when all records were replaced by a snapshot's. */
  readonly generation: number
  /** Records with low ≤ key < high, in key order or backwards, as of the moment of the call. */
  iterate(range: {
    low: Uint8Array
    high: Uint8Array
    reverse?: boolean
    limit?: number
  }): AsyncIterable<{ key: Uint8Array; value: Uint8Array }>
}

export interface BlobPiece {
  readonly hash: string
  readonly bytes: number
}

/** Read-only access to the store. */
export interface StoreReader {
  readonly appliedIndex: number
  /** ZooKeeper's tree. A snapshot replaces it, so do not keep it across an `await`. */
  readonly tree: TreeReader
  revision(keyspace: Keyspace): number
  compactedRevision(keyspace: Keyspace): number
  /** The newest version of a key. */
  get(keyspace: Keyspace, key: Uint8Array): KeyValue | undefined
  /** The newest versions only: throws E_UNSUPPORTED for an older `revision`; see `rangeAt`. */
  range(keyspace: Keyspace, request: RangeRequest): RangeResult
  /** The keys from `key` up to `rangeEnd`, in order. It is several times cheaper than `range`. */
  keys(keyspace: Keyspace, range: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array }): Buffer[]
  /** Like `range`, but at any uncompacted revision. Rejects with E_COMPACTED or E_FUTURE_REVISION. */
  rangeAt(keyspace: Keyspace, request: RangeRequest): Promise<RangeResult>
  /**
   * Yields the events for keys in the range, in order, from revision `from` to the newest one when iteration begins.
   * Revisions come whole, except that a large user revision comes in parts. The compacted revision can still be read.
   * Rejects with E_COMPACTED.
   */
  eventsSince(
    keyspace: Keyspace,
    from: number,
    range: { key: Uint8Array; rangeEnd?: Uint8Array },
  ): AsyncIterable<readonly Event[]>
  /**
   * A blob's bytes, possibly read from disk. Do not modify them. Throws E_UNAVAILABLE while the disk cannot be read.
   */
  blob(hash: string): Uint8Array | undefined
  /** Lets `blob` return the caller's immutable copy of a stored blob, for as long as the caller keeps it alive. */
  cacheBlob(hash: string, bytes: Uint8Array): void
  hasBlob(hash: string): boolean
  /** A blob's size; 0 if it is missing. */
  blobBytes(hash: string): number
  /** A blob's pieces in order, or the blob itself if it is not composed. Empty if it is missing. */
  blobPieces(hash: string): readonly BlobPiece[]
  /** All blobs that are not pieces of others, including incomplete ones. */
  blobHashes(): Iterable<string>
  lease(keyspace: Keyspace, id: bigint): Lease | undefined
  leases(keyspace: Keyspace): Iterable<Lease>
  /** Keys bound to a lease, in order. */
  leaseKeys(keyspace: Keyspace, id: bigint, limit?: number): readonly Uint8Array[]
  clusterVersion(): number
  /** Incremental hash over all state at the applied index, 16 hex digits; equal on every member at the same index. */
  hash(): string
  bytesInUse(): number
}

/** The store with its write methods, for the Raft node that applies entries. */
export interface StateMachine extends StoreReader {
  /** Applies one committed entry; throws E_HALTED at a command or format it does not know, before changing anything. */
  apply(entry: { index: number; term: number; data: Uint8Array }): AppliedEntry
  /**
   * Takes what changed since the last call; the caller makes it durable, and readable through the StateReader, before
   * it calls again. Throws E_HALTED after a halt, so that a half-applied entry never reaches the disk.
   */
  takeFlush(): StateFlush
  /** Call once the result of the last `takeFlush` is durable. */
  flushed(): void
  /**
   * Approximate unflushed bytes of current state and deleted versions. The rest of the history is not counted, because
   * it is about as large as the log entries that produced it.
   */
  unflushedBytes(): number
  /** The part of `unflushedBytes` that is in large blob chunks. */
  unflushedValueBytes(): number
  /** Replaces all state by the records of a verified flush (at start, or from a snapshot). */
  load(
    appliedIndex: number,
    appliedTerm: number,
    records: AsyncIterable<{ key: Uint8Array; value: Uint8Array }>,
  ): Promise<void>
}
