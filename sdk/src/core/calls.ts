import { type ClientFrame, type Result__Output, toSafe } from '@keeper/proto/wire'
import { checkedJson } from '../arguments.js'
import { errorOfStatus, KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { Outstanding, Pending, type RequestsHost, unavailable } from './outstanding.js'

/** How a call ends early, and how it is answered in parts. */
export interface CallParts {
  readonly signal?: AbortSignal | undefined
  /** Gets the parts of the answer before the last. */
  readonly onPart?: (value: Buffer) => void
  /** Bounds each wait for a keeper that accepts the call. Default: no limit. */
  readonly timeoutMs?: number
  /** It stays open by design, so a missing answer says nothing about the keeper. */
  readonly standing?: boolean
  /** It states what this process wants, so it is also repeated when the keeper is full or busy. */
  readonly insistent?: boolean
  /** Key/value requests wait for its first part. */
  readonly barrier?: boolean
}

interface Call extends CallParts {
  readonly method: string
  readonly json: () => string
}

type PendingCall = Pending<Call, Buffer>

/** Bits of `Welcome.serves`. With `receipts`, a keeper sends a first part as soon as it has accepted a command. */
export const Serves = { control: 1n, telemetry: 2n, receipts: 4n } as const

const busy: ReadonlySet<string> = new Set(['E_NO_SPACE', 'E_TOO_MANY', 'E_TIMEOUT', 'E_CONFLICT', 'E_INTERNAL'])

/** Calls to the keepers. Each is sent again on every new stream, so its method must be idempotent. */
export class Calls {
  readonly #runtime: Runtime
  readonly #host: RequestsHost & { send(frame: ClientFrame): void }
  readonly #open: Outstanding<Call, Buffer>
  readonly #barriers = new Set<PendingCall>()
  /** What the keeper serves; undefined without a stream. */
  #serves: bigint | undefined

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

  /**
   * `body` may be a function that gives the body for each attempt. Rejects with the keeper's error, the signal's reason,
   * E_TIMEOUT, E_STOPPED, or E_UNSUPPORTED when the keeper is too old.
   */
  call<Value>(method: string, body: unknown, parts: CallParts = {}): Promise<Value> {
    const bodyOf = (): unknown => (typeof body === 'function' ? body() : body)
    return new Promise<unknown>((resolve, reject) => {
      // A keeper ends the stream at a frame that is too large, and the call would be sent again for ever.
      checkedJson(`the call ${method}`, bodyOf(), limits.sentFrameBytes)
      const call = new Pending({ ...parts, method, json: () => JSON.stringify(bodyOf()) }, { read, resolve, reject })
      call.isUrgent = !parts.standing || parts.barrier === true
      const leastMs = this.#serves === undefined ? 0 : limits.receiptMsMin
      this.#open.add(call, { timeoutMs: Math.max(parts.timeoutMs ?? Infinity, leastMs), signal: parts.signal })
      if (parts.barrier) this.#barriers.add(call)
      this.#send(call)
    }) as Promise<Value>
  }

  welcomed(serves: bigint): void {
    this.#serves = serves
    this.#open.served()
    for (const call of this.#open.pending.values()) this.#send(call)
  }

  away(): void {
    this.#serves = undefined
    for (const call of this.#open.pending.values()) {
      call.sent = false
      this.#open.startDeadline(call)
    }
  }

  onResult({ id, error, value, more }: Result__Output): void {
    const call = this.#open.pending.get(toSafe(id))
    if (!call) return
    if (error && (unavailable.has(error.code) || (call.body.insistent && busy.has(error.code)))) {
      this.#open.startDeadline(call)
      this.#open.retry(call, error.code)
      return
    }
    this.#open.served()
    call.sent = more
    if (error) this.#open.fail(call, errorOfStatus(error))
    else if (!more) this.#open.answer(call, value)
    else {
      call.deadlineMs = Infinity
      call.isUrgent = !call.body.standing
      if (this.#barriers.delete(call)) this.#host.wake()
      call.body.onPart?.(value)
    }
  }

  close(error: KeeperClientError): void {
    // A command that was sent goes on without this process.
    this.away()
    this.#open.close(error)
  }

  #send(call: PendingCall): void {
    if (this.#serves === undefined) return
    if (!(this.#serves & Serves.control)) {
      this.#open.fail(
        call,
        new KeeperClientError('E_UNSUPPORTED', 'this keeper is older than the SDK: upgrade the keepers'),
      )
      return
    }
    if (!(this.#serves & Serves.receipts)) call.deadlineMs = Infinity
    this.#open.sent(call, this.#runtime.monotonicMs())
    const { method, json } = call.body
    this.#host.send({ calls: { calls: [{ id: call.sequence, method, body: Buffer.from(json()) }] } })
  }
}

const read = (value: Buffer): unknown => (value.length > 0 ? JSON.parse(value.toString()) : undefined)
