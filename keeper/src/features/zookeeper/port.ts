/** The port for ZooKeeper's clients: it accepts connections and hands them the events of the store. */

import { once } from 'node:events'
import type { AddressInfo, Server, Socket } from 'node:net'
import { type HostPort, hostPortOf } from '../../base/address.js'
import type { CancelTimer } from '../../base/clock.js'
import { ownShares } from '../../base/descriptors.js'
import { type ErrorCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Certificates } from '../../base/tls.js'
import { AdmissionQueue } from '../../session/hub/admission-queue.js'
import type { TreeEvent } from '../../store/tree/types.js'
import type { Platform } from '../feature.js'
import { type ConnectionHost, ZooKeeperConnection } from './connection.js'
import { answerWord, type ConnectionFigures } from './four-letters.js'
import { newListener } from './listener.js'
import { ZooKeeperRenewals } from './liveness.js'
import type { ConnectedClient } from './lockout-check.js'
import { limitsOf } from './port-limits.js'
import { Traffic } from './traffic.js'
import type { ZooKeeperOptions } from './types.js'
import { ZnodeWatches } from './watches.js'

export interface PortOptions extends ZooKeeperOptions {
  readonly tls: Certificates | undefined
  /** The number of SDK streams at this keeper. They share one budget of file descriptors with this port. */
  readonly streams: () => number
  /** Called at each change with the number of descriptors that this port uses. */
  readonly reserveDescriptors: (descriptors: number) => void
}

const SWEEP_MS = 200
/** Clients reconnect in a loop, so each kind of failure is logged once in this time. */
const REPORT_MS = 10_000

export class ZooKeeperPort {
  readonly #platform: Platform
  readonly #options: PortOptions
  readonly #server: Server
  readonly #host: ConnectionHost
  readonly #connections = new Set<ZooKeeperConnection>()
  /** With TLS, these include the sockets in their handshake. */
  readonly #sockets = new Set<Socket>()
  readonly #reportedAt = new Map<ErrorCode, number>()
  readonly #stops: (() => void)[] = []
  #cancelSweep: CancelTimer = () => {}

