import { once } from 'node:events'
import type { Reply, Request__Output, RequestBatch__Output } from '@keeper/proto/wire'
import { invalidArgument } from '../arguments.js'
import { KeeperClientError } from '../errors.js'
import type { CancelTimer } from '../runtime.js'
import { keeperLimits } from './keeper-limits.js'
import { contains, KeySpace } from './key-space.js'
import type { OpenCall } from './memory-calls.js'
import type { Process } from './processes.js'
import { statusOf, unsupported } from './refusals.js'
import type { Timers } from './timers.js'
import { readRange, runTxn } from './transaction.js'

interface Lease {
  readonly ttlSeconds: number
  endMs: number
  cancel: CancelTimer
}

const allKeys = { key: Buffer.of(0), rangeEnd: Buffer.of(0) }

export class MemoryKv {
  readonly #timers: Timers
  readonly #space = new KeySpace()
  readonly #leases = new Map<string, Lease>()
  /** By sequence, for requests that the SDK repeats. */
  readonly #answered = new WeakMap<Process, Map<string, Reply>>()
  readonly #watchers = new Set<() => void>()
  /** Like a real keeper's lease ids, these are too large for a number. */
  #lastLease = 2n ** 62n

  constructor(timers: Timers) {
    this.#timers = timers
  }

  /** The replies to a batch; a repeated request gets its first answer. */
  answer(process: Process, { requests, lowWater }: RequestBatch__Output): Reply[] {
    const answered = this.#answered.get(process) ?? new Map<string, Reply>()
    this.#answered.set(process, answered)
    for (const sequence of answered.keys()) if (Number(sequence) < Number(lowWater)) answered.delete(sequence)
    return requests.map((request) => {
      const reply = answered.get(request.sequence) ?? this.#replyTo(request)
      answered.set(request.sequence, reply)
      return reply
    })
  }

  /** Serves `kv.watch`. Rejects with E_FUTURE_REVISION. */
  async watch({ body, signal, send }: OpenCall<'kv.watch'>): Promise<void> {
    const space = this.#space
    // A start revision of 0 means the next change.
    let next = Number(body.startRevision) || space.revision + 1
    if (next > space.revision + 1)
      throw new KeeperClientError('E_FUTURE_REVISION', `there is no r${next - 1} yet, only r${space.revision}`)
    const sendChanges = (): void => {
      const changes = space.since(next).filter(({ kv }) => contains(body, kv.key))
      const events = body.prevKv ? changes : changes.map((change) => ({ ...change, prevKv: null }))
      next = space.revision + 1
      if (events.length > 0) send({ events, revision: space.revision })
    }
    send({ created: true, storeEpoch: 1, revision: space.revision })
    sendChanges()
    this.#watchers.add(sendChanges)
    this.#armAll()
    await once(signal, 'abort')
    this.#watchers.delete(sendChanges)
    this.#armAll()
  }

  /** No lease ends while the keeper is down. */
  pause(): void {
    for (const lease of this.#leases.values()) lease.endMs = Number.POSITIVE_INFINITY
    this.#armAll()
  }

  /** Gives each lease a full TTL, as a new leader does. */
  resume(): void {
    for (const id of this.#leases.keys()) this.#renew(id)
  }

  #replyTo(request: Request__Output): Reply {
    const { sequence } = request
    try {
      return { sequence, ...this.#execute(request), revision: this.#space.revision }
    } catch (error) {
      return { sequence, error: statusOf(error) }
    } finally {
      for (const sendChanges of this.#watchers) sendChanges()
    }
  }

  #execute({ range, txn, leaseGrant, leaseRevoke, leaseKeepAlive }: Request__Output): Reply {
    if (range) return { range: readRange(this.#space, range) }
    if (txn) return { txn: runTxn(this.#space, txn, (id) => this.#lease(id)) }
    if (leaseGrant) return { leaseGrant: this.#grant(leaseGrant.id, leaseGrant.ttlSeconds) }
    if (leaseKeepAlive) return { leaseKeepAlive: this.#renew(leaseKeepAlive.id) }
    if (!leaseRevoke) throw unsupported('this request')
    this.#revoke(leaseRevoke.id)
    return { leaseRevoke: {} }
  }

  #lease(id: string): Lease {
    const lease = this.#leases.get(id)
    if (!lease) throw new KeeperClientError('E_LEASE_NOT_FOUND', `no lease ${id}`)
    return lease
  }

  #grant(given: string, seconds: number): { id: string; ttlSeconds: number } {
    if (given.startsWith('-')) throw invalidArgument(`lease id ${given} is negative`)
    if (this.#leases.has(given)) throw new KeeperClientError('E_LEASE_EXISTS', `lease ${given} exists`)
    // The id '0' asks the keeper to choose one.
    const id = given === '0' ? String(++this.#lastLease) : given
    this.#leases.set(id, { ttlSeconds: Math.max(keeperLimits.leaseTtlSecondsMin, seconds), endMs: 0, cancel() {} })
    return this.#renew(id)
  }

  /** Renews a lease. Returns a TTL of 0 if the lease has ended. */
  #renew(id: string): { id: string; ttlSeconds: number } {
    const lease = this.#leases.get(id)
    if (!lease) return { id, ttlSeconds: 0 }
    lease.endMs = this.#timers.nowMs() + lease.ttlSeconds * 1_000
    this.#arm(id, lease)
    return { id, ttlSeconds: lease.ttlSeconds }
  }

  #armAll(): void {
    for (const [id, lease] of this.#leases) this.#arm(id, lease)
  }

  /** Sets a lease's timer. It keeps the process alive only during a watch, the one way to await an expiry. */
  #arm(id: string, lease: Lease): void {
    const expire = (): void => {
      this.#revoke(id)
      for (const sendChanges of this.#watchers) sendChanges()
    }
    lease.cancel()
    lease.cancel = this.#timers.set(lease.endMs - this.#timers.nowMs(), expire, this.#watchers.size > 0)
  }

  #revoke(id: string): void {
    const space = this.#space
    this.#lease(id).cancel()
    this.#leases.delete(id)
    space.transact(() => {
      for (const row of space.read(allKeys)) if (row.lease === id) space.delete(row)
    })
  }
}
