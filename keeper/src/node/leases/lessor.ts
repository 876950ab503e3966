import type { Clock, MonotonicMs } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import type { MemberId } from '../../raft/types.js'
import type { AppliedEntry, Keyspace, OperationResult, StoreReader } from '../../store/types.js'
import type { Settings } from '../options.js'
import { ExpiryQueue } from './expiry-queue.js'

/** What the lessor needs of its member. */
export interface LessorHost {
  readonly store: StoreReader
  readonly clock: Clock
  readonly logger: Logger
  /** Resolves when a quorum confirmed, after the call, that this member leads in the same term; rejects otherwise. */
  confirmLeading(): Promise<void>
  /** Resolves when a majority has noted that these leases were renewed; rejects otherwise. */
  noteRenewed(ids: readonly bigint[]): Promise<void>
  /** For how long these leases have not been renewed, as a majority agrees; resolves within half an election timeout. */
  agesOf(ids: readonly bigint[]): Promise<ReadonlyMap<bigint, number>>
  /** Was another member heard of lately? */
  isAlive(member: MemberId): boolean
  /** Only in the term in which this member leads: a later leader has given the lease its time again. */
  revoke(keyspace: Keyspace, id: bigint): Promise<unknown>
  /** Resolves in a later turn of the event loop, when the input that waits now has been read. */
  nextTurn(): Promise<void>
}

export interface LessorTimes {
  /** How often a quorum is asked while there are leases. */
  readonly confirmMs: number
  /** A longer time without a tick or a quorum is a stall, and does not count for leases. */
  readonly gapMs: number
  /** Time for an owner to reconnect after a stall. A lease gets it once between two renewals. */
  readonly graceMs: number
  readonly expiriesPerTickMax: number
}

/** The times of a member with these settings. */
export function newLessor({ electionTimeoutTicks, tickMs }: Settings, host: LessorHost): Lessor {
  const electionMs = electionTimeoutTicks * tickMs
  const expiriesPerTickMax = limits.leaseExpiriesPerTickMax
  return new Lessor(host, { confirmMs: electionMs / 2, gapMs: electionMs, graceMs: 2 * electionMs, expiriesPerTickMax })
}

const keyspaces: readonly Keyspace[] = ['user', 'system']

/**
 * The leader's clock of leases. A lease is expired only when a quorum confirmed this leader after the
 * lease fell due, so time passes only while renewals can come in. After an election a lease goes on at the age that a
 * majority agrees on. A stall of this process or of the quorum adds its own length, and one grace however many stalls
 * follow. When a member falls silent, the leases that were renewed through it get their full TTL once.
 */
export class Lessor {
  readonly #host: LessorHost
  readonly #times: LessorTimes
  readonly #due: Record<Keyspace, ExpiryQueue<bigint>> = { user: new ExpiryQueue(), system: new ExpiryQueue() }
  /** Revocation is proposed: a renewal comes too late. */
  readonly #expiring: Record<Keyspace, Set<bigint>> = { user: new Set(), system: new Set() }
  readonly #renewers: Renewers
  /** Leases that have had their grace since their last renewal. */
  readonly #graced: Record<Keyspace, Set<bigint>> = { user: new Set(), system: new Set() }
  /** `paused`: from an election or a stall until a quorum has confirmed the term. */
  #state: 'off' | 'paused' | 'active' = 'off'
  /** When the stall began. Undefined in the pause after an election. */
  #stalledAt: MonotonicMs | undefined
  /** Rises with each pause, so that answers to earlier questions are ignored. */
  #generation = 0
  /** Tells a revocation of this time in office from one of an earlier one. */
  #reign = 0
  #lastTick: MonotonicMs
  /** Start of the newest confirmed round: up to here time has passed for leases. */
  #confirmedAt: MonotonicMs
  /** Start of the round under way. */
  #askedAt: MonotonicMs | undefined
  #postponedUntil = Number.NEGATIVE_INFINITY

  constructor(host: LessorHost, times: LessorTimes) {
    this.#host = host
    this.#times = times
    this.#renewers = new Renewers((member) => host.isAlive(member))
    this.#lastTick = host.clock.monotonic()
    this.#confirmedAt = this.#lastTick
  }

