/** One attached stream, from its first frame to its end: the order of frames, broken frames, and the goodbye. */

import { type ClientFrame__Output, clientFrame, type Hello__Output, type ServerFrame } from '@keeper/proto'
import type { CancelTimer, Clock } from '../../base/clock.js'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import type { Logger } from '../../base/logger.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { askWhileOpen, type Rights } from '../rights.js'
import type { Connection, EncodedFrame } from '../types.js'
import { encodeFrame, goodbyeFrame } from '../wire/frames.js'
import type { SessionLimits } from '../wire/options.js'
import type { OutboundStream, Session } from './session.js'

export interface ClientStreamHost {
  readonly clock: Clock
  readonly limits: SessionLimits
  readonly logger: Logger
  endpoints(): readonly string[]
  /** How long a client should wait before it reconnects after this error. */
  reconnectAfterMs(error: KeeperError): number
  /** Opens or resumes the session of a hello and calls `stream.open`, or ends the stream. */
  admit(stream: ClientStream, hello: Hello__Output): void
  frame(session: Session, frame: ClientFrame__Output): void
  writable(session: Session): void
  closed(stream: ClientStream): void
  /** Called for a frame that arrives after the stream's end. */
  late(): void
}

const noop: CancelTimer = () => {}
const none: readonly Uint8Array[] = []

/** The limit on frames buffered between the hello and the welcome. */
const BACKLOG_FRAMES_MAX = 64

/** Errors that are no fault of the client: the stream ends with status OK. */
const gracefulCodes = new Set(['E_FENCED', 'E_SESSION_UNKNOWN', 'E_STOPPED', 'E_UNAVAILABLE'])

export class ClientStream implements OutboundStream {
  readonly connection: Connection
  readonly rights: Rights
  session: Session | undefined
  readonly #host: ClientStreamHost
  /** `hello`: waits for the first frame. `opening`: has the hello, and buffers frames until the welcome. */
  #phase: 'hello' | 'opening' | 'open' | 'ended' = 'hello'
  #backlog: readonly Uint8Array[] = none
  #cancelHelloTimer: CancelTimer = noop
  #stopPermissionChecks: () => void = noop
  /** The largest frame sent. It adds to the queue limit, so that one large response does not end the stream. */
  #largestBytes = 0

