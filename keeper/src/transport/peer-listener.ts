import { createServer as createTcpServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer, TLSSocket, type Server as TlsServer } from 'node:tls'
import type { Clock } from '../base/clock.js'
import { encodeText } from '../base/codec.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Logger } from '../base/logger.js'
import type { Random } from '../base/random.js'
import { type Certificates, certificateRejection, serverTls } from '../base/tls.js'
import { PeerConnection } from './connection.js'
import { frame, type PeerFrame } from './frames.js'
import { challengeFrame, fields, type Hello, peerProtocol, readHello } from './handshake.js'

export interface PeerListenerOptions {
  readonly host: string
  /** 0 picks a free port. */
  readonly port: number
  readonly tls?: Certificates | undefined
  readonly clock: Clock
  readonly random: Random
  readonly logger: Logger
}

/** Takes over a peer's connection, or throws the error with which to refuse it. */
export type Acceptor = (hello: Hello, connection: PeerConnection) => void
/** Handles a request from a process that is not a peer yet. An error that it throws is sent to that process. */
export type QuestionHandler = (body: Record<string, unknown>) => object | Promise<object>

/**
 * The peer port. It opens before this member knows its cluster, because founders find each other through `question`
 * frames. A hello is refused until an acceptor is set.
 */
export class PeerListener {
  readonly #options: PeerListenerOptions
  readonly #server: Server
  /** Connections that have not sent a hello. */
  readonly #awaitingHello = new Set<PeerConnection>()
  readonly #questions = new Map<string, QuestionHandler>()
  /** The refusals that were logged since `at`. A refused peer dials several times a second. */
  #logged = { at: Number.NEGATIVE_INFINITY, refusals: new Set<string>() }
  #acceptor: Acceptor | undefined

  private constructor(options: PeerListenerOptions) {
    this.#options = options
    const { tls } = options
    const onSocket = (socket: Socket) => this.#handshake(socket)
    this.#server = tls ? secureServer(tls, onSocket) : createTcpServer(onSocket)
    this.#server.maxConnections = limits.peerConnectionsMax
  }

  /** Resolves when the port is open. Rejects with E_ADDRESS_IN_USE or E_INVALID_ARGUMENT. */
  static async open(options: PeerListenerOptions): Promise<PeerListener> {
    const listener = new PeerListener(options)
    await new Promise<void>((resolve, reject) => {
      listener.#server.once('error', (error: NodeJS.ErrnoException) => reject(asListenError(error, options)))
      listener.#server.listen({ host: options.host, port: options.port }, resolve)
    })
    listener.#server.on('error', (error) => options.logger.error({ error }, 'peer port'))
    return listener
  }

  get port(): number {
    const address = this.#server.address()
    return typeof address === 'object' && address !== null ? address.port : 0
  }

  /** Sets the acceptor of new peers. Undefined refuses them. */
  accept(acceptor: Acceptor | undefined): void {
    this.#acceptor = acceptor
  }

  /** Sets the handler of a topic. Undefined removes it. */
  onQuestion(topic: string, handler: QuestionHandler | undefined): void {
    if (handler) this.#questions.set(topic, handler)
    else this.#questions.delete(topic)
  }

