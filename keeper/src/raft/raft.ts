import { invalidArgument, KeeperError } from '../base/errors.js'
import { type JoiningOptions, restoreMembership } from './conf-change.js'
import { Inflights } from './inflights.js'
import { RaftLog } from './log.js'
import { type DraftMessage, isLocalThread, newMessage } from './message.js'
import { Progress } from './progress.js'
import { ReadOnly } from './read-only.js'
import { Tracker } from './tracker.js'
import {
  type MemberId,
  type Message,
  type MessageType,
  NONE,
  type RaftConfig,
  type RaftRole,
  type ReadState,
} from './types.js'

/**
 * The Raft state of one member. The message handlers (see `step.ts`) are plain functions on it. It reads no clock,
 * and takes its randomness from the configuration.
 */
export class Raft {
  readonly id: MemberId
  readonly config: RaftConfig
  readonly log: RaftLog
  readonly tracker: Tracker

  /** Only grows. */
  term: number
  /** Whom this member voted for in `term`; changes only from NONE within one term. */
  vote: MemberId
  role: RaftRole = 'follower'
  /** The leader of `term`, or NONE if unknown. It is this member's id exactly when `role` is leader. */
  leader: MemberId = NONE
  /** This member is a learner in its own, perhaps outdated, view. */
  isLearner = false

  /** Messages to send at once. None is addressed to this member. */
  messages: Message[] = []
  /** Votes and acknowledgements. They are sent, or stepped locally, once the current unstable state is durable. */
  messagesAfterAppend: Message[] = []
  readStates: ReadState[] = []

  /** The target of a leadership transfer. Proposals are dropped meanwhile. Only on a leader. */
  leadTransferee: MemberId = NONE
  /** True once this leader has sent MsgTimeoutNow. Another member may then be elected within this leader's lease. */
  handedOver = false
  /** An upper bound on the index of the pending configuration change. Only one may be pending at a time. */
  pendingConfIndex = 0
  /** A lower bound on the payload bytes of the uncommitted entries. Only on a leader. */
  uncommittedBytes = 0
  readOnly = new ReadOnly()
  /** Read requests that wait for the first commit of this leader's term. */
  waitingReads: Message[] = []

  /** Ticks since the election timer was reset, for example by a message from the leader. */
  electionElapsed = 0
  heartbeatElapsed = 0
  /** In [electionTimeoutTicks, 2 × electionTimeoutTicks): drawn anew at each change of role or term. */
  electionTimeoutTicks = 0
  /** True if the connection to the leader broke and no message has come since. This member then ignores the leader's lease. */
  leaseLost = false

  constructor(config: RaftConfig) {
    validate(config)
    const { hardState, confState } = config.storage.initialState()
    this.id = config.id
    this.config = config
    this.log = new RaftLog(config.storage, config.committedBytesPerReadyMax)
    this.tracker = new Tracker(restoreMembership(confState, this.joiningOptions()))
    this.isLearner = this.tracker.progress.get(this.id)?.isLearner ?? false
    this.term = hardState.term
    this.vote = hardState.vote
    this.#loadIndexes(hardState.commit)
    this.becomeFollower(this.term, NONE)
  }

  joiningOptions(): JoiningOptions {
    const { inflightMessagesMax, inflightBytesMax } = this.config
    return { lastIndex: this.log.lastIndex(), inflightMessagesMax, inflightBytesMax }
  }

  /** A message of this member in its term, not yet sent. */
  draft(type: MessageType, to: MemberId): DraftMessage {
    return newMessage(type, to, this.id, this.term)
  }

  /** Queues a message for the next Ready. */
  send(message: Message): void {
    this.messages.push(message)
  }

  /** Queues a message that must not be sent before this member's current state is durable. */
  sendAfterAppend(message: Message): void {
    this.messagesAfterAppend.push(message)
  }

  becomeFollower(term: number, leader: MemberId): void {
    this.#reset(term)
    this.leader = leader
    this.role = 'follower'
  }

  becomePreCandidate(): void {
    // Raft thesis §9.6: a pre-vote changes neither term nor vote. Only the real election that may follow does.
    this.tracker.resetVotes()
    this.leader = NONE
    this.role = 'preCandidate'
  }

