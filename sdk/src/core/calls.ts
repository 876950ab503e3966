import {
  type ClientFrame,
  clientFrame,
  type Method,
  type Plain,
  type Result__Output,
  toSafe,
  typedCalls,
} from '@keeper/proto/wire'
import { errorOfStatus, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { Outstanding, Pending, type RequestsHost } from './outstanding.js'

export interface MethodOptions<M extends Method> {
  readonly signal?: AbortSignal | undefined
  /** Receives each result before the last one. */
  readonly onPart?: (part: Plain.Responses[M]) => void
  /** Bounds each wait for a keeper that accepts the call. Default: no limit. */
  readonly timeoutMs?: number
  /** The call stays open by design, so a missing answer is no sign of a hung keeper. */
  readonly isLongLived?: boolean
  /** If true, the call is also retried when the keeper is full or busy. */
  readonly retriesWhenBusy?: boolean
  /** If true, key/value requests are not sent until this call has received its first part. */
  readonly barrier?: boolean
}

export type RequestOf<M extends Method> = Plain.Requests[M] | (() => Plain.Requests[M])

/** As `Calls.call`. */
export type Caller = <M extends Method>(
  method: M,
  request: RequestOf<M>,
  options?: MethodOptions<M>,
) => Promise<Plain.Responses[M] | undefined>

interface Call extends Omit<MethodOptions<Method>, 'onPart'> {
  readonly method: Method
  write(): object
  takePart(result: Result__Output): void
}

type PendingCall = Pending<Call, Result__Output>

/** The error codes after which only a call with `retriesWhenBusy` is retried. */
const busyCodes: ReadonlySet<string> = new Set(['E_NO_SPACE', 'E_TOO_MANY', 'E_TIMEOUT', 'E_CONFLICT', 'E_INTERNAL'])

/** Calls to the keepers. Each is sent again on every new stream, so its method must be idempotent. */
export class Calls {
  readonly #runtime: Runtime
  readonly #host: RequestsHost & { send(frame: ClientFrame): void }
  readonly #open: Outstanding<Call, Result__Output>
  readonly #barriers = new Set<PendingCall>()
  #isLive = false

  constructor(runtime: Runtime, host: RequestsHost & { send(frame: ClientFrame): void }) {
    this.#runtime = runtime
    this.#host = host
    this.#open = new Outstanding(runtime, host, {
      sendAgain: (call) => this.#send(call),
      ended: (call) => {
        if (call.sent) host.send({ calls: { calls: [{ id: call.sequence, cancel: true }] } })
        if (this.#barriers.delete(call)) host.wake()
      },
    })
  }

  get waiting(): boolean {
    return this.#open.isUrgent
  }

  get hasBarrier(): boolean {
    return this.#barriers.size > 0
  }

  /** Calls a method of the keepers. Rejects with the keeper's error, the signal's reason, E_TIMEOUT or E_STOPPED. */
  call<M extends Method>(
    method: M,
    request: RequestOf<M>,
    options: MethodOptions<M> = {},
  ): Promise<Plain.Responses[M] | undefined> {
    const write = (): object => typedCalls.writeCall(method, typeof request === 'function' ? request() : request)
    const takePart = (result: Result__Output): void => {
      const part = typedCalls.readResult(method, result)
      if (part) options.onPart?.(part)
    }
    const read = (result: Result__Output): unknown => typedCalls.readResult(method, result)
    return new Promise<unknown>((resolve, reject) => {
      checkSize(method, write)
      const call = new Pending({ ...options, method, write, takePart }, { read, resolve, reject })
      call.isUrgent = !options.isLongLived || options.barrier === true
      // A connected keeper gets a minimum time to acknowledge the call, even if the caller's timeout is shorter.
      const leastMs = this.#isLive ? limits.receiptMsMin : 0
      this.#open.add(call, { timeoutMs: Math.max(options.timeoutMs ?? Infinity, leastMs), signal: options.signal })
      if (options.barrier) this.#barriers.add(call)
      this.#send(call)
    }) as Promise<Plain.Responses[M] | undefined>
  }

  welcomed(): void {
    this.#isLive = true
    this.#open.served()
    for (const call of this.#open.pending.values()) this.#send(call)
  }

  disconnected(): void {
    this.#isLive = false
    for (const call of this.#open.pending.values()) {
      call.sent = false
      this.#open.startDeadline(call)
    }
  }

  onResult(result: Result__Output): void {
    const { id, error, more } = result
    const call = this.#open.pending.get(toSafe(id))
    if (!call) return
    if (error && (error.retryable || (call.body.retriesWhenBusy && busyCodes.has(error.code)))) {
      this.#open.startDeadline(call)
      this.#open.retry(call, error)
      return
    }
    this.#open.served()
    // After the last result the call counts as unsent, so that ending it sends no cancel.
    call.sent = more
    if (error) this.#open.fail(call, errorOfStatus(error))
    else if (!more) this.#open.answer(call, result)
    else {
      // The first part acknowledges the call, so the timeout for an acknowledgement ends.
      call.deadlineMs = Infinity
      call.isUrgent = !call.body.isLongLived
      if (this.#barriers.delete(call)) this.#host.wake()
      call.body.takePart(result)
    }
  }

  close(error: KeeperClientError): void {
    // Marks the calls as unsent, so that no cancel goes out. A command that was sent continues without this process.
    this.disconnected()
    this.#open.close(error)
  }

  #send(call: PendingCall): void {
    if (!this.#isLive) return
    this.#open.sent(call, this.#runtime.monotonicMs())
    this.#host.send({ calls: { calls: [{ id: call.sequence, ...call.body.write() }] } })
  }
}

/**
 * Throws E_TOO_LARGE if the call does not fit a frame. A keeper ends the stream at such a frame, so the call would be
 * resent for ever.
 */
function checkSize(method: Method, write: () => object): void {
  let bytes: number
  try {
    bytes = clientFrame.encode({ calls: { calls: [write()] } }).length
  } catch (cause) {
    throw new KeeperClientError('E_INVALID_ARGUMENT', `the call ${method}: ${messageOf(cause)}`, {}, { cause })
  }
  if (bytes > limits.sentFrameBytes)
    throw new KeeperClientError('E_TOO_LARGE', `the call ${method} has more than ${limits.sentFrameBytes} bytes`)
}
