import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import type { Random } from '../../base/random.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { MemberId } from '../../raft/types.js'
import type { AppliedEntry } from '../../store/types.js'
import type { PeerMessage } from '../../transport/types.js'
import { Forwarding } from './forwarding.js'
import { GroupCommit } from './group-commit.js'
import { groupOf, ProposalQueue, placeGroup, stampBatch } from './proposal-queue.js'
import { Waiters } from './waiters.js'
import { WriteAdmission, type WritesParts } from './writes.js'

export interface WritePathParts extends Pick<WritesParts, 'quotaRefusal' | 'useReserve' | 'closed' | 'wake'> {
  readonly raw: RawNode
  readonly clock: Clock
  readonly random: Random
  readonly timeoutTicks: number
  readonly incarnation: string
  readonly applied: number
  readonly send: (to: MemberId, messages: readonly PeerMessage[]) => void
  /** The in-memory log is at its limit. Appends wait until a flush truncates it. */
  readonly logFull: () => boolean
}

/**
 * The write path from `propose` to a command's result: queueing, appending or forwarding, and waiting for the
 * apply.
 */
export class WritePath {
  readonly queue: ProposalQueue
  readonly forwarding: Forwarding
  readonly writes: WriteAdmission
  readonly #parts: WritePathParts
  readonly #groupCommit: GroupCommit
  readonly #waiters: Waiters

  constructor(parts: WritePathParts) {
    const { timeoutTicks, incarnation, applied, send, wake } = parts
    this.#parts = parts
    this.#groupCommit = new GroupCommit(parts.clock, wake)
    this.queue = new ProposalQueue(timeoutTicks)
    this.forwarding = new Forwarding({ send, incarnation, timeoutTicks })
    this.#waiters = new Waiters({ applied, timeoutTicks })
    this.writes = new WriteAdmission({
      ...parts,
      queue: this.queue,
      waiters: this.#waiters,
      forwarded: () => this.forwarding.count,
    })
  }

  /** Commands that have no result yet. */
  get inFlight(): number {
    return this.queue.count + this.#waiters.count + this.forwarding.count
  }

  feed(): void {
    const { role, leader, term } = this.#parts.raw
    this.forwarding.failOlderTerms(term)
    if (role !== 'leader') this.#groupCommit.stop()
    if (role === 'leader') this.#append()
    else if (leader !== 0) this.#forward(leader, term)
  }

  applied(entry: AppliedEntry): void {
    this.#groupCommit.applied(entry.index)
    this.#waiters.applied(entry, this.forwarding.count > 0)
  }

  skippedTo(index: number): void {
    this.#groupCommit.applied(index)
    this.#waiters.skippedTo(index)
  }

  tick(): void {
    const { role, leader } = this.#parts.raw
    this.forwarding.tick()
    if (role !== 'leader') this.#waiters.tick()
    if (leader === 0) this.queue.tick()
  }

  rejectAll(error: KeeperError): void {
    this.#groupCommit.stop()
    this.queue.rejectAll(error)
    this.forwarding.rejectAll(error)
    this.#waiters.rejectAll(error)
  }

  /** Appends the queued proposals in as few entries as possible. */
  #append(): void {
    const { raw, clock, random, logFull } = this.#parts
    for (let group = this.queue.peek(); group; group = this.queue.peek()) {
      // If more is queued than fits one entry, waiting for further proposals gains nothing.
      const fillsEntry = group.count < this.queue.count
      if (!fillsEntry && this.#groupCommit.waits(group.count)) return
      // The group stays queued, and a later round tries again.
      if (logFull() || raw.propose(stampBatch(group, clock, random)) !== 'ok') return
      this.queue.remove(group)
      const { lastIndex, term } = raw
      this.#groupCommit.appended(lastIndex, group.count)
      placeGroup(group, lastIndex, term)
    }
  }

  #forward(leader: MemberId, term: number): void {
    for (let group = this.queue.peek(); group; group = this.queue.peek()) {
      this.queue.remove(group)
      for (const bundle of group.bundles)
        if (bundle.foreign) bundle.refuse(new KeeperError('E_PROPOSAL_DROPPED', `member ${leader} leads now`))
      const own = group.bundles.filter((bundle) => !bundle.foreign)
      if (own.length > 0) this.forwarding.forward(groupOf(own), leader, term)
    }
  }
}
