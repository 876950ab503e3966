import type { Status__Output } from '@keeper/proto/wire'
import type { Wait } from '../arguments.js'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import { jittered } from './backoff.js'

/** After these the first retry needs no backoff, because the keeper holds it until it knows the new leader. */
const leaderChangedCodes: ReadonlySet<string> = new Set(['E_PROPOSAL_DROPPED', 'E_UNCERTAIN'])

/** The promise of a caller. */
export interface Waiter<Answer> {
  /** Converts the answer to the result, or throws. */
  readonly read: (answer: Answer) => unknown
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}

/** A request that waits for its answer. It is a class, so that all instances have one shape in V8. */
export class Pending<Body, Answer> {
  sequence = 0
  readonly body: Body
  readonly caller: Waiter<Answer>
  bytes = 0
  timeoutMs = 0
  /** By the monotonic clock. */
  deadlineMs = Number.POSITIVE_INFINITY
  /** A caller waits, so a missing answer makes the SDK check the keeper. */
  isUrgent = true
  /** Written to the current stream. */
  sent = false
  /** Written to any stream, so it may have taken effect. */
  maybeDone = false
  sentAtMs = 0
  /** The number of backoffs so far, and the error code of the last refusal. */
  refusals = 0
  refused = ''
  /** Stops listening to the caller's signal. */
  release: (() => void) | undefined

  constructor(body: Body, caller: Waiter<Answer>) {
    this.body = body
    this.caller = caller
  }
}

export interface RequestsHost {
  wake(): void
  /** Called when a request is overdue, so that the session probes the keeper. */
  slow(): void
  /** Called when the keeper has refused all requests for some time. */
  stuck(why: string): void
}

/** The hooks for one kind of request. */
interface Framing<Request> {
  sendAgain(request: Request): void
  ended(request: Request): void
}

/**
 * Tracks requests in flight: deadlines, abort signals, retries with backoff, and the detection of a hung keeper.
 * `Requests` and `Calls` both use it, and add only their frames.
 */
export class Outstanding<Body, Answer> {
  /** By sequence, oldest first. */
  readonly pending = new Map<number, Pending<Body, Answer>>()
  nextSequence = 1
  readonly #runtime: Runtime
  readonly #host: RequestsHost
  readonly #framing: Framing<Pending<Body, Answer>>
  #closed: KeeperClientError | undefined
  #cancelWatch: CancelTimer | undefined
  /** One timer for all deadlines: when it is due, and how to stop it. */
  #sweepAtMs = Number.POSITIVE_INFINITY
  #cancelSweep: CancelTimer | undefined
  /** When this stream's keeper first refused a request, if it has served none since. */
  #refusedSinceMs: number | undefined

  constructor(runtime: Runtime, host: RequestsHost, framing: Framing<Pending<Body, Answer>>) {
    this.#runtime = runtime
    this.#host = host
    this.#framing = framing
  }

  /** Does a caller wait for an answer that should come soon? */
  get isUrgent(): boolean {
    for (const { isUrgent } of this.pending.values()) if (isUrgent) return true
    return false
  }

  readonly has = (request: Pending<Body, Answer>): boolean => this.pending.get(request.sequence) === request

