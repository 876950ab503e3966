import type { Clock, MonotonicMs } from '../../base/clock.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import type { RawNode } from '../../raft/raw-node.js'
import { type ConfChange, type MemberId, NONE } from '../../raft/types.js'
import type { AppliedEntry } from '../../store/types.js'
import type { MemberEntry } from '../types.js'
import { dropped, OwnEntries } from './own-entries.js'

export interface MembershipParts {
  readonly raw: RawNode
  readonly clock: Clock
  /** A member counts as inactive after this time without a message. */
  readonly silenceMs: number
  /** Timeout of a membership change or a leadership transfer. */
  readonly timeoutTicks: number
  /** Rejects with E_NOT_LEADER. */
  readonly confirmLeading: () => Promise<void>
  readonly successor: () => MemberId | undefined
  readonly closed: () => KeeperError | undefined
  readonly wake: () => void
}

interface PendingTransfer {
  readonly to: MemberId
  ticksLeft: number
  resolve(leader: MemberId): void
  reject(error: KeeperError): void
}

/** Runs membership changes and leadership transfers, one at a time, and tracks which members are active. */
export class Membership {
  readonly #parts: MembershipParts
  readonly #lastSeenAt = new Map<MemberId, MonotonicMs>()
  #lastChange: Promise<unknown> = Promise.resolve()
  readonly #entries: OwnEntries
  #transfer: PendingTransfer | undefined
  /** The outcome of the last change that was applied here. */
  #decided: { readonly index: number; readonly refused?: KeeperError } | undefined

  constructor(parts: MembershipParts) {
    this.#parts = parts
    this.#entries = new OwnEntries(parts.timeoutTicks)
  }

