import { encodeConfChange, leaveJointChange } from './conf-change-codec.js'
import {
  handleVoteRequest,
  handleVoteResponse,
  learnCommit,
  refuseVote,
  startElection,
  withinLease,
} from './election.js'
import { entriesBytes, payloadBytes } from './entry-bytes.js'
import * as follower from './follower.js'
import * as leader from './leader.js'
import { newMessage } from './message.js'
import type { Raft } from './raft.js'
import { forwardReadIndex, handleReadIndexResponse, leaderReadIndex } from './reads.js'
import {
  type Entry,
  type Message,
  type MessageType,
  NONE,
  type RaftRole,
  type Snapshot,
  type StepOutcome,
} from './types.js'

/** Messages that every role treats alike. */
const common: Partial<Record<MessageType, Handler>> = {
  MsgHup: (raft) => startElection(raft, raft.config.preVote ? 'preElection' : 'election'),
  MsgVote: handleVoteRequest,
  MsgPreVote: handleVoteRequest,
  MsgStorageAppendResp: handleStorageAppendResponse,
  MsgStorageApplyResp: handleStorageApplyResponse,
}

/** Handles one message: checks its term, then dispatches on the member's role. */
export function step(raft: Raft, message: Message): StepOutcome {
  if (message.reject && voteAnswers.has(message.type)) learnCommit(raft, message)
  // Term 0 marks a local message or a forwarded request.
  if (message.term > raft.term && !acceptHigherTerm(raft, message)) return 'ok'
  if (message.term < raft.term && message.term !== 0) {
    answerLowerTerm(raft, message)
    return 'ok'
  }
  const request = requestHandlers[raft.role][message.type]
  if (request) return request(raft, message)
  const handler = common[message.type] ?? handlers[raft.role][message.type]
  handler?.(raft, message)
  return 'ok'
}

const voteAnswers: ReadonlySet<MessageType> = new Set(['MsgVoteResp', 'MsgPreVoteResp'])

const fromLeader = (type: MessageType): boolean => type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap'

/** Handles a message of a later term, usually by becoming a follower (Raft §5.1). Returns false to ignore it. */
function acceptHigherTerm(raft: Raft, message: Message): boolean {
  const { type } = message
  if ((type === 'MsgVote' || type === 'MsgPreVote') && withinLease(raft, message)) return false
  // A pre-vote and its grant carry a future term, which must not be adopted.
  if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !message.reject)) return true
  raft.becomeFollower(message.term, fromLeader(type) ? message.from : NONE)
  return true
}

function answerLowerTerm(raft: Raft, message: Message): void {
  const { type, from } = message
  if ((raft.config.checkQuorum || raft.config.preVote) && (type === 'MsgHeartbeat' || type === 'MsgApp')) {
    // Peers within the lease ignore this member's vote requests, so tell the stale leader of the newer term here.
    raft.sendAfterAppend(raft.draft('MsgAppResp', from))
  } else if (type === 'MsgPreVote') {
    // Tell the stale candidate the current term, or it could keep asking forever.
    refuseVote(raft, message)
  } else if (type === 'MsgStorageAppendResp' && message.snapshot) {
    // A write in flight may overwrite an earlier term's entries, but a snapshot is committed state in any term.
    appliedSnapshot(raft, message.snapshot)
  }
}

/** Marks the entries and the snapshot that storage has persisted as stable. */
function handleStorageAppendResponse(raft: Raft, response: Message): void {
  // Index 0 means that the write had only a snapshot.
  if (response.index !== 0) raft.log.unstable.stableTo(response.logTerm, response.index)
  if (response.snapshot) appliedSnapshot(raft, response.snapshot)
}

function handleStorageApplyResponse(raft: Raft, response: Message): void {
  const last = response.entries.at(-1)
  if (!last) return
  appliedTo(raft, last.index, entriesBytes(response.entries))
  raft.uncommittedBytes = Math.max(0, raft.uncommittedBytes - payloadBytes(response.entries))
}

function appliedSnapshot(raft: Raft, snapshot: Snapshot): void {
  raft.log.unstable.stableSnapshotTo(snapshot.index)
  appliedTo(raft, snapshot.index, 0)
}

function appliedTo(raft: Raft, index: number, bytes: number): void {
  raft.log.appliedTo(Math.max(index, raft.log.applied), bytes)
  const { autoLeave } = raft.tracker.config
  if (autoLeave && raft.role === 'leader' && raft.log.applied >= raft.pendingConfIndex) proposeLeavingJoint(raft)
}

/** Proposes to leave the joint configuration. If a leadership transfer drops that, the next applied entry retries. */
function proposeLeavingJoint(raft: Raft): void {
  const entry: Entry = { term: 0, index: 0, type: 'confChangeV2', data: encodeConfChange(leaveJointChange) }
  const message = newMessage('MsgProp')
  message.entries = [entry]
  step(raft, message)
}

type Handler = (raft: Raft, message: Message) => void
type RequestHandler = (raft: Raft, message: Message) => StepOutcome

/** Wraps a handler so that a candidate first becomes a follower of the leader that sent the message (Raft §5.2). */
const yieldTo =
  (handler: Handler): Handler =>
  (raft, message) => {
    raft.becomeFollower(message.term, message.from)
    handler(raft, message)
  }

const candidate: Partial<Record<MessageType, Handler>> = {
  MsgApp: yieldTo(follower.handleAppend),
  MsgHeartbeat: yieldTo(follower.handleHeartbeat),
  MsgSnap: yieldTo(follower.handleSnapshot),
}

/** The handlers by role. A role ignores a message that it does not list. `step` has already checked the term. */
const handlers: Record<RaftRole, Partial<Record<MessageType, Handler>>> = {
  follower: {
    MsgApp: follower.handleAppend,
    MsgHeartbeat: follower.handleHeartbeat,
    MsgSnap: follower.handleSnapshot,
    MsgTransferLeader: follower.forwardTransfer,
    MsgForgetLeader: follower.forgetLeader,
    MsgTimeoutNow: follower.handleTimeoutNow,
    MsgReadIndexResp: handleReadIndexResponse,
  },
  // A candidate may still get responses to its pre-vote, and must not count them as votes.
  preCandidate: { ...candidate, MsgPreVoteResp: handleVoteResponse },
  candidate: { ...candidate, MsgVoteResp: handleVoteResponse },
  leader: {
    MsgBeat: leader.beat,
    MsgCheckQuorum: leader.checkQuorum,
    MsgAppResp: leader.handleAppendResponse,
    MsgHeartbeatResp: leader.handleHeartbeatResponse,
    MsgSnapStatus: leader.handleSnapshotStatus,
    MsgUnreachable: leader.handleUnreachable,
    MsgTransferLeader: leader.transferLeadership,
  },
}

const dropped: RequestHandler = () => 'dropped'

/** Proposals and reads: the only messages whose sender needs an immediate outcome. */
const requestHandlers: Record<RaftRole, Partial<Record<MessageType, RequestHandler>>> = {
  follower: { MsgProp: follower.forwardProposal, MsgReadIndex: forwardReadIndex },
  preCandidate: { MsgProp: dropped, MsgReadIndex: dropped },
  candidate: { MsgProp: dropped, MsgReadIndex: dropped },
  leader: { MsgProp: leader.propose, MsgReadIndex: leaderReadIndex },
}
