import type { Hello, Queued__Output, ServerFrame__Output } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import type { ClientStream } from '../transport.js'
import { waitPatiently } from './patience.js'
import type { SessionDeps } from './session-deps.js'

export interface DialerDeps extends Pick<SessionDeps, 'runtime' | 'transport' | 'endpoints' | 'isAsking'> {
  /** Called for each hello that is sent. */
  hello(): Hello
  /** Events of the chosen stream. */
  onFrame(frame: ServerFrame__Output): void
  onClosed(error: KeeperClientError | undefined): void
  /** The endpoint is slow, and the attempt goes on. */
  onSlow(error: KeeperClientError): void
  /** The attempt has failed. */
  onTimeout(error: KeeperClientError): void
}

interface Dial {
  readonly endpoint: string
  readonly stream: ClientStream
  /** `connected`: the kernel of the keeper's host has the connection. `queued`: the keeper says that its queue moves. */
  stage: 'dialling' | 'connected' | 'reached' | 'queued'
}

const none: CancelTimer = () => {}

/**
 * Finds the stream of a session. A keeper that has not accepted a connection may hang or be busy, and a host that is gone says
 * nothing. So the dialer keeps its place there and dials others beside it. The first keeper that answers gets the hello.
 */
export class Dialer {
  readonly #deps: DialerDeps
  #chosen: Dial | undefined
  #beside: Dial[] = []
  #endpoint = ''
  #isGreeting = false
  #cancelWait = none
  #cancelHurry = none
  /** Attempts without an answer since a stream was good. */
  #unanswered = 0
  #greetedAtMs = 0
  /** When a keeper said last that its queue moves, or else when the process began to dial. */
  #progressAtMs: number
  /** A host has taken a connection, and its keeper did not answer the handshake in time. */
  #wasInBacklog = false
  #leftQueueAtMs = Number.NEGATIVE_INFINITY

  constructor(deps: DialerDeps) {
    this.#deps = deps
    this.#progressAtMs = this.#now()
  }

  get stream(): ClientStream | undefined {
    return this.#chosen?.stream
  }

  /** Of the stream, or of the last one. */
  get endpoint(): string {
    return this.#endpoint
  }

  get greetedAtMs(): number {
    return this.#greetedAtMs
  }

  /**
   * The last time at which the process had a place in a queue. Any attempt without an answer counts: a host whose backlog is full
   * answers no dial. A host that is gone gives a place for `backlogMsMax`, and a keeper that hangs for `handshakeMsMax`.
   */
  get inQueueAtMs(): number {
    const stage = this.#isGreeting ? this.#chosen?.stage : undefined
    const isUnanswered = stage !== undefined && this.#now() - this.#greetedAtMs >= limits.backlogAfterMs
    const atMs = isUnanswered || stage === 'queued' ? this.#now() : this.#leftQueueAtMs
    return Math.min(atMs, this.#progressAtMs + (this.#wasInBacklog ? limits.handshakeMsMax : limits.backlogMsMax))
  }

  /** The keeper of the stream is busy with a crowd. A process that left it would queue again. */
  get wasQueuedLately(): boolean {
    return this.#chosen?.stage === 'queued' && this.#now() - this.#progressAtMs < limits.busyAfterQueueMs
  }

  /** Begins an attempt. */
  start(): void {
    this.#isGreeting = true
    this.#greet(this.#dial(this.#deps.endpoints.next()))
    if (this.#deps.isAsking()) this.#hurry()
  }

  /** The hello waits in a queue that moves. */
  queued({ nextWithinMs }: Queued__Output): void {
    if (!this.#chosen) return
    this.#chosen.stage = 'queued'
    this.#progressAtMs = this.#now()
    this.#wait(Math.min(Math.max(nextWithinMs, this.#patienceMs), limits.backlogMsMax))
  }

  /** The attempt is over. The chosen stream stays. */
  stop(): void {
    this.#leftQueueAtMs = this.inQueueAtMs
    this.#isGreeting = false
    this.#cancelWait()
    this.#dropOthers()
  }

  dropStream(): void {
    this.#leftQueueAtMs = this.inQueueAtMs
    this.#chosen?.stream.cancel()
    this.#chosen = undefined
  }

  /** A stream was good for a while. */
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
      onClosed: (error) => this.#closed(dial, error),
    })
    const dial: Dial = { endpoint, stream, stage: 'dialling' }
    return dial
  }

