import type { Clock, MonotonicMs } from '../../base/clock.js'
import { decodeText, encodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { jointVote } from '../../raft/quorum.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { MemberId } from '../../raft/types.js'
import type { DiskSpace } from '../../storage/types.js'
import { encodeCommand } from '../../store/commands/command-codec.js'
import type { Command, StoreReader } from '../../store/types.js'
import type { Alarm } from '../types.js'
import type { Topic } from './topics.js'

export interface SpaceQuotaParts {
  readonly raw: RawNode
  readonly store: StoreReader
  readonly clock: Clock
  readonly quotaBytes: number
  /** Of this member's disk. */
  readonly space: () => DiskSpace
  readonly leader: () => MemberId | 'self' | undefined
  readonly ask: (to: MemberId, topic: Topic, body: Uint8Array) => Promise<Uint8Array>
  readonly wake: () => void
}

/** What members tell the leader of their disks, and it them. */
export const spaceTopic = 'space'

const LOW = Uint8Array.of(1)
const AMPLE = Uint8Array.of(0)

/** A principal such as `token:ci`, or a keeper itself, which takes a failed rollout back. */
const isProven = (principal: string): boolean => principal.includes(':') || principal === 'system'

/**
 * May the store grow? Not over its quota, and not while the disks that must take it are almost full. The leader decides
 * about the disks, since every entry goes through its own and a majority's: it refuses when its own disk is low, or
 * when without the members whose disks are low there is no majority. etcd refuses as soon as any member is low; here one
 * full disk of three costs redundancy, as one lost member does, and not the cluster's writes. A leader that is low
 * while a majority is not gives its place to one of them.
 *
 * Stored data has no owner, so nobody can tell who filled the store. Each principal gets a part of a reserve above the quota.
 */
export class SpaceQuota {
  readonly #parts: SpaceQuotaParts
  /** What each member last reported of its disk; only at the leader. */
  readonly #reports = new Map<MemberId, { readonly isLow: boolean; readonly at: MonotonicMs }>()
  /** What the leader said last; empty when all is well. */
  #told: { readonly reason: string; readonly at: MonotonicMs } | undefined
  #nextAt: number
  /** Bytes that each principal has written through this member since the store went over its quota. */
  readonly #reserveUsed = new Map<string, number>()

  constructor(parts: SpaceQuotaParts) {
    this.#parts = parts
    this.#nextAt = parts.clock.monotonic()
  }

  /** Why nothing is taken that makes the store larger; undefined when all is well. */
  refusal(): KeeperError | undefined {
    const { store, quotaBytes } = this.#parts
    if (this.#overQuota())
      return new KeeperError('E_NO_SPACE', `the store holds ${store.bytesInUse()} bytes; its quota is ${quotaBytes}`)
    const reason = this.#disksFull()
    return reason === '' ? undefined : new KeeperError('E_NO_SPACE', reason)
  }

  /** Lets a command pass the quota if its principal has some of the reserve left, and counts it. */
  useReserve(command: Command): boolean {
    const { store, quotaBytes } = this.#parts
    const { principal } = command
    if (!isProven(principal) || !this.#overQuota() || this.#disksFull() !== '') return false
    const reserve = quotaBytes * limits.reserveShare
    const used = this.#reserveUsed.get(principal) ?? 0
    if (used >= reserve / limits.storeReserveClients || store.bytesInUse() >= quotaBytes + reserve) return false
    this.#reserveUsed.set(principal, used + encodeCommand(command).length)
    return true
  }

  alarms(): readonly Alarm[] {
    const { low } = this.#parts.space()
    const alarms: Alarm[] = this.#overQuota() ? ['quota'] : []
    if (low) alarms.push('disk-low')
    else if (this.#disksFull() !== '') alarms.push('cluster-disk-low')
    return alarms
  }

  /** A follower tells of its disk, and hears whether the cluster may grow. */
  answer(body: Uint8Array, from: MemberId): Uint8Array {
    this.#reports.set(from, { isLow: body[0] === LOW[0], at: this.#parts.clock.monotonic() })
    return encodeText(this.#parts.leader() === 'self' ? this.#disksFull() : '')
  }

  tick(): void {
    const { clock, leader, ask, space } = this.#parts
    if (clock.monotonic() < this.#nextAt) return
    this.#nextAt = clock.monotonic() + limits.diskCheckIntervalMs
    if (!this.#overQuota()) this.#reserveUsed.clear()
    const to = leader()
    if (to === 'self') {
      this.#giveWay()
      return
    }
    this.#reports.clear()
    if (to === undefined) return
    ask(to, spaceTopic, space().low ? LOW : AMPLE).then(
      (answer) => {
        this.#told = { reason: decodeText(answer), at: clock.monotonic() }
      },
      // a leader that does not answer is one to be replaced, or an older one
      () => {},
    )
  }

  #overQuota(): boolean {
    const { store, quotaBytes } = this.#parts
    return store.bytesInUse() > quotaBytes
  }

  #disksFull(): string {
    const { leader, space } = this.#parts
    const leads = leader()
    if (leads !== 'self')
      return leads !== undefined && this.#told && this.#isFresh(this.#told.at) ? this.#told.reason : ''
    if (space().low) return `the disk of the leader is almost full: ${space().freeBytes} bytes are free`
    const isAnyLow = [...this.#reports.values()].some(({ isLow }) => isLow)
    return !isAnyLow || this.#isMajority((member) => this.#isLow(member) !== true)
      ? ''
      : 'the disks of so many members are almost full that the others are no majority'
  }

  #isMajority(counts: (member: MemberId) => boolean): boolean {
    const { config } = this.#parts.raw.status()
    return jointVote(config.voters, config.votersOutgoing, counts) === 'won'
  }

  /** Undefined without a recent report, and for this member. */
  #isLow(member: MemberId): boolean | undefined {
    const report = this.#reports.get(member)
    return report && this.#isFresh(report.at) ? report.isLow : undefined
  }

  #isFresh(at: MonotonicMs): boolean {
    return this.#parts.clock.monotonic() - at < 3 * limits.diskCheckIntervalMs
  }

  /**
   * To the most up-to-date of those that have reported space. A new leader has no reports yet: if it took that for space,
   * members with low disks would pass the leadership round for ever.
   */
  #giveWay(): void {
    const { raw, space, wake } = this.#parts
    const hasSpace = (member: MemberId): boolean => this.#isLow(member) === false
    if (!space().low || !this.#isMajority(hasSpace)) return
    const fit = [...raw.status().progress].filter(
      ([other, one]) => !one.isLearner && one.recentActive && hasSpace(other),
    )
    const heir = fit.sort(([, a], [, b]) => b.match - a.match)[0]?.[0]
    if (heir === undefined) return
    raw.transferLeader(heir)
    wake()
  }
}
