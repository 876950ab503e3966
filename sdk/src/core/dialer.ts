import type { Hello, Queued__Output, ServerFrame__Output } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import type { ClientStream } from '../transport.js'
import type { SessionDeps } from './session-deps.js'
import { waitWhileResponsive } from './timeouts.js'

export interface DialerDeps extends Pick<SessionDeps, 'runtime' | 'transport' | 'endpoints' | 'hasPendingRequest'> {
  hello(): Hello
  /** Events of the chosen stream. */
  onFrame(frame: ServerFrame__Output): void
  onSent(): void
  onClosed(error: KeeperClientError | undefined): void
  /** The endpoint is slow, but the attempt continues. */
  onSlow(error: KeeperClientError): void
  /** The attempt has failed. */
  onTimeout(error: KeeperClientError): void
}

interface Dial {
  readonly endpoint: string
  readonly stream: ClientStream
  /** `connected`: TCP is up. `reached`: the keeper speaks HTTP/2. `queued`: the hello is in its admission queue. */
  stage: 'dialling' | 'connected' | 'reached' | 'queued'
}

const none: CancelTimer = () => {}

/**
 * Opens the stream of a session. A keeper that has not accepted a connection may be hung or just busy. So the dialer
 * keeps that connection open, and dials other keepers in parallel. The first keeper that responds gets the hello.
 */
export class Dialer {
  readonly #deps: DialerDeps
  /** The dial that got the newest hello. The dials in `#parallel` are open, and have no hello yet. */
  #chosen: Dial | undefined
  #parallel: Dial[] = []
  #endpoint = ''
  #isConnecting = false
  #cancelWait = none
  #cancelDialMore = none
  /** Attempts that timed out since the last stable stream. */
  #unanswered = 0
  #helloSentAtMs = 0
  /** The time of the last `queued` frame, or else of the dialer's creation. */
  #progressAtMs: number
  /** A TCP connection was established, but its keeper did not answer the handshake in time. */
  #wasInBacklog = false
  #leftQueueAtMs = Number.NEGATIVE_INFINITY

  constructor(deps: DialerDeps) {
    this.#deps = deps
    this.#progressAtMs = this.#now()
  }

  get stream(): ClientStream | undefined {
    return this.#chosen?.stream
  }

  /** The endpoint of the current stream, or of the last one. */
  get endpoint(): string {
    return this.#endpoint
  }

  get helloSentAtMs(): number {
    return this.#helloSentAtMs
  }

