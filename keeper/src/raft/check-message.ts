import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { decodeConfChange } from './conf-change-codec.js'
import { isLocalThread } from './message.js'
import type { ConfState, Entry, MemberId, Message, MessageType, Snapshot } from './types.js'

type Part = 'entries' | 'snapshot' | 'reject'

interface Shape {
  /** The optional fields that the message may carry, besides its numbers and its context. */
  readonly parts: readonly Part[]
  /** The term must be 0, as in requests that a member forwards to the leader. */
  readonly termless?: true
  readonly also?: (message: Message) => void
}

const plain: Shape = { parts: [] }
const answer: Shape = { parts: ['reject'] }

/** The message types that members may send each other. Any other type is local or invalid. */
const shapes: { readonly [Type in MessageType]?: Shape } = {
  MsgProp: { parts: ['entries'], termless: true, also: checkProposal },
  MsgApp: { parts: ['entries'], also: checkAppend },
  MsgAppResp: { ...answer, also: checkAppendResponse },
  MsgVote: { ...plain, also: checkLogPosition },
  MsgVoteResp: answer,
  MsgPreVote: { ...plain, also: checkLogPosition },
  MsgPreVoteResp: answer,
  MsgSnap: { parts: ['snapshot'], also: checkSnapshotMessage },
  MsgHeartbeat: plain,
  MsgHeartbeatResp: plain,
  MsgTransferLeader: plain,
  MsgTimeoutNow: plain,
  MsgReadIndex: { parts: ['entries'], termless: true, also: checkReadRequest },
  MsgReadIndexResp: { parts: ['entries'], also: checkReadRequest },
}

/**
 * Validates a message from another member before it is stepped. Throws E_FRAME_GARBAGE, naming the field. The check
 * is stateless: the caller must verify that `from` is the connected peer and `to` is this member.
 */
export function checkPeerMessage(message: Message): void {
  const shape = Object.hasOwn(shapes, message.type) ? shapes[message.type] : undefined
  if (!shape) throw garbage(`type ${String(message.type)} is not for other members`)
  checkNumbers(message)
  checkMember(message.from, 'from')
  checkMember(message.to, 'to')
  // MsgTransferLeader carries the transfer target in `from`.
  must(message.from !== message.to || message.type === 'MsgTransferLeader', 'from is also to')
  must(shape.termless ? message.term === 0 : message.term > 0, `term is ${message.term} in ${message.type}`)
  checkParts(message, shape.parts)
  shape.also?.(message)
}

const garbage = (reason: string): KeeperError => new KeeperError('E_FRAME_GARBAGE', `raft message: ${reason}`)

function must(holds: boolean, otherwise: string): void {
  if (!holds) throw garbage(otherwise)
}

const isNatural = (value: unknown, max: number): boolean =>
  Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= max

function checkTerm(term: number, name: string): void {
  must(isNatural(term, limits.raftTermMax), `${name} ${term} is no term`)
}

function checkIndex(index: number, name: string): void {
  must(isNatural(index, limits.raftIndexMax), `${name} ${index} is no index`)
}

function checkMember(id: MemberId, name: string): void {
  must(isNatural(id, Number.MAX_SAFE_INTEGER) && id > 0 && !isLocalThread(id), `${name} ${id} is no member`)
}

function checkNumbers(message: Message): void {
  checkTerm(message.term, 'term')
  checkTerm(message.logTerm, 'logTerm')
  checkIndex(message.index, 'index')
  checkIndex(message.commit, 'commit')
  checkIndex(message.rejectHint, 'rejectHint')
  must(message.vote === 0, `vote is ${message.vote}, which is only for local storage`)
}

function checkParts(message: Message, parts: readonly Part[]): void {
  const { type, entries, snapshot, reject, context, responses } = message
  must(Array.isArray(entries) && Array.isArray(responses), 'entries or responses are not a list')
  must(responses.length === 0, 'responses are only for local storage')
  must(entries.length === 0 || parts.includes('entries'), `entries in ${type}`)
  must(snapshot === undefined || parts.includes('snapshot'), `snapshot in ${type}`)
  must(typeof reject === 'boolean', 'reject is not a boolean')
  must(!reject || parts.includes('reject'), `reject in ${type}`)
  must(context === undefined || context instanceof Uint8Array, 'context is not a byte array')
  for (const entry of entries) checkEntry(entry)
}