  constructor(platform: Platform, options: PortOptions) {
    this.#platform = platform
    this.#options = options
    const tls = options.tlsMode === 'off' ? undefined : options.tls
    // The mode `on` never requests client certificates. Without a mode, the port follows --client-cert-auth.
    const mutual = options.tlsMode !== 'on' && tls?.mutual === true
    const report = (error: KeeperError, socket: Socket): void => this.#report(error, socket)
    this.#server = newListener({ tls, mutual, report, accept: (socket) => this.accept(socket) })
    this.#server.prependListener('connection', (socket: Socket) => this.#admitSocket(socket))
    this.#host = {
      ...platform,
      mutual,
      ...limitsOf(options),
      superDigest: options.superDigest,
      users: options.users,
      superUsers: options.superUsers,
      watches: new ZnodeWatches(),
      renewals: new ZooKeeperRenewals(platform),
      bySession: new Map(),
      barred: new Set(),
      traffic: new Traffic(),
      queue: new AdmissionQueue(platform.clock, limits),
      answerWord: (word, client) => {
        const connections = (): ConnectionFigures[] =>
          [...this.#connections].filter(({ socket }) => socket.writable).map((one) => one.figures())
        const port = { port: this.address.port, isTls: tls !== undefined, connections, clients: () => this.clients() }
        return answerWord(word, { ...platform, ...this.#host, ...port }, client)
      },
      report,
    }
  }

  get address(): HostPort {
    return { host: this.#options.listen.host, port: (this.#server.address() as AddressInfo).port }
  }

  stats(): { readonly connections: number; readonly watches: number; readonly requests: number } {
    const { watches, traffic } = this.#host
    return { connections: this.#connections.size, watches: watches.count(), requests: traffic.received }
  }

  /** The clients that have a session. */
  *clients(): Iterable<ConnectedClient> {
    for (const [session, connection] of this.#host.bySession)
      yield { session, client: connection.client, watched: this.#host.watches.pathsOf(connection) }
  }

  hasUser(name: string): boolean {
    return this.#options.users?.has(name) ?? false
  }

  /** Starts listening. Rejects with E_ADDRESS_IN_USE, E_INVALID_ARGUMENT. */
  async open(): Promise<void> {
    const { logger } = this.#platform
    const { host, port } = this.#options.listen
    this.#server.listen({ host, port, backlog: limits.acceptBacklog })
    await once(this.#server, 'listening').catch((cause: NodeJS.ErrnoException) => {
      const code = cause.code === 'EADDRINUSE' ? 'E_ADDRESS_IN_USE' : 'E_INVALID_ARGUMENT'
      throw new KeeperError(code, `--listen-zookeeper: ${cause.message}`, { host, port }, { cause })
    })
    this.#server.on('error', (err) => logger.warn({ err }, 'a ZooKeeper connection could not be accepted'))
  }

  /** Follows the store. Call it before the first connection. */
  start(): void {
    const { member } = this.#platform
    this.#stops.push(
      member.onApplied(({ treeEvents = [] }) => this.#deliver(treeEvents)),
      // A snapshot brings no events. The clients reconnect, and `setWatches` finds what they missed.
      member.onReplaced(() => this.#closeConnections()),
      // In trouble, watches would fire late or never. So the connections close, and the sessions continue at another member.
      member.onTrouble((trouble) => trouble && trouble.clients !== 'stay' && this.#closeConnections()),
    )
    this.#sweep()
  }

  /** Closes the port and its connections. The sessions live on, so that clients can resume them at another member. */
  async close(): Promise<void> {
    this.#cancelSweep()
    for (const stop of this.#stops) stop()
    this.#closeConnections()
    for (const socket of this.#sockets) socket.destroy()
    await new Promise((resolve) => this.#server.close(resolve))
  }

  /** Counts a new socket against the budget of file descriptors, and destroys it if the budget is used up. */
  #admitSocket(socket: Socket): void {
    const most = Math.min(limits.zkConnectionsMax, ownShares.sessions - this.#options.streams())
    if (this.#sockets.size >= most) {
      this.#report(new KeeperError('E_TOO_MANY', `this keeper has room for ${most} connections: see ulimit -n`), socket)
      socket.destroy()
      return
    }
    this.#sockets.add(socket)
    this.#options.reserveDescriptors(this.#sockets.size)
    socket.once('close', () => {
      this.#sockets.delete(socket)
      this.#options.reserveDescriptors(this.#sockets.size)
    })
  }

  accept(socket: Socket): void {
    if (socket.destroyed) return
    // A client may half-close after its last request, as `echo ruok | nc` does.
    socket.allowHalfOpen = true
    const connection = new ZooKeeperConnection(socket, this.#host)
    this.#connections.add(connection)
    socket.once('close', () => this.#connections.delete(connection))
  }

  #deliver(events: readonly TreeEvent[]): void {
    for (const event of events) {
      if (event.type === 'detached') this.#host.bySession.get(event.session)?.detach()
      else this.#host.watches.fire(event)
    }
  }

  #closeConnections(): void {
    for (const connection of this.#connections) connection.close()
  }

  #sweep(): void {
    const { clock, member } = this.#platform
    for (const session of this.#host.barred) if (!member.store.tree.session(session)) this.#host.barred.delete(session)
    const now = clock.monotonic()
    for (const connection of this.#connections) connection.closeIfOverdue(now)
    this.#cancelSweep = clock.setTimer(SWEEP_MS, () => this.#sweep())
  }

  #report({ code, message }: KeeperError, { remoteAddress = '', remotePort = 0 }: Socket): void {
    const { clock, logger } = this.#platform
    if (clock.monotonic() - (this.#reportedAt.get(code) ?? -REPORT_MS) < REPORT_MS) return
    this.#reportedAt.set(code, clock.monotonic())
    logger.warn({ code, client: hostPortOf(remoteAddress, remotePort) }, `closed a ZooKeeper connection: ${message}`)
  }
}
