import { invalidArgument, KeeperError } from '../base/errors.js'
import { encodeConfChange } from './conf-change-codec.js'
import { applyConfChange } from './membership.js'
import { type DraftMessage, isLocalThread, isLocalType, isResponseType, needsNoDisk, newMessage } from './message.js'
import type { ProgressState } from './progress.js'
import { Raft } from './raft.js'
import {
  type Accepted,
  acceptReady,
  collectReady,
  hardStateOf,
  hasReady,
  softStateOf,
  storageAppendResponse,
  storageApplyResponse,
} from './ready.js'
import { step } from './step.js'
import {
  type ConfChange,
  type ConfState,
  type EntryType,
  type HardState,
  type MemberId,
  type Message,
  type MessageType,
  NONE,
  type RaftConfig,
  type RaftRole,
  type Ready,
  type SoftState,
  type StepOutcome,
} from './types.js'

/**
 * The synchronous interface of one Raft member. The caller feeds it messages (`step`), time (`tick`) and proposals.
 * Then, while `hasReady` is true, the caller:
 * 1. takes a `ready`, and persists its snapshot, entries and hard state;
 * 2. sends its messages (only those of `needsNoDisk` may be sent before the write is durable);
 * 3. applies its committed entries, and calls `applyConfChange` for each membership change among them;
 * 4. calls `advance`. Steps and ticks may come between `ready` and `advance`.
 *
 * With asynchronous storage writes there is no `advance`. The Ready's MsgStorageAppend and MsgStorageApply describe the
 * work. When it is done, the caller delivers their `responses`, using `step` for those addressed to this member.
 *
 * A KeeperError thrown by any method but `applyConfChange` and the constructor means that the state is corrupt
 * (E_LOST_TAIL, E_CORRUPT, E_INTERNAL): the member must stop.
 */
export class RawNode {
  readonly #raft: Raft
  readonly #accepted: Accepted
  /** Messages that acknowledge the last Ready's persist and apply. `advance` steps them. */
  #onAdvance: Message[] | undefined

  /**
   * Throws E_INVALID_ARGUMENT for a contradictory configuration, E_LOST_TAIL if the log ends below the commit index.
   */
  constructor(config: RaftConfig) {
    this.#raft = new Raft(config)
    this.#accepted = { softState: softStateOf(this.#raft), hardState: hardStateOf(this.#raft) }
  }

