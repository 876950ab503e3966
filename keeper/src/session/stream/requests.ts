/** Pipelined requests of sessions: bounded in flight, grouped by what they wait for, answered in batches. */

import { type Reply, type Request__Output, type RequestBatch__Output, roughSize, serverFrame } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { getOrInsert } from '../../base/maps.js'
import { statusOf } from '../wire/frames.js'
import type { SessionLimits, SessionView } from '../wire/options.js'
import type { OutboundStream } from './session.js'

export interface RequestsOptions {
  readonly limits: SessionLimits
  /**
   * May omit replies when there is much to send. Requests without a reply are
   * executed again after the other replies were sent.
   */
  readonly execute: (session: SessionView, batch: RequestBatch__Output) => Promise<readonly Reply[]>
}

/** Requests of one stream, and replies that were not sent yet. */
interface Pending {
  inFlight: number
  replies: Reply[]
  /** Set by `finish`, and called once every request is answered. While it is set, new requests are ignored. */
  onIdle?: () => void
  /** Called when all replies are sent: more requests can be executed. */
  onSent: (() => void)[]
}

export class Requests {
  readonly #options: RequestsOptions
  /** Kept per stream. After a reconnect the client repeats its requests, so the old stream's replies are dropped. */
  readonly #allPending = new WeakMap<OutboundStream, Pending>()

  constructor(options: RequestsOptions) {
    this.#options = options
  }

  /**
   * Calls `then` once all requests of the stream are answered. Requests that come from now on are not answered: the
   * client repeats them at another keeper.
   */
  finish(stream: OutboundStream, then: () => void): void {
    const pending = this.#pending(stream)
    pending.onIdle = then
    if (pending.inFlight === 0 && pending.replies.length === 0) then()
  }

  take(stream: OutboundStream, session: SessionView, batch: RequestBatch__Output): void {
    const pending = this.#pending(stream)
    if (pending.onIdle) return
    const { requestsInFlightPerSession } = this.#options.limits
    // A client that reads its replies has about one window of them unsent. Twice that means that it does not read.
    if (pending.replies.length > 2 * requestsInFlightPerSession) {
      stream.goodbye(new KeeperError('E_TOO_MANY', 'the client does not read its answers'))
      return
    }
    const free = requestsInFlightPerSession - pending.inFlight
    const taken = batch.requests.length <= free ? batch : this.#refuseRest(stream, pending, batch, Math.max(free, 0))
    const requests = taken.requests.filter((request) => this.#isAllowed(stream, pending, request))
    for (const part of splitByWait({ ...taken, requests })) void this.#execute(stream, pending, session, part)
  }

  /** Checks the permission for a request, and replies with the error if it is missing. */
  #isAllowed(stream: OutboundStream, pending: Pending, request: Request__Output): boolean {
    try {
      stream.rights.ask('request', request)
      return true
    } catch (thrown) {
      this.#reply(stream, pending, refused(request.sequence, asKeeperError(thrown)))
      return false
    }
  }

  /** Sends the queued replies after the stream has drained. */
  writable(stream: OutboundStream): void {
    const pending = this.#allPending.get(stream)
    if (pending && pending.replies.length > 0) this.#send(stream, pending)
  }

