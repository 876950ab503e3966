/** All sessions that have a stream to this member. It keeps no state that new hellos would not rebuild. */

import type { ServerFrame } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { hasRoom } from '../../base/shares.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Gathered } from '../../runtime/cluster-rows.js'
import { ClusterRows } from '../../runtime/cluster-rows.js'
import type { SessionFeature } from '../feature.js'
import type { StreamHandler } from '../grpc/types.js'
import { HeartbeatReplies } from '../liveness/heartbeat-replies.js'
import { SessionRenewals } from '../liveness/lease-renewals.js'
import { ANONYMOUS, allRights, type Rights } from '../rights.js'
import { SessionCalls } from '../stream/calls.js'
import { ClientStream, type ClientStreamHost } from '../stream/client-stream.js'
import { Requests } from '../stream/requests.js'
import type { LocalSessions, Session } from '../stream/session.js'
import { newerStream, type Opened } from '../stream/session-records.js'
import type { Connection, InstanceEntry } from '../types.js'
import type { SessionHubOptions } from '../wire/options.js'
import { Admission } from './admission.js'
import { AdmissionQueue } from './admission-queue.js'
import { FrameHandlers } from './frame-handlers.js'
import type { CheckedHello } from './hello.js'
import { LogWatch } from './log-watch.js'
import { type HubComponents, makeComponents } from './parts.js'
import type { RemoteSession } from './remote-sessions.js'
import { SessionTable } from './session-table.js'

export interface HubStats {
  readonly streams: number
  /** Sessions whose newest stream is or was at this member, and that have not ended. */
  readonly sessions: number
  /** Sessions at all members, according to the store. */
  readonly sessionsEverywhere: number
  /** Frames that arrived on an ended stream, since the start. */
  readonly lateFrames: number
  readonly hellos: number
  readonly hellosWaiting: number
  /** A lower bound on the processes of a connection burst that still wait to join here; 0 without a burst. */
  readonly crowd: number
}

export class SessionHub {
  readonly #parts: HubComponents
  readonly #table: SessionTable
  readonly #watch: LogWatch
  readonly #renewals: SessionRenewals
  readonly #replies: HeartbeatReplies
  readonly #queue: AdmissionQueue
  readonly #admission: Admission
  readonly #handlers: FrameHandlers
  readonly #requests: Requests
  readonly #host: ClientStreamHost
  readonly #cluster: ClusterRows<InstanceEntry>
  readonly #streams = new Set<ClientStream>()
  #lateFrames = 0
  #hellos = 0
  #draining = false
  /** The delay that `drain` was given; 0 before a drain, which selects the default. */
  #reconnectAfterMs = 0