  async close(): Promise<void> {
    this.#acceptor = undefined
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()))
    for (const connection of this.#awaitingHello) connection.close(new KeeperError('E_STOPPED', 'this keeper stops'))
    await closed
  }

  /** Sends a challenge to a new connection, and waits with a timeout for its first frame: a hello or a question. */
  #handshake(socket: Socket): void {
    const { clock, random } = this.#options
    const nonce = Buffer.from(random.bytes(16)).toString('hex')
    const cleanUp = () => {
      cancel()
      this.#awaitingHello.delete(connection)
    }
    const onFrame = (found: PeerFrame) => {
      if (found.kind === 'question') {
        void this.#answer(connection, found.body, cleanUp)
        return
      }
      cleanUp()
      this.#hello(connection, found, nonce)
    }
    const connection = new PeerConnection(socket, clock, { onFrame, onClosed: cleanUp }, limits.peerHandshakeBytesMax)
    const cancel = clock.setTimer(limits.peerHandshakeTimeoutMs, () =>
      connection.refuse(new KeeperError('E_TIMEOUT', 'no hello came')),
    )
    this.#makeRoom()
    this.#awaitingHello.add(connection)
    // The TLS handshake accepts any certificate, so it is checked here, where the peer can be told the reason.
    const reason = socket instanceof TLSSocket ? certificateRejection(socket) : undefined
    if (reason)
      connection.refuse(new KeeperError('E_TLS', `this keeper does not accept the peer’s certificate: ${reason}`))
    else connection.send(challengeFrame({ protocol: peerProtocol, nonce }))
  }

  /** At the limit, closes the oldest connection without a hello, so that idle ones cannot keep members out. */
  #makeRoom(): void {
    const [oldest] = this.#awaitingHello
    if (oldest && this.#awaitingHello.size >= limits.peerHandshakesMax)
      oldest.refuse(new KeeperError('E_TOO_MANY', 'too many connections have not completed their handshake'))
  }

  #hello(connection: PeerConnection, { kind, body }: PeerFrame, nonce: string): void {
    if (kind !== 'hello') throw new KeeperError('E_FRAME_ORDER', `${kind} before a hello`)
    const hello = readHello(body)
    if (hello.nonce !== nonce) throw new KeeperError('E_UNAUTHENTICATED', 'the hello answers another challenge')
    if (!this.#acceptor) throw new KeeperError('E_UNAVAILABLE', 'this keeper is starting or stopping')
    try {
      this.#acceptor(hello, connection)
      // Allow large frames for a snapshot, because a chunk holds at least one whole record. Before cluster version 6,
      // one record holds the whole history of a delete, however large.
      connection.admit(hello.purpose === 'snapshot' ? limits.snapshotBlockBytesMax : limits.peerFrameBytesMax)
    } catch (thrown) {
      this.#logRefusal(hello.name, asKeeperError(thrown))
      throw thrown
    }
  }

  #logRefusal(from: string, error: KeeperError): void {
    const at = this.#options.clock.monotonic()
    if (at - this.#logged.at > limits.peerRefusalLogMs) this.#logged = { at, refusals: new Set() }
    const { refusals } = this.#logged
    const key = `${from} ${error.message}`
    if (refusals.has(key) || refusals.size >= limits.peerHandshakesMax) return
    refusals.add(key)
    this.#options.logger.warn({ from, error }, 'a peer was refused')
  }

  /** Answers a `question` frame. The handshake timeout keeps running, and closes the connection afterwards. */
  async #answer(connection: PeerConnection, question: Uint8Array, cleanUp: () => void): Promise<void> {
    connection.handOver({ onFrame: () => {}, onClosed: cleanUp })
    try {
      const { topic, body } = fields(question)
      const handler = typeof topic === 'string' ? this.#questions.get(topic) : undefined
      if (!handler) throw new KeeperError('E_UNAVAILABLE', 'this keeper does not answer that now')
      const answer = await handler(typeof body === 'object' && body !== null ? { ...body } : {})
      connection.send(frame('reply', encodeText(JSON.stringify(answer))))
    } catch (thrown) {
      connection.refuse(thrown)
    }
  }
}

/** Creates the mutual TLS server. A peer without a valid certificate is refused later, so that it gets a reason. */
function secureServer(tls: Certificates, onSocket: (socket: Socket) => void): TlsServer {
  const handshakeTimeout = limits.peerHandshakeTimeoutMs
  const server = createTlsServer({ ...serverTls(tls), requestCert: true, handshakeTimeout }, onSocket)
  const stop = tls.onRenewed(() => server.setSecureContext(serverTls(tls)))
  // Ignore failed TLS handshakes. The dialling peer reports them.
  return server.on('close', stop).on('tlsClientError', () => {})
}

function asListenError(error: NodeJS.ErrnoException, { host, port }: PeerListenerOptions): KeeperError {
  const isTaken = error.code === 'EADDRINUSE'
  const message = isTaken ? `peer port ${host}:${port} is taken` : `cannot listen on ${host}:${port}: ${error.message}`
  return new KeeperError(isTaken ? 'E_ADDRESS_IN_USE' : 'E_INVALID_ARGUMENT', message, {}, { cause: error })
}
