import type { Raft } from './raft.js'
import { broadcastHeartbeat } from './replication.js'
import { type Message, NONE, type StepOutcome } from './types.js'

const contextOf = (request: Message): Uint8Array => request.entries[0]?.data ?? new Uint8Array()

/** A single voter answers a read at once. Any other leader first confirms with a quorum that it still leads. */
export function leaderReadIndex(raft: Raft, request: Message): StepOutcome {
  // Until an entry of its term commits, the leader does not know the current commit index (Raft §8). That holds for
  // a single voter too, because its commit index is not synced.
  if (!committedInTerm(raft)) raft.waitingReads.push(request)
  else if (raft.decidesAlone) answerRead(raft, request, raft.log.committed)
  else confirmRead(raft, request)
  return 'ok'
}

export function forwardReadIndex(raft: Raft, request: Message): StepOutcome {
  if (raft.leader === NONE) return 'dropped'
  raft.send({ ...request, to: raft.leader, from: request.from === NONE ? raft.id : request.from })
  return 'ok'
}

/** The leader's answer to a read that this follower passed on. */
export function handleReadIndexResponse(raft: Raft, response: Message): void {
  if (response.entries.length === 1) raft.readStates.push({ index: response.index, context: contextOf(response) })
}

/** Starts the reads that waited for the first commit of the term. */
export function releaseWaitingReads(raft: Raft): void {
  if (raft.waitingReads.length === 0 || !committedInTerm(raft)) return
  const requests = raft.waitingReads
  raft.waitingReads = []
  for (const request of requests) leaderReadIndex(raft, request)
}

/** Records a follower's confirmation that this member was the leader when it sent the heartbeat with `context`. */
export function handleReadConfirmation(raft: Raft, from: number, context: Uint8Array | undefined): void {
  if (!context || context.length === 0) return
  const acknowledged = raft.readOnly.acknowledge(from, context)
  // A member that has not responded is `undefined` (no vote yet), because `false` would be a refusal.
  if (!acknowledged || raft.tracker.voteResult((id) => acknowledged.has(id) || undefined) !== 'won') return
  for (const { request, index } of raft.readOnly.takeThrough(context)) answerRead(raft, request, index)
}

const committedInTerm = (raft: Raft): boolean => raft.log.matchesTerm(raft.term, raft.log.committed)

function confirmRead(raft: Raft, request: Message): void {
  const index = raft.log.committed
  const context = contextOf(request)
  // After a leadership transfer began, another member may be elected within the lease, so ask a quorum.
  if (raft.config.leaseReads && !raft.handedOver) {
    answerRead(raft, request, index)
    return
  }
  raft.readOnly.add(index, context, request)
  raft.readOnly.acknowledge(raft.id, context)
  broadcastHeartbeat(raft, context)
}

function answerRead(raft: Raft, request: Message, index: number): void {
  // A request of this member itself has no sender, or its own id.
  if (request.from === NONE || request.from === raft.id) {
    raft.readStates.push({ index, context: contextOf(request) })
    return
  }
  const response = raft.draft('MsgReadIndexResp', request.from)
  response.index = index
  response.entries = request.entries
  raft.send(response)
}
