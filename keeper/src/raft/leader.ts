import { isJoint } from './conf-change.js'
import { decodeConfChange } from './conf-change-codec.js'
import type { Progress } from './progress.js'
import type { Raft } from './raft.js'
import { handleReadConfirmation, releaseWaitingReads } from './reads.js'
import {
  appendEntries,
  broadcastAppend,
  broadcastHeartbeat,
  maybeCommit,
  maybeSendAppend,
  sendAppend,
} from './replication.js'
import { type Entry, type MemberId, type Message, NONE, type StepOutcome } from './types.js'

/** Sends heartbeats. They repeat the newest pending read's context, in case its first heartbeat was lost. */
export function beat(raft: Raft): void {
  broadcastHeartbeat(raft, raft.readOnly.lastContext())
}

/** Raft thesis §6.2: a leader steps down if no quorum has responded within an election timeout. */
export function checkQuorum(raft: Raft): void {
  if (!raft.tracker.quorumActive()) raft.becomeFollower(raft.term, NONE)
  for (const [id, progress] of raft.tracker.progress) if (id !== raft.id) progress.recentActive = false
}

/** Appends proposals and sends them on. */
export function propose(raft: Raft, message: Message): StepOutcome {
  const isMember = raft.tracker.progress.has(raft.id)
  if (!isMember || raft.leadTransferee !== NONE || message.entries.length === 0) return 'dropped'
  const pendingBefore = raft.pendingConfIndex
  if (!appendEntries(raft, admitConfChanges(raft, message.entries))) {
    raft.pendingConfIndex = pendingBefore
    return 'dropped'
  }
  broadcastAppend(raft)
  return 'ok'
}

/**
 * Replaces a configuration change that is not allowed now with an empty entry. The proposer sees that it was not
 * applied.
 */
function admitConfChanges(raft: Raft, entries: readonly Entry[]): readonly Entry[] {
  if (entries.every((entry) => entry.type === 'normal')) return entries
  return entries.map((entry, at) => {
    if (entry.type === 'normal') return entry
    if (!mayChange(raft, entry)) return { term: 0, index: 0, type: 'normal', data: new Uint8Array() }
    raft.pendingConfIndex = raft.log.lastIndex() + at + 1
    return entry
  })
}

/** Raft thesis §4.1: one change at a time; a joint configuration is left before the next one. */
function mayChange(raft: Raft, entry: Entry): boolean {
  if (raft.config.disableConfChangeValidation) return true
  if (raft.pendingConfIndex > raft.log.applied) return false
  const leaves = decodeConfChange(entry.data).changes.length === 0
  // A joint configuration may only be left, and only a joint configuration can be left.
  return isJoint(raft.tracker.config) === leaves
}

/** Handles a member's response to MsgApp or MsgSnap, or the local disk's acknowledgement. */
export function handleAppendResponse(raft: Raft, response: Message): void {
  const progress = raft.tracker.progress.get(response.from)
  // No follower has entries that this leader lacks, so such a response is invalid.
  if (!progress || response.index > raft.log.lastIndex()) return
  progress.recentActive = true
  if (response.reject) handleRejection(raft, progress, response)
  else handleAcknowledgement(raft, progress, response)
}

/**
 * Raft §5.3: moves the member's next index back to where the logs may match. The hint is an index and term of the
 * member's log. The leader's entries with a later term cannot match there, so each round skips a whole term.
 */
function handleRejection(raft: Raft, progress: Progress, response: Message): void {
  const { logTerm, rejectHint } = response
  // A `logTerm` of 0 means that the member does not know the term at its hint.
  const hint = logTerm > 0 ? raft.log.findConflictByTerm(logTerm, rejectHint).index : rejectHint
  if (!progress.maybeDecreaseTo(response.index, hint)) return
  if (progress.state === 'replicate') progress.becomeProbe()
  sendAppend(raft, response.from)
}

function handleAcknowledgement(raft: Raft, progress: Progress, response: Message): void {
  const { from, index } = response
  // A probe that confirms the known match still ends the probing.
  const probed = progress.match === index && progress.state === 'probe'
  if (!progress.maybeUpdate(index) && !probed) return
  resumeFlow(raft, progress, index)
  if (maybeCommit(raft)) {
    releaseWaitingReads(raft)
    broadcastAppend(raft)
  } else if (from !== raft.id && progress.canBumpCommit(raft.log.committed)) sendAppend(raft, from)
  // Send further entries until none are left or the in-flight window is full.
  if (from !== raft.id) while (maybeSendAppend(raft, from, false));
  if (from === raft.leadTransferee && progress.match === raft.log.lastIndex()) sendTimeoutNow(raft, from)
}

function resumeFlow(raft: Raft, progress: Progress, index: number): void {
  if (progress.state === 'probe') progress.becomeReplicate()
  else if (progress.state === 'replicate') progress.inflights.freeTo(index)
  // Leave the snapshot state if the log continues from the member's match, whichever snapshot it installed.
  else if (progress.match + 1 >= raft.log.firstIndex()) {
    progress.becomeProbe()
    progress.becomeReplicate()
  }
}

export function handleHeartbeatResponse(raft: Raft, response: Message): void {
  const progress = raft.tracker.progress.get(response.from)
  if (!progress) return
  progress.recentActive = true
  progress.flowPaused = false
  // Send even if the in-flight window is full: an empty MsgApp shows whether those messages were lost.
  if (progress.match < raft.log.lastIndex() || progress.state === 'probe') sendAppend(raft, response.from)
  handleReadConfirmation(raft, response.from, response.context)
}

/** Handles the transport's report that a snapshot was sent. `reject` means that sending failed. */
export function handleSnapshotStatus(raft: Raft, report: Message): void {
  const progress = raft.tracker.progress.get(report.from)
  if (progress?.state !== 'snapshot') return
  // After a failure, probe from the match index, because the member never got the snapshot.
  if (report.reject) progress.pendingSnapshot = 0
  progress.becomeProbe()
  // Pause until the member responds to the snapshot or, after a failure, to the next heartbeat.
  progress.flowPaused = true
}

/** A message was probably lost, so probe the member's log again. */
export function handleUnreachable(raft: Raft, report: Message): void {
  const progress = raft.tracker.progress.get(report.from)
  if (progress?.state === 'replicate') progress.becomeProbe()
}

/** Raft thesis §3.10: brings the member up to date, then tells it to stand for election at once. */
export function transferLeadership(raft: Raft, request: Message): void {
  const transferee = request.from
  const progress = raft.tracker.progress.get(transferee)
  if (!progress || progress.isLearner || raft.leadTransferee === transferee) return
  raft.leadTransferee = NONE
  if (transferee === raft.id) return
  // The transfer gets one election timeout. After that, this leader accepts proposals again.
  raft.electionElapsed = 0
  raft.leadTransferee = transferee
  if (progress.match === raft.log.lastIndex()) sendTimeoutNow(raft, transferee)
  else sendAppend(raft, transferee)
}

function sendTimeoutNow(raft: Raft, to: MemberId): void {
  raft.handedOver = true
  raft.send(raft.draft('MsgTimeoutNow', to))
}
