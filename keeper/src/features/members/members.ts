import { delay } from '../../base/clock.js'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import type { ClientRequest } from '../../model/records/request.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Controller } from '../../runtime/controller.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Tx } from '../../runtime/transact.js'
import { bySystem, transact } from '../../runtime/transact.js'
import { MemberChanges, type MemberChangesOptions } from './changes.js'
import { commonVersion, foundingRecord } from './records.js'
import type {
  JoinAnswer,
  JoinRequest,
  MemberAddition,
  MembersAnswer,
  MembersRequest,
  MemberView,
  OwnDescription,
} from './types.js'

export interface MembersOptions extends MemberChangesOptions {
  readonly logger: Logger
  /** This member's description. It stays the same while the controllers run. */
  readonly own: () => OwnDescription
  /** Compares the members' settings. Called when a member's record changes. */
  readonly compare?: () => void
  /** The time between two rounds while something is unfinished; default limits.membersIntervalMs. */
  readonly intervalMs?: number
}

/**
 * The membership API. Any member accepts a change and forwards it to the leader. In the background each member keeps
 * its own record current, and the leader finishes interrupted changes and raises the cluster version.
 */
export class Members {
  readonly controllers: readonly Controller[]
  readonly #options: MembersOptions
  readonly #changes: MemberChanges
  readonly #stop = new AbortController()
  readonly #call: MemberCall<MembersRequest, MembersAnswer>
  #pause: Promise<void> | undefined

  constructor(options: MembersOptions) {
    this.#options = options
    this.#changes = new MemberChanges(options)
    this.#call = new MemberCall(options.member, 'members', (request) => this.#serve(request))
    const { intervalMs = limits.membersIntervalMs } = options
    const untilDone = (name: string, runsOn: Controller['runsOn'], work: () => Promise<boolean>): Controller => ({
      name,
      runsOn,
      watches: ['member'],
      open: () => ({ reconcile: async () => ((await work()) ? undefined : intervalMs) }),
    })
    this.controllers = [
      untilDone('members', 'every-member', () => this.#keepOwnRecord()),
      untilDone('member changes', 'leader', () => this.#finishChanges()),
    ]
  }

  close(): void {
    this.#call.close()
    this.#stop.abort(new KeeperError('E_STOPPED', 'this keeper stops'))
  }

  /** Lists the members as the leader sees them. Rejects with E_UNAVAILABLE if no leader appears within the timeout. */
  async list(timeoutMs: number = limits.membersTimeoutMs): Promise<readonly MemberView[]> {
    return (await this.#callLeader({ op: 'list' }, timeoutMs)).members
  }

  /** Lists the members from this member's own state, without asking the leader. */
  known(): readonly MemberView[] {
    return this.#changes.list()
  }

  /** Adds a member, as a learner first. Rejects with E_MEMBER_EXISTS, E_QUORUM_AT_RISK or E_BAD_NAME. */
  add(addition: MemberAddition, request?: ClientRequest): Promise<MembersAnswer> {
    return this.#callLeader({ op: 'add', ...addition, ...(request && { request }) })
  }

  /** Makes a learner a voter now. Rejects with E_NOT_FOUND, E_MEMBER_LAGS or E_QUORUM_AT_RISK. */
  promote(name: string): Promise<MembersAnswer> {
    return this.#callLeader({ op: 'promote', name })
  }

  /** Removes a member. A leader transfers leadership first. Rejects with E_NOT_FOUND or E_QUORUM_AT_RISK. */
  remove(name: string, force: boolean, request?: ClientRequest): Promise<MembersAnswer> {
    return this.#callLeader({ op: 'remove', name, force, ...(request && { request }) })
  }

  /** Hands leadership to a member, or to the most up to date one for an empty name. */
  transfer(name: string): Promise<MembersAnswer> {
    return this.#callLeader({ op: 'transfer', name })
  }

  /** Answers a keeper that starts with --join. Rejects with E_MEMBER_UNKNOWN, E_MEMBER_DUPLICATE or E_UNSUPPORTED. */
  async join(request: JoinRequest): Promise<JoinAnswer> {
    return await answerJoin(request, await this.list(), this.#options)
  }

  /** Sends the request to the leader, and retries if the leader changes. */
  async #callLeader(request: MembersRequest, timeoutMs: number = limits.membersTimeoutMs): Promise<MembersAnswer> {
    const { member, clock } = this.#options
    const until = clock.monotonic() + timeoutMs
    for (;;) {
      try {
        const { leader, identity } = member.status()
        if (leader !== 0) {
          const response = this.#call.at(leader, request, timeoutMs)
          if (leader !== identity.memberId && isRepeatable(request)) await this.#whileLeading(leader, response)
          return await response
        }
        if (clock.monotonic() > until) throw new KeeperError('E_UNAVAILABLE', 'there is no leader')
      } catch (thrown) {
        // Only E_NOT_LEADER guarantees that nothing happened, so only it is retried.
        if (asKeeperError(thrown).code !== 'E_NOT_LEADER' || clock.monotonic() > until) throw thrown
      }
      await this.#retryPause()
    }
  }

  /** Resolves when `response` settles. Rejects with E_NOT_LEADER if the leader changes: the old one may be dead. */
  async #whileLeading(leader: number, response: Promise<unknown>): Promise<void> {
    const settled = response.then(
      () => true,
      () => true,
    )
    for (let hasLeaderChanged = false; ;) {
      if (await Promise.race([settled, this.#retryPause()])) return
      // Throw only one pause after the change, so that a response in flight can still arrive.
      if (hasLeaderChanged) throw new KeeperError('E_NOT_LEADER', 'another member leads')
      hasLeaderChanged = this.#options.member.status().leader !== leader
    }
  }

  /** One timer shared by all callers, which may be many while there is no leader. Rejects with E_STOPPED on close. */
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
          throw new KeeperError('E_NOT_LEADER', 'this member is not the leader')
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

  // Background work.

  /** Returns true if nothing is left to do until a member's record changes. */
  async #keepOwnRecord(): Promise<boolean> {
    const { member, compare } = this.#options
    const { leader, condition, identity } = member.status()
    // Do nothing without a leader (id 0), or while this member is recovering, halted or stopped.
    if (leader === 0 || condition !== 'clean') return false
    const takesPart = member.memberList().some(({ id }) => id === identity.memberId)
    if (takesPart) await this.#announce()
    compare?.()
    return takesPart
  }

  /** As `#keepOwnRecord`. */
  async #finishChanges(): Promise<boolean> {
    const { member } = this.#options
    if (member.status().condition !== 'clean') return false
    const isFinished = await this.#changes.reconcile()
    await this.#raiseVersion()
    // No record changes when a learner catches up, so learners are polled.
    return isFinished && member.memberList().every(({ voter }) => voter)
  }

  async #announce(): Promise<void> {
    const { member, own, founders } = this.#options
    const { identity } = member.status()
    const id = identity.memberId
    const description = own()
    await transact(this.#options, { ...bySystem, skipsBarrier: true }, (tx) => {
      const stored = tx.get('member', String(id))
      const before = stored ?? founders.map(foundingRecord).find((one) => one.id === id)
      const peer = description.peer || (before?.peer ?? '')
      const record = { ...foundingRecord({ ...description, id }), ...before, ...description, peer }
      if (record.wanted !== 'removed' && JSON.stringify(stored) !== JSON.stringify(record))
        tx.set('member', String(id), record)
    })
  }

  async #raiseVersion(): Promise<void> {
    const { member, logger } = this.#options
    const least = commonVersion(member)
    if (least <= member.store.clusterVersion()) return
    await proposeBody(member, 'system', { kind: 'clusterVersion', version: least })
    logger.info({ version: least }, 'every member supports a newer cluster version: the cluster uses it')
  }
}