  /** Throws the error of `close`, or the signal's reason. */
  add(request: Pending<Body, Answer>, { timeoutMs, signal }: Wait): void {
    if (this.#closed) throw this.#closed
    if (signal?.aborted) throw signal.reason
    if (signal) {
      const onAbort = (): void => this.fail(request, signal.reason)
      signal.addEventListener('abort', onAbort, { once: true })
      request.release = () => signal.removeEventListener('abort', onAbort)
    }
    request.sequence = this.nextSequence++
    request.timeoutMs = timeoutMs
    this.pending.set(request.sequence, request)
    this.startDeadline(request)
  }

  /** Starts the timeout of a request, unless it is already running. */
  startDeadline(request: Pending<Body, Answer>): void {
    request.deadlineMs = Math.min(request.deadlineMs, this.#runtime.monotonicMs() + request.timeoutMs)
    if (request.deadlineMs < this.#sweepAtMs) this.#armSweep(request.deadlineMs)
  }

  sent(request: Pending<Body, Answer>, nowMs: number): void {
    request.sent = true
    request.maybeDone = true
    request.sentAtMs = nowMs
    this.#watch()
  }

  /** Resets the record of refusals, because the keeper answered or a new stream began. */
  served(): void {
    this.#refusedSinceMs = undefined
  }

  answer(request: Pending<Body, Answer>, answer: Answer): void {
    this.#forget(request)
    try {
      request.caller.resolve(request.caller.read(answer))
    } catch (thrown) {
      request.caller.reject(thrown)
    }
  }

  fail(request: Pending<Body, Answer>, error: unknown): void {
    this.#forget(request)
    request.caller.reject(error)
  }

  /** Sends a refused request again after a backoff. Switches keepers if this one stays unavailable. */
  retry(request: Pending<Body, Answer>, { code, retryable }: Status__Output): void {
    const isAtOnce = request.refused === '' && leaderChangedCodes.has(code)
    request.refused = code
    const meanMs = isAtOnce
      ? 0
      : Math.min(limits.repeatMaxMs, limits.repeatFirstMs * 2 ** Math.min(request.refusals++, 8))
    const refusedSentAtMs = request.sentAtMs
    this.#runtime.setTimer(jittered(meanMs, this.#runtime.unit()), () => {
      // Skips the retry if another stream has sent the request meanwhile.
      if (request.sentAtMs === refusedSentAtMs && request.sent) this.#framing.sendAgain(request)
    })
    const now = this.#runtime.monotonicMs()
    // A keeper that is only full or busy is no reason to switch. Neither is a request that no caller waits for.
    if (!retryable || !request.isUrgent) return
    this.#refusedSinceMs ??= now
    if (now - this.#refusedSinceMs < limits.moveAfterMs) return
    this.#refusedSinceMs = undefined
    this.#host.stuck(`answers ${code}`)
  }

  /** Open and later requests reject with `error`. */
  close(error: KeeperClientError): void {
    this.#closed = error
    this.#cancelWatch?.()
    for (const request of [...this.pending.values()]) this.fail(request, error)
  }

  #forget(request: Pending<Body, Answer>): void {
    if (this.has(request)) this.pending.delete(request.sequence)
    request.release?.()
    this.#framing.ended(request)
    request.sent = false
    if (this.pending.size === 0) this.#stopSweep()
  }

  /** Checks periodically for overdue requests, while any urgent request is in flight. */
  #watch(): void {
    this.#cancelWatch ??= this.#runtime.setTimer(limits.slowAfterMs, () => {
      this.#cancelWatch = undefined
      const now = this.#runtime.monotonicMs()
      const sent = [...this.pending.values()].filter((pending) => pending.sent && pending.isUrgent)
      if (sent.length === 0) return
      const since = Math.min(...sent.map((pending) => pending.sentAtMs))
      if (now - since >= limits.slowAfterMs) this.#host.slow()
      this.#watch()
    })
  }

  #stopSweep(): void {
    this.#cancelSweep?.()
    this.#cancelSweep = undefined
    this.#sweepAtMs = Number.POSITIVE_INFINITY
  }

  /** Sets the one timer for all deadlines. Most requests share a timeout and finish early, so it is seldom reset. */
  #armSweep(atMs: number): void {
    this.#cancelSweep?.()
    this.#sweepAtMs = atMs
    const delayMs = Math.min(Math.max(0, atMs - this.#runtime.monotonicMs()), limits.timerMsMax)
    this.#cancelSweep = this.#runtime.setDeadline(delayMs, () => this.#sweep())
  }

  #sweep(): void {
    this.#cancelSweep = undefined
    this.#sweepAtMs = Number.POSITIVE_INFINITY
    const now = this.#runtime.monotonicMs()
    let next = Number.POSITIVE_INFINITY
    for (const pending of [...this.pending.values()]) {
      if (pending.deadlineMs <= now) this.fail(pending, timeout(pending))
      else next = Math.min(next, pending.deadlineMs)
    }
    if (next < Number.POSITIVE_INFINITY) this.#armSweep(next)
  }
}

function timeout<Body, Answer>({ timeoutMs, refused, maybeDone }: Pending<Body, Answer>): KeeperClientError {
  const text = `no answer within ${timeoutMs} ms: ${maybeDone ? 'it may still happen, check before you retry' : 'it was not sent to any keeper'}`
  return refused === ''
    ? new KeeperClientError('E_TIMEOUT', text)
    : new KeeperClientError('E_TIMEOUT', `${text} (the keepers said ${refused})`, { refused })
}