  /**
   * The last time at which the process was waiting for a keeper to admit it. An unanswered dial counts as waiting,
   * because a full TCP backlog drops dials. The result is capped, so that a failure does not count for ever: by
   * `backlogMsMax` for a dead host, and by `handshakeMsMax` for a hung keeper.
   */
  get inQueueAtMs(): number {
    const stage = this.#isConnecting ? this.#chosen?.stage : undefined
    const isUnanswered = stage !== undefined && this.#now() - this.#helloSentAtMs >= limits.backlogAfterMs
    const atMs = isUnanswered || stage === 'queued' ? this.#now() : this.#leftQueueAtMs
    return Math.min(atMs, this.#progressAtMs + (this.#wasInBacklog ? limits.handshakeMsMax : limits.backlogMsMax))
  }

  /** True if the current keeper recently queued this process. After a reconnect it would have to queue again. */
  get wasQueuedRecently(): boolean {
    return this.#chosen?.stage === 'queued' && this.#now() - this.#progressAtMs < limits.busyAfterQueueMs
  }

  start(): void {
    this.#isConnecting = true
    this.#sendHello(this.#dial(this.#deps.endpoints.next()))
    if (this.#deps.hasPendingRequest()) this.#dialMoreSoon()
  }

  /** Extends the timeout after a `queued` frame. */
  queued({ nextWithinMs }: Queued__Output): void {
    if (!this.#chosen) return
    this.#chosen.stage = 'queued'
    this.#progressAtMs = this.#now()
    this.#wait(Math.min(Math.max(nextWithinMs, this.#timeoutMs), limits.backlogMsMax))
  }

  /** Ends the attempt, and keeps the chosen stream open. */
  stop(): void {
    this.#leftQueueAtMs = this.inQueueAtMs
    this.#isConnecting = false
    this.#cancelWait()
    this.#dropOthers()
  }

  dropStream(): void {
    this.#leftQueueAtMs = this.inQueueAtMs
    this.#chosen?.stream.cancel()
    this.#chosen = undefined
  }

  /** Resets the timeouts after a stream was stable. */
  forgetTimeouts(): void {
    this.#unanswered = 0
  }

  #dial(endpoint: string): Dial {
    const stream = this.#deps.transport.open(endpoint, {
      onConnected: () => {
        dial.stage = 'connected'
      },
      onReached: () => this.#reached(dial),
      onFrame: (frame) => {
        if (this.#chosen === dial) this.#deps.onFrame(frame)
      },
      onSent: () => {
        if (this.#chosen === dial) this.#deps.onSent()
      },
      onClosed: (error) => this.#closed(dial, error),
    })
    const dial: Dial = { endpoint, stream, stage: 'dialling' }
    return dial
  }

  #sendHello(dial: Dial): void {
    this.#parallel = this.#parallel.filter((other) => other !== dial)
    this.dropStream()
    this.#chosen = dial
    this.#endpoint = dial.endpoint
    this.#helloSentAtMs = this.#now()
    this.#wait(this.#timeoutMs)
    dial.stream.send({ hello: this.#deps.hello() })
  }

  #reached(dial: Dial): void {
    if (!this.#isConnecting || dial.stage === 'queued') return
    this.#leftQueueAtMs = this.inQueueAtMs
    dial.stage = 'reached'
    if (dial === this.#chosen) this.#wait(this.#timeoutMs)
    else this.#sendHello(dial)
    this.#dropOthers()
  }

  #closed(dial: Dial, error: KeeperClientError | undefined): void {
    this.#parallel = this.#parallel.filter((other) => other !== dial)
    if (dial !== this.#chosen) return
    this.#leftQueueAtMs = this.inQueueAtMs
    this.#chosen = undefined
    const [other] = this.#parallel
    if (other) this.#sendHello(other)
    else this.#deps.onClosed(error)
  }

  #wait(ms: number): void {
    this.#cancelWait()
    this.#cancelWait = waitWhileResponsive(this.#deps.runtime, ms, () => this.#noAnswer())
  }

  #noAnswer(): void {
    const error = new KeeperClientError('E_TIMEOUT', `${this.#endpoint} does not answer`)
    // TCP is up, so the keeper may only be busy. Keep the connection, and dial another endpoint in parallel.
    if (this.#chosen?.stage === 'connected' && this.#now() - this.#helloSentAtMs < limits.handshakeMsMax) {
      this.#wasInBacklog = true
      this.#parallel.push(this.#dial(this.#freeEndpoint()))
      this.#wait(Math.min(limits.connectTimeoutMsMax, this.#timeoutMs * 2 ** this.#parallel.length))
      this.#deps.onSlow(error)
    } else {
      this.#unanswered++
      this.#deps.onTimeout(error)
    }
  }

  /**
   * Returns an endpoint that is not being dialled. If all are, it returns one of them, because a second connection
   * helps if a network proxy lost the first.
   */
  #freeEndpoint(): string {
    const { endpoints } = this.#deps
    const isDialled = (endpoint: string): boolean =>
      endpoint === this.#endpoint || this.#parallel.some((dial) => dial.endpoint === endpoint)
    let endpoint = endpoints.next()
    for (let left = 2 * endpoints.size; left > 0 && isDialled(endpoint); left--) endpoint = endpoints.next()
    return endpoint
  }

  /** Dials one more endpoint after each short delay, because a call is pending. */
  #dialMoreSoon(): void {
    const { runtime, endpoints } = this.#deps
    this.#cancelDialMore = waitWhileResponsive(runtime, limits.dialNextAfterMs * this.#timeoutFactor, () => {
      if (!endpoints.hasUntried) return
      this.#parallel.push(this.#dial(endpoints.next()))
      this.#dialMoreSoon()
    })
  }

  #dropOthers(): void {
    this.#cancelDialMore()
    for (const { stream } of this.#parallel.splice(0)) stream.cancel()
  }

  /** The connect timeout. It starts shorter if there are other endpoints to try. */
  get #timeoutMs(): number {
    const { connectTimeoutMs, connectFirstTimeoutMs, connectTimeoutMsMax } = limits
    const firstMs = this.#deps.endpoints.size < 2 ? connectTimeoutMs : connectFirstTimeoutMs
    return Math.min(connectTimeoutMsMax, firstMs * this.#timeoutFactor)
  }

  /** A factor on timeouts. It doubles with each round without an answer, because all keepers may be busy. */
  get #timeoutFactor(): number {
    return 2 ** Math.min(Math.floor(this.#unanswered / this.#deps.endpoints.size), 8)
  }

  #now(): number {
    return this.#deps.runtime.monotonicMs()
  }
}
