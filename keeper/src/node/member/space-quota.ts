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
  readonly space: () => DiskSpace
  readonly leader: () => MemberId | 'self' | undefined
  /** Sends a request to another member, and resolves with the response. `topic` selects the handler there. */
  readonly ask: (to: MemberId, topic: Topic, body: Uint8Array) => Promise<Uint8Array>
  /** Schedules the member's loop, which sends the messages that Raft has queued. */
  readonly wake: () => void
}

/** Topic on which followers report their disk space. The leader's response says whether writes are allowed. */
export const spaceTopic = 'space'

/** The same exchange, begun by the leader. With it, members exchange nothing while all have space. */
export const checkTopic = 'space.check'

// The body of a follower's report: whether its disk is low, that is, almost full.
const LOW = Uint8Array.of(1)
const NOT_LOW = Uint8Array.of(0)

/**
 * True for an authenticated principal such as `token:ci`. Also true for `system`, the principal of the keepers' own
 * writes, because they must be able to undo a failed rollout.
 */
const isAuthenticated = (principal: string): boolean => principal.includes(':') || principal === 'system'

/**
 * Decides whether the store may grow. It may not when it is over its quota, when the leader's disk is low, or when the
 * members with free space are not a majority. So one full disk of three costs redundancy, not writes.
 * A leader with a low disk transfers leadership if a majority has space.
 *
 * Stored data has no owner, so the client that filled the store is unknown. A reserve keeps that client from blocking
 * all others. The reserve is extra space above the quota, and each authenticated principal may use a small part of it.
 */
export class SpaceQuota {
  readonly #parts: SpaceQuotaParts
  /** What each member last reported of its disk; only at the leader. */
  readonly #reports = new Map<MemberId, { readonly isLow: boolean; readonly at: MonotonicMs }>()
  /** The leader's last response. `reason` is empty if writes are allowed. */
  #leaderResponse: { readonly reason: string; readonly at: MonotonicMs } | undefined
  /** On the leader: true if the last check found a low disk, so the followers may know of a refusal. */
  #wasAnyLow = false
  /** When `tick` next checks the disk. */
  #nextAt: number
  /** Bytes that each principal has written through this member since the store went over its quota. */
  readonly #reserveUsed = new Map<string, number>()

  constructor(parts: SpaceQuotaParts) {
    this.#parts = parts
    this.#nextAt = parts.clock.monotonic()
  }

