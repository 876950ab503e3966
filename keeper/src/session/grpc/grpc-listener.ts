import http2, {
  type Http2SecureServer,
  type Http2Server,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2'
import type { AddressInfo, Server as NetServer } from 'node:net'
import type { Server } from '@grpc/grpc-js'
import type { HostPort } from '../../base/address.js'
import type { CancelTimer, Clock } from '../../base/clock.js'
import { ownShares } from '../../base/descriptors.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { hasRoom, Shares } from '../../base/shares.js'
import { type Certificates, serverTls } from '../../base/tls.js'
import { bearerToken, type Gate, openGate, type Rights } from '../rights.js'
import type { Connection } from '../types.js'
import { createAcceptor } from './acceptor.js'
import { CALL_NUMBER } from './calls.js'
import { innerServer } from './grpc-js-inner.js'
import { requireSecure } from './listen-address.js'
import { SessionStream, type StreamHost } from './session-stream.js'
import type { StreamHandler } from './types.js'
import { Windows } from './windows.js'
import { publicError, statusTrailers } from './wire-status.js'

export interface GrpcListenerOptions {
  /** Port 0: any free one. */
  readonly address: HostPort
  /** Without TLS, the address must be loopback, or `insecure` must be set. */
  readonly tls?: Certificates | undefined
  readonly insecure?: boolean
  /** Serves every path but the session stream. */
  readonly server: Server
  readonly accept: (connection: Connection, rights: Rights) => StreamHandler
  /** Called while connections are queued for their handshake. */
  readonly onBacklog?: () => void
  /** Default: open to all. */
  readonly access?: Gate | undefined
  readonly clock: Clock
  readonly logger: Logger
  /** Default: limits.sessionsMax, or fewer if this process may not open so many sockets. */
  readonly sessionsMax?: number
}

interface ConnectionState {
  /** True while the last ping on this connection is unanswered. */
  isPingPending: boolean
  bytesWritten: number
  /** The bytes that the slowest supported link would still have to send. A ping is queued behind them. */
  backlogBytes: number
  /** The socket's `bytesRead` at the last liveness check. */
  bytesRead: number
  calls: number
}

const ATTACH_PATH = '/keeper.v1.Sessions/Attach'

/**
 * Serves all gRPC calls on one port. It reads and writes session streams itself, because grpc-js would take several
 * times the CPU and memory. It hands every other stream to grpc-js.
 */
export class GrpcListener implements StreamHost {
  readonly #options: GrpcListenerOptions
  readonly #inner: Http2Server
  readonly #server: NetServer
  readonly #windows: Windows
  readonly #connections = new Map<ServerHttp2Session, ConnectionState>()
  /** Connections without a call, the longest idle first. A new connection is added only at the next ping round. */
  readonly #idle = new Set<ServerHttp2Session>()
  readonly #sessions = new Shares()
  readonly #streams = new Set<SessionStream>()
  /** Streams that this side has ended, each with the deadline for the client to end its side. */
  readonly #lingering = new Map<SessionStream, number>()
  /** The clients of the calls that grpc-js serves, by CALL_NUMBER. */
  readonly #callers = new Map<string, Rights>()
  #calls = 0
  /** The file descriptors that another port uses; see `reserveDescriptors`. */
  #reserved = 0
  #lingerTimer: CancelTimer | undefined
  #pingTimer: CancelTimer | undefined
  #draining = false
  #emptied: (() => void) | undefined

  constructor(options: GrpcListenerOptions) {
    requireSecure(options.address, { tls: options.tls !== undefined, insecure: options.insecure === true })
    this.#options = options
    this.#inner = innerServer(options.server)
    this.#windows = new Windows(options.access ?? openGate, options.clock)
    const http = createServer(options.tls)
    http.setTimeout(0)
    http.on('session', (session: ServerHttp2Session) => this.#connected(session))
    http.on('stream', (stream, headers, flags, raw?: unknown) => void this.#stream(stream, headers, flags, raw))
    http.on('sessionError', (error) => options.logger.debug({ err: error }, 'a connection broke'))
    this.#server = createAcceptor({
      clock: options.clock,
      atOnce: options.tls ? limits.tlsHandshakesAtOnce : limits.handshakesAtOnce,
      serve: (socket) => http.emit('connection', socket),
      onBacklog: () => options.onBacklog?.(),
    })
    this.#server.maxConnections = ownShares.grpc
    this.#server.on('close', () => http.emit('close'))
  }

  /** Starts listening, and resolves with the port. Rejects with E_ADDRESS_IN_USE or E_INVALID_ARGUMENT. */
  listen(): Promise<number> {
    const { host, port } = this.#options.address
    return new Promise((resolve, reject) => {
      this.#server.once('error', (error: NodeJS.ErrnoException) => reject(listenError(error, `${host}:${port}`)))
      this.#server.listen({ host, port, backlog: limits.acceptBacklog }, () => {
        this.#pingLater()
        resolve((this.#server.address() as AddressInfo).port)
      })
    })
  }

  get connections(): number {
    return this.#connections.size
  }

  get streams(): number {
    return this.#streams.size
  }

  /** Refuses new calls, sends GOAWAY, and gives the calls in flight `drainMs` to finish. */
  async close(drainMs: number): Promise<void> {
    this.#draining = true
    this.#pingTimer?.()
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()))
    for (const connection of this.#connections.keys()) connection.close()
    await this.#emptyOrAfter(drainMs)
    for (const connection of this.#connections.keys()) connection.destroy()
    await closed
    this.#lingerTimer?.()
  }

  /** Lowers the connection and session limits by `descriptors`, because another port uses these file descriptors. */
  reserveDescriptors(descriptors: number): void {
    this.#reserved = descriptors
    this.#server.maxConnections = ownShares.grpc - descriptors
  }

  /** Refuses new calls. Calls in flight continue. */
  refuse(): void {
    this.#draining = true
  }

  /** Returns the rights of a call's client, or undefined if the call has ended. */
  rightsOf(call: string): Rights | undefined {
    return this.#callers.get(call)
  }

  publicError(thrown: unknown): KeeperError {
    return publicError(thrown, this.#options.logger)
  }

  received(stream: ServerHttp2Stream, bytes: number): void {
    this.#windows.received(stream, bytes)
  }

  linger(stream: SessionStream, ms: number): void {
    this.#lingering.set(stream, this.#options.clock.monotonic() + ms)
    this.#lingerTimer ??= this.#sweepLater()
  }

  closed(stream: SessionStream): void {
    this.#streams.delete(stream)
    this.#lingering.delete(stream)
  }

  #connected(session: ServerHttp2Session): void {
    // The connection was accepted just before the listener closed.
    if (!this.#server.listening) return void session.destroy()
    const state: ConnectionState = { isPingPending: false, bytesRead: 0, bytesWritten: 0, backlogBytes: 0, calls: 0 }
    this.#connections.set(session, state)
    if (this.#connections.size >= this.#server.maxConnections * limits.connectionsCrowdedShare) this.#closeIdlest()
    const ended = (): void => {
      if (--state.calls === 0 && this.#connections.has(session)) this.#idle.add(session)
    }
    session.on('stream', (stream) => {
      state.calls++
      this.#idle.delete(session)
      stream.once('close', ended)
    })
    session.on('error', () => {})
    session.once('close', () => {
      this.#connections.delete(session)
      this.#idle.delete(session)
      if (this.#connections.size === 0) this.#emptied?.()
    })
  }

  /** Closes the longest idle connection, so that a client that leaks connections cannot lock others out. */
  #closeIdlest(): void {
    const [idlest] = this.#idle
    if (!idlest) return
    this.#idle.delete(idlest)
    idlest.destroy()
  }

  async #stream(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, flags: number, raw: unknown): Promise<void> {
    stream.on('error', ignore)
    const { tls, access = openGate } = this.#options
    const socket = stream.session?.socket
    if (!socket) return
    const rights = await access
      .identify({ socket, mutual: tls?.mutual ?? false, token: bearerToken(headers.authorization) })
      .catch((thrown) => this.publicError(thrown))
    // The client has already reset the stream, so responding would throw.
    if (stream.destroyed || stream.closed) return
    if (rights instanceof KeeperError) return refuse(stream, rights)
    this.#windows.admit(stream, rights)
    const attaches = headers[':path'] === ATTACH_PATH
    const refusal = this.#refusal(attaches, rights)
    if (refusal) refuse(stream, refusal)
    else if (!attaches)
      this.#handOver(stream, { ...headers, [CALL_NUMBER]: this.#registerCall(stream, rights) }, flags, raw)
    else if (!isGrpc(headers['content-type'])) stream.respond({ ':status': 415 }, { endStream: true })
    else this.#attach(stream, rights)
  }

  #handOver(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, flags: number, raw: unknown): void {
    this.#inner.emit('stream', stream, headers, flags, raw)
    // Only a call that grpc-js has accepted has a listener. On a refused call, adding one would start the reading.
    if (stream.listenerCount('data') > 0) stream.on('data', (chunk: Buffer) => this.received(stream, chunk.length))
  }

  #registerCall(stream: ServerHttp2Stream, rights: Rights): string {
    const call = String(++this.#calls)
    this.#callers.set(call, rights)
    stream.once('close', () => this.#callers.delete(call))
    return call
  }

  #refusal(attaches: boolean, { principal }: Rights): KeeperError | undefined {
    if (this.#draining) return new KeeperError('E_STOPPED', 'this keeper stops')
    const { sessionsMax = ownShares.sessions - this.#reserved } = this.#options
    // Only session streams are limited here. Above the limit, a principal with few sessions may use a small reserve.
    if (!attaches || hasRoom(sessionsMax, this.#streams.size, () => this.#sessions.of(principal))) return undefined
    const why = sessionsMax < limits.sessionsMax ? ': `ulimit -n` allows no more' : ''
    return new KeeperError('E_TOO_MANY', `${sessionsMax} sessions are attached already${why}`)
  }

  #attach(stream: ServerHttp2Stream, rights: Rights): void {
    const session = new SessionStream(stream, this)
    this.#streams.add(session)
    stream.once('close', this.#sessions.add(rights.principal))
    session.open((connection) => this.#options.accept(connection, rights))
  }

  #sweepLater(): CancelTimer {
    return this.#options.clock.setTimer(limits.halfClosedLingerMs, () => {
      const now = this.#options.clock.monotonic()
      for (const [stream, until] of this.#lingering) {
        if (until > now) continue
        this.#lingering.delete(stream)
        stream.reset()
      }
      this.#lingerTimer = this.#lingering.size > 0 ? this.#sweepLater() : undefined
    })
  }

  /** Closes connections that left a ping unanswered for a whole interval, because their clients are gone. */
  #pingLater(): void {
    this.#pingTimer = this.#options.clock.setTimer(limits.keepalivePingIntervalMs, () => {
      for (const [session, state] of this.#connections) {
        if (state.calls === 0) this.#idle.add(session)
        ping(session, state)
      }
      this.#pingLater()
    })
  }

  #emptyOrAfter(drainMs: number): Promise<void> {
    if (this.#connections.size === 0) return Promise.resolve()
    return new Promise((resolve) => {
      const cancel = this.#options.clock.setTimer(drainMs, resolve)
      this.#emptied = () => {
        cancel()
        resolve()
      }
    })
  }
}

