import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Random } from '../../base/random.js'
import { answerOf } from '../../model/answers.js'
import type { ClientRequest } from '../../model/records/request.js'
import { DEFAULT_NAMESPACE, type MemberRecord } from '../../model/records.js'
import type { Member, MemberEntry } from '../../node/types.js'
import { bySystem, transact } from '../../runtime/transact.js'
import type { StoredFounder } from '../../storage/types.js'
import { foundingRecord, readMember, viewMembers } from './records.js'
import type { MemberAddition, MemberView } from './types.js'

export interface MemberChangesOptions {
  readonly member: Member
  readonly random: Random
  readonly clock: Clock
  /** The configuration with which the log begins. */
  readonly founders: readonly StoredFounder[]
}

/**
 * Runs membership changes on the leader, one at a time. The desired state is written to the member's record first, so
 * that the next leader can finish an interrupted change.
 */
export class MemberChanges {
  readonly #member: Member
  readonly #random: Random
  readonly #clock: Clock
  readonly #founders: readonly StoredFounder[]
  #queue: Promise<unknown> = Promise.resolve()

  constructor({ member, random, clock, founders }: MemberChangesOptions) {
    this.#member = member
    this.#random = random
    this.#clock = clock
    this.#founders = founders
  }

  list(): MemberView[] {
    return viewMembers(this.#member, this.#founders)
  }

  /** Adds a member and returns its id. Rejects with E_MEMBER_EXISTS, E_QUORUM_AT_RISK, or as `changeMembership`. */
  add(addition: MemberAddition, request?: ClientRequest): Promise<number> {
    return this.#serialized(async (term) => {
      const known = await this.#finishRetried(request)
      if (known !== undefined) return known
      const members = this.list()
      expectFree(members, addition)
      if (!addition.learner) expectSafeToAdd(members)
      const { name, peer, learner } = addition
      const id = this.#newId()
      await this.#recordDesired({ id, name, peer }, learner ? 'learner' : 'voter', term, request)
      // Every new member begins as a learner. `reconcile` promotes a wanted voter once it has caught up.
      await this.#change('addLearnerNode', id)
      return id
    })
  }

  /** Makes a learner a voter. Rejects with E_NOT_FOUND, E_MEMBER_LAGS or E_QUORUM_AT_RISK. */
  promote(name: string): Promise<number> {
    return this.#serialized(async (term) => {
      const members = this.list()
      const found = memberNamed(members, name)
      if (found.voter) return found.id
      if (!found.joined) throw new KeeperError('E_MEMBER_LAGS', `${name} has not joined yet: start it with --join`)
      expectSafeToPromote(members, found, name)
      await this.#recordDesired(found, 'voter', term)
      await this.#change('addNode', found.id)
      return found.id
    })
  }

  /**
   * Removes a member and returns its id. Rejects with E_NOT_FOUND or E_QUORUM_AT_RISK; `force` skips the quorum check,
   * except for the last voter. To remove the leader itself, it transfers leadership and rejects with E_NOT_LEADER, so
   * that the caller retries at the new leader.
   */
  remove(name: string, force: boolean, request?: ClientRequest): Promise<number> {
    return this.#serialized(async (term) => {
      const known = await this.#finishRetried(request)
      if (known !== undefined) return known
      const members = this.list()
      const found = memberNamed(members, name)
      const voters = members.filter(({ voter }) => voter)
      if (found.voter && voters.length === 1)
        throw new KeeperError('E_QUORUM_AT_RISK', `${name} is the only voter: without it there is no cluster`)
      if (!force) expectSafeToRemove(members, found, name)
      if (found.leads) {
        await this.#member.transferLeadership()
        throw new KeeperError('E_NOT_LEADER', `${name} handed over first`)
      }
      await this.#recordDesired(found, 'removed', term, request)
      if (takesPart(this.#member, found.id)) await this.#change('removeNode', found.id)
      return found.id
    })
  }

  /** Transfers leadership to the named member, or to the best one for ''. Resolves with the id of the new leader. */
  transfer(name: string): Promise<number> {
    return this.#serialized(async () => {
      if (name === '') return await this.#member.transferLeadership()
      return await this.#member.transferLeadership(memberNamed(this.list(), name).id)
    })
  }

  /** Finishes interrupted changes, and promotes caught-up learners that should be voters. True if there were none. */
  async reconcile(): Promise<boolean> {
    if (unfinished(this.list()).length === 0) return true
    await this.#serialized(async () => {
      for (const { id, type } of unfinished(this.list())) await this.#change(type, id)
    })
    return false
  }

  /** Queues `work` behind earlier changes, and passes it the current term. */
  #serialized<T>(work: (term: number) => Promise<T>): Promise<T> {
    const done = this.#queue.then(async () => {
      const { role, term } = this.#member.status()
      if (role !== 'leader') throw new KeeperError('E_NOT_LEADER', 'this member is not the leader')
      // Decide on a state that includes every acknowledged write.
      await this.#member.linearizableRead()
      return await work(term)
    })
    this.#queue = done.catch(() => {})
    return done
  }

  /** For a retried request, finishes its change and returns the member's id. Undefined for a new request. */
  async #finishRetried(request: ClientRequest | undefined): Promise<number | undefined> {
    const id = answerOf<number>(this.#member.store, DEFAULT_NAMESPACE, request)?.answer
    if (id === undefined) return undefined
    for (const step of unfinished(this.list())) if (step.id === id) await this.#change(step.type, id)
    return id
  }

  #change(type: ChangeType, id: number): Promise<void> {
    return this.#member.changeMembership({ transition: 'auto', changes: [{ type, id }] })
  }

  async #recordDesired(
    { id, name, peer }: Pick<MemberView, 'id' | 'name' | 'peer'>,
    wanted: NonNullable<MemberRecord['wanted']>,
    term: number,
    request?: ClientRequest,
  ): Promise<void> {
    const by = { ...bySystem, term, request, skipsBarrier: true }
    await transact({ member: this.#member, clock: this.#clock }, by, (tx) => {
      const record = tx.get('member', String(id)) ?? foundingRecord({ id, name, peer, folder: '' })
      if (record.wanted !== wanted) tx.set('member', String(id), { ...record, wanted })
      return id
    })
  }

  /** Picks an id that was never used, because the log may still mention a removed member. */
  #newId(): number {
    for (;;) {
      const id = Number.parseInt(Buffer.from(this.#random.bytes(6)).toString('hex'), 16)
      if (id !== 0 && !readMember(this.#member.store, id) && !takesPart(this.#member, id)) return id
    }
  }
}

type ChangeType = 'addNode' | 'addLearnerNode' | 'removeNode'

/** The configuration changes that are needed to match the records. */
function unfinished(members: readonly MemberView[]): { id: number; type: ChangeType }[] {
  return members.flatMap((one) => {
    const type = nextStep(members, one)
    return type ? [{ id: one.id, type }] : []
  })
}

function nextStep(members: readonly MemberView[], one: MemberView): ChangeType | undefined {
  // `wanted` is empty if no change was ever requested. `takesPart` means that the member is in the Raft configuration.
  if (one.wanted === '') return undefined
  // A leader that is being removed keeps leading until the others know of the removal.
  if (one.wanted === 'removed') return one.takesPart ? 'removeNode' : undefined
  if (!one.takesPart) return 'addLearnerNode'
  return one.wanted === 'voter' && !one.voter && isSafeToPromote(members, one) ? 'addNode' : undefined
}

const takesPart = (member: Member, id: number): boolean => member.memberList().some((entry) => entry.id === id)

/** Finds a member by name. Throws E_NOT_FOUND. */
export function memberNamed(members: readonly MemberView[], name: string): MemberView {
  const found = members.find((one) => one.name === name)
  if (found) return found
  const names = members.map((one) => one.name).join(', ')
  throw new KeeperError('E_NOT_FOUND', `no member ${name}; there are ${names}`)
}

function expectFree(members: readonly MemberView[], { name, peer }: MemberAddition): void {
  const sameName = members.find((one) => one.name === name)
  if (sameName) throw new KeeperError('E_MEMBER_EXISTS', `there is a member ${name} already, at ${sameName.peer}`)
  const sameAddress = members.find((one) => one.peer === peer)
  if (sameAddress) throw new KeeperError('E_MEMBER_EXISTS', `${peer} is the peer address of ${sameAddress.name}`)
}

function isSafeToPromote(members: readonly MemberView[], learner: MemberView): boolean {
  try {
    expectSafeToPromote(members, learner, learner.name)
    return true
  } catch {
    return false
  }
}

// The safety checks below follow etcd's strict reconfiguration check.

const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1

const votersOf = (members: readonly MemberEntry[]) => {
  const voters = members.filter(({ voter }) => voter)
  return { count: voters.length, active: voters.filter(({ active }) => active).length }
}

const atRisk = (message: string) => new KeeperError('E_QUORUM_AT_RISK', message)

/** Throws E_QUORUM_AT_RISK unless the active voters reach the larger quorum without the new member. */
export function expectSafeToAdd(members: readonly MemberEntry[]): void {
  const { count, active } = votersOf(members)
  const needed = quorumOf(count + 1)
  // Exempt a single voter, because growing from one voter to two can never meet this rule.
  if (count === 1 || active >= needed) return
  throw atRisk(
    `${active} of ${count} voters answer; with one more, ${needed} have to. Remove the member that is gone first, or add a learner`,
  )
}

/** Can the learner be expected to vote at once? */
const hasCaughtUp = ({ active, state, lag }: MemberEntry): boolean =>
  active && state === 'replicate' && lag !== undefined && lag <= limits.promoteLagEntriesMax

/** Throws E_MEMBER_LAGS, E_QUORUM_AT_RISK. */
function expectSafeToPromote(members: readonly MemberEntry[], learner: MemberEntry, name: string): void {
  if (!hasCaughtUp(learner)) throw new KeeperError('E_MEMBER_LAGS', lagOf(learner, name))
  const { count, active } = votersOf(members)
  if (active + 1 < quorumOf(count + 1))
    throw atRisk(`${active} of ${count} voters answer: with ${name} among them there would be no quorum`)
}

function lagOf({ active, state, match = 0, lag = 0 }: MemberEntry, name: string): string {
  if (!active) return `${name} is unreachable: it has not answered recently`
  if (state === 'snapshot') return `${name} is still receiving a snapshot`
  return `${name} is at entry ${match} of ${match + lag}: ${lag} behind, ${limits.promoteLagEntriesMax} are allowed`
}

/** Throws E_QUORUM_AT_RISK unless the remaining active voters form a quorum. */
export function expectSafeToRemove(members: readonly MemberEntry[], leaving: MemberEntry, name: string): void {
  if (!leaving.voter) return
  const { count, active } = votersOf(members)
  const needed = quorumOf(count - 1)
  const stay = active - (leaving.active ? 1 : 0)
  if (stay >= needed) return
  throw atRisk(
    `without ${name} ${count - 1} voters are left, of which ${stay} answer and ${needed} have to; --force does it anyway`,
  )
}
