import { type Reply__Output, type Request, type RequestBatch, roughSize, toSafe } from '@keeper/proto/wire'
import { type Wait, waitOf } from '../arguments.js'
import { errorOfStatus, KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { Outstanding, Pending, type RequestsHost, type Waiter } from './outstanding.js'
import { WriteOrder } from './write-order.js'

/** A request in its wire form. It must not be shared, because its sequence is written into it when it is sent. */
export type RequestBody = Omit<Request, 'traceparent' | 'body'>

export interface RequestOptions {
  readonly timeoutMs?: number | undefined
  readonly signal?: AbortSignal | undefined
}

type PendingRequest = Pending<RequestBody, Reply__Output>

/** A read is safe to repeat, even in a new session. */
const readOnly = ({ body }: PendingRequest): boolean => body.range !== undefined

/**
 * The pipelined key-value requests of one session. A request keeps its sequence across streams until it is answered, so
 * that keepers can deduplicate it. In a new session, reads and unsent requests are sent again. A write that was sent
 * fails with E_UNCERTAIN, because it may have taken effect.
 */
export class Requests {
  readonly #runtime: Runtime
  readonly #host: RequestsHost
  readonly #open: Outstanding<RequestBody, Reply__Output>
  /** The send queue. A request that is settled meanwhile stays here until `take` skips it. */
  #unsent: PendingRequest[] = []
  readonly #order = new WriteOrder()
  /** The size of the requests that were sent and not answered. */
  #bytesInFlight = 0

  constructor(runtime: Runtime, host: RequestsHost) {
    this.#runtime = runtime
    this.#host = host
    this.#open = new Outstanding(runtime, host, {
      sendAgain: (pending) => {
        this.#requeue(pending)
        host.wake()
      },
      ended: (pending) => {
        if (this.#order.remove(pending) && this.#unsent.length > 0) host.wake()
        this.#markNotInFlight(pending)
      },
    })
  }

  get waiting(): boolean {
    return this.#open.pending.size > 0
  }

  /** Sends a request, and resolves with `read` of its reply. It also rejects if `body` or `read` throws. */
  ask<Result>(
    body: () => RequestBody,
    read: (reply: Reply__Output) => Result,
    options: RequestOptions = {},
  ): Promise<Result> {
    return new Promise((resolve, reject) => {
      const wait = waitOf(options, limits.requestTimeoutMs)
      if (this.#open.pending.size >= limits.requestsInFlightMax)
        throw new KeeperClientError('E_TOO_MANY', `${this.#open.pending.size} requests wait for an answer`)
      this.#add(body(), wait, { read, resolve: resolve as (value: unknown) => void, reject })
    })
  }

  /** Yields the frames to send now. Requests above the in-flight limit stay queued until answers arrive. */
  *take(): Generator<RequestBatch> {
    let [requests, bytes, taken]: [Request[], number, number] = [[], 0, 0]
    const now = this.#runtime.monotonicMs()
    for (const pending of this.#unsent) {
      // Requests go out in order, so one that must wait for an earlier write also holds back all later ones.
      if (this.#open.has(pending) && this.#order.mustWait(pending)) break
      if (this.#bytesInFlight > 0 && this.#bytesInFlight + pending.bytes > limits.bytesInFlightMax) break
      taken++
      if (!this.#open.has(pending)) continue
      if (requests.length > 0 && bytes + pending.bytes > limits.sentFrameBytes) {
        yield { requests, lowWater: this.#lowWater() }
        requests = []
        bytes = 0
      }
      this.#open.sent(pending, now)
      pending.body.sequence = pending.sequence
      this.#bytesInFlight += pending.bytes
      bytes += pending.bytes
      requests.push(pending.body)
    }
    this.#unsent = this.#unsent.slice(taken)
    if (requests.length === 0) return
    yield { requests, lowWater: this.#lowWater() }
  }

  onReply(reply: Reply__Output): void {
    const sequence = toSafe(reply.sequence)
    const pending = this.#open.pending.get(sequence)
    if (!pending) return
    if (reply.error && (reply.error.retryable || reply.error.code === 'E_TOO_MANY')) {
      this.#open.retry(pending, reply.error)
      return
    }
    this.#open.served()
    if (reply.error) this.#open.fail(pending, errorOfStatus(reply.error))
    else this.#open.answer(pending, reply)
  }

  /** Resends the unanswered requests on a new stream, with the same sequences if the session was resumed. */
  welcomed(resumed: boolean): void {
    this.#open.served()
    const unanswered = [...this.#open.pending.values()]
    this.#unsent = []
    this.#bytesInFlight = 0
    for (const pending of unanswered) pending.sent = false
    if (!resumed) {
      this.#open.pending.clear()
      this.#open.nextSequence = 1
    }
    for (const pending of unanswered) {
      if (resumed) this.#requeue(pending)
      else this.#moveToNewSession(pending)
    }
  }

  close(error: KeeperClientError): void {
    this.#open.close(error)
  }

  #add(body: RequestBody, wait: Wait, caller: Waiter<Reply__Output>): void {
    const pending = new Pending(body, caller)
    pending.bytes = roughSize(body)
    if (pending.bytes > limits.requestBytesMax) {
      const text = `a request of about ${pending.bytes} bytes, limit ${limits.requestBytesMax}`
      throw new KeeperClientError('E_TOO_LARGE', text)
    }
    this.#open.add(pending, wait)
    this.#order.add(pending)
    // Without a keeper, timed-out requests would pile up in the queue.
    if (this.#unsent.length >= 2 * limits.requestsInFlightMax) this.#unsent = this.#unsent.filter(this.#open.has)
    this.#unsent.push(pending)
    this.#host.wake()
  }

  #requeue(pending: PendingRequest): void {
    this.#markNotInFlight(pending)
    // In front of later requests, because they may wait for this one.
    const at = this.#unsent.findLastIndex(({ sequence }) => sequence < pending.sequence) + 1
    this.#unsent.splice(at, 0, pending)
  }

  /** Takes a request out of the bytes in flight, which may make room for queued ones. */
  #markNotInFlight(pending: PendingRequest): void {
    if (!pending.sent) return
    pending.sent = false
    this.#bytesInFlight -= pending.bytes
    if (this.#unsent.length > 0) this.#host.wake()
  }

  #moveToNewSession(pending: PendingRequest): void {
    if (pending.maybeDone && !readOnly(pending)) {
      this.#open.fail(
        pending,
        new KeeperClientError('E_UNCERTAIN', 'the session ended before the answer: it may have happened'),
      )
      return
    }
    pending.sequence = this.#open.nextSequence++
    this.#open.pending.set(pending.sequence, pending)
    this.#requeue(pending)
  }

  /** The lowest sequence that still awaits its reply. The client never retries a lower one. */
  #lowWater(): number {
    return this.#open.pending.keys().next().value ?? this.#open.nextSequence
  }
}
