import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { jointCommitted, jointVote } from '../../raft/quorum.js'
import type { MemberId } from '../../raft/types.js'
import type { AppliedEntry, OperationResult } from '../../store/types.js'
import type { Topic } from '../member/topics.js'
import { type Delays, listDelays, noDelays, readDelays } from './delays.js'

export const renewedTopic = 'leases-renewed'
/** As `renewedTopic`, with the delays after the ids. */
export const delayedTopic = 'leases-renewed-delayed'
export const agesTopic = 'lease-ages'

export interface LeaseAgesParts {
  readonly self: MemberId
  readonly tickMs: number
  /** Longest time to detect that the leader is gone. */
  readonly silenceMs: number
  readonly leader: () => MemberId | 'self' | undefined
  readonly config: () => { readonly voters: readonly MemberId[]; readonly votersOutgoing: readonly MemberId[] }
  readonly ask: (to: MemberId, topic: Topic, body: Uint8Array, timeoutMs: number) => Promise<Uint8Array>
  readonly exists: (id: bigint) => boolean
}

/**
 * Tracks each lease's age: the time since its last renewal, counting only time with a leader.
 * A majority records a renewal before it is confirmed, so a new leader that asks a majority never overestimates an age.
 * Time counts only while leaders must report renewals to this member: since its start, and while it is a voter.
 */
export class LeaseAges {
  readonly #parts: LeaseAgesParts
  /** A clock that runs only while there is a leader. */
  #servedMs = 0
  /** Each lease's last renewal, on the `#servedMs` clock. */
  readonly #renewedAt = new Map<bigint, number>()
  #leader: MemberId | 'self' | undefined
  /** How long the current leader has been known. */
  #leaderKnownMs = 0
  #sweepAtSize: number = limits.leaseNotesSweepMin

  constructor(parts: LeaseAgesParts) {
    this.#parts = parts
  }

  tick(): void {
    const { leader, silenceMs, tickMs } = this.#parts
    const currentLeader = this.#isVoter() ? leader() : undefined
    if (currentLeader !== this.#leader) {
      // The previous leader may have been gone for up to `silenceMs` already.
      this.#servedMs -= Math.min(this.#leaderKnownMs, silenceMs)
      this.#leaderKnownMs = 0
      this.#leader = currentLeader
    }
    if (currentLeader === undefined) return
    this.#servedMs += tickMs
    this.#leaderKnownMs += tickMs
  }

  /** Records each grant as a renewal. */
  applied(entry: AppliedEntry): void {
    for (const result of entry.results) if (result.ok) for (const one of result.results) this.#noteGrant(one)
  }

  /** Returns the lease's age in milliseconds, as this member knows it. */
  of(id: bigint): number {
    // The grant may be committed and not applied here yet.
    if (!this.#parts.exists(id)) return 0
    return Math.max(0, this.#servedMs - (this.#renewedAt.get(id) ?? 0))
  }

  answerRenewed(body: Uint8Array): Uint8Array {
    this.#note(decodeIds(body))
    return new Uint8Array()
  }

  answerDelayed(body: Uint8Array): Uint8Array {
    const ids = decodeIds(body)
    const delaysMs = ids.splice(ids.length / 2).map(Number)
    this.#note(ids, readDelays(ids, delaysMs))
    return new Uint8Array()
  }

  answerAges(body: Uint8Array): Uint8Array {
    return encodeIds(decodeIds(body).map((id) => BigInt(Math.floor(this.of(id)))))
  }

  /** Resolves when a majority has recorded these renewals. Rejects with E_UNAVAILABLE otherwise. */
  async renewed(ids: readonly bigint[], delays: Delays = noDelays): Promise<void> {
    this.#note(ids, delays)
    const { self, config, ask } = this.#parts
    const { voters, votersOutgoing } = config()
    const noted = new Map<MemberId, boolean>([[self, true]])
    const vote = () => jointVote(voters, votersOutgoing, (id) => noted.get(id))
    if (vote() === 'won') return
    const delaysMs = listDelays(ids, delays)
    const isDelayed = delaysMs.some((ms) => ms > 0)
    const body = encodeIds(isDelayed ? [...ids, ...delaysMs.map(BigInt)] : ids)
    await new Promise<void>((resolve, reject) => {
      const settle = (member: MemberId, isNoted: boolean) => {
        noted.set(member, isNoted)
        const result = vote()
        if (result === 'won') resolve()
        if (result === 'lost') reject(new KeeperError('E_UNAVAILABLE', 'no majority confirmed the renewal of leases'))
      }
      for (const member of this.#others())
        ask(member, isDelayed ? delayedTopic : renewedTopic, body, limits.peerAskTimeoutMs).then(
          () => settle(member, true),
          () => settle(member, false),
        )
    })
  }

  /** The ages that a majority agrees on. A member that does not answer within `timeoutMs` counts as age 0. */
  async agreed(ids: readonly bigint[], timeoutMs: number): Promise<ReadonlyMap<bigint, number>> {
    const { self, config, ask } = this.#parts
    const answers = new Map<MemberId, readonly bigint[]>()
    await Promise.all(
      (ids.length === 0 ? [] : this.#others()).map((member) =>
        ask(member, agesTopic, encodeIds(ids), timeoutMs).then(
          (body) => void answers.set(member, decodeIds(body)),
          () => {},
        ),
      ),
    )
    const { voters, votersOutgoing } = config()
    return new Map(
      ids.map((id, at) => {
        // This member's own age includes renewals that arrived during the requests.
        const own = this.of(id)
        const ageAt = (member: MemberId) => (member === self ? own : Number(answers.get(member)?.[at] ?? 0n))
        // `jointCommitted` returns the greatest value that a majority has reached, here an age instead of a log index.
        return [id, Math.min(own, jointCommitted(voters, votersOutgoing, ageAt))]
      }),
    )
  }

  #isVoter(): boolean {
    return this.#parts.config().voters.includes(this.#parts.self)
  }

  #others(): MemberId[] {
    const { self, config } = this.#parts
    const { voters, votersOutgoing } = config()
    return [...new Set([...voters, ...votersOutgoing])].filter((id) => id !== self)
  }

  #noteGrant(result: OperationResult): void {
    if (result.kind === 'txn') for (const inner of result.results) this.#noteGrant(inner)
    if (result.kind === 'leaseGrant') this.#note([result.id])
  }

  #note(ids: readonly bigint[], delays: Delays = noDelays): void {
    for (const id of ids) {
      const at = this.#servedMs - (delays.get(id) ?? 0)
      // A delayed renewal may arrive after a newer one that went through another member.
      this.#renewedAt.set(id, Math.min(this.#servedMs, Math.max(at, this.#renewedAt.get(id) ?? at)))
    }
    if (this.#renewedAt.size < this.#sweepAtSize) return
    for (const id of this.#renewedAt.keys()) if (!this.#parts.exists(id)) this.#renewedAt.delete(id)
    this.#sweepAtSize = Math.max(limits.leaseNotesSweepMin, 2 * this.#renewedAt.size)
  }
}

function encodeIds(ids: readonly bigint[]): Uint8Array {
  const bytes = Buffer.alloc(ids.length * 8)
  for (const [at, id] of ids.entries()) bytes.writeBigInt64BE(BigInt.asIntN(64, id), at * 8)
  return bytes
}

function decodeIds(body: Uint8Array): bigint[] {
  const bytes = Buffer.from(body.buffer, body.byteOffset, body.byteLength)
  return Array.from({ length: Math.floor(bytes.length / 8) }, (_, at) => bytes.readBigInt64BE(at * 8))
}