  constructor(options: SessionHubOptions) {
    const parts = makeComponents(options, () => this.#streams.size)
    const { member, clock, logger, limits, executeRequests } = parts
    this.#parts = parts
    this.#table = new SessionTable(parts)
    this.#watch = new LogWatch(parts, this.#table)
    this.#watch.loadNamespace(DEFAULT_NAMESPACE)
    this.#replies = new HeartbeatReplies(parts, this.#table)
    this.#renewals = new SessionRenewals({
      member,
      clock,
      logger,
      batchMs: limits.renewBatchMs,
      onUnknown: (id) => this.#leaseUnknown(id),
      mark: (ids) => this.#replies.mark(ids),
    })
    this.#queue = new AdmissionQueue(clock, limits)
    this.#admission = new Admission({ ...parts, queue: this.#queue, install: (...opened) => this.#install(...opened) })
    this.#requests = new Requests({ limits, execute: executeRequests })
    const calls = new SessionCalls((method) => parts.features.callOf(method), logger)
    this.add(calls)
    this.#handlers = new FrameHandlers({
      parts,
      table: this.#table,
      renewals: this.#renewals,
      replies: this.#replies,
      requests: this.#requests,
      calls,
    })
    this.#host = this.#makeHost()
    this.#cluster = new ClusterRows(parts, {
      topic: 'push.instances',
      rows: () => this.instances(),
      keyOf: ({ namespace, identity }) => [namespace, identity.cluster, identity.role, identity.instance].join('\0'),
    })
  }

  /** Registers a feature for its frames and for session events. Call it before the first stream is attached. */
  add(feature: SessionFeature): void {
    this.#parts.features.add(feature)
  }

  stats(): HubStats {
    return {
      streams: this.#streams.size,
      sessions: this.#table.size,
      sessionsEverywhere: this.#table.size + this.#parts.remote.size,
      lateFrames: this.#lateFrames,
      hellos: this.#hellos,
      hellosWaiting: this.#queue.waiting,
      crowd: this.#queue.crowd,
    }
  }

  /** Takes over a stream. `rights` are those of the client that the transport identified. */
  attach(connection: Connection, rights: Rights = allRights): StreamHandler {
    const stream = new ClientStream(this.#host, connection, rights)
    // The listener has already enforced the per-principal limit for authenticated clients, so they count as 0 here.
    const anonymousStreams = (): number => (rights.principal === ANONYMOUS ? this.#streams.size : 0)
    if (this.#draining) stream.goodbye(this.#stopped())
    else if (!hasRoom(this.#parts.limits.sessionsMax, this.#streams.size, anonymousStreams))
      stream.goodbye(new KeeperError('E_TOO_MANY', `a member serves at most ${this.#parts.limits.sessionsMax} streams`))
    else this.#streams.add(stream)
    return stream
  }

  /** Slows the admission of hellos, because connections wait for their handshake. */
  yieldToBacklog(): void {
    this.#queue.yieldToBacklog()
  }

  /** The row of each process at this member. Features read it, and keep no lists of sessions. */
  get sessions(): LocalSessions {
    return this.#table
  }

  /** As `SessionTable.streamed`. */
  streamed(): Iterable<Session> {
    return this.#table.streamed()
  }

  nameOf(member: number): string {
    return member === this.#parts.member.status().identity.memberId
      ? this.#parts.memberName
      : this.#parts.book.nameOf(member)
  }

  /** All live processes in this member's store, of every namespace served so far. */
  instances(): InstanceEntry[] {
    return [...this.#table.instances(), ...this.#parts.remote.instances()]
  }

  /** Gathers all live processes, each from the member that has its stream. */
  clusterInstances(): Promise<Gathered<InstanceEntry>> {
    return this.#cluster.gather({})
  }

  /** Sessions that have a record in the store but no stream at this member. */
  remoteSessions(): Iterable<RemoteSession> {
    return this.#parts.remote.all()
  }

  /**
   * Refuses new streams, and says goodbye to each open stream as soon as its requests are answered. Each process gets
   * a random reconnect delay: a short one if there are other members, otherwise about `reconnectAfterMs`. The sessions
   * do not end.
   */
  drain({ reconnectAfterMs }: { reconnectAfterMs: number }): void {
    this.#draining = true
    this.#reconnectAfterMs = reconnectAfterMs
    const withinMs = this.#parts.pace.readmissionMs()
    const dismiss = (stream: ClientStream) => stream.goodbye(this.#stopped(), this.#reconnectDelayMs(withinMs))
    for (const stream of [...this.#streams]) this.#requests.finish(stream, () => dismiss(stream))
    if (this.#streams.size === 0) return
    this.#parts.clock.setTimer(this.#parts.limits.drainRequestsMs, () => {
      for (const stream of [...this.#streams]) dismiss(stream)
    })
  }

  /** Ends the streams that are left, at once, and stops listening to the member. */
  close(): void {
    if (!this.#draining) this.drain({ reconnectAfterMs: this.#reconnectAfterMs })
    for (const stream of [...this.#streams]) stream.goodbye(this.#stopped())
    this.#watch.stop()
    this.#replies.close()
    this.#cluster.close()
  }

  #makeHost(): ClientStreamHost {
    const { clock, limits, logger, book, pace } = this.#parts
    return {
      clock,
      limits,
      logger,
      endpoints: () => book.others(),
      reconnectAfterMs: (error) => (error.kind.retry ? this.#reconnectDelayMs(pace.readmissionMs()) : 0),
      admit: (stream, hello) => {
        this.#hellos++
        this.#admission.admit(stream, hello)
      },
      frame: (session, frame) => this.#handlers.take(session, frame),
      writable: (session) => this.#writable(session),
      closed: (stream) => this.#closed(stream),
      late: () => {
        this.#lateFrames++
      },
    }
  }

  #writable(session: Session): void {
    session.slow = false
    if (session.stream) this.#requests.writable(session.stream)
    this.#parts.features.writable(session)
  }

  #closed(stream: ClientStream): void {
    this.#streams.delete(stream)
    this.#table.detach(stream)
  }

  #install(stream: ClientStream, session: Session, hello: CheckedHello, opened: Opened): void {
    const { log, clock, features } = this.#parts
    const record = log.session(session.namespace, session.id)
    // The session may have ended, or moved to a newer stream, since this stream's record was committed.
    if (!record) throw new KeeperError('E_SESSION_UNKNOWN', 'the session ended while it was opened')
    if (record.attachment !== session.attachment) throw newerStream()
    this.#table.forget(session.id)
    const welcome = features.opened(session, hello)
    this.#watch.loadNamespace(session.namespace)
    this.#table.add(session)
    session.lastSeenAt = clock.monotonic()
    session.renewedAt = session.lastSeenAt
    session.stream = stream
    // Only a new session has a secret here. A resumed session's lease may be about to expire, so renew it.
    if (!opened.secret) this.#renewals.add(session.id)
    stream.open(session, () => {
      stream.control({ welcome: { ...this.#welcome(session, hello, opened), ...welcome } })
      if (!session.slow) features.writable(session)
    })
  }

  #welcome(session: Session, hello: CheckedHello, { secret }: Opened): NonNullable<ServerFrame['welcome']> {
    const { member, memberName, book, pace } = this.#parts
    const { clusterId, storeEpoch } = member.status().identity
    return {
      sessionId: String(session.id),
      ...(secret && { sessionSecret: secret }),
      attachment: session.attachment,
      features: String(hello.features),
      clusterId,
      memberName,
      storeEpoch,
      revision: member.store.revision('system'),
      ttlMs: session.ttlMs,
      heartbeatIntervalMs: pace.heartbeatIntervalMs(session.ttlMs),
      silenceMs: pace.silenceMs(session.ttlMs),
      reconnectDelayMs: pace.reconnectDelayMs(session.ttlMs),
      resumed: secret === undefined,
      endpoints: book.all(),
    }
  }

  #leaseUnknown(id: bigint): void {
    const session = this.#table.get(String(id))
    if (session) this.#table.lost(session)
  }

  #stopped(): KeeperError {
    return new KeeperError('E_STOPPED', `keeper ${this.#parts.memberName} stops`)
  }

  /** Returns a random reconnect delay, so that processes spread out. With other members it is at most `withinMs`. */
  #reconnectDelayMs(withinMs: number): number {
    const unit = this.#parts.random.unit()
    if (this.#parts.member.memberList().length > 1) return Math.round(unit * withinMs)
    const meanMs = this.#reconnectAfterMs || this.#parts.limits.drainReconnectMs
    return Math.round(meanMs * (0.5 + unit))
  }
}