  /** The error for writes that grow the store; undefined if they are allowed. */
  refusal(): KeeperError | undefined {
    const { store, quotaBytes } = this.#parts
    if (this.#overQuota())
      return new KeeperError('E_NO_SPACE', `the store holds ${store.bytesInUse()} bytes; its quota is ${quotaBytes}`)
    const reason = this.#diskRefusal()
    return reason === '' ? undefined : new KeeperError('E_NO_SPACE', reason)
  }

  /** Returns true if the command may exceed the quota, and then charges its size to its principal's reserve. */
  useReserve(command: Command): boolean {
    const { store, quotaBytes } = this.#parts
    const { principal } = command
    if (!isAuthenticated(principal) || !this.#overQuota() || this.#diskRefusal() !== '') return false
    // The reserve is a fraction of the quota. A principal may use 1/`storeReserveClients` of it through this member.
    const reserve = quotaBytes * limits.reserveShare
    const used = this.#reserveUsed.get(principal) ?? 0
    if (used >= reserve / limits.storeReserveClients || store.bytesInUse() >= quotaBytes + reserve) return false
    this.#reserveUsed.set(principal, used + encodeCommand(command).length)
    return true
  }

  /** `disk-low` is about this member's disk. `cluster-disk-low` means that the leader refuses writes for disk space. */
  alarms(): readonly Alarm[] {
    const { low } = this.#parts.space()
    const alarms: Alarm[] = this.#overQuota() ? ['quota'] : []
    if (low) alarms.push('disk-low')
    else if (this.#diskRefusal() !== '') alarms.push('cluster-disk-low')
    return alarms
  }

  /** Records a follower's disk report. Responds with the reason to refuse writes, or with an empty text. */
  answer(body: Uint8Array, from: MemberId): Uint8Array {
    this.#noteReport(from, body)
    return encodeText(this.#parts.leader() === 'self' ? this.#diskRefusal() : '')
  }

  /** Records the leader's reason to refuse writes. Responds with this member's disk report. */
  answerCheck(body: Uint8Array): Uint8Array {
    this.#noteResponse(body)
    return this.#parts.space().low ? LOW : NOT_LOW
  }

  /** Checks the disk once per interval. A follower reports a low disk to the leader. A leader with a low disk may step down. */
  tick(): void {
    const { clock, leader, ask, space } = this.#parts
    if (clock.monotonic() < this.#nextAt) return
    this.#nextAt = clock.monotonic() + limits.diskCheckIntervalMs
    if (!this.#overQuota()) this.#reserveUsed.clear()
    const to = leader()
    if (to === 'self') {
      this.#transferIfLow()
      void this.#checkFollowers()
      return
    }
    this.#reports.clear()
    if (to === undefined || !space().low) return
    ask(to, spaceTopic, LOW).then(
      (answer) => this.#noteResponse(answer),
      // Ignore failures: the leader is about to be replaced.
      () => {},
    )
  }

  /** Asks the others while any disk is low, and once more afterwards. */
  async #checkFollowers(): Promise<void> {
    const { raw, ask, space, leader } = this.#parts
    const wasAnyLow = this.#wasAnyLow
    this.#wasAnyLow = space().low || [...this.#reports.keys()].some((member) => this.#isLow(member))
    if (!wasAnyLow && !this.#wasAnyLow) return
    const { id, progress } = raw.status()
    const reason = encodeText(this.#diskRefusal())
    const check = async (member: MemberId): Promise<void> =>
      this.#noteReport(member, await ask(member, checkTopic, reason))
    await Promise.allSettled([...progress.keys()].filter((member) => member !== id).map(check))
    if (leader() === 'self') this.#transferIfLow()
  }

  #noteReport(from: MemberId, body: Uint8Array): void {
    this.#reports.set(from, { isLow: body[0] === LOW[0], at: this.#parts.clock.monotonic() })
  }

  #noteResponse(body: Uint8Array): void {
    this.#leaderResponse = { reason: decodeText(body), at: this.#parts.clock.monotonic() }
  }

  #overQuota(): boolean {
    const { store, quotaBytes } = this.#parts
    return store.bytesInUse() > quotaBytes
  }

  /** Returns why writes are refused for lack of disk space, or '' if they are allowed. */
  #diskRefusal(): string {
    const { leader, space } = this.#parts
    const leads = leader()
    // A follower repeats the leader's recent answer. Without one it allows writes.
    if (leads !== 'self')
      return leads !== undefined && this.#leaderResponse && this.#isFresh(this.#leaderResponse.at)
        ? this.#leaderResponse.reason
        : ''
    if (space().low) return `the disk of the leader is almost full: ${space().freeBytes} bytes are free`
    const isAnyLow = [...this.#reports.values()].some(({ isLow }) => isLow)
    // A member without a recent report counts as having space.
    return !isAnyLow || this.#isMajority((member) => this.#isLow(member) !== true)
      ? ''
      : 'the disks of so many members are almost full that the others are no majority'
  }

  /** Whether the voters that pass `counts` are a majority. In a membership change, both voter sets need one. */
  #isMajority(counts: (member: MemberId) => boolean): boolean {
    const { config } = this.#parts.raw.status()
    return jointVote(config.voters, config.votersOutgoing, counts) === 'won'
  }

  /** Returns whether the member reported a low disk. Undefined without a recent report, and for this member. */
  #isLow(member: MemberId): boolean | undefined {
    const report = this.#reports.get(member)
    return report && this.#isFresh(report.at) ? report.isLow : undefined
  }

  /** A report or a response is valid for three check intervals. */
  #isFresh(at: MonotonicMs): boolean {
    return this.#parts.clock.monotonic() - at < 3 * limits.diskCheckIntervalMs
  }

  /**
   * Transfers leadership to the most up-to-date member that has reported free space. A missing report does not count
   * as space, or members with low disks would pass leadership around forever.
   */
  #transferIfLow(): void {
    const { raw, space, wake } = this.#parts
    const hasSpace = (member: MemberId): boolean => this.#isLow(member) === false
    if (!space().low || !this.#isMajority(hasSpace)) return
    const candidates = [...raw.status().progress].filter(
      ([other, one]) => !one.isLearner && one.recentActive && hasSpace(other),
    )
    // `match` is the last log index that a member is known to have.
    const successor = candidates.sort(([, a], [, b]) => b.match - a.match)[0]?.[0]
    if (successor === undefined) return
    raw.transferLeader(successor)
    wake()
  }
}