  /** See Member.memberList. */
  list(): readonly MemberEntry[] {
    const { id: own, config, progress, lastIndex, leader } = this.#parts.raw.status()
    const voters = new Set([...config.voters, ...config.votersOutgoing])
    const learners = [...config.learners, ...config.learnersNext].filter((id) => !voters.has(id))
    return [...voters, ...learners]
      .sort((a, b) => a - b)
      .map((id) => {
        const known = id === own ? undefined : progress.get(id)
        const entry = { id, voter: voters.has(id), leads: id === leader, ...this.#liveness(id, own) }
        if (!known) return entry
        return { ...entry, match: known.match, lag: lastIndex - known.match, state: known.state }
      })
  }

  #liveness(id: MemberId, own: MemberId): Pick<MemberEntry, 'active' | 'silentMs'> {
    const active = id === own || this.isActive(id)
    const lastSeenAt = this.#lastSeenAt.get(id)
    if (active || lastSeenAt === undefined) return { active }
    return { active, silentMs: Math.round(this.#parts.clock.monotonic() - lastSeenAt) }
  }

  /** See Member.changeMembership. */
  change(change: ConfChange): Promise<void> {
    const done = this.#lastChange.then(() => this.#change(change))
    this.#lastChange = done.catch(() => {})
    const removes = change.changes.some(({ type }) => type === 'removeNode')
    return removes ? done.then(() => this.#awaitRemovalKnown()) : done
  }

  /**
   * Waits until a quorum of the remaining members knows of a removal. The removed member must run until then, because
   * they may still need its vote.
   */
  async #awaitRemovalKnown(): Promise<void> {
    await this.othersKnow().catch((cause) => {
      throw new KeeperError(
        'E_UNCERTAIN',
        'the change is made, but the others have not confirmed it: let the removed keeper run until it ends by itself',
        {},
        { cause },
      )
    })
  }

  /**
   * Resolves when a quorum knows that everything applied here is committed. It commits an empty entry, because a
   * member that stores it also stores the commit index sent with it. A leadership check is not enough: the responder
   * may lack the change. Rejects with E_NOT_LEADER, E_PROPOSAL_DROPPED or E_UNCERTAIN.
   */
  async othersKnow(): Promise<void> {
    const { raw, closed, confirmLeading, wake } = this.#parts
    const refusal = closed()
    if (refusal) throw refusal
    if (raw.role !== 'leader') throw new KeeperError('E_NOT_LEADER', 'this member is not the leader')
    // A leader that was removed, or is transferring leadership, cannot propose. It falls back to a leadership check.
    if (raw.propose(noData) !== 'ok') return await confirmLeading()
    const known = this.#entries.applied({ index: raw.lastIndex, term: raw.term })
    wake()
    await known
  }

  /** See Member.transferLeadership. */
  async transfer(to: MemberId | undefined): Promise<MemberId> {
    const { raw, successor, closed, wake, timeoutTicks } = this.#parts
    const refusal = closed()
    if (refusal) throw refusal
    const { role, id } = raw.status()
    if (role !== 'leader') throw new KeeperError('E_NOT_LEADER', 'this member is not the leader')
    const target = to ?? successor()
    if (target === undefined) throw new KeeperError('E_UNAVAILABLE', 'no other voter is there to take over')
    if (target === id) return id
    this.#assertCanLead(target)
    return await new Promise((resolve, reject) => {
      this.#transfer?.reject(new KeeperError('E_CONFLICT', 'a transfer to another member was requested meanwhile'))
      this.#transfer = { to: target, ticksLeft: timeoutTicks, resolve, reject }
      raw.transferLeader(target)
      wake()
    })
  }

  recordMessageFrom(from: MemberId): void {
    this.#lastSeenAt.set(from, this.#parts.clock.monotonic())
  }

  /**
   * True if a message arrived from `id` recently. Raft's `recentActive` is no substitute, because each quorum check
   * resets it.
   */
  isActive(id: MemberId): boolean {
    const at = this.#lastSeenAt.get(id)
    return at !== undefined && this.#parts.clock.monotonic() - at <= this.#parts.silenceMs
  }

  /** Records the outcome of the change at `index`. `refused` is set if the Raft configuration forbade it. */
  decided(index: number, refused?: KeeperError): void {
    this.#decided = refused ? { index, refused } : { index }
  }

  /** Settles the callers that wait for this entry. Call it for each applied entry, after `decided`. */
  applied(entry: Pick<AppliedEntry, 'index' | 'term'>): void {
    this.#entries.note(entry)
  }

  #outcome(index: number): KeeperError | undefined {
    // Raft replaces a change with an empty entry while another change is pending.
    if (this.#decided?.index !== index)
      return new KeeperError('E_CONFLICT', 'another change of the membership is under way')
    return this.#decided.refused
  }

  /** Rejects the callers whose entries were skipped when a snapshot moved the state to `index`. */
  skippedTo(index: number): void {
    this.#entries.skippedTo(index)
  }

  /** Completes a pending transfer once another member leads. */
  noteLeader(): void {
    const transfer = this.#transfer
    if (!transfer) return
    const { role, leader } = this.#parts.raw
    if (role === 'leader' || leader === NONE) return
    this.#transfer = undefined
    transfer.resolve(leader)
  }

  tick(): void {
    // While this member leads, its entries need no timeout: they commit, or it steps down for lack of a quorum.
    if (this.#parts.raw.role !== 'leader') this.#entries.tick()
    const transfer = this.#transfer
    if (!transfer) return
    const { role, leadTransferee } = this.#parts.raw.status()
    // Raft aborts a transfer after one election timeout, and clears `leadTransferee`.
    const givenUp = role === 'leader' && leadTransferee === NONE
    if (!givenUp && --transfer.ticksLeft > 0) return
    this.#transfer = undefined
    transfer.reject(new KeeperError('E_TIMEOUT', `member ${transfer.to} did not take over in time`))
  }

  rejectAll(error: KeeperError): void {
    this.#entries.rejectAll(error)
    this.#transfer?.reject(error)
    this.#transfer = undefined
  }

  async #change(change: ConfChange): Promise<void> {
    const { raw, closed, confirmLeading, wake } = this.#parts
    const refusal = closed()
    if (refusal) throw refusal
    // This also waits until an entry of this term is applied. Raft accepts no change before that.
    await confirmLeading()
    if (raw.proposeConfChange(change) !== 'ok') throw dropped('leadership is being transferred to another member')
    const { lastIndex: index, term } = raw
    const done = this.#entries.applied({ index, term }, () => this.#outcome(index))
    wake()
    await done
  }

  /** Throws unless the member can take over at once. */
  #assertCanLead(id: MemberId): void {
    const entry = this.list().find((one) => one.id === id)
    if (!entry) throw new KeeperError('E_MEMBER_UNKNOWN', `member ${id} is not in this cluster`)
    if (!entry.voter) throw invalidArgument(`member ${id} is a learner: it cannot lead`)
    if (!entry.active) throw new KeeperError('E_UNAVAILABLE', `member ${id} has not answered recently`)
  }
}

const noData = new Uint8Array()