/** Rejects a malformed entry before it reaches a log, where it would halt every member. */
function checkEntry({ type, data }: Entry): void {
  must(data instanceof Uint8Array, 'entries: data is not a byte array')
  must(type === 'normal' || type === 'confChange' || type === 'confChangeV2', `entries: no type ${String(type)}`)
  if (type !== 'normal') checkConfChange(data)
}

function checkConfChange(data: Uint8Array): void {
  try {
    for (const { id } of decodeConfChange(data).changes)
      must(!isLocalThread(id), `entries: a change of ${id}, which is no member`)
  } catch (cause) {
    throw new KeeperError('E_FRAME_GARBAGE', 'raft message: entries: no membership change', {}, { cause })
  }
}

/** Proposed entries have no term or index yet. The leader assigns them. */
function checkProposal({ entries }: Message): void {
  must(entries.length > 0, 'entries of a proposal are missing')
  for (const { term, index } of entries) must(term === 0 && index === 0, 'entries of a proposal have a place')
}

/** Index 0 is before the first entry, and of term 0. */
function checkLogPosition({ term, logTerm, index }: Message): void {
  must((logTerm === 0) === (index === 0), `logTerm ${logTerm} at index ${index}`)
  must(logTerm <= term, `logTerm ${logTerm} is above term ${term}`)
}

/** Entries must follow `index` without a gap. Their terms must not decrease, or exceed the sender's term. */
function checkAppend(message: Message): void {
  checkLogPosition(message)
  let { index, logTerm } = message
  for (const entry of message.entries) {
    checkIndex(entry.index, 'entries: index')
    checkTerm(entry.term, 'entries: term')
    must(entry.index === ++index, `entries: index ${entry.index} where ${index} was due`)
    must(entry.term >= Math.max(logTerm, 1), `entries: term ${entry.term} behind ${logTerm}`)
    must(entry.term <= message.term, `entries: term ${entry.term} is above term ${message.term}`)
    logTerm = entry.term
  }
}

/** A rejection's hint is at or below the rejected index. */
function checkAppendResponse({ term, logTerm, index, reject, rejectHint }: Message): void {
  must(logTerm <= term, `logTerm ${logTerm} is above term ${term}`)
  must(!reject || rejectHint <= index, `rejectHint ${rejectHint} is behind index ${index}`)
}

/** A read request carries its context as its only entry. */
function checkReadRequest({ entries }: Message): void {
  const [named] = entries
  must(entries.length === 1 && named?.type === 'normal', 'entries must be the one context of a read')
  must((named?.data.length ?? 0) > 0, 'entries: the context of a read is empty')
}

function checkSnapshotMessage({ term, snapshot }: Message): void {
  if (!snapshot) throw garbage('snapshot is missing')
  checkTerm(snapshot.term, 'snapshot: term')
  checkIndex(snapshot.index, 'snapshot: index')
  must(snapshot.index > 0 && snapshot.term > 0, 'snapshot of an empty log')
  must(snapshot.term <= term, `snapshot: term ${snapshot.term} is above term ${term}`)
  must(snapshot.data instanceof Uint8Array, 'snapshot: data is not a byte array')
  checkConfState(snapshot)
}

/** A valid configuration has voters, and no member has two roles. */
function checkConfState({ confState }: Snapshot): void {
  const { voters, votersOutgoing, learners, learnersNext, autoLeave } = confState
  checkMembers(confState)
  const electing = new Set([...voters, ...votersOutgoing])
  must(voters.length > 0, 'snapshot: voters are missing')
  must(!learners.some((id) => electing.has(id)), 'snapshot: learners are voters, too')
  must(
    learnersNext.every((id) => votersOutgoing.includes(id)),
    'snapshot: learnersNext are not leaving voters',
  )
  must(
    learnersNext.every((id) => !voters.includes(id)),
    'snapshot: learnersNext are voters, too',
  )
  must(typeof autoLeave === 'boolean', 'snapshot: autoLeave is not a boolean')
  must(!autoLeave || votersOutgoing.length > 0, 'snapshot: autoLeave of a configuration that is not joint')
}

function checkMembers(confState: ConfState): void {
  for (const name of ['voters', 'votersOutgoing', 'learners', 'learnersNext'] as const) {
    const ids = confState[name]
    must(Array.isArray(ids) && new Set(ids).size === ids.length, `snapshot: ${name} is no set`)
    for (const id of ids) checkMember(id, `snapshot: ${name}:`)
  }
}
