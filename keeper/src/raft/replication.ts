import { payloadBytes } from './entry-bytes.js'
import type { Progress } from './progress.js'
import type { Raft } from './raft.js'
import type { Entry, MemberId } from './types.js'

const noEntries: readonly Entry[] = []

/** Sends `to` what it lacks, or an empty MsgApp that carries the commit index. */
export function sendAppend(raft: Raft, to: MemberId): void {
  maybeSendAppend(raft, to, true)
}

/**
 * Sends one MsgApp or snapshot if flow control allows; an empty MsgApp only if `evenIfEmpty`. Returns whether it
 * did.
 */
export function maybeSendAppend(raft: Raft, to: MemberId, evenIfEmpty: boolean): boolean {
  const progress = raft.tracker.progress.get(to)
  if (!progress || progress.paused) return false
  const prevTerm = raft.log.term(progress.next - 1)
  // The log is compacted beyond what the member has, so only a snapshot can help.
  if (prevTerm === undefined) return sendSnapshot(raft, to, progress)
  const entries = entriesFor(raft, progress)
  if (entries === undefined) return sendSnapshot(raft, to, progress)
  if (entries.length === 0 && !evenIfEmpty) return false
  sendEntries(raft, to, progress, prevTerm, entries)
  return true
}

/**
 * Returns the entries to send next, or undefined if they are compacted. While the window is full it returns none: the
 * empty message shows whether the messages in flight were lost.
 */
function entriesFor(raft: Raft, progress: Progress): readonly Entry[] | undefined {
  if (progress.state === 'replicate' && progress.inflights.full) return noEntries
  return raft.log.entriesFrom(progress.next, raft.config.messageBytesMax)
}

function sendEntries(raft: Raft, to: MemberId, progress: Progress, prevTerm: number, entries: readonly Entry[]): void {
  const message = raft.draft('MsgApp', to)
  message.index = progress.next - 1
  message.logTerm = prevTerm
  message.entries = entries
  message.commit = raft.log.committed
  raft.send(message)
  progress.sentEntries(entries.length, payloadBytes(entries))
  progress.sentCommit = raft.log.committed
}

function sendSnapshot(raft: Raft, to: MemberId, progress: Progress): boolean {
  // A snapshot is expensive, so skip a member that may be down.
  if (!progress.recentActive) return false
  const snapshot = raft.log.snapshot()
  if (!snapshot || snapshot.index === 0) return false
  progress.becomeSnapshot(snapshot.index)
  const message = raft.draft('MsgSnap', to)
  message.snapshot = snapshot
  raft.send(message)
  return true
}

export function broadcastAppend(raft: Raft): void {
  for (const id of raft.tracker.progress.keys()) if (id !== raft.id) sendAppend(raft, id)
}

/** Sends a heartbeat to every member. `context` identifies the read request that the responses confirm. */
export function broadcastHeartbeat(raft: Raft, context: Uint8Array | undefined): void {
  for (const [id, progress] of raft.tracker.progress) {
    if (id === raft.id) continue
    const message = raft.draft('MsgHeartbeat', id)
    // Never exceed the match index, because the member may have other entries beyond it.
    message.commit = Math.min(progress.match, raft.log.committed)
    if (context) message.context = context
    raft.send(message)
    progress.sentCommit = message.commit
  }
}

/** Commits what a quorum has made durable. Returns whether the commit index advanced. */
export function maybeCommit(raft: Raft): boolean {
  return raft.log.maybeCommit(raft.term, raft.tracker.committed())
}

/**
 * Appends entries in this leader's term. They count towards a quorum only once the local disk acknowledges them with
 * MsgAppResp. Returns false and appends nothing if too many bytes are uncommitted.
 */
export function appendEntries(raft: Raft, proposed: readonly Entry[]): boolean {
  if (!reserveUncommitted(raft, payloadBytes(proposed))) return false
  const { term } = raft
  let index = raft.log.lastIndex()
  raft.log.append(proposed.map(({ type, data }) => ({ term, index: ++index, type, data })))
  const acknowledgement = raft.draft('MsgAppResp', raft.id)
  acknowledgement.index = index
  raft.sendAfterAppend(acknowledgement)
  return true
}

/**
 * Adds `bytes` to the uncommitted total, or returns false if that would exceed the limit. An empty payload always
 * passes, so that a term can begin and a joint configuration can end. So does any payload while the total is 0.
 */
function reserveUncommitted(raft: Raft, bytes: number): boolean {
  const before = raft.uncommittedBytes
  if (before > 0 && bytes > 0 && before + bytes > raft.config.uncommittedBytesMax) return false
  raft.uncommittedBytes += bytes
  return true
}