  /** Advances the logical clock. A leader sends one heartbeat at most, however many ticks have passed. */
  tick(ticks = 1): void {
    if (this.#raft.role === 'leader') tickLeader(this.#raft, ticks)
    else tickElection(this.#raft, ticks)
  }

  /** True on the leader, and on a follower that has heard from the leader since the last tick. */
  get hasLiveLeader(): boolean {
    const { role, leader, electionElapsed } = this.#raft
    return role === 'leader' || (leader !== NONE && electionElapsed === 0)
  }

  /** Handles a message from another member, or a response from this member's own storage. */
  step(message: Message): StepOutcome {
    const ownThread = isLocalThread(message.from)
    if (isLocalType(message.type) && !ownThread) return 'localMessage'
    if (isResponseType(message.type) && !ownThread && !this.#raft.tracker.progress.has(message.from))
      return 'unknownPeer'
    if (message.type === 'MsgProp' && this.#raft.config.disableProposalForwarding && message.from !== this.#raft.id)
      return 'dropped'
    return step(this.#raft, message)
  }

  get role(): RaftRole {
    return this.#raft.role
  }

  get term(): number {
    return this.#raft.term
  }

  /** 0 when no leader is known. */
  get leader(): MemberId {
    return this.#raft.leader
  }

  get commit(): number {
    return this.#raft.log.committed
  }

  get lastIndex(): number {
    return this.#raft.log.lastIndex()
  }

  /** Stands for election now, with a pre-vote if those are on. */
  campaign(): void {
    this.#stepOwn('MsgHup')
  }

  /** Proposes one entry; a follower forwards it. 'ok' means that it was accepted, not that it will commit. */
  propose(data: Uint8Array): StepOutcome {
    return this.#proposeEntry('normal', data)
  }

  /** Proposes a configuration change. One that is not allowed now is committed as an empty entry instead. */
  proposeConfChange(change: ConfChange, version: 'v1' | 'v2' = 'v2'): StepOutcome {
    return this.#proposeEntry(version === 'v1' ? 'confChange' : 'confChangeV2', encodeConfChange(change))
  }

  /**
   * Applies a committed change. Throws E_INVALID_ARGUMENT, and changes nothing, if the configuration forbids it;
   * every member decides the same.
   */
  applyConfChange(change: ConfChange): ConfState {
    return applyConfChange(this.#raft, change)
  }

  /**
   * Requests a read index. The answer is a ReadState with the same `context`, which must be unique and not empty.
   * Returns 'dropped' without a leader. An accepted request may still be lost with the leader.
   */
  readIndex(context: Uint8Array): StepOutcome {
    if (context.length === 0) throw invalidArgument('a read index needs a context')
    const message = newMessage('MsgReadIndex')
    message.entries = [{ term: 0, index: 0, type: 'normal', data: context }]
    return step(this.#raft, message)
  }

  /** Transfers leadership to `to`; a follower forwards the request. Aborted after one election timeout. */
  transferLeader(to: MemberId): void {
    this.#stepOwn('MsgTransferLeader', to)
  }

  /** Forgets the leader without starting a new term, so that votes are granted again. No effect with lease reads. */
  forgetLeader(): void {
    this.#stepOwn('MsgForgetLeader')
  }

  /**
   * Reports that the connection to `id` broke. If that is the leader, this member ignores the leader's lease until its
   * next message, and so grants pre-votes and votes. This member itself campaigns only on its election timeout or on
   * `campaign`. No effect with lease reads, which rely on that lease.
   */
  transportLost(id: MemberId): void {
    const raft = this.#raft
    if (raft.role === 'follower' && raft.leader === id && !raft.config.leaseReads) raft.leaseLost = true
  }

  /** True if no message has come from the leader since the connection to it broke. */
  get leaderLost(): boolean {
    return this.#raft.leaseLost
  }

  /**
   * True when the election is likely to fail: pre-votes are outstanding (members with an active leader ignore them),
   * or the votes are split. The caller should `campaign` again soon rather than wait for the timeout.
   */
  get campaignFailed(): boolean {
    return this.#raft.role === 'preCandidate' || this.votesSplit
  }

  /** True if this member is a candidate and has been refused a vote. */
  get votesSplit(): boolean {
    return this.#raft.role === 'candidate' && this.#raft.tracker.wasRefused
  }

  /** The last message to `id` was not delivered. */
  reportUnreachable(id: MemberId): void {
    this.#stepOwn('MsgUnreachable', id)
  }

  /**
   * Discards the match index of a member that lost acknowledged entries, and probes its log again. No effect unless
   * this member leads. (Not in etcd, where such a member must be removed and added again.)
   */
  forgetMatch(id: MemberId): void {
    if (this.#raft.role !== 'leader' || id === this.#raft.id) return
    this.#raft.tracker.progress.get(id)?.forgetMatch(this.#raft.log.lastIndex())
  }

  /**
   * Records this term's vote as cast for the elected leader, unless there is a vote already. A member that lost its
   * hard state may have voted in this term, and must not vote for another. Returns false while it has no vote and knows
   * no leader. The vote must be durable before the member answers a candidate. (Not in etcd.)
   */
  recordVoteForLeader(): boolean {
    const raft = this.#raft
    if (raft.vote === NONE) raft.vote = raft.leader
    return raft.vote !== NONE
  }

  reportSnapshot(id: MemberId, outcome: 'finished' | 'failed'): void {
    this.#stepOwn('MsgSnapStatus', id, outcome === 'failed')
  }

  hasReady(): boolean {
    return hasReady(this.#raft, this.#accepted)
  }

  /** Takes the outstanding work. Throws E_INTERNAL if the Ready before it was not advanced. */
  ready(): Ready {
    if (this.#onAdvance) throw new KeeperError('E_INTERNAL', 'a Ready was taken before the last one was advanced')
    const ready = collectReady(this.#raft, this.#accepted)
    if (!this.#raft.config.asyncStorageWrites) this.#onAdvance = this.#stepsAfter(ready)
    acceptReady(this.#raft, this.#accepted, ready)
    return ready
  }

  /**
   * Takes the messages that need not wait for the disk, and the answered reads. A caller whose write is slow uses it
   * between `ready` and `advance`. The present term must be durable. (Not in etcd.)
   */
  takeAheadOfDisk(): Pick<Ready, 'messages' | 'readStates'> {
    const raft = this.#raft
    const taken = { messages: raft.messages.filter(needsNoDisk), readStates: raft.readStates }
    raft.messages = raft.messages.filter((message) => !needsNoDisk(message))
    raft.readStates = []
    return taken
  }

  /** Reports that the last Ready is durable, sent and applied. */
  advance(): void {
    const steps = this.#onAdvance
    if (!steps) throw new KeeperError('E_INTERNAL', 'there is no Ready to advance')
    this.#onAdvance = undefined
    for (const message of steps) step(this.#raft, message)
  }

  /** Builds the full status anew on each call. Frequently read fields have their own getters. */
  status(): RaftStatus {
    return statusOf(this.#raft)
  }

  /** For simulations that need a certain timeout; lasts until the next change of role or term. */
  setElectionTimeoutTicks(ticks: number): void {
    this.#raft.electionTimeoutTicks = ticks
  }

  #stepsAfter(ready: Ready): Message[] {
    const raft = this.#raft
    const steps = raft.messagesAfterAppend.filter((message) => message.to === raft.id)
    const stable = storageAppendResponse(raft)
    if (stable) steps.push(stable)
    if (ready.committedEntries.length > 0) steps.push(storageApplyResponse(raft, ready.committedEntries))
    return steps
  }

  #proposeEntry(type: EntryType, data: Uint8Array): StepOutcome {
    const message: DraftMessage = newMessage('MsgProp', NONE, this.#raft.id)
    message.entries = [{ term: 0, index: 0, type, data }]
    return step(this.#raft, message)
  }

  /** Steps a local message. `from` names the member that the message is about, such as a transfer's target. */
  #stepOwn(type: MessageType, from: MemberId = NONE, reject = false): void {
    const message = newMessage(type, NONE, from)
    message.reject = reject
    step(this.#raft, message)
  }
}

function tickElection(raft: Raft, ticks: number): void {
  raft.electionElapsed += ticks
  if (!raft.promotable || raft.electionElapsed < raft.electionTimeoutTicks) return
  raft.electionElapsed = 0
  step(raft, newMessage('MsgHup', NONE, raft.id))
}

function tickLeader(raft: Raft, ticks: number): void {
  raft.heartbeatElapsed += ticks
  raft.electionElapsed += ticks
  if (raft.electionElapsed >= raft.config.electionTimeoutTicks) endElectionTimeout(raft)
  if (raft.role !== 'leader' || raft.heartbeatElapsed < raft.config.heartbeatTicks) return
  raft.heartbeatElapsed = 0
  step(raft, newMessage('MsgBeat', NONE, raft.id))
}

function endElectionTimeout(raft: Raft): void {
  raft.electionElapsed = 0
  if (raft.config.checkQuorum) step(raft, newMessage('MsgCheckQuorum', NONE, raft.id))
  // Abort any leadership transfer, which gets only one election timeout (Raft thesis §3.10).
  raft.leadTransferee = NONE
}

export interface ProgressStatus {
  readonly match: number
  readonly next: number
  readonly state: ProgressState
  readonly pendingSnapshot: number
  readonly recentActive: boolean
  readonly paused: boolean
  readonly isLearner: boolean
  /** MsgApps in flight. */
  readonly inflight: number
  readonly inflightFull: boolean
}

export interface RaftStatus extends HardState, SoftState {
  readonly id: MemberId
  readonly applied: number
  readonly lastIndex: number
  readonly leadTransferee: MemberId
  /** Bytes of payload that are not committed and applied yet; 0 unless leader. */
  readonly uncommittedBytes: number
  readonly config: ConfState
  /** What the leader knows of each member, ascending by id; empty on others. */
  readonly progress: ReadonlyMap<MemberId, ProgressStatus>
}

function statusOf(raft: Raft): RaftStatus {
  return {
    id: raft.id,
    term: raft.term,
    vote: raft.vote,
    commit: raft.log.committed,
    leader: raft.leader,
    role: raft.role,
    applied: raft.log.applied,
    lastIndex: raft.log.lastIndex(),
    leadTransferee: raft.role === 'leader' ? raft.leadTransferee : NONE,
    uncommittedBytes: raft.uncommittedBytes,
    config: raft.tracker.config,
    progress: raft.role === 'leader' ? progressOf(raft) : new Map(),
  }
}

function progressOf(raft: Raft): Map<MemberId, ProgressStatus> {
  const statuses = new Map<MemberId, ProgressStatus>()
  for (const [id, progress] of raft.tracker.progress) {
    const { match, next, state, pendingSnapshot, recentActive, paused, isLearner, inflights } = progress
    const flow = { inflight: inflights.count, inflightFull: inflights.full }
    statuses.set(id, { match, next, state, pendingSnapshot, recentActive, paused, isLearner, ...flow })
  }
  return statuses
}