const ignore = () => {}

/** Accepts `application/grpc` and `application/grpc+proto`. gRPC-Web has a different framing. */
const isGrpc = (contentType: string | undefined): boolean =>
  /^application\/grpc(?:\+proto)?(?:;|$)/.test(contentType ?? '')

function createServer(tls: GrpcListenerOptions['tls']): Http2Server | Http2SecureServer {
  const options = {
    // `headerTableSize` keeps its default, because nginx and HAProxy do not confirm a smaller one, which ends the connection.
    settings: { enablePush: false, maxConcurrentStreams: limits.streamsPerConnectionMax },
    // Response headers are a few bytes, while a table would cost each idle connection kilobytes.
    maxDeflateDynamicTableSize: 0,
    // In megabytes, for each connection.
    maxSessionMemory: 1_000,
  }
  return tls ? secureServer(tls, options) : http2.createServer(options)
}

function secureServer(tls: Certificates, options: http2.ServerOptions): Http2SecureServer {
  const handshakeTimeout = limits.tlsHandshakeTimeoutMs
  const server = http2.createSecureServer({ ...options, ...serverTls(tls), handshakeTimeout, allowHTTP1: false })
  const stop = tls.onRenewed(() => server.setSecureContext(serverTls(tls)))
  return server.on('close', stop)
}

