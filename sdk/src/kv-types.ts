/** Keys and values are bytes; text is taken as UTF-8. */
export type Bytes = string | Uint8Array

/** A key with its value and metadata at one revision. */
export class KvEntry {
  readonly key: Uint8Array
  readonly value: Uint8Array
  readonly createRevision: number
  readonly modRevision: number
  /** How often it was written since it was created. */
  readonly version: number
  /** The lease that owns the key; 0n if there is none. */
  readonly lease: bigint

  constructor(fields: Pick<KvEntry, 'key' | 'value' | 'createRevision' | 'modRevision' | 'version' | 'lease'>) {
    this.key = fields.key
    this.value = fields.value
    this.createRevision = fields.createRevision
    this.modRevision = fields.modRevision
    this.version = fields.version
    this.lease = fields.lease
  }

  get keyText(): string {
    return new TextDecoder().decode(this.key)
  }

  get text(): string {
    return new TextDecoder().decode(this.value)
  }

  /** For `JSON.stringify`: key and value as text, the lease in decimal digits. */
  toJSON(): object {
    const { keyText: key, text: value, createRevision, modRevision, version } = this
    return { key, value, createRevision, modRevision, version, lease: this.lease.toString() }
  }
}

export interface CallOptions {
  /** Milliseconds until the call rejects with E_TIMEOUT; a write may still take effect. Default: 10 s. */
  readonly timeoutMs?: number
  /** Rejects the call with the signal's reason. A write may still take effect. */
  readonly signal?: AbortSignal
}

/** One key, all keys with a prefix, or the keys from `from` (inclusive) to `to` (exclusive). */
export type KeyRange = Bytes | { readonly prefix: Bytes } | { readonly from: Bytes; readonly to: Bytes }

export interface ReadOptions extends CallOptions {
  /** Reads at this past revision. Default: the newest. */
  readonly revision?: number
  /** Reads without a quorum, which is faster but may be stale. Default: false. */
  readonly serializable?: boolean
}

export interface RangeOptions extends ReadOptions {
  /** The most entries to return. Default: no limit. */
  readonly limit?: number
  readonly keysOnly?: boolean
  readonly countOnly?: boolean
}

export interface RangeResult {
  readonly entries: readonly KvEntry[]
  /** The range has more entries than `limit`. */
  readonly more: boolean
  /** The number of keys in the whole range. */
  readonly count: number
  readonly revision: number
}

export interface PutOptions extends CallOptions {
  /** The key is deleted when this lease ends. Default: none. */
  readonly lease?: bigint
  /** Also returns the previous entry. Default: false. */
  readonly previous?: boolean
}

export interface PutResult {
  readonly revision: number
  readonly previous: KvEntry | undefined
}

export interface DeleteResult {
  readonly revision: number
  readonly deleted: number
  readonly previous: readonly KvEntry[]
}

/** One condition of a transaction. */
export type Condition = { readonly key: Bytes; readonly is: '=' | '!=' | '>' | '<' } & (
  | { readonly version: number }
  | { readonly createRevision: number }
  | { readonly modRevision: number }
  | { readonly value: Bytes }
  | { readonly lease: bigint }
)

export type KvOperation =
  | { readonly put: Bytes; readonly value: Bytes; readonly lease?: bigint; readonly previous?: boolean }
  | { readonly delete: KeyRange; readonly previous?: boolean }
  | { readonly range: KeyRange; readonly limit?: number; readonly keysOnly?: boolean; readonly countOnly?: boolean }

/** An atomic transaction: it runs `success` if every condition holds, and otherwise `failure`, at one revision. */
export interface Txn {
  readonly compare?: readonly Condition[]
  readonly success?: readonly KvOperation[]
  readonly failure?: readonly KvOperation[]
}

export type OperationResult =
  | ({ readonly kind: 'put' } & Omit<PutResult, 'revision'>)
  | ({ readonly kind: 'delete' } & Omit<DeleteResult, 'revision'>)
  | ({ readonly kind: 'range' } & RangeResult)

export interface TxnResult {
  readonly succeeded: boolean
  readonly revision: number
  readonly results: readonly OperationResult[]
}

export interface WatchOptions {
  /** Begins with the changes of this revision; without it, with the next change. */
  readonly fromRevision?: number
  /** Includes the previous entry in each change. Default: false. */
  readonly previous?: boolean
  readonly signal?: AbortSignal
}

/** One key that was written or deleted. */
export interface KvChange {
  readonly type: 'put' | 'delete'
  readonly key: Uint8Array
  readonly revision: number
  /** Undefined when it was deleted. */
  readonly entry: KvEntry | undefined
  readonly previous: KvEntry | undefined
}

export interface Lease {
  readonly id: bigint
  readonly ttlSeconds: number
}
