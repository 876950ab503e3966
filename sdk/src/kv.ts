import { performance } from 'node:perf_hooks'
import {
  type RangeRequest,
  type RangeResponse__Output,
  type Reply__Output,
  rangePages,
  toBigInt,
  toSafe,
} from '@keeper/proto/wire'
import { bytesOf, idOf, numberOf, waitOf } from './arguments.js'
import type { ClientUse } from './core/client-use.js'
import { KeeperClientError } from './errors.js'
import type {
  Bytes,
  CallOptions,
  DeleteResult,
  KeyRange,
  KvChange,
  KvEntry,
  Lease,
  PutOptions,
  PutResult,
  RangeOptions,
  RangeResult,
  ReadOptions,
  Txn,
  TxnResult,
  WatchOptions,
} from './kv-types.js'
import { watchKeys } from './kv-watch.js'
import { entryOf, rangeOf, resultOf, wireOperation, wirePut, wireRead, wireTxn } from './kv-wire.js'
import { limits } from './limits.js'
import type { Runtime } from './runtime.js'

/**
 * Key/value operations, pipelined over the session's stream. The calls of one tick go out as one frame. After a lost
 * stream a call is resent with the same request id, so that it takes effect once. A call rejects with E_TIMEOUT
 * (default: after 10 s) or E_UNCERTAIN when its outcome is unknown, and otherwise with the keeper's error code.
 */
export class Kv {
  readonly #requests: ClientUse
  readonly #runtime: Runtime
  /** By lease, the function that ends its renewals. */
  readonly #renewals = new Map<bigint, () => void>()

  /** Internal: use `keeper.kv`. */
  constructor(requests: ClientUse, runtime: Runtime) {
    this.#requests = requests
    this.#runtime = runtime
  }

  /** Reads one key; undefined if it does not exist. The read is linearizable unless `serializable` is set. */
  get(key: Bytes, options: ReadOptions = {}): Promise<KvEntry | undefined> {
    return this.#requests.ask(() => ({ range: wireRead(bytesOf('key', key), options, 1) }), firstOf, options)
  }

  /** Reads all entries of a range, or the first `limit`, at one revision. */
  async range(range: KeyRange, options: RangeOptions = {}): Promise<RangeResult> {
    const { timeoutMs } = waitOf(options, limits.requestTimeoutMs)
    const endMs = performance.now() + timeoutMs
    const ask = (page: RangeRequest) =>
      this.#requests.ask(() => ({ range: page }), rangeOfReply, { ...options, timeoutMs: endMs - performance.now() })
    const pages: RangeResponse__Output[] = []
    for await (const page of rangePages(wireRead(range, options), ask)) pages.push(page)
    return rangeOf(pages)
  }

  /** Writes one key. Rejects with E_LEASE_NOT_FOUND if `lease` has ended. */
  put(key: Bytes, value: Bytes, options: PutOptions = {}): Promise<PutResult> {
    return this.#requests.ask(() => ({ txn: { success: [wirePut(key, value, options)] } }), putOfReply, options)
  }

  /** Deletes a key or a range, and gives the number of deleted keys. With `previous` it also gives their entries. */
  delete(range: KeyRange, options: CallOptions & { readonly previous?: boolean } = {}): Promise<DeleteResult> {
    const body = () => ({ txn: { success: [wireOperation({ ...options, delete: range })] } })
    return this.#requests.ask(body, deleteOfReply, options)
  }

  /** Runs an atomic transaction. `succeeded` in the result says whether all conditions held. */
  txn(txn: Txn, options: CallOptions = {}): Promise<TxnResult> {
    return this.#requests.ask(() => ({ txn: wireTxn(txn) }), txnOfReply, options)
  }

  /**
   * Streams the changes of keys, in order: `for await (const change of keeper.kv.watch({ prefix: 'jobs/' }))`. It
   * continues without a gap when a keeper fails. Rejects with E_COMPACTED when its start revision is no longer stored.
   */
  watch(range: KeyRange, options: WatchOptions = {}): AsyncIterableIterator<KvChange> {
    return watchKeys(this.#requests, range, options)
  }

  /** Creates a lease. It expires `ttlSeconds` (rounded up) after its last renewal, and its keys are deleted. */
  grantLease(ttlSeconds: number, options: CallOptions & { readonly id?: bigint } = {}): Promise<Lease> {
    const body = () => ({
      leaseGrant: { id: idOf('id', options.id ?? 0n), ttlSeconds: ttlOf(numberOf(ttlSeconds)) },
    })
    return this.#requests.ask(body, (reply) => leaseOf(expect(reply.leaseGrant)), options)
  }

  /** Ends a lease and deletes its keys. */
  revokeLease(id: bigint, options: CallOptions = {}): Promise<void> {
    this.#renewals.get(id)?.()
    return this.#requests.ask(
      () => ({ leaseRevoke: { id: idOf('id', id) } }),
      () => {},
      options,
    )
  }

