/** Executes requests for user keys, from unary calls and from session pipelines. */

import type {
  LeaseGrantRequest__Output,
  LeaseGrantResponse,
  LeaseKeepAliveResponse,
  RangeRequest__Output,
  RangeResponse,
  Reply,
  Request__Output,
  RequestBatch__Output,
  TxnRequest__Output,
  TxnResponse,
} from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type Logger, silentLogger } from '../../base/logger.js'
import type { Member } from '../../node/types.js'
import { id64, uint } from '../../session/grpc/calls.js'
import { publicError, wireStatus } from '../../session/grpc/wire-status.js'
import type { SessionView } from '../../session/wire/options.js'
import type { Command, CommandBody, CommandResult, RequestId } from '../../store/types.js'
import { type Done, wholeResults } from './repeated.js'
import { rangeFromWire, rangeToWire, txnFromWire, txnToWire } from './wire.js'

export interface KvRequester {
  readonly principal: string
  readonly requestId?: RequestId
}

/** Executes requests at one member. Every method throws KeeperErrors. */
export class KvRequests {
  readonly #member: Member

  constructor(member: Member) {
    this.#member = member
  }

  async range(request: RangeRequest__Output, signal?: AbortSignal): Promise<RangeResponse> {
    const range = rangeFromWire(request)
    if (!request.serializable) await this.#member.linearizableRead(signal ? { signal } : {})
    return rangeToWire(await this.#member.store.rangeAt('user', range))
  }

  /** Reads a range from this member's current state, without a linearizable-read barrier. */
  rangeNow(request: RangeRequest__Output): RangeResponse {
    return rangeToWire(this.#member.store.range('user', rangeFromWire(request)))
  }

  /** Runs a transaction. Read-only ones also go through the log: they are rare, and are thus ordered among writes. */
  async txn(request: TxnRequest__Output, requester: KvRequester): Promise<{ txn: TxnResponse; revision: number }> {
    const txn = txnFromWire(request)
    const done = await this.#propose({ kind: 'txn', keyspace: 'user', txn }, requester)
    const results = done.repeated ? await wholeResults(this.#member.store, txn, done) : done.results
    return { txn: txnToWire(done.succeeded, results), revision: done.revision }
  }

  async leaseGrant(
    request: LeaseGrantRequest__Output,
    requester: KvRequester,
  ): Promise<LeaseGrantResponse & { revision: number }> {
    const id = id64('id', request.id)
    const done = await this.#propose(
      { kind: 'leaseGrant', keyspace: 'user', id, ttlSeconds: request.ttlSeconds },
      requester,
    )
    const [granted] = done.results
    if (granted?.kind !== 'leaseGrant') throw new KeeperError('E_INTERNAL', 'a grant without a lease')
    return { id: granted.id.toString(), ttlSeconds: granted.ttlSeconds, revision: done.revision }
  }

  async leaseRevoke(id: string, requester: KvRequester): Promise<number> {
    const done = await this.#propose({ kind: 'leaseRevoke', keyspace: 'user', id: id64('id', id) }, requester)
    return done.revision
  }

  /** Renews a lease. A `ttlSeconds` of 0 in the response means that it has expired. */
  async leaseKeepAlive(id: string): Promise<LeaseKeepAliveResponse> {
    const lease = id64('id', id)
    const unknown = await this.#member.renewLeases('user', [lease])
    const ttlSeconds = unknown.length > 0 ? 0 : (this.#member.store.lease('user', lease)?.ttlSeconds ?? 0)
    return { id, ttlSeconds }
  }

  async compact(revision: number, requester: KvRequester): Promise<void> {
    await this.#propose({ kind: 'compact', keyspace: 'user', revision }, requester)
  }

  async #propose(body: CommandBody, { principal, requestId }: KvRequester): Promise<Done> {
    const command = requestId ? { requestId, principal, body } : { principal, body }
    const result = await this.#member.propose(command)
    if (!result.ok) throw new KeeperError(result.code, result.message)
    return result
  }
}

/**
 * Creates the executor of session request batches. Each request has its own result and id (session, sequence), so a
 * retry gets the first result. The writes of a batch are proposed in one tick, so that they share a log entry. Its
 * reads share one linearizable-read barrier.
 */
export function createRequestExecutor(
  member: Member,
  logger: Logger = silentLogger,
): (session: SessionView, batch: RequestBatch__Output) => Promise<readonly Reply[]> {
  const requests = new KvRequests(member)
  const refuse = (sequence: string, thrown: unknown): Reply => ({
    sequence,
    error: wireStatus(publicError(thrown, logger)),
  })
  const answer = async (session: SessionView, request: Request__Output, lowWater: number): Promise<Reply[]> => {
    try {
      const sequence = uint('sequence', request.sequence)
      const requestId = { session: session.id, sequence, lowWater }
      const requester = { principal: session.principal, requestId }
      return [{ ...(await execute(requests, request, requester)), sequence: request.sequence }]
    } catch (thrown) {
      return [refuse(request.sequence, thrown)]
    }
  }
  const read = ({ sequence, range }: LatestRead): Reply => {
    try {
      const found = requests.rangeNow(range)
      return { sequence, revision: found.revision ?? 0, range: found }
    } catch (thrown) {
      return refuse(sequence, thrown)
    }
  }
  const readTogether = async (reads: readonly LatestRead[]): Promise<readonly Reply[]> => {
    try {
      if (!reads.every(({ range }) => range.serializable)) await member.linearizableRead()
    } catch (thrown) {
      return reads.map(({ sequence }) => refuse(sequence, thrown))
    }
    return untilFull(reads, read)
  }
  const replyTo = (sequence: string, outcome: CommandResult | KeeperError): Reply => {
    if (outcome instanceof KeeperError) return refuse(sequence, outcome)
    if (!outcome.ok) return refuse(sequence, new KeeperError(outcome.code, outcome.message))
    return { sequence, revision: outcome.revision, txn: txnToWire(outcome.succeeded, outcome.results) }
  }
  const replyToRetry = async (sequence: string, { body }: Command, outcome: Done): Promise<Reply> => {
    try {
      const results = body.kind === 'txn' ? await wholeResults(member.store, body.txn, outcome) : outcome.results
      return replyTo(sequence, { ...outcome, results })
    } catch (thrown) {
      return refuse(sequence, thrown)
    }
  }
  /** Proposes all writes in one call. A promise and a buffer for each would add 5 % to the cost of a write. */
  const writeTogether = async (session: SessionView, writes: readonly Write[], lowWater: number) => {
    const replies: Reply[] = []
    const commands: Command[] = []
    const sequences: string[] = []
    for (const { sequence, txn } of writes) {
      try {
        const requestId = { session: session.id, sequence: uint('sequence', sequence), lowWater }
        const body: CommandBody = { kind: 'txn', keyspace: 'user', txn: txnFromWire(txn) }
        commands.push({ requestId, principal: session.principal, body })
        sequences.push(sequence)
      } catch (thrown) {
        replies.push(refuse(sequence, thrown))
      }
    }
    try {
      const outcomes = await member.proposeTogether(commands)
      for (const [i, outcome] of outcomes.entries()) {
        const [sequence, command] = [sequences[i] as string, commands[i] as Command]
        const done = outcome instanceof KeeperError || !outcome.ok ? undefined : outcome
        replies.push(done?.repeated ? await replyToRetry(sequence, command, done) : replyTo(sequence, outcome))
      }
    } catch (thrown) {
      for (const sequence of sequences) replies.push(refuse(sequence, thrown))
    }
    return replies
  }
  return async (session, batch) => {
    const lowWater = lowWaterOf(batch)
    const { requests: all } = batch
    if (all.every(writes)) return writeTogether(session, all, lowWater)
    const reads = all.filter(isLatestRead)
    if (reads.length === all.length) return readTogether(reads)
    const others = all.filter((request) => !isLatestRead(request))
    const answers = await Promise.all([
      readTogether(reads),
      ...(others.every(({ range }) => range) ? others.slice(0, HISTORICAL_READS_MAX) : others).map((request) =>
        answer(session, request, lowWater),
      ),
    ])
    return answers.flat()
  }
}

/** The most historical reads that run at once, because each may return megabytes. */
const HISTORICAL_READS_MAX = 16

/** Replies to the first reads, at least one, up to a size limit. The caller submits the unanswered reads again. */
function untilFull(reads: readonly LatestRead[], read: (request: LatestRead) => Reply): readonly Reply[] {
  const replies: Reply[] = []
  let bytes = 0
  for (const request of reads) {
    const reply = read(request)
    replies.push(reply)
    for (const { value } of reply.range?.kvs ?? []) bytes += value?.length ?? 0
    if (bytes > limits.replyReadBytes) break
  }
  return replies
}

type Write = Request__Output & { readonly txn: TxnRequest__Output }

const writes = (request: Request__Output): request is Write => request.txn !== undefined && request.txn !== null

type LatestRead = Request__Output & { readonly range: RangeRequest__Output }

/** Whether a request reads the newest state. That is revision 0, which the gRPC decoder gives as a string. */
const isLatestRead = (request: Request__Output): request is LatestRead =>
  request.range !== undefined && request.range !== null && request.range.revision === '0'

/** The sequence below which the client needs no stored results. An invalid value counts as 0, which keeps all. */
function lowWaterOf(batch: RequestBatch__Output): number {
  const mark = Number(batch.lowWater)
  return Number.isSafeInteger(mark) && mark >= 0 ? mark : 0
}

async function execute(requests: KvRequests, request: Request__Output, requester: KvRequester): Promise<Reply> {
  if (request.txn) return await requests.txn(request.txn, requester)
  if (request.range) {
    const range = await requests.range(request.range)
    return { range, revision: range.revision ?? 0 }
  }
  if (request.leaseGrant) {
    const { revision, ...leaseGrant } = await requests.leaseGrant(request.leaseGrant, requester)
    return { leaseGrant, revision }
  }
  if (request.leaseRevoke) {
    return { revision: await requests.leaseRevoke(request.leaseRevoke.id, requester), leaseRevoke: {} }
  }
  if (request.leaseKeepAlive) return { leaseKeepAlive: await requests.leaseKeepAlive(request.leaseKeepAlive.id) }
  throw new KeeperError('E_UNSUPPORTED', 'a request without a body that this keeper knows')
}
