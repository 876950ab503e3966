/**
 * One bidirectional gRPC call on its own HTTP/2 connection, following gRPC's PROTOCOL-HTTP2.md. The SDK needs no more
 * of gRPC, and this costs a third of a full library's work per message.
 */

import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  constants,
  type IncomingHttpHeaders,
  type SecureClientSessionOptions,
} from 'node:http2'
import { performance } from 'node:perf_hooks'
import { openSocket, placeOf, ReceiveWindow } from '@keeper/proto/wire'
import { messageOf } from '../errors.js'
import { limits } from '../limits.js'
import { MessageFault, MessageReader, prefixed } from './message-reader.js'
import { clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } from './timers.js'

/** The gRPC status codes that the SDK distinguishes. */
export const GrpcStatus = {
  ok: 0,
  permissionDenied: 7,
  resourceExhausted: 8,
  internal: 13,
  unavailable: 14,
} as const

export interface CallOutcome {
  readonly status: number
  readonly message: string
  /** The HTTP/2 trailers. Binary ones are in base64. */
  readonly trailers: IncomingHttpHeaders
  readonly cause?: unknown
}

/** The events of a call. None fires from within the constructor or `send`, and none after `onEnded`. */
export interface CallEvents {
  /** The TCP connection is established. */
  onConnected?(): void
  /** The other side speaks HTTP/2. */
  onReached(): void
  /** `message` is a view of the received bytes. Throwing a MessageFault ends the call. */
  onMessage(message: Buffer): void
  /** The socket has all messages that were sent. */
  onSent?(): void
  onEnded(outcome: CallOutcome): void
}

export class GrpcCall {
  readonly #events: CallEvents
  readonly #session: ClientHttp2Session
  readonly #stream: ClientHttp2Stream
  readonly #window: ReceiveWindow
  readonly #reader = new MessageReader(limits.frameBytesMax)
  readonly #keepalive: NodeJS.Timeout
  #headers: IncomingHttpHeaders = {}
  #trailers: IncomingHttpHeaders | undefined
  #error: Error | undefined
  /** Set once a message was too large to send. Later messages are dropped. */
  #tooLarge: NodeJS.Immediate | undefined
  #ended = false

