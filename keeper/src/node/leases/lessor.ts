import type { Clock, MonotonicMs } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import type { MemberId } from '../../raft/types.js'
import type { AppliedEntry, Keyspace, OperationResult, StoreReader } from '../../store/types.js'
import type { FilledOptions } from '../options.js'
import { type Delays, noDelays } from './delays.js'
import { ExpiryQueue } from './expiry-queue.js'
import { keyspaces, Renewers } from './renewers.js'

export interface LessorHost {
  readonly store: StoreReader
  readonly clock: Clock
  readonly logger: Logger
  /** Resolves when a quorum confirmed, after the call, that this member leads in the same term; rejects otherwise. */
  confirmLeading(): Promise<void>
  /** Resolves when a majority has recorded these renewals; rejects otherwise. */
  noteRenewed(ids: readonly bigint[], delays: Delays): Promise<void>
  /** Each lease's time since its last renewal, as a majority agrees. Resolves within half an election timeout. */
  agesOf(ids: readonly bigint[]): Promise<ReadonlyMap<bigint, number>>
  /** True if this member has recently received a message from `member`. */
  isAlive(member: MemberId): boolean
  /** Proposes the revocation. It takes effect only in this term, because a later leader may extend the lease. */
  revoke(keyspace: Keyspace, id: bigint): Promise<unknown>
  /** Resolves in a later event loop iteration, after pending input has been read. */
  nextTurn(): Promise<void>
}

export interface LessorTimes {
  /** How often the leader confirms its leadership with a quorum while there are leases. */
  readonly confirmMs: number
  /** A longer time without a tick or a quorum is a stall, and does not count for leases. */
  readonly gapMs: number
  /** Extra time for a lease's owner to reconnect after a stall. A lease gets it at most once between two renewals. */
  readonly graceMs: number
  readonly expiriesPerTickMax: number
}

/** Creates a lessor whose times derive from the member's election timeout. */
export function newLessor({ electionTimeoutTicks, tickMs }: FilledOptions, host: LessorHost): Lessor {
  const electionMs = electionTimeoutTicks * tickMs
  const expiriesPerTickMax = limits.leaseExpiriesPerTickMax
  return new Lessor(host, { confirmMs: electionMs / 2, gapMs: electionMs, graceMs: 2 * electionMs, expiriesPerTickMax })
}

/**
 * Expires leases on the leader.
 * - A lease expires only if a quorum confirmed this leader after the lease's deadline. So time counts only while
 *   renewals can arrive.
 * - After an election, a lease continues at the age that a majority agrees on.
 * - A stall of this process or of the quorum extends each lease by its duration, plus one grace period per renewal.
 * - When a member becomes unreachable, the leases that were renewed through it get their full TTL once.
 */
export class Lessor {
  readonly #host: LessorHost
  readonly #times: LessorTimes
  readonly #due: Record<Keyspace, ExpiryQueue<bigint>> = { user: new ExpiryQueue(), system: new ExpiryQueue() }
  /** Leases whose revocation has been proposed. They can no longer be renewed. */
  readonly #expiring: Record<Keyspace, Set<bigint>> = { user: new Set(), system: new Set() }
  readonly #renewers: Renewers
  /** Leases that have had their grace since their last renewal. */
  readonly #graced: Record<Keyspace, Set<bigint>> = { user: new Set(), system: new Set() }
  /** Leases of the system keyspace that are not renewed. */
  #withheld = new Set<bigint>()
  /** `paused`: from an election or a stall until a quorum has confirmed the term. */
  #state: 'off' | 'paused' | 'active' = 'off'
  /** When the stall began. Undefined in the pause after an election. */
  #stalledAt: MonotonicMs | undefined
  /** Incremented at each pause, so that responses to earlier quorum checks are ignored. */
  #generation = 0
  /** Incremented at each change of leadership, so that results of earlier revocations are ignored. */
  #leadershipGeneration = 0
  #lastTick: MonotonicMs
  /** Start of the newest successful quorum check. Only leases due before this time may expire. */
  #confirmedAt: MonotonicMs
  /** Start of the quorum check in flight. */
  #checkStartedAt: MonotonicMs | undefined
  #postponedUntil = Number.NEGATIVE_INFINITY

  constructor(host: LessorHost, times: LessorTimes) {
    this.#host = host
    this.#times = times
    this.#renewers = new Renewers((member) => host.isAlive(member))
    this.#lastTick = host.clock.monotonic()
    this.#confirmedAt = this.#lastTick
  }

