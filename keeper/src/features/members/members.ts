import { type Clock, delay } from '../../base/clock.js'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import type { Random } from '../../base/random.js'
import type { ClientRequest } from '../../model/records/request.js'
import type { Member } from '../../node/types.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Controller } from '../../runtime/controller.js'
import { every } from '../../runtime/controller.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Actor, Tx } from '../../runtime/transact.js'
import { bySystem, transact } from '../../runtime/transact.js'
import { MemberChanges } from './changes.js'
import { foundingRecord, readMembers } from './records.js'
import type {
  FoundingMember,
  JoinAnswer,
  JoinRequest,
  MemberAddition,
  MembersAnswer,
  MembersRequest,
  MemberView,
  OwnDescription,
} from './types.js'

export interface MembersOptions {
  readonly member: Member
  readonly clock: Clock
  readonly random: Random
  readonly logger: Logger
  /** As it is now; looked at again and again. */
  readonly own: () => OwnDescription
  /** The configuration with which the log begins. */
  readonly founders: readonly FoundingMember[]
  /** Looks at how the members were started, after each round. */
  readonly compare?: () => void
  /** Between two looks at what is to be done; default limits.membersIntervalMs. */
  readonly intervalMs?: number
}

/** Rounds in a row that may be skipped because nothing changed. */
const RESTS_MAX = 10

/**
 * Who the keepers of this cluster are: changes go to the leader, wherever they are asked for. Beside that each member
 * keeps its own record current, and the leader finishes what was begun and raises the cluster's version.
 */
export class Members {
  readonly controller: Controller
  readonly #options: MembersOptions
  readonly #changes: MemberChanges
  readonly #stop = new AbortController()
  readonly #call: MemberCall<MembersRequest, MembersAnswer>
  /** The situation in which the last round found nothing left to do, and how many rounds were skipped since. */
  #settled = ''
  #rests = 0
  #pause: Promise<void> | undefined

  constructor(options: MembersOptions) {
    this.#options = options
    this.#changes = new MemberChanges(options)
    this.#call = new MemberCall(options.member, 'members', (request) => this.#serve(request))
    this.controller = every('members', options.intervalMs ?? limits.membersIntervalMs, () => this.#round())
  }

  close(): void {
    this.#call.close()
    this.#stop.abort(new KeeperError('E_STOPPED', 'this keeper stops'))
  }

  /** As the leader sees them. Rejects E_UNAVAILABLE when there is none for so long. */
  async list(patienceMs: number = limits.membersPatienceMs): Promise<readonly MemberView[]> {
    return (await this.#ask({ op: 'list' }, patienceMs)).members
  }

  /** As this member sees them, leader or not. */
  known(): readonly MemberView[] {
    return this.#changes.list()
  }

  /** Adds a member, as a learner first. Rejects E_MEMBER_EXISTS, E_QUORUM_AT_RISK, E_BAD_NAME. */
  add(addition: MemberAddition, request?: ClientRequest): Promise<MembersAnswer> {
    return this.#ask({ op: 'add', ...addition, ...(request && { request }) })
  }

  /** Makes a learner a voter now. Rejects E_NOT_FOUND, E_MEMBER_LAGS, E_QUORUM_AT_RISK. */
  promote(name: string): Promise<MembersAnswer> {
    return this.#ask({ op: 'promote', name })
  }

  /** Takes a member out; one that leads hands over first. Rejects E_NOT_FOUND, E_QUORUM_AT_RISK. */
  remove(name: string, force: boolean, request?: ClientRequest): Promise<MembersAnswer> {
    return this.#ask({ op: 'remove', name, force, ...(request && { request }) })
  }

  /** Hands leadership to a member, or to the most up to date one for an empty name. */
  transfer(name: string): Promise<MembersAnswer> {
    return this.#ask({ op: 'transfer', name })
  }

  /** What somebody who comes with --join has to know. Rejects E_MEMBER_UNKNOWN, E_MEMBER_DUPLICATE, E_UNSUPPORTED. */
  async join(request: JoinRequest): Promise<JoinAnswer> {
    return await answerJoin(request, { ...this.#options, members: await this.list() })
  }

  /** Finds the leader, and asks again when it turns out that another one leads. */
  async #ask(request: MembersRequest, patienceMs: number = limits.membersPatienceMs): Promise<MembersAnswer> {
    const { member, clock } = this.#options
    const until = clock.monotonic() + patienceMs
    for (;;) {
      try {
        const { leader, identity } = member.status()
        if (leader !== 0) {
          const asked = this.#call.at(leader, request, patienceMs)
          if (leader !== identity.memberId && isRepeatable(request)) await this.#whileLeading(leader, asked)
          return await asked
        }
        if (clock.monotonic() > until) throw new KeeperError('E_UNAVAILABLE', 'there is no leader')
      } catch (thrown) {
        // only this one says that nothing happened
        if (asKeeperError(thrown).code !== 'E_NOT_LEADER' || clock.monotonic() > until) throw thrown
      }
      await this.#retryPause()
    }
  }

  /** Resolves when `asked` is settled. Rejects E_NOT_LEADER when another member leads, because this one may be dead. */
  async #whileLeading(leader: number, asked: Promise<unknown>): Promise<void> {
    const settled = asked.then(
      () => true,
      () => true,
    )
    for (let isOver = false; ; ) {
      if (await Promise.race([settled, this.#retryPause()])) return
      // An answer that was on its way has had the time of one pause.
      if (isOver) throw new KeeperError('E_NOT_LEADER', 'another member leads')
      isOver = this.#options.member.status().leader !== leader
    }
  }

  /** One for all who wait: they may be many while there is no leader. Rejects E_STOPPED when the keeper stops. */
  #retryPause(): Promise<void> {
    this.#pause ??= delay(this.#options.clock, limits.membersRetryMs, this.#stop.signal).finally(() => {
      this.#pause = undefined
    })
    return this.#pause
  }

  async #serve(request: MembersRequest): Promise<MembersAnswer> {
    const id = await this.#perform(request)
    return { id, members: this.#changes.list() }
  }

  async #perform(request: MembersRequest): Promise<number> {
    const changes = this.#changes
    switch (request.op) {
      case 'list':
        if (this.#options.member.status().role !== 'leader')
          throw new KeeperError('E_NOT_LEADER', 'this member does not lead')
        return 0
      case 'add':
        return await changes.add(request, request.request)
      case 'promote':
        return await changes.promote(request.name)
      case 'remove':
        return await changes.remove(request.name, request.force, request.request)
      case 'transfer':
        return await changes.transfer(request.name)
    }
  }

  // -- what is done without being asked

  /** What a round depends on, but for learners, which catch up without a word. */
  #situation(): string {
    const { member, own } = this.#options
    const { leader, term, condition } = member.status()
    const members = member.memberList().map(({ id, voter }) => [id, voter])
    return JSON.stringify([leader, term, condition, member.store.revision('system'), members, own()])
  }

  async #round(): Promise<void> {
    const situation = this.#situation()
    const isSettled = situation === this.#settled && this.#rests < RESTS_MAX
    this.#rests = isSettled ? this.#rests + 1 : 0
    if (isSettled) return
    this.#settled = ''
    await this.#lookAfter()
    if (this.#options.member.memberList().every(({ voter }) => voter)) this.#settled = situation
  }

  async #lookAfter(): Promise<void> {
    const { leader, role, condition } = this.#options.member.status()
    if (leader === 0 || condition !== 'clean') return
    await this.#announce()
    this.#options.compare?.()
    if (role !== 'leader') return
    await this.#changes.reconcile()
    await this.#raiseVersion()
  }