  constructor(host: ClientStreamHost, connection: Connection, rights: Rights) {
    this.#host = host
    this.connection = connection
    this.rights = rights
    const { helloTimeoutMs } = host.limits
    this.#cancelHelloTimer = host.clock.setTimer(helloTimeoutMs, () =>
      this.goodbye(new KeeperError('E_TIMEOUT', `no hello within ${helloTimeoutMs} ms`)),
    )
    connection.onWritable(() => this.session && host.writable(this.session))
  }

  get ended(): boolean {
    return this.#phase === 'ended'
  }

  onFrame(bytes: Uint8Array): void {
    if (this.#phase === 'ended') this.#host.late()
    else if (this.#phase === 'opening') this.#buffer(bytes)
    else this.#guard(() => this.#take(this.#decode(bytes)))
  }

  onClosed(): void {
    if (this.#phase === 'ended') return
    this.#close()
    this.#host.closed(this)
  }

  /** Throws unless the client may join as this process. The stream ends when the client loses that permission. */
  joinsAs(identity: ProcessIdentity): void {
    this.#stopPermissionChecks = askWhileOpen(this.rights, 'frame hello', identity, (refusal) => {
      const lacksPermission = refusal.code === 'E_PERMISSION'
      const { principal, principals } = this.rights
      const others = principals.length > 1 && { principals }
      if (this.session) this.session.refusal = { principal, ...others, reason: refusal.message, lacksPermission }
      this.goodbye(refusal)
    })
  }

  /** Reports to a client that waits for its welcome how many clients are ahead of it in the admission queue. */
  queued(ahead: number): void {
    if (this.#phase === 'opening') this.control({ queued: { ahead, nextWithinMs: this.#host.limits.queuedWithinMs } })
  }

  /** Starts a committed session: `greet` sends the welcome, then the buffered frames are handled. */
  open(session: Session, sendWelcome: () => void): void {
    this.#phase = 'open'
    this.session = session
    sendWelcome()
    const kept = this.#backlog
    this.#backlog = none
    for (const bytes of kept) this.onFrame(bytes)
  }

  /** Returns false when the stream is full. */
  send(frame: EncodedFrame): boolean {
    return this.connection.send(frame)
  }

  /** Sends a frame to this session alone. A client that does not read its answers is cut off. */
  control(frame: ServerFrame): void {
    if (this.#phase === 'ended') return
    if (this.connection.queuedBytes > this.#host.limits.sessionQueueBytesMax + this.#largestBytes) {
      this.goodbye(new KeeperError('E_TOO_MANY', 'the client does not read its answers'))
      return
    }
    const encoded = encodeFrame(frame)
    this.#largestBytes = Math.max(this.#largestBytes, encoded.bytes.length)
    const more = this.connection.send(encoded)
    if (!more && this.session) this.session.slow = true
  }

  /** Sends a goodbye frame with the error, and ends the stream. It does not end the session. */
  goodbye(error: KeeperError, reconnectAfterMs = this.#host.reconnectAfterMs(error)): void {
    if (this.#phase === 'ended') return
    this.connection.send(goodbyeFrame(error, reconnectAfterMs, this.#host.endpoints()))
    this.#close()
    if (gracefulCodes.has(error.code)) this.connection.end()
    else this.connection.fail(error)
    this.#host.closed(this)
  }

  /** Ends the stream without a goodbye. */
  end(): void {
    if (this.#phase === 'ended') return
    this.#close()
    this.connection.end()
    this.#host.closed(this)
  }

  /** Cancels the hello timeout and drops its closure, which is a large part of an idle stream's memory. */
  #stopHelloTimer(): void {
    this.#cancelHelloTimer()
    this.#cancelHelloTimer = noop
  }

  #close(): void {
    this.#phase = 'ended'
    this.#stopPermissionChecks()
    this.#stopHelloTimer()
    this.#backlog = none
  }

  #buffer(bytes: Uint8Array): void {
    this.#backlog = [...this.#backlog, bytes]
    if (this.#backlog.length > BACKLOG_FRAMES_MAX)
      this.goodbye(new KeeperError('E_TOO_MANY', 'too many frames before welcome'))
  }

  #decode(bytes: Uint8Array): ClientFrame__Output {
    const { messageBytesMax } = this.#host.limits
    if (bytes.length > messageBytesMax)
      throw new KeeperError('E_TOO_LARGE', `a frame has at most ${messageBytesMax} bytes`)
    try {
      return clientFrame.decode(bytes)
    } catch (cause) {
      throw new KeeperError('E_FRAME_GARBAGE', 'not a frame of this protocol', {}, { cause })
    }
  }

  #take(frame: ClientFrame__Output): void {
    if (this.session) {
      if (frame.hello) throw new KeeperError('E_FRAME_ORDER', 'a stream has one hello')
      this.#host.frame(this.session, frame)
    } else this.#takeHello(frame)
  }

  #takeHello(frame: ClientFrame__Output): void {
    if (!frame.kind) throw new KeeperError('E_FRAME_GARBAGE', 'not a frame of this protocol')
    if (!frame.hello) throw new KeeperError('E_FRAME_ORDER', `the first frame is hello, not ${frame.kind}`)
    this.#stopHelloTimer()
    this.#phase = 'opening'
    this.#host.admit(this, frame.hello)
  }

  /** Runs `handle`, and turns an error into a goodbye, so that a bad frame ends only this stream. */
  #guard(handle: () => void): void {
    try {
      handle()
    } catch (thrown) {
      const error = thrown instanceof RangeError ? garbageNumber(thrown) : asKeeperError(thrown)
      if (error.code === 'E_INTERNAL') this.#host.logger.error({ err: error }, 'a frame could not be handled')
      this.goodbye(error)
    }
  }
}

export const garbageNumber = (cause: RangeError): KeeperError =>
  new KeeperError('E_FRAME_GARBAGE', cause.message, {}, { cause })