  #greet(dial: Dial): void {
    this.#beside = this.#beside.filter((other) => other !== dial)
    this.dropStream()
    this.#chosen = dial
    this.#endpoint = dial.endpoint
    this.#greetedAtMs = this.#now()
    this.#wait(this.#patienceMs)
    dial.stream.send({ hello: this.#deps.hello() })
  }

  #reached(dial: Dial): void {
    if (!this.#isGreeting || dial.stage === 'queued') return
    this.#leftQueueAtMs = this.inQueueAtMs
    dial.stage = 'reached'
    if (dial === this.#chosen) this.#wait(this.#patienceMs)
    else this.#greet(dial)
    this.#dropOthers()
  }

  #closed(dial: Dial, error: KeeperClientError | undefined): void {
    this.#beside = this.#beside.filter((other) => other !== dial)
    if (dial !== this.#chosen) return
    this.#leftQueueAtMs = this.inQueueAtMs
    this.#chosen = undefined
    const [other] = this.#beside
    if (other) this.#greet(other)
    else this.#deps.onClosed(error)
  }

  #wait(ms: number): void {
    this.#cancelWait()
    this.#cancelWait = waitPatiently(this.#deps.runtime, ms, () => this.#noAnswer())
  }

  #noAnswer(): void {
    const error = new KeeperClientError('E_TIMEOUT', `${this.#endpoint} does not answer`)
    if (this.#chosen?.stage === 'connected' && this.#now() - this.#greetedAtMs < limits.handshakeMsMax) {
      this.#wasInBacklog = true
      this.#beside.push(this.#dial(this.#freeEndpoint()))
      this.#wait(Math.min(limits.connectTimeoutMsMax, this.#patienceMs * 2 ** this.#beside.length))
      this.#deps.onSlow(error)
    } else {
      this.#unanswered++
      this.#deps.onTimeout(error)
    }
  }

  /** One that is not dialled yet. If all are, a second connection still helps where a proxy lost the first. */
  #freeEndpoint(): string {
    const { endpoints } = this.#deps
    const isDialled = (endpoint: string): boolean =>
      endpoint === this.#endpoint || this.#beside.some((dial) => dial.endpoint === endpoint)
    let endpoint = endpoints.next()
    for (let left = 2 * endpoints.size; left > 0 && isDialled(endpoint); left--) endpoint = endpoints.next()
    return endpoint
  }

  /** A call waits: one more endpoint is dialled after each pause. */
  #hurry(): void {
    const { runtime, endpoints } = this.#deps
    this.#cancelHurry = waitPatiently(runtime, limits.dialNextAfterMs * this.#slowness, () => {
      if (!endpoints.hasUntried) return
      this.#beside.push(this.#dial(endpoints.next()))
      this.#hurry()
    })
  }

  #dropOthers(): void {
    this.#cancelHurry()
    for (const { stream } of this.#beside.splice(0)) stream.cancel()
  }

  /** Short at first where there are others to try. */
  get #patienceMs(): number {
    const { connectTimeoutMs, connectFirstTimeoutMs, connectTimeoutMsMax } = limits
    const firstMs = this.#deps.endpoints.size < 2 ? connectTimeoutMs : connectFirstTimeoutMs
    return Math.min(connectTimeoutMsMax, firstMs * this.#slowness)
  }

  /** Doubles with each round without an answer, because all keepers may be busy. */
  get #slowness(): number {
    return 2 ** Math.min(Math.floor(this.#unanswered / this.#deps.endpoints.size), 8)
  }

  #now(): number {
    return this.#deps.runtime.monotonicMs()
  }
}