/** Fails a call with a trailers-only response. */
function refuse(stream: ServerHttp2Stream, error: KeeperError): void {
  const headers = { ':status': 200, 'content-type': 'application/grpc', ...statusTrailers(error) }
  if (!stream.destroyed && !stream.headersSent) stream.respond(headers, { endStream: true })
}

/** Closes a connection whose last ping is unanswered. Otherwise pings it, unless it sent data since the last check. */
function ping(session: ServerHttp2Session, state: ConnectionState): void {
  const carried = (limits.slowestLinkBytesPerSecond * limits.keepalivePingIntervalMs) / 1_000
  if (session.destroyed || (state.isPingPending && state.backlogBytes <= carried)) {
    session.destroy()
    return
  }
  const { bytesWritten } = session.socket
  const backlogBytes = Math.max(0, state.backlogBytes - carried) + bytesWritten - state.bytesWritten
  state.backlogBytes = Math.min(limits.answerWindowBytesMax, backlogBytes)
  state.bytesWritten = bytesWritten
  if (state.isPingPending) return
  const before = state.bytesRead
  state.bytesRead = session.socket.bytesRead
  // `before` is 0 at a connection's first check, where the bytes of the handshake prove nothing.
  if (before > 0 && state.bytesRead > before) return
  state.isPingPending = true
  session.ping((error) => {
    state.isPingPending = false
    if (!error) state.bytesRead = session.socket.bytesRead
  })
}

function listenError(error: NodeJS.ErrnoException, address: string): KeeperError {
  if (error.code === 'EADDRINUSE') return new KeeperError('E_ADDRESS_IN_USE', `${address} is taken`, { address })
  return new KeeperError('E_INVALID_ARGUMENT', `cannot listen on ${address}: ${error.message}`, { address })
}