  becomeCandidate(): void {
    this.#reset(this.term + 1)
    this.vote = this.id
    this.role = 'candidate'
  }

  /** Becomes leader. The caller appends the empty entry that begins the term. */
  becomeLeader(): void {
    this.#reset(this.term)
    this.leader = this.id
    this.role = 'leader'
    const own = this.tracker.progress.get(this.id)
    own?.becomeReplicate()
    if (own) own.recentActive = true
    // The uncommitted tail may hold a change. Assuming so is cheaper than scanning it.
    this.pendingConfIndex = this.log.lastIndex()
  }

  /** Records a message from the leader of this term, and resets the election timer. */
  heardFromLeader(leader: MemberId): void {
    this.electionElapsed = 0
    this.leader = leader
    this.leaseLost = false
  }

  /** True if this member is the only voter. False for a removed leader, even if only one voter remains. */
  get decidesAlone(): boolean {
    return this.tracker.isSingleton && this.tracker.voters[0] === this.id
  }

  /** True if this member may stand for election. */
  get promotable(): boolean {
    const own = this.tracker.progress.get(this.id)
    return own !== undefined && !own.isLearner && this.log.unstable.snapshot === undefined
  }

  /** True if a message from the leader came within the minimum election timeout (Raft thesis §6.4.1, §4.2.3). */
  get inLease(): boolean {
    if (!this.config.checkQuorum || this.leader === NONE || this.leaseLost) return false
    return this.electionElapsed < this.config.electionTimeoutTicks
  }

  #reset(term: number): void {
    if (this.term !== term) {
      this.term = term
      this.vote = NONE
    }
    this.leader = NONE
    this.leadTransferee = NONE
    this.handedOver = false
    this.electionElapsed = 0
    this.heartbeatElapsed = 0
    this.leaseLost = false
    this.electionTimeoutTicks = this.config.electionTimeoutTicks + this.config.random(this.config.electionTimeoutTicks)
    this.pendingConfIndex = 0
    this.uncommittedBytes = 0
    this.readOnly = new ReadOnly()
    this.waitingReads = []
    this.tracker.resetVotes()
    this.#resetProgress()
  }

  /**
   * Resets the progress of all members. This member's match is its last index, even if that is not durable yet. That is
   * safe: only entries of the leader's term commit by counting, and those count only once their append is acknowledged.
   */
  #resetProgress(): void {
    const last = this.log.lastIndex()
    const { inflightMessagesMax, inflightBytesMax } = this.config
    const fresh = new Map<MemberId, Progress>()
    for (const [id, { isLearner }] of this.tracker.progress) {
      const inflights = new Inflights(inflightMessagesMax, inflightBytesMax)
      fresh.set(id, new Progress({ next: last + 1, match: id === this.id ? last : 0, inflights, isLearner }))
    }
    this.tracker.install({ config: this.tracker.config, progress: fresh })
  }

  #loadIndexes(commit: number): void {
    const { log } = this
    if (commit > log.lastIndex())
      throw new KeeperError('E_LOST_TAIL', `entry ${commit} is committed, but the log ends at ${log.lastIndex()}`)
    // A snapshot may be newer than the hard state.
    log.committed = Math.max(log.committed, commit)
    if (this.config.applied > 0) log.appliedTo(this.config.applied, 0)
  }
}

function validate(config: RaftConfig): void {
  const faults: readonly [boolean, string][] = [
    [config.id === NONE || isLocalThread(config.id), 'id must not be 0 nor that of a storage thread'],
    [config.heartbeatTicks < 1, 'heartbeatTicks must be at least 1'],
    [config.electionTimeoutTicks <= config.heartbeatTicks, 'electionTimeoutTicks must be above heartbeatTicks'],
    [config.inflightMessagesMax < 1, 'inflightMessagesMax must be at least 1'],
    [config.inflightBytesMax < config.messageBytesMax, 'inflightBytesMax must not be below messageBytesMax'],
    [config.committedBytesPerReadyMax < 1, 'committedBytesPerReadyMax must be at least 1'],
    [config.leaseReads && !config.checkQuorum, 'leaseReads need checkQuorum'],
  ]
  for (const [wrong, reason] of faults) if (wrong) throw invalidArgument(`raft: ${reason}`)
}
