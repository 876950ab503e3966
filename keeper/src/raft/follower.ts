import { startElection } from './election.js'
import { restoreSnapshot } from './membership.js'
import type { Raft } from './raft.js'
import { type MemberId, type Message, NONE, type Snapshot, type StepOutcome } from './types.js'

/** Raft §5.3: appends entries that continue this log, or rejects them with a hint where the logs may match. */
export function handleAppend(raft: Raft, message: Message): void {
  raft.heardFromLeader(message.from)
  const { log } = raft
  // Committed entries always match the leader's, so acknowledge them without a check.
  const last = message.index < log.committed ? log.committed : appendFrom(raft, message)
  if (last === undefined) rejectAppend(raft, message)
  else acknowledge(raft, message.from, last)
}

const appendFrom = ({ log }: Raft, { logTerm, index, commit, entries }: Message): number | undefined =>
  log.maybeAppend(logTerm, index, commit, entries)

export function handleHeartbeat(raft: Raft, message: Message): void {
  raft.heardFromLeader(message.from)
  raft.log.commitTo(message.commit)
  const response = raft.draft('MsgHeartbeatResp', message.from)
  if (message.context) response.context = message.context
  raft.send(response)
}

export function handleSnapshot(raft: Raft, message: Message): void {
  raft.heardFromLeader(message.from)
  const restored = message.snapshot !== undefined && restore(raft, message.snapshot)
  acknowledge(raft, message.from, restored ? raft.log.lastIndex() : raft.log.committed)
}

function acknowledge(raft: Raft, to: MemberId, index: number): void {
  const response = raft.draft('MsgAppResp', to)
  response.index = index
  raft.sendAfterAppend(response)
}

/** Rejects an append with a hint. The hint skips local entries whose term is too late to match the leader's log. */
function rejectAppend(raft: Raft, message: Message): void {
  const start = Math.min(message.index, raft.log.lastIndex())
  const hint = raft.log.findConflictByTerm(message.logTerm, start)
  const response = raft.draft('MsgAppResp', message.from)
  response.index = message.index
  response.reject = true
  response.rejectHint = hint.index
  response.logTerm = hint.term
  raft.sendAfterAppend(response)
}

/** Raft §7: replaces the log with a newer snapshot. Returns whether it did. */
function restore(raft: Raft, snapshot: Snapshot): boolean {
  const { log } = raft
  if (snapshot.index <= log.committed || !includesMember(snapshot, raft.id)) return false
  if (log.matchesTerm(snapshot.term, snapshot.index)) {
    // The log already has every entry that the snapshot covers.
    log.commitTo(snapshot.index)
    return false
  }
  restoreSnapshot(raft, snapshot)
  return true
}

function includesMember({ confState }: Snapshot, id: MemberId): boolean {
  return [confState.voters, confState.learners, confState.votersOutgoing].some((ids) => ids.includes(id))
}

export function forwardProposal(raft: Raft, message: Message): StepOutcome {
  if (raft.leader === NONE || raft.config.disableProposalForwarding) return 'dropped'
  raft.send({ ...message, to: raft.leader, from: message.from === NONE ? raft.id : message.from })
  return 'ok'
}

export function forwardTransfer(raft: Raft, message: Message): void {
  if (raft.leader !== NONE) raft.send({ ...message, to: raft.leader, term: raft.term })
}

/** Forgets the leader, except with lease reads: the leader then relies on this follower not voting. */
export function forgetLeader(raft: Raft): void {
  if (!raft.config.leaseReads) raft.leader = NONE
}

/**
 * The leader transfers leadership to this member. No pre-vote is needed, because the leader requested the election.
 */
export function handleTimeoutNow(raft: Raft): void {
  startElection(raft, 'transfer')
}