  /** Keeps the own record current. */
  async #announce(): Promise<void> {
    const { member, own, founders } = this.#options
    const { identity } = member.status()
    const id = identity.memberId
    if (!member.memberList().some((entry) => entry.id === id)) return
    const said = own()
    await transact(this.#options, { ...bySystem, skipsBarrier: true }, (tx) => {
      const stored = tx.get('member', String(id))
      const before = stored ?? founders.map(foundingRecord).find((one) => one.id === id)
      const peer = said.peer || (before?.peer ?? '')
      const record = { ...foundingRecord({ ...said, id }), ...before, ...said, peer }
      if (record.wanted !== 'removed' && JSON.stringify(stored) !== JSON.stringify(record))
        tx.set('member', String(id), record)
    })
  }

  async #raiseVersion(): Promise<void> {
    const { member, logger } = this.#options
    const formats = new Map(readMembers(member.store).map(({ id, format }) => [id, format]))
    const least = Math.min(...member.memberList().map(({ id }) => formats.get(id) ?? 0))
    if (least <= member.store.clusterVersion()) return
    await proposeBody(member, 'system', { kind: 'clusterVersion', version: least })
    logger.info({ version: least }, 'every member understands more: the cluster has a new version')
  }
}

/** Does the request, asked again, do nothing more? */
const isRepeatable = (request: MembersRequest): boolean =>
  request.op === 'add' || request.op === 'remove'
    ? request.request !== undefined
    : request.op !== 'transfer' || request.name !== ''

/**
 * Tells who comes with --join which member it is, and remembers its data folder: a name belongs to the first folder
 * that asks for it. Rejects E_MEMBER_UNKNOWN, E_MEMBER_DUPLICATE, E_UNSUPPORTED, E_CONFLICT.
 */
async function answerJoin(
  request: JoinRequest,
  world: Actor & {
    readonly founders: readonly FoundingMember[]
    readonly members: readonly MemberView[]
  },
): Promise<JoinAnswer> {
  const { member, founders, members } = world
  const { name, format } = request
  await member.linearizableRead()
  const found = members.find((one) => one.name === name && one.wanted !== 'removed')
  if (!found)
    throw new KeeperError(
      'E_MEMBER_UNKNOWN',
      `no member ${name} was added to this cluster: run \`keeper member add ${name}=HOST:PORT\` first`,
    )
  const version = member.store.clusterVersion()
  if (format < version)
    throw new KeeperError('E_UNSUPPORTED', `the cluster has version ${version}; ${name} understands ${format} only`)
  const { clusterId, storeEpoch } = member.status().identity
  const lostDisk = await transact(world, bySystem, (tx) => claim(tx, found, request))
  return {
    clusterId,
    storeEpoch,
    id: found.id,
    lostDisk,
    founders,
    learner: !found.voter,
    members: members.map(({ id, name: other, peer }) => ({ id, name: other, peer })),
  }
}

/** False when the folder is the member's; true when the member had another one that is gone. */
function claim(tx: Tx, found: MemberView, { name, folder }: JoinRequest): boolean {
  const record = tx.get('member', String(found.id))
  if (record?.folder === '') tx.set('member', String(found.id), { ...record, folder })
  if (record?.folder === '' || record?.folder === folder) return false
  if (!found.active) return true
  throw new KeeperError(
    'E_MEMBER_DUPLICATE',
    `${name} runs already, with another data folder; a second one needs a name of its own`,
  )
}