  #refuseRest(
    stream: OutboundStream,
    pending: Pending,
    batch: RequestBatch__Output,
    free: number,
  ): RequestBatch__Output {
    const refusal = new KeeperError('E_TOO_MANY', 'too many requests in flight')
    for (const { sequence } of batch.requests.slice(free)) this.#reply(stream, pending, refused(sequence, refusal))
    return { ...batch, requests: batch.requests.slice(0, free) }
  }

  /** Sends an error reply with sequence 0, which belongs to no request. The stream stays open. */
  refuse(stream: OutboundStream, error: KeeperError): void {
    this.#reply(stream, this.#pending(stream), refused('0', error))
  }

  async #execute(
    stream: OutboundStream,
    pending: Pending,
    session: SessionView,
    batch: RequestBatch__Output,
  ): Promise<void> {
    pending.inFlight += batch.requests.length
    let { requests } = batch
    while (requests.length > 0 && !stream.ended) {
      const replies = await this.#outcome(session, { ...batch, requests })
      pending.inFlight -= replies.length
      for (const reply of replies) this.#reply(stream, pending, reply)
      if (replies.length === requests.length) return
      const answered = new Set(replies.map(({ sequence }) => `${sequence}`))
      requests = requests.filter(({ sequence }) => !answered.has(sequence))
      if (replies.length > 0) await new Promise<void>((resolve) => pending.onSent.push(resolve))
    }
  }

  async #outcome(session: SessionView, batch: RequestBatch__Output): Promise<readonly Reply[]> {
    try {
      return await this.#options.execute(session, batch)
    } catch (thrown) {
      const error = asKeeperError(thrown)
      return batch.requests.map(({ sequence }) => refused(sequence, error))
    }
  }

  #reply(stream: OutboundStream, pending: Pending, reply: Reply): void {
    if (stream.ended) return
    pending.replies.push(reply)
    // Only the first reply starts a flush. Later ones go out with it, or when the stream is writable again.
    if (pending.replies.length === 1) void this.#flush(stream, pending)
  }

  /** Waits two turns of the microtask queue, so that all replies to one applied entry go out together. */
  async #flush(stream: OutboundStream, pending: Pending): Promise<void> {
    await undefined
    await undefined
    this.#send(stream, pending)
  }

  /** Sends replies until the stream is full. `writable` sends the rest. */
  #send(stream: OutboundStream, pending: Pending): void {
    while (pending.replies.length > 0) {
      if (stream.ended) return
      if (stream.connection.queuedBytes > limits.replyFrameBytes) return
      stream.control({ replies: { replies: takeFrameOfReplies(pending.replies) } })
    }
    for (const resolve of pending.onSent.splice(0)) resolve()
    if (pending.inFlight === 0) pending.onIdle?.()
  }

  #pending(stream: OutboundStream): Pending {
    return getOrInsert(this.#allPending, stream, () => ({ inFlight: 0, replies: [], onSent: [] }))
  }
}

/** Takes the first replies for one frame: at least one. */
function takeFrameOfReplies(replies: Reply[]): Reply[] {
  let bytes = 0
  const end = replies.findIndex((reply) => {
    bytes += roughSize(reply)
    return bytes > limits.replyFrameBytes
  })
  if (end < 0) return replies.splice(0)
  if (end > 0) return replies.splice(0, end)
  return replies.splice(0, 1).map(errorIfTooLarge)
}

/**
 * Replaces a reply that is too large for a frame with an error. Only a transaction can have such a reply, and that
 * transaction is already committed.
 */
function errorIfTooLarge(reply: Reply): Reply {
  if (roughSize(reply) <= limits.replyBytesMax) return reply
  // The estimate is several times too high for many small keys.
  const bytes = serverFrame.encode({ replies: { replies: [reply] } }).length
  if (bytes <= limits.replyBytesMax) return reply
  const { sequence = '0', revision = 0 } = reply
  const text = `done at revision ${revision}, but its answer has ${bytes} bytes, limit ${limits.replyBytesMax}: ask for less in one transaction`
  return refused(`${sequence}`, new KeeperError('E_TOO_LARGE', text, { revision: Number(revision) }))
}

const refused = (sequence: string, error: KeeperError): Reply => ({ sequence, error: statusOf(error) })

/** What a request waits for: nothing, the confirmation of a quorum, or its place in the log. */
const waitsFor = ({ range }: Request__Output): 'nothing' | 'quorum' | 'log' => {
  if (!range) return 'log'
  return range.serializable ? 'nothing' : 'quorum'
}

/** Splits a batch by what its requests wait for, so that a slow one neither delays nor fails the others. */
function splitByWait(batch: RequestBatch__Output): readonly RequestBatch__Output[] {
  const [first] = batch.requests
  if (!first) return []
  const kind = waitsFor(first)
  if (batch.requests.every((request) => waitsFor(request) === kind)) return [batch]
  return (['nothing', 'quorum', 'log'] as const)
    .map((kind) => ({ ...batch, requests: batch.requests.filter((request) => waitsFor(request) === kind) }))
    .filter(({ requests }) => requests.length > 0)
}