/** Is the request idempotent? */
const isRepeatable = (request: MembersRequest): boolean =>
  request.op === 'add' || request.op === 'remove'
    ? request.request !== undefined
    : request.op !== 'transfer' || request.name !== ''

/**
 * Assigns a joining keeper its member id, and records its data folder: a name belongs to the first folder that
 * claims it. Rejects with E_MEMBER_UNKNOWN, E_MEMBER_DUPLICATE, E_UNSUPPORTED or E_CONFLICT.
 */
async function answerJoin(
  request: JoinRequest,
  members: readonly MemberView[],
  context: MemberChangesOptions,
): Promise<JoinAnswer> {
  const { member, founders } = context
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
  const lostDisk = await transact(context, bySystem, (tx) => claim(tx, found, request))
  return {
    clusterId,
    storeEpoch,
    id: found.id,
    lostDisk,
    founders,
    members: members.map(({ id, name: other, peer }) => ({ id, name: other, peer })),
  }
}

/** Claims the member for a data folder. Returns true if the member had another folder, which is lost. */
function claim(tx: Tx, found: MemberView, { name, folder }: JoinRequest): boolean {
  const record = tx.get('member', String(found.id))
  // `folder` is empty until the member's first start. Another folder may replace it only while the member is silent.
  if (record?.folder === '') tx.set('member', String(found.id), { ...record, folder })
  if (record?.folder === '' || record?.folder === folder) return false
  if (!found.active) return true
  throw new KeeperError(
    'E_MEMBER_DUPLICATE',
    `${name} runs already, with another data folder; a second one needs a name of its own`,
  )
}