  /**
   * Renews a lease now, and then three times in each TTL until `revokeLease` or `leave`. Resolves and rejects as the
   * first `renewLease`. A lease that ends nevertheless, as in a long outage, is logged.
   */
  async keepLeaseAlive(id: bigint, options: CallOptions = {}): Promise<Lease> {
    const lease = await this.renewLease(id, options)
    this.#requests.check()
    if (this.#renewals.has(lease.id)) return lease
    const renew = (): void => {
      cancel = this.#runtime.setTimer(everyMs, renew)
      this.renewLease(lease.id, { timeoutMs: everyMs }).catch((error: KeeperClientError) => {
        if (!['E_LEASE_NOT_FOUND', 'E_FENCED'].includes(error.code) || !this.#renewals.has(lease.id)) return
        this.#requests.client.log.warn({ error }, `keeper: lease ${lease.id} is no longer kept alive: ${error.message}`)
        stop()
      })
    }
    const everyMs = Math.min((lease.ttlSeconds * 1_000) / 3, limits.timerMsMax)
    let cancel = this.#runtime.setTimer(everyMs, renew)
    const stop = this.#requests.untilEnd(() => {
      cancel()
      this.#renewals.delete(lease.id)
    })
    this.#renewals.set(lease.id, stop)
    return lease
  }

  /** Renews once. Rejects with E_LEASE_NOT_FOUND when the lease has ended. */
  renewLease(id: bigint, options: CallOptions = {}): Promise<Lease> {
    const renewed = (reply: Reply__Output) => {
      const lease = leaseOf(expect(reply.leaseKeepAlive))
      if (lease.ttlSeconds === 0) throw new KeeperClientError('E_LEASE_NOT_FOUND', `lease ${id} has ended`)
      return lease
    }
    return this.#requests.ask(() => ({ leaseKeepAlive: { id: idOf('id', id) } }), renewed, options)
  }
}

const ttlMax = 2 ** 32 - 1

/** Converts a TTL to whole seconds. A negative TTL gives the longest. For NaN and 0 the keeper grants its shortest. */
const ttlOf = (seconds: number): number => (seconds <= -1 ? ttlMax : Math.min(Math.ceil(seconds) || 0, ttlMax))

/** A range without a revision of its own gets that of the reply. */
function rangeOfReply(reply: Reply__Output): RangeResponse__Output {
  const range = expect(reply.range)
  return toSafe(range.revision) > 0 ? range : { ...range, revision: reply.revision }
}

function firstOf(reply: Reply__Output): KvEntry | undefined {
  const [kv] = expect(reply.range).kvs
  return kv && entryOf(kv)
}

function txnOfReply(reply: Reply__Output): TxnResult {
  const { succeeded, results } = expect(reply.txn)
  const revision = toSafe(reply.revision)
  return { succeeded, revision, results: results.map((one) => resultOf(one, revision)) }
}

function putOfReply(reply: Reply__Output): PutResult {
  const previous = expect(reply.txn).results[0]?.put?.prevKv
  return { revision: toSafe(reply.revision), previous: previous ? entryOf(previous) : undefined }
}

function deleteOfReply(reply: Reply__Output): DeleteResult {
  const result = expect(reply.txn).results[0]?.delete
  return {
    revision: toSafe(reply.revision),
    deleted: toSafe(result?.deleted),
    previous: (result?.prevKvs ?? []).map(entryOf),
  }
}

const leaseOf = (lease: { id: string; ttlSeconds: number }): Lease =>
  new GrantedLease(toBigInt(lease.id), lease.ttlSeconds)

class GrantedLease implements Lease {
  readonly id: bigint
  readonly ttlSeconds: number

  constructor(id: bigint, ttlSeconds: number) {
    this.id = id
    this.ttlSeconds = ttlSeconds
  }

  toJSON(): object {
    return { id: this.id.toString(), ttlSeconds: this.ttlSeconds }
  }
}

/** Throws E_INTERNAL if the reply is of another kind than the request. */
function expect<T>(body: T | null | undefined): T {
  if (body === null || body === undefined)
    throw new KeeperClientError('E_INTERNAL', 'the keeper answered something else')
  return body
}
