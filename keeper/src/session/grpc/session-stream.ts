import type { ServerHttp2Stream } from 'node:http2'
import { constants } from 'node:http2'
import type { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Connection, EncodedFrame } from '../types.js'
import { type PartialMessage, prefixed, readMessages } from './messages.js'
import type { StreamHandler } from './types.js'
import { statusTrailers } from './wire-status.js'

const RESPONSE_HEADERS = { ':status': 200, 'grpc-accept-encoding': 'identity', 'content-type': 'application/grpc' }
const OK_TRAILERS = { 'grpc-status': '0' }

export interface StreamHost {
  /** Converts a thrown value into an error that the client may see. */
  publicError(thrown: unknown): KeeperError
  /** Counts data towards the receive windows of the stream's connection. */
  received(stream: ServerHttp2Stream, bytes: number): void
  /** Called when the server has ended the stream. Resets the stream unless the client ends its side within `ms`. */
  linger(stream: SessionStream, ms: number): void
  closed(stream: SessionStream): void
}

const owner = Symbol('session stream')
type OwnedStream = ServerHttp2Stream & { [owner]?: SessionStream }

// All streams share these listeners, because closures for each would cost idle sessions memory.
function onData(this: OwnedStream, chunk: Buffer): void {
  this[owner]?.take(chunk)
}
function onEnd(this: OwnedStream): void {
  this[owner]?.halfClosed()
}
function onDrain(this: OwnedStream): void {
  this[owner]?.drained()
}
function onWantTrailers(this: OwnedStream): void {
  this[owner]?.sendTrailers()
}
function onClose(this: OwnedStream): void {
  this[owner]?.closed()
}
function onError(): void {
  // `close` follows.
}

/** The HTTP/2 stream of one `Sessions.Attach` call, which carries a process's session. */
export class SessionStream implements Connection {
  readonly #host: StreamHost
  readonly #stream: OwnedStream
  #handler: StreamHandler | undefined
  #writable: (() => void) | undefined
  #state: 'open' | 'ending' | 'closed' = 'open'
  #error: KeeperError | undefined
  #trailersSent = false
  /** The start of a message whose remaining bytes have not arrived yet. */
  #rest: PartialMessage | undefined

  constructor(stream: ServerHttp2Stream, host: StreamHost) {
    this.#stream = stream
    this.#host = host
  }

  /** Sends the response headers and starts reading. Frames go to the handler that `accept` returns. */
  open(accept: (connection: Connection) => StreamHandler): void {
    const stream = this.#stream
    stream[owner] = this
    stream.on('error', onError)
    stream.on('close', onClose)
    stream.on('wantTrailers', onWantTrailers)
    stream.respond(RESPONSE_HEADERS, { waitForTrailers: true, sendDate: false } as object)
    this.#guard(() => {
      this.#handler = accept(this)
    })
    stream.on('drain', onDrain)
    stream.on('end', onEnd)
    stream.on('data', onData)
  }

  get queuedBytes(): number {
    return this.#stream.writableLength
  }

  send(frame: EncodedFrame): boolean {
    if (this.#state !== 'open') return false
    let more = this.#stream.write(prefixed(frame))
    for (const part of frame.rest ?? []) more = this.#stream.write(part)
    return more
  }

  onWritable(listener: () => void): void {
    this.#writable = listener
  }

  end(): void {
    if (this.#state !== 'open') return
    this.#state = 'ending'
    this.#rest = undefined
    this.#stream.end()
    this.#host.linger(this, limits.lingerMs)
  }

  fail(error: KeeperError): void {
    if (this.#state !== 'open') return
    this.#error = error
    this.end()
  }

  /** Resets the stream of a client that does not read the rest, or keeps sending after the trailers (RFC 9113, 8.1). */
  reset(): void {
    if (this.#state !== 'closed')
      this.#stream.close(this.#trailersSent ? constants.NGHTTP2_NO_ERROR : constants.NGHTTP2_CANCEL)
  }

  // The shared listeners above call the methods below.

  /** Passes complete messages to the handler, and buffers an incomplete one. */
  take(chunk: Buffer): void {
    if (this.#state !== 'open') return
    if (chunk.length >= limits.windowCountedBytesMin) this.#host.received(this.#stream, chunk.length)
    // Node sends a second write only after the first has left, so the answers would each cost a system call.
    this.#stream.cork()
    this.#guard(() => {
      this.#rest = readMessages(this.#rest, chunk, (message) => {
        this.#handler?.onFrame(message)
        return this.#state === 'open'
      })
    })
    this.#stream.uncork()
  }

  /** The client has ended its side of the stream, so end this side too. */
  halfClosed(): void {
    this.#notifyClosed()
    this.end()
  }

  drained(): void {
    if (this.#state === 'open') this.#guard(() => this.#writable?.())
  }

  sendTrailers(): void {
    this.#stream.sendTrailers(this.#error ? statusTrailers(this.#error) : OK_TRAILERS)
    this.#trailersSent = true
    this.#host.linger(this, limits.halfClosedLingerMs)
  }

  closed(): void {
    this.#state = 'closed'
    this.#rest = undefined
    this.#notifyClosed()
    this.#host.closed(this)
  }

  #notifyClosed(): void {
    const handler = this.#handler
    this.#handler = undefined
    this.#writable = undefined
    handler?.onClosed()
  }

  #guard(work: () => void): void {
    try {
      work()
    } catch (thrown) {
      this.fail(this.#host.publicError(thrown))
    }
  }
}