  leadership(leading: boolean): void {
    this.#reign++
    for (const keyspace of keyspaces)
      for (const leases of [this.#due, this.#expiring, this.#graced]) leases[keyspace].clear()
    this.#stalledAt = undefined
    this.#enter(leading ? 'paused' : 'off')
  }

  /** Notes leases that an entry granted. */
  applied(entry: AppliedEntry): void {
    if (this.#state === 'off') return
    for (const result of entry.results)
      if (result.ok) for (const one of result.results) this.#noteGrant(one, entry.wallMs)
  }

  tick(): void {
    const now = this.#host.clock.monotonic()
    const lastTick = this.#lastTick
    this.#lastTick = now
    if (this.#state === 'off') return
    if (now - lastTick > this.#times.gapMs) this.#stall(lastTick)
    else if (this.#askedAt !== undefined && now - this.#askedAt > this.#times.gapMs) this.#stall(this.#askedAt)
    else if (this.#state === 'paused') this.#tryToResume(now)
    else {
      this.#confirm(now)
      this.#graceOrphans()
      this.#expire()
    }
  }

  /**
   * Gives each lease its TTL from now; resolves with those that are unknown or beyond rescue. `from`: another member
   * that their owners renew them through. Rejects E_NOT_LEADER.
   */
  async renew(keyspace: Keyspace, ids: readonly bigint[], from?: MemberId): Promise<readonly bigint[]> {
    if (this.#state === 'off') throw new KeeperError('E_NOT_LEADER', 'leases are renewed at the leader')
    for (const id of ids) {
      if (from === undefined) this.#renewers.forget(keyspace, id)
      else this.#renewers.note(keyspace, id, from)
    }
    // none of them runs out while the quorum is asked
    for (const id of ids) this.#renewOne(keyspace, id)
    await Promise.all([this.#host.confirmLeading(), this.#host.noteRenewed(ids)])
    // only now is everything applied that leaders before this one granted or revoked
    return ids.filter((id) => !this.#renewOne(keyspace, id))
  }

  /** No lease of the system keyspace expires in the next `ms`, unless it is `expiryPostponedMsMax` overdue. */
  postpone(ms: number): void {
    this.#postponedUntil = this.#host.clock.monotonic() + ms
  }

  /** A revoked lease is known until it would have run out, because its owner may trust it until then. */
  remainingMs(keyspace: Keyspace, id: bigint): number | undefined {
    if (this.#state === 'off') return undefined
    const due = this.#due[keyspace].dueAt(id)
    if (due !== undefined) return Math.max(0, due - this.#host.clock.monotonic())
    const lease = this.#host.store.lease(keyspace, id)
    return lease && (this.#expiring[keyspace].has(id) ? 0 : lease.ttlSeconds * 1000)
  }

  #renewOne(keyspace: Keyspace, id: bigint): boolean {
    const lease = this.#host.store.lease(keyspace, id)
    if (!lease || this.#expiring[keyspace].has(id)) return false
    this.#graced[keyspace].delete(id)
    this.#schedule(keyspace, id, lease.ttlSeconds * 1000)
    return true
  }

  #schedule(keyspace: Keyspace, id: bigint, leftMs: number): void {
    this.#due[keyspace].set(id, (this.#host.clock.monotonic() + Math.max(0, leftMs)) as MonotonicMs)
  }

  #noteGrant(result: OperationResult, wallMs: number): void {
    if (result.kind === 'txn') for (const inner of result.results) this.#noteGrant(inner, wallMs)
    if (result.kind !== 'leaseGrant') return
    // a result does not name its keyspace: a lease of the same id in the other one gets its TTL again, which is harmless
    for (const keyspace of keyspaces) {
      const lease = this.#host.store.lease(keyspace, result.id)
      if (!lease) continue
      this.#schedule(keyspace, lease.id, lease.ttlSeconds * 1000)
      if (lease.grantedWallMs === wallMs) this.#expiring[keyspace].delete(lease.id)
    }
  }

  #enter(state: 'off' | 'paused'): void {
    this.#state = state
    this.#generation++
    this.#askedAt = undefined
    // After a stall every member seems silent.
    this.#renewers.clear()
    if (state === 'paused') this.#tryToResume(this.#host.clock.monotonic())
  }

  #stall(since: MonotonicMs): void {
    if (this.#state === 'active') this.#stalledAt = since
    this.#enter('paused')
  }

  /** Reads waiting renewals, confirms the term, then lets time pass again. The next tick repeats a failed attempt. */
  #tryToResume(now: MonotonicMs): void {
    if (this.#askedAt !== undefined) return
    let ages: ReadonlyMap<bigint, number> = new Map()
    const question = async () => {
      await this.#host.nextTurn()
      await this.#host.confirmLeading()
      if (this.#stalledAt !== undefined) return
      const ids = keyspaces.flatMap((keyspace) => [...this.#host.store.leases(keyspace)].map(({ id }) => id))
      ages = await this.#host.agesOf(ids)
    }
    this.#ask(
      now,
      question,
      () => this.#resume(ages),
      () => {},
    )
  }

  #ask(now: MonotonicMs, question: () => Promise<void>, yes: () => void, no: () => void): void {
    this.#askedAt = now
    const generation = this.#generation
    const whenCurrent = (then: () => void) => () => {
      if (generation !== this.#generation) return
      this.#askedAt = undefined
      then()
    }
    question().then(whenCurrent(yes), whenCurrent(no))
  }

  #resume(ages: ReadonlyMap<bigint, number>): void {
    const { store, clock, logger } = this.#host
    const stalledAt = this.#stalledAt
    for (const keyspace of keyspaces)
      for (const { id, ttlSeconds } of store.leases(keyspace)) {
        if (stalledAt === undefined) this.#schedule(keyspace, id, ttlSeconds * 1000 - (ages.get(id) ?? 0))
        else this.#addStall(keyspace, id, ttlSeconds * 1000, stalledAt)
      }
    this.#confirmedAt = clock.monotonic()
    this.#state = 'active'
    if (stalledAt === undefined || this.#isIdle()) return
    const stallMs = Math.round(this.#confirmedAt - stalledAt)
    logger.warn({ stallMs }, `the leader stalled or had no quorum for ${stallMs} ms: leases and sessions end later`)
  }

  #addStall(keyspace: Keyspace, id: bigint, ttlMs: number, stalledAt: MonotonicMs): void {
    const dueAt = this.#due[keyspace].dueAt(id)
    // Its revocation is in flight.
    if (dueAt === undefined) return
    const graceMs = this.#graced[keyspace].has(id) ? 0 : this.#times.graceMs
    const leftMs = dueAt - stalledAt
    // A lease with more than its TTL was renewed since the stall began.
    if (leftMs <= ttlMs) this.#graced[keyspace].add(id)
    this.#schedule(keyspace, id, Math.min(ttlMs, leftMs + graceMs))
  }

  #isIdle(): boolean {
    return this.#due.user.size + this.#due.system.size === 0
  }

  #confirm(now: MonotonicMs): void {
    if (this.#askedAt !== undefined || this.#isIdle() || now - this.#confirmedAt < this.#times.confirmMs) return
    this.#ask(
      now,
      () => this.#host.confirmLeading(),
      () => {
        this.#confirmedAt = now
      },
      () => this.#stall(now),
    )
  }

  /** What became of their member is known only now: time for their owners begins here. */
  #graceOrphans(): void {
    for (const [keyspace, id] of this.#renewers.orphaned()) {
      this.#renewers.forget(keyspace, id)
      this.#renewOne(keyspace, id)
    }
  }

  #expire(): void {
    for (const keyspace of keyspaces) {
      const isPostponed = keyspace === 'system' && this.#confirmedAt < this.#postponedUntil
      const upTo = (this.#confirmedAt - (isPostponed ? limits.expiryPostponedMsMax : 0)) as MonotonicMs
      const due = this.#due[keyspace].takeDue(upTo, this.#times.expiriesPerTickMax)
      for (const id of due) {
        this.#renewers.forget(keyspace, id)
        this.#graced[keyspace].delete(id)
        if (this.#host.store.lease(keyspace, id)) this.#revoke(keyspace, id)
        else this.#expiring[keyspace].delete(id)
      }
    }
  }

  #revoke(keyspace: Keyspace, id: bigint): void {
    const reign = this.#reign
    this.#expiring[keyspace].add(id)
    this.#host.revoke(keyspace, id).then(
      () => reign === this.#reign && this.#expiring[keyspace].delete(id),
      () => reign === this.#reign && this.#retryRevoke(keyspace, id),
    )
  }

  #retryRevoke(keyspace: Keyspace, id: bigint): void {
    // still `expiring`: the revocation may yet happen, so nobody may be told that the lease was renewed
    this.#due[keyspace].set(id, this.#host.clock.monotonic())
  }
}

type PerKeyspace<T> = Readonly<Record<Keyspace, T>>

/**
 * Which member brought a lease's last renewal: the one that its owner has a stream to. When that one falls silent, its
 * owners are on their way to another.
 */
class Renewers {
  readonly #isAlive: (member: MemberId) => boolean
  readonly #by: PerKeyspace<Map<bigint, MemberId>> = { user: new Map(), system: new Map() }
  readonly #alive = new Set<MemberId>()

  constructor(isAlive: (member: MemberId) => boolean) {
    this.#isAlive = isAlive
  }

  note(keyspace: Keyspace, lease: bigint, member: MemberId): void {
    this.#by[keyspace].set(lease, member)
    this.#alive.add(member)
  }

  forget(keyspace: Keyspace, lease: bigint): void {
    this.#by[keyspace].delete(lease)
  }

  clear(): void {
    this.#by.user.clear()
    this.#by.system.clear()
    this.#alive.clear()
  }

  /** Leases whose member has fallen silent since the last call, each told once. */
  *orphaned(): Iterable<readonly [Keyspace, bigint]> {
    for (const member of this.#alive) {
      if (this.#isAlive(member)) continue
      this.#alive.delete(member)
      for (const keyspace of ['user', 'system'] as const)
        for (const [lease, by] of this.#by[keyspace]) if (by === member) yield [keyspace, lease]
    }
  }
}