  /** Throws if `endpoint` is not host:port, or if `tls` is invalid. */
  constructor(
    endpoint: string,
    path: string,
    tls: SecureClientSessionOptions | undefined,
    events: CallEvents,
    headers: object = {},
  ) {
    this.#events = events
    this.#session = connect(`${tls ? 'https' : 'http'}://${endpoint}`, {
      settings: { enablePush: false },
      createConnection: ({ hostname, port }) =>
        openSocket(placeOf(`${hostname}:${port || (tls ? 443 : 80)}`), tls && { ...tls, ALPNProtocols: ['h2'] }).once(
          'connect',
          () => this.#ended || events.onConnected?.(),
        ),
    })
    this.#window = new ReceiveWindow(this.#session, limits.receiveWindowBytesMax)
    this.#stream = this.#session.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...headers,
    })
    this.#keepalive = setInterval(() => this.#ping(), limits.keepaliveMs)
    this.#keepalive.unref()
    this.#listenToSession()
    this.#listenToStream()
  }

  send(message: Uint8Array): void {
    if (this.#ended) return
    if (message.length > limits.frameBytesMax) this.#tooLarge ??= setImmediate(() => this.#refuse(message.length))
    else if (!this.#tooLarge) this.#stream.write(prefixed(message), this.#written)
  }

  readonly #written = (error?: Error | null): void => {
    if (!error && !this.#ended && this.#stream.writableLength === 0) this.#events.onSent?.()
  }

  /** No more messages will be sent. */
  end(): void {
    if (!this.#ended) this.#stream.end()
  }

  /** Aborts the call. No event follows. */
  cancel(): void {
    if (this.#ended) return
    this.#ended = true
    this.#close()
  }

  #listenToSession(): void {
    this.#session.once('remoteSettings', () => {
      if (!this.#ended) this.#events.onReached()
    })
    this.#session.on('error', (error) => this.#lost(error))
    this.#session.once('close', () => this.#lost(this.#error))
  }

  #listenToStream(): void {
    this.#stream.once('response', (headers) => {
      this.#headers = headers
    })
    this.#stream.once('trailers', (trailers) => {
      this.#trailers = trailers
    })
    this.#stream.on('data', (chunk: Buffer) => this.#take(chunk))
    this.#stream.on('error', (error) => {
      this.#error ??= error
    })
    // The server has finished, and all its data was delivered. Anything still being sent is dropped.
    this.#stream.once('end', () => this.#stream.close())
    this.#stream.once('close', () => this.#streamClosed())
  }

  #take(chunk: Buffer): void {
    if (this.#ended) return
    this.#window.received(chunk.length, performance.now())
    try {
      this.#reader.take(chunk, (message) => {
        if (!this.#ended) this.#events.onMessage(message)
      })
    } catch (thrown) {
      if (!(thrown instanceof MessageFault)) throw thrown
      const status = thrown.kind === 'tooLarge' ? GrpcStatus.resourceExhausted : GrpcStatus.internal
      this.#end({ status, message: thrown.message, trailers: {}, cause: thrown })
    }
  }

  #refuse(bytes: number): void {
    const message = `a message of ${bytes} bytes to send, limit ${limits.frameBytesMax}`
    this.#end({ status: GrpcStatus.resourceExhausted, message, trailers: {} })
  }

  #streamClosed(): void {
    // A trailers-only response has its status in the first headers.
    const trailers = this.#trailers ?? this.#headers
    const { 'grpc-status': status, 'grpc-message': message } = trailers
    if (typeof status === 'string') {
      this.#end({ status: Number(status), message: unescaped(message), trailers })
      return
    }
    // Without a gRPC status, the response came from another server such as a proxy, or the stream was reset.
    const http = Number(this.#headers[':status'] ?? 200)
    const refused = http !== 200
    const code = this.#stream.rstCode ?? constants.NGHTTP2_NO_ERROR
    this.#end({
      status: refused ? (http === 403 ? GrpcStatus.permissionDenied : GrpcStatus.unavailable) : statusOfReset(code),
      message: refused
        ? `it answers with HTTP status ${http}, which no keeper does`
        : (this.#error?.message ?? `the stream was closed (HTTP/2 error code ${code})`),
      trailers: {},
      cause: this.#error,
    })
  }

  /** Ends the call after the connection was lost. */
  #lost(error: Error | undefined): void {
    this.#error ??= error
    const message = messageOfConnection(error)
    this.#end({ status: GrpcStatus.unavailable, message, trailers: {}, cause: error })
  }

  #ping(): void {
    if (this.#session.destroyed) return
    const { bytesRead } = this.#session.socket
    // On a slow link the answer is queued behind data. That data also shows that the keeper is alive.
    const giveUp = setTimeout(() => {
      if (!this.#session.destroyed && this.#session.socket.bytesRead === bytesRead)
        this.#session.destroy(new Error('a ping of the connection is not answered'))
    }, limits.keepaliveTimeoutMs)
    giveUp.unref()
    this.#session.ping(() => clearTimeout(giveUp))
  }

  #end(outcome: CallOutcome): void {
    if (this.#ended) return
    this.#ended = true
    this.#events.onEnded(outcome)
    this.#close()
  }

  /** Closes the stream and the connection, without waiting for the peer. */
  #close(): void {
    clearInterval(this.#keepalive)
    if (!this.#stream.closed) this.#stream.close(constants.NGHTTP2_CANCEL)
    if (this.#session.destroyed) return
    if (this.#session.connecting) return void this.#session.destroy()
    this.#session.close()
    this.#session.unref()
    setTimeout(() => this.#session.destroy(), limits.closeTimeoutMs).unref()
  }
}

/** Maps an HTTP/2 reset code to a gRPC status. Other codes count as a lost connection. */
const statusOfReset = (code: number): number =>
  code === constants.NGHTTP2_ENHANCE_YOUR_CALM
    ? GrpcStatus.resourceExhausted
    : code === constants.NGHTTP2_INADEQUATE_SECURITY
      ? GrpcStatus.permissionDenied
      : code === constants.NGHTTP2_PROTOCOL_ERROR
        ? GrpcStatus.internal
        : GrpcStatus.unavailable

/** Decodes `grpc-message`. A server that is not a keeper may have encoded it badly. */
function unescaped(message: string | string[] | undefined): string {
  const text = String(message ?? '')
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/**
 * Returns the message of a connection error. If all addresses of a host fail, Node's AggregateError has no message, so
 * its first cause is used.
 */
function messageOfConnection(error: Error | undefined): string {
  if (!error) return 'the connection was closed'
  if ('errors' in error && Array.isArray(error.errors) && error.errors.length > 0) return messageOf(error.errors[0])
  return messageOf(error)
}