  leadership(leading: boolean): void {
    this.#leadershipGeneration++
    for (const keyspace of keyspaces)
      for (const leases of [this.#due, this.#expiring, this.#graced]) leases[keyspace].clear()
    this.#stalledAt = undefined
    this.#withheld = new Set()
    this.#enter(leading ? 'paused' : 'off')
  }

  /** Schedules the expiry of the leases that an entry granted. */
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
    // A late tick means that this process stalled. A slow check means that the quorum did.
    if (now - lastTick > this.#times.gapMs) this.#stall(lastTick)
    else if (this.#checkStartedAt !== undefined && now - this.#checkStartedAt > this.#times.gapMs)
      this.#stall(this.#checkStartedAt)
    else if (this.#state === 'paused') this.#tryToResume(now)
    else {
      this.#confirm(now)
      this.#graceOrphans()
      this.#expire()
    }
  }

  /**
   * Resets each lease to its full TTL, and resolves with the ids that are unknown or already expiring. `from` is the
   * member that forwarded the renewals. Rejects with E_NOT_LEADER.
   */
  async renew(
    keyspace: Keyspace,
    ids: readonly bigint[],
    from?: MemberId,
    delays: Delays = noDelays,
  ): Promise<readonly bigint[]> {
    if (this.#state === 'off') throw new KeeperError('E_NOT_LEADER', 'leases are renewed at the leader')
    for (const id of ids) {
      if (from === undefined) this.#renewers.forget(keyspace, id)
      else this.#renewers.note(keyspace, id, from)
    }
    // Renew first, so that no lease expires during the quorum check.
    for (const id of ids) this.#renewOne(keyspace, id, delays.get(id))
    await Promise.all([this.#host.confirmLeading(), this.#host.noteRenewed(ids, delays)])
    // Only after the check are all grants and revocations of earlier leaders applied.
    return ids.filter((id) => !this.#renewOne(keyspace, id, delays.get(id)))
  }

  /** True if a lease may expire within `ms`, so that no tick must be left out. */
  isDueWithin(ms: number): boolean {
    if (this.#state !== 'active') return this.#state === 'paused'
    const at = this.#host.clock.monotonic() + ms
    return keyspaces.some((keyspace) => this.#due[keyspace].hasDue(this.#expiresUpTo(keyspace, at)))
  }

  /** See Member.withholdRenewals. */
  withhold(id: bigint): () => void {
    const withheld = this.#withheld.add(id)
    return () => void withheld.delete(id)
  }

  /** No lease of the system keyspace expires in the next `ms`, unless it is `expiryPostponedMsMax` overdue. */
  postpone(ms: number): void {
    this.#postponedUntil = this.#host.clock.monotonic() + ms
  }

  /**
   * Returns the time until a lease expires, or undefined if that is unknown. A lease that was revoked early still
   * reports its deadline, because its owner may rely on it until then.
   */
  remainingMs(keyspace: Keyspace, id: bigint): number | undefined {
    if (this.#state === 'off') return undefined
    const due = this.#due[keyspace].dueAt(id)
    if (due !== undefined) return Math.max(0, due - this.#host.clock.monotonic())
    const lease = this.#host.store.lease(keyspace, id)
    return lease && (this.#expiring[keyspace].has(id) ? 0 : lease.ttlSeconds * 1000)
  }

  /** Resets a lease to its TTL, less `delayMs`. Returns false if the lease is unknown, withheld or already expiring. */
  #renewOne(keyspace: Keyspace, id: bigint, delayMs = 0): boolean {
    const lease = this.#host.store.lease(keyspace, id)
    if (!lease || this.#expiring[keyspace].has(id)) return false
    if (keyspace === 'system' && this.#withheld.has(id)) return false
    this.#graced[keyspace].delete(id)
    const dueAt = this.#host.clock.monotonic() + lease.ttlSeconds * 1000 - delayMs
    // A delayed renewal may arrive after a newer one that went through another member.
    this.#due[keyspace].set(id, Math.max(dueAt, this.#due[keyspace].dueAt(id) ?? dueAt) as MonotonicMs)
    return true
  }

  #schedule(keyspace: Keyspace, id: bigint, leftMs: number): void {
    this.#due[keyspace].set(id, (this.#host.clock.monotonic() + Math.max(0, leftMs)) as MonotonicMs)
  }

  #noteGrant(result: OperationResult, wallMs: number): void {
    if (result.kind === 'txn') for (const inner of result.results) this.#noteGrant(inner, wallMs)
    if (result.kind !== 'leaseGrant') return
    // A result does not name its keyspace. Resetting a lease with the same id in the other one is harmless.
    for (const keyspace of keyspaces) {
      const lease = this.#host.store.lease(keyspace, result.id)
      if (!lease) continue
      this.#schedule(keyspace, lease.id, lease.ttlSeconds * 1000)
      // If this entry granted the lease, it is a new one. An expiring lease with the same id must not block renewals.
      if (lease.grantedWallMs === wallMs) this.#expiring[keyspace].delete(lease.id)
    }
  }

  #enter(state: 'off' | 'paused'): void {
    this.#state = state
    this.#generation++
    this.#checkStartedAt = undefined
    // After a stall every member seems silent.
    this.#renewers.clear()
    if (state === 'paused') this.#tryToResume(this.#host.clock.monotonic())
  }

  #stall(since: MonotonicMs): void {
    if (this.#state === 'active') this.#stalledAt = since
    this.#enter('paused')
  }

  /** Reads pending renewals, confirms the term, then resumes expiry. The next tick retries a failed attempt. */
  #tryToResume(now: MonotonicMs): void {
    if (this.#checkStartedAt !== undefined) return
    let ages: ReadonlyMap<bigint, number> = new Map()
    const check = async () => {
      await this.#host.nextTurn()
      await this.#host.confirmLeading()
      // After a stall the deadlines are still known. Only a new leader needs the ages.
      if (this.#stalledAt !== undefined) return
      const ids = keyspaces.flatMap((keyspace) => [...this.#host.store.leases(keyspace)].map(({ id }) => id))
      ages = await this.#host.agesOf(ids)
    }
    this.#checkQuorum(
      now,
      check,
      () => this.#resume(ages),
      () => {},
    )
  }

  #checkQuorum(now: MonotonicMs, check: () => Promise<void>, onConfirmed: () => void, onFailed: () => void): void {
    this.#checkStartedAt = now
    const generation = this.#generation
    const whenCurrent = (then: () => void) => () => {
      if (generation !== this.#generation) return
      this.#checkStartedAt = undefined
      then()
    }
    check().then(whenCurrent(onConfirmed), whenCurrent(onFailed))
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
    // A lease without a deadline is already being revoked.
    if (dueAt === undefined) return
    const graceMs = this.#graced[keyspace].has(id) ? 0 : this.#times.graceMs
    const leftMs = dueAt - stalledAt
    // More than the TTL is left only if the lease was renewed after the stall began. That does not use up its grace.
    if (leftMs <= ttlMs) this.#graced[keyspace].add(id)
    this.#schedule(keyspace, id, Math.min(ttlMs, leftMs + graceMs))
  }

  #isIdle(): boolean {
    return this.#due.user.size + this.#due.system.size === 0
  }

  #confirm(now: MonotonicMs): void {
    if (this.#checkStartedAt !== undefined || this.#isIdle()) return
    if (now - this.#confirmedAt < this.#times.confirmMs && !this.isDueWithin(0)) return
    this.#checkQuorum(
      now,
      () => this.#host.confirmLeading(),
      () => {
        this.#confirmedAt = now
      },
      () => this.#stall(now),
    )
  }

  /** Resets the TTL of leases whose forwarding member became unreachable, so that their owners can reconnect. */
  #graceOrphans(): void {
    for (const [keyspace, id] of this.#renewers.orphaned()) {
      this.#renewers.forget(keyspace, id)
      this.#renewOne(keyspace, id)
    }
  }

  /** The latest deadline that expires after a quorum check at `at`. */
  #expiresUpTo(keyspace: Keyspace, at: number): MonotonicMs {
    const isPostponed = keyspace === 'system' && at < this.#postponedUntil
    return (at - (isPostponed ? limits.expiryPostponedMsMax : 0)) as MonotonicMs
  }

  #expire(): void {
    for (const keyspace of keyspaces) {
      const upTo = this.#expiresUpTo(keyspace, this.#confirmedAt)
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
    const generation = this.#leadershipGeneration
    this.#expiring[keyspace].add(id)
    this.#host.revoke(keyspace, id).then(
      () => generation === this.#leadershipGeneration && this.#expiring[keyspace].delete(id),
      () => generation === this.#leadershipGeneration && this.#retryRevoke(keyspace, id),
    )
  }

  #retryRevoke(keyspace: Keyspace, id: bigint): void {
    // The lease stays `expiring`: the failed revocation may still commit, so no renewal may succeed.
    this.#due[keyspace].set(id, this.#host.clock.monotonic())
  }
}
