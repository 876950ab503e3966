import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { MemberId } from '../../raft/types.js'

export interface LeadershipParts {
  readonly raw: RawNode
  readonly halted: () => boolean
  /** True if a message arrived from the member recently. */
  readonly alive: (id: MemberId) => boolean
  /** Called when this member gains or loses leadership. */
  readonly changed: (leading: boolean, term: number) => void
  /** Resolves when a quorum has confirmed, after the call, that the present leader leads. */
  readonly confirm: () => Promise<void>
}

/** This member's view of who leads. Reports changes of its own leadership. */
export class Leadership {
  readonly #parts: LeadershipParts
  #leading = false
  #term = 0

  constructor(parts: LeadershipParts) {
    this.#parts = parts
  }

  /** The value last reported through `changed`. */
  get leading(): boolean {
    return this.#leading
  }

  /** The last term in which this member reported that it leads. */
  get term(): number {
    return this.#term
  }

  /** Reports any change since the last call. After a re-election it reports the loss first, then the gain. */
  note(): void {
    const { role, term } = this.#parts.raw
    const leading = role === 'leader' && !this.#parts.halted()
    if (this.#leading && (!leading || term !== this.#term)) this.end()
    if (!leading || this.#leading) return
    this.#leading = true
    this.#term = term
    this.#parts.changed(true, term)
  }

  end(): void {
    if (!this.#leading) return
    this.#leading = false
    this.#parts.changed(false, this.#term)
  }

  leader(): MemberId | 'self' | undefined {
    const { role, leader } = this.#parts.raw
    if (role === 'leader') return 'self'
    return leader === 0 ? undefined : leader
  }

  otherLeader(): MemberId | undefined {
    const leader = this.leader()
    return leader === 'self' ? undefined : leader
  }

  /** True if this member is the only voter. */
  get alone(): boolean {
    const { id, config } = this.#parts.raw.status()
    return config.votersOutgoing.length === 0 && config.voters.length === 1 && config.voters[0] === id
  }

  /** As `alone`, and there is no learner either. */
  get isOnlyMember(): boolean {
    return this.alone && this.#parts.raw.status().config.learners.length === 0
  }

  /**
   * Resolves when a quorum confirmed, after the call, that this member leads in the present term. Rejects with
   * E_NOT_LEADER.
   */
  async confirmLeading(): Promise<void> {
    const { raw, halted, confirm } = this.#parts
    const { term } = raw
    const notLeader = () => new KeeperError('E_NOT_LEADER', 'this member is not the leader')
    if (raw.role !== 'leader' || halted()) throw notLeader()
    await confirm()
    if (raw.role !== 'leader' || raw.term !== term) throw notLeader()
  }

  /**
   * True if enough other voters are alive and caught up to commit without this member. Also true if they could never
   * form a majority, because waiting would not help. Meaningful only on the leader.
   */
  get othersSuffice(): boolean {
    const { id, config, progress, commit } = this.#parts.raw.status()
    const follows = (other: MemberId) => {
      const one = progress.get(other)
      const isClose = one?.state === 'replicate' && commit - one.match <= limits.handOverLagEntriesMax
      return isClose && this.#parts.alive(other)
    }
    return [config.voters, config.votersOutgoing].every((voters) => {
      const others = voters.filter((voter) => voter !== id)
      return others.length <= voters.length / 2 || others.filter(follows).length > voters.length / 2
    })
  }

  /** The most up-to-date of the other voters that are alive, or of `among`; undefined unless this member leads. */
  successor(among?: readonly MemberId[]): MemberId | undefined {
    const { role, progress, id } = this.#parts.raw.status()
    if (role !== 'leader') return undefined
    const others = [...progress].filter(([other, one]) => other !== id && !one.isLearner && this.#parts.alive(other))
    return others.filter(([other]) => among?.includes(other) ?? true).sort(([, a], [, b]) => b.match - a.match)[0]?.[0]
  }
}
