import { encodeText } from '../base/codec.js'
import type { Raft } from './raft.js'
import { appendEntries, broadcastAppend } from './replication.js'
import { type Entry, type MemberId, type Message, NONE } from './types.js'

/** `transfer`: requested by the leader, so voters ignore its lease. */
export type Campaign = 'preElection' | 'election' | 'transfer'

/** Context of a vote request that a leader asked for. */
const transferContext = encodeText('CampaignTransfer')

const isTransfer = (context: Uint8Array | undefined): boolean =>
  context?.length === transferContext.length && transferContext.every((byte, at) => byte === context[at])

/** Starts an election, unless this member leads, is not promotable, or has an unapplied membership change. */
export function startElection(raft: Raft, campaign: Campaign): void {
  if (raft.role === 'leader' || !raft.promotable || hasUnappliedConfChange(raft)) return
  runCampaign(raft, campaign)
}

function runCampaign(raft: Raft, campaign: Campaign): void {
  if (campaign === 'preElection') raft.becomePreCandidate()
  else raft.becomeCandidate()
  for (const id of raft.tracker.voters) {
    if (id === raft.id) voteForSelf(raft, campaign)
    else requestVote(raft, id, campaign)
  }
}

/** A pre-vote asks about the term that a real election would begin. */
const campaignTerm = (raft: Raft): number => (raft.role === 'preCandidate' ? raft.term + 1 : raft.term)

/** Queues the candidate's own vote as a response, because it counts only once it is durable. */
function voteForSelf(raft: Raft, campaign: Campaign): void {
  const vote = raft.draft(campaign === 'preElection' ? 'MsgPreVoteResp' : 'MsgVoteResp', raft.id)
  vote.term = campaignTerm(raft)
  raft.sendAfterAppend(vote)
}

function requestVote(raft: Raft, id: MemberId, campaign: Campaign): void {
  const request = raft.draft(campaign === 'preElection' ? 'MsgPreVote' : 'MsgVote', id)
  request.term = campaignTerm(raft)
  request.index = raft.log.lastIndex()
  request.logTerm = raft.log.lastTerm()
  if (campaign === 'transfer') request.context = transferContext
  raft.send(request)
}

/** True if a vote request must be ignored because a leader is still active (Raft thesis §4.2.3). */
export const withinLease = (raft: Raft, request: Message): boolean => raft.inLease && !isTransfer(request.context)

/** Answers a vote or pre-vote request of this member's term or a later one. */
export function handleVoteRequest(raft: Raft, request: Message): void {
  if (outranks(raft, request)) {
    // Ignore the rival only once: this member may be unable to win, and the rival may need its vote.
    raft.leaseLost = false
    return
  }
  const granted = mayVoteFor(raft, request) && raft.log.isUpToDate(request.logTerm, request.index)
  if (granted) grantVote(raft, request)
  else refuseVote(raft, request)
}

/**
 * True if this member should ignore a rival's pre-vote request. Two members that lost the leader together may request
 * pre-votes together. If each granted the other's, they would split the votes. With equal logs, the lower id wins.
 */
function outranks(raft: Raft, { type, from, term, logTerm, index }: Message): boolean {
  const isCompeting =
    raft.leaseLost && raft.role === 'preCandidate' && type === 'MsgPreVote' && term === campaignTerm(raft)
  return isCompeting && raft.id < from && logTerm === raft.log.lastTerm() && index === raft.log.lastIndex()
}

function grantVote(raft: Raft, request: Message): void {
  const pre = request.type === 'MsgPreVote'
  const response = raft.draft(pre ? 'MsgPreVoteResp' : 'MsgVoteResp', request.from)
  // A granted pre-vote carries the requested term, or the candidate would discard it as stale.
  response.term = request.term
  raft.sendAfterAppend(response)
  if (pre) return
  raft.electionElapsed = 0
  raft.vote = request.from
}

/**
 * Refuses a vote. If this member is no longer a voter, the response also carries its commit index. Such a member cannot
 * be elected even with the longest log, and a candidate that has not seen the change commit would ask the old voters
 * forever. (raft-rs does this too; etcd does not.)
 */
export function refuseVote(raft: Raft, { type, from }: Message): void {
  const response = raft.draft(type === 'MsgPreVote' ? 'MsgPreVoteResp' : 'MsgVoteResp', from)
  response.reject = true
  const { committed } = raft.log
  if (!raft.tracker.voters.includes(raft.id)) {
    response.commit = committed
    response.logTerm = raft.log.term(committed) ?? 0
  }
  raft.sendAfterAppend(response)
}

/** Adopts the commit index in a vote refusal. Any member may supply it, because a commit is final in every term. */
export function learnCommit(raft: Raft, { logTerm, commit }: Message): void {
  // An ordinary refusal has zeros here. Only a member that is not a voter fills them in (see `refuseVote`).
  if (commit === 0 || logTerm === 0) return
  const hasAdvanced = raft.log.maybeCommit(logTerm, commit)
  if (!hasAdvanced) return
  const isCampaigning = raft.role === 'candidate' || raft.role === 'preCandidate'
  // The newly committed change may alter the voters, so abandon this campaign.
  if (isCampaigning && hasUnappliedConfChange(raft)) raft.becomeFollower(raft.term, NONE)
}

/**
 * True if this member may grant the vote: one per term (Raft §5.2), repeated if requested again. Learners vote too,
 * because a learner may not know yet that it was promoted, and its vote may be needed.
 */
function mayVoteFor(raft: Raft, request: Message): boolean {
  if (raft.vote === request.from) return true
  if (raft.vote === NONE && raft.leader === NONE) return true
  return request.type === 'MsgPreVote' && request.term > raft.term
}

export function handleVoteResponse(raft: Raft, response: Message): void {
  raft.tracker.recordVote(response.from, !response.reject)
  const result = raft.tracker.tallyVotes()
  if (result === 'lost') raft.becomeFollower(raft.term, NONE)
  if (result !== 'won') return
  if (raft.role === 'preCandidate') runCampaign(raft, 'election')
  else startLeading(raft)
}

const emptyEntry: Entry = { term: 0, index: 0, type: 'normal', data: new Uint8Array() }

/** Raft §5.4.2, §8: the empty entry commits the entries of earlier terms, and gives reads a current commit index. */
function startLeading(raft: Raft): void {
  raft.becomeLeader()
  appendEntries(raft, [emptyEntry])
  broadcastAppend(raft)
}

/** True if a committed membership change is not applied yet. This member then does not know the current voters. */
function hasUnappliedConfChange(raft: Raft): boolean {
  const { log } = raft
  let low = log.applied + 1
  while (low <= log.committed) {
    const page = log.slice(low, log.committed + 1, raft.config.committedBytesPerReadyMax) ?? []
    if (page.length === 0) return false
    if (page.some((entry) => entry.type !== 'normal')) return true
    low += page.length
  }
  return false
}
