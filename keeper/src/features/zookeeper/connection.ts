/** One ZooKeeper client's connection. Requests are served in order, so one that waits for Raft blocks later ones. */

import type { Socket } from 'node:net'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { permits } from '../../store/tree/acl.js'
import { type Attached, Code, type NodeEvent, Permission, type RequestOutcome } from '../../store/tree/types.js'
import { Credentials, type CredentialsOptions } from './credentials.js'
import { type ConnectionFigures, wordOf } from './four-letters.js'
import { admit, type ConnectRequest, type HandshakeContext, readConnect, writeConnected } from './handshake.js'
import { isOverdue, mayAnswer, type SessionLease, type ZooKeeperRenewals } from './liveness.js'
import { proposeTree } from './propose.js'
import { answerRead } from './reads.js'
import { Meter, type Traffic } from './traffic.js'
import type { Watcher, ZnodeWatches } from './watches.js'
import { FrameCutter, type JuteReader, JuteWriter, Malformed, Op } from './wire.js'
import { knownCode, readWrite, writeAnswer, writeTypes, type ZooKeeperWrite } from './writes.js'

export interface ConnectionHost extends HandshakeContext, CredentialsOptions {
  readonly mutual: boolean
  readonly requestBytesMax: number
  readonly watches: ZnodeWatches
  readonly renewals: ZooKeeperRenewals
  readonly bySession: Map<bigint, ZooKeeperConnection>
  readonly traffic: Traffic
  /** Answers a four-letter command such as `ruok`. */
  answerWord(word: string, client: Credentials): string
  /** Logs why a connection is closed, because the protocol cannot send the reason to the client. */
  report(error: KeeperError, socket: Socket): void
}

type Session = Attached & SessionLease

/** A request begins with its length, xid and type, 4 bytes each. The header is the xid and the type. */
const HEADER_BYTES = 8
const TYPE_OFFSET = 8
/** The request types that need no permission check. `undefined` means that the type has not arrived yet. */
const needNoRights: ReadonlySet<number | undefined> = new Set([Op.auth, Op.sasl, Op.closeSession, undefined])
const TIME_SLICE_MS = 8
/** The first two bytes of a TLS handshake record. */
const TLS_HANDSHAKE = 0x1603

export class ZooKeeperConnection implements Watcher {
  readonly socket: Socket
  readonly client: Credentials
  readonly #host: ConnectionHost
  readonly #meter: Meter
  readonly #input = new FrameCutter()
  readonly #output = new JuteWriter()
  readonly #openedAt: number
  #session: Session | undefined
  /** From this time on, the next request first checks that the client may still write its ephemeral nodes. */
  #checkOwnedAt: number | undefined
  /** True while a request waits for the keepers, or the connection has yielded to the event loop. */
  #isWaiting = false
  /** `closeSession` is in flight. */
  #isLeaving = false
  #isClosed = false

  constructor(socket: Socket, host: ConnectionHost) {
    this.socket = socket
    this.#host = host
    this.#meter = new Meter(host.traffic)
    this.#openedAt = host.clock.monotonic()
    this.client = new Credentials(host, { socket, mutual: host.mutual }, () => this.#checkRights())
    socket.on('data', (chunk: Buffer) => this.#receive(chunk))
    socket.on('drain', () => this.#serve())
    socket.on('end', () => this.#serve())
    socket.on('error', () => this.close())
    socket.on('close', () => this.close())
  }

  figures(): ConnectionFigures {
    const queued = this.#meter.inFlight + (this.#session ? this.#input.count() : 0)
    return { socket: this.socket, meter: this.#meter, session: this.#session, openedAt: this.#openedAt, queued }
  }

  maySee({ path, acl }: NodeEvent): boolean {
    return this.client.may('read', path) && permits(acl, Permission.read, this.client.identities)
  }

  notify(frame: Buffer): void {
    if (this.#isClosed) return
    if (this.#output.length === 0) setImmediate(() => this.#flush())
    this.#output.raw(frame)
    this.#meter.notified()
    if (this.socket.writableLength + this.#output.length > limits.zkUnreadBytesMax)
      this.#fail(new KeeperError('E_TOO_LARGE', `the client has ${limits.zkUnreadBytesMax} bytes unread`))
  }

  /** Closes the connection because its session has ended or has a newer connection. */
  detach(): void {
    if (!this.#isLeaving) this.close()
  }

  closeIfOverdue(now: number): void {
    if (this.#session ? isOverdue(this.#session, now) : now - this.#openedAt > limits.zkConnectMs) this.close()
  }

  /** Flushes the output and closes the connection. The session stays open. */
  close(): void {
    if (this.#isClosed) return
    const { watches, renewals, bySession, clock } = this.#host
    this.#flush()
    this.#isClosed = true
    this.client.close()
    watches.forget(this)
    if (this.#session) {
      renewals.forget(this.#session)
      if (bySession.get(this.#session.session) === this) bySession.delete(this.#session.session)
    }
    // Drain the input: unread bytes would cause a TCP reset, which discards the last answer at the client.
    this.socket.resume().end()
    clock.setTimer(limits.zkLingerMs, () => this.socket.destroy())
  }

  #fail(thrown: unknown): void {
    if (this.#isClosed) return
    const isGarbage = thrown instanceof Malformed
    const error = isGarbage ? new KeeperError('E_FRAME_GARBAGE', thrown.message) : asKeeperError(thrown)
    this.#host.report(error, this.socket)
    this.close()
  }

  /** Runs when the client may have lost a permission. Closes the connection if it may not read a watched path. */
  #checkRights(): void {
    // Time 0 makes the check of its ephemeral nodes due at once, unless that check is already scheduled.
    this.#checkOwnedAt ??= 0
    const lost = this.#host.watches.pathsOf(this).find((path) => !this.client.may('read', path))
    // The watches are still allowed. Check that the credentials are still valid too.
    if (lost === undefined) this.client.identify().catch((thrown: unknown) => this.#fail(thrown))
    else {
      this.client.refuse('read', lost)
      this.close()
    }
  }

  /** Lets the session expire if the client may no longer delete its ephemeral nodes (locks). Throws E_PERMISSION. */
  #checkOwned(session: bigint): void {
    this.#checkOwnedAt = undefined
    if (this.client.may('write', '/')) return
    const lost = this.#host.member.store.tree.ephemerals(session).find((path) => !this.client.may('write', path))
    if (lost === undefined) return
    this.#host.barred.add(session)
    this.client.refuse('write', lost)
    throw new KeeperError('E_PERMISSION', `${this.client.name} may not write its ephemeral nodes, so its session ends`)
  }

  #receive(chunk: Buffer): void {
    if (this.#isClosed) return
    this.#input.push(chunk)
    this.#meter.arrived(chunk.length, this.#host.clock.monotonic())
    // Buffer at most one request of the greatest size, with its 4-byte length.
    if (this.#input.bytes > this.#host.requestBytesMax + 4) this.socket.pause()
    this.#serve()
  }

  #flush(): void {
    if (this.#output.length > 0 && this.socket.writable) this.socket.write(this.#output.take())
  }

  /** Blocks the connection until `work` is done. A failure closes it: the protocol has no "outcome unknown" code. */
  #waitFor(work: Promise<void>): void {
    this.#isWaiting = true
    work.then(
      () => {
        this.#isWaiting = false
        this.#countAnswers()
        this.#serve()
      },
      (thrown: unknown) => this.#fail(thrown),
    )
  }

  #serve(): void {
    if (this.#isClosed) return
    try {
      if (this.#session && this.#host.member.store.tree.isFullyClosed()) this.#serveClosed(this.#session)
      else if (this.#session) this.#serveRequests(this.#session)
      else if (!this.#isWaiting) this.#readFirstFrame()
      this.#flush()
      if (this.socket.isPaused() && this.#input.bytes <= this.#host.requestBytesMax + 4) this.socket.resume()
      if (this.socket.readableEnded && !this.#isWaiting && !this.#hasRequest()) this.close()
    } catch (thrown) {
      this.#fail(thrown)
    }
  }

  #readFirstFrame(): void {
    const first = this.#input.peekInt(0) ?? 0
    if (first >>> 16 === TLS_HANDSHAKE)
      throw new Malformed('the client speaks TLS to a plain port: turn its TLS off, or give --zookeeper-tls on')
    const word = wordOf(first)
    if (word !== undefined) this.#waitFor(this.#answerWord(word))
    else if (this.#input.hasFrame(HEADER_BYTES, limits.zkConnectBytesMax))
      this.#waitFor(this.#connect(readConnect(this.#input.take())))
  }

  async #answerWord(word: string): Promise<void> {
    await this.client.identify()
    this.#output.raw(Buffer.from(this.#host.answerWord(word, this.client)))
    this.close()
  }

  async #connect(request: ConnectRequest): Promise<void> {
    const host = this.#host
    await this.client.identify()
    // Skip a client that has disconnected while queued, because it may have resumed its session elsewhere.
    const granted = await admit(host, request, () => this.#isClosed || this.socket.readableEnded)
    if (this.#isClosed) return
    if (!granted) {
      writeConnected(this.#output, request, undefined)
      return this.close()
    }
    const { session, attachment, timeoutMs, renewedAt } = granted
    // Another connection has taken over the session meanwhile.
    if (host.member.store.tree.session(session)?.attachment !== attachment) return this.close()
    this.#session = { session, attachment, timeoutMs, renewedAt, dueSince: undefined, onRenewed: () => this.#serve() }
    // A client that resumes a session sends its credentials afterwards, so delay the check.
    this.#checkOwnedAt = request.session === 0n ? undefined : host.clock.monotonic() + limits.zkLoginMs
    host.bySession.set(session, this)
    host.renewals.touch(this.#session, host.clock.monotonic())
    writeConnected(this.#output, request, granted)
  }

  #hasRequest(): boolean {
    if (this.#isClosed) return false
    const [bytes, bytesMax] = [this.#input.peekInt(0) ?? 0, this.#host.requestBytesMax]
    if (bytes > bytesMax)
      throw new Malformed(`a request of ${bytes} bytes, limit ${bytesMax}: raise --zookeeper-max-request`)
    return this.#input.hasFrame(HEADER_BYTES, bytesMax + 1)
  }

  #takeRequest(): JuteReader {
    const [xid = 0, type = 0] = [this.#input.peekInt(4), this.#input.peekInt(TYPE_OFFSET)]
    const request = this.#input.take()
    this.#meter.taken(xid, type, this.#input.bytes)
    return request
  }

  #countAnswers(): void {
    this.#meter.answered(this.#host.clock.monotonic(), this.#host.member.store.tree.zxid)
  }

  /** Serves a client while a migration has closed the whole tree. No lease is renewed, and only closing is allowed. */
  #serveClosed(session: Session): void {
    if (this.#isWaiting || !this.#hasRequest()) return
    // `expectOpen` throws here, which closes the connection.
    if (this.#input.peekInt(TYPE_OFFSET) !== Op.closeSession) this.#host.member.store.tree.expectOpen('/')
    this.#answer(session, this.#takeRequest())
  }

  #serveRequests(session: Session): void {
    if (this.#input.bytes === 0) return
    const { clock, renewals } = this.#host
    const now = clock.monotonic()
    const isCheckDue = this.#checkOwnedAt !== undefined && now >= this.#checkOwnedAt && !this.#isWaiting
    if (isCheckDue && !needNoRights.has(this.#input.peekInt(TYPE_OFFSET))) this.#checkOwned(session.session)
    renewals.touch(session, now)
    if (!mayAnswer(session, now)) {
      // The lease must be renewed before any answer. A lone ping can wait for the next batch of renewals.
      const isOnlyPing = this.#input.bytes === 4 + HEADER_BYTES && this.#input.peekInt(TYPE_OFFSET) === Op.ping
      if (!isOnlyPing) renewals.renewNow(session)
      return
    }
    while (!this.#isWaiting && !this.socket.writableNeedDrain && this.#hasRequest()) {
      if (this.#output.length >= limits.zkSliceBytes || clock.monotonic() - now > TIME_SLICE_MS)
        this.#waitFor(yieldToEventLoop())
      else if (this.#isWriteNext()) this.#waitFor(this.#write(session, this.#takeWrites()))
      else this.#answer(session, this.#takeRequest())
    }
  }

  #answer(attached: Attached, from: JuteReader): void {
    const { member, watches } = this.#host
    const xid = from.int()
    const type = from.int()
    try {
      if (type === Op.sync) this.#waitFor(this.#sync(xid, from.text()))
      else if (type === Op.closeSession) this.#waitFor(this.#leave(xid, attached))
      else if (type === Op.sasl) this.#waitFor(this.#sasl(xid, from.buffer() ?? Buffer.alloc(0)))
      else if (type === Op.auth) {
        const [, scheme, secret] = [from.int(), from.text(), from.buffer()]
        this.#waitFor(this.#authenticate(xid, scheme, secret ?? Buffer.alloc(0)))
      } else {
        const { session } = attached
        const { store } = member
        const context = { store, tree: store.tree, session, client: this.client, watches, watcher: this }
        answerRead(xid, type, from, this.#output, context)
      }
    } catch (thrown) {
      if (!(thrown instanceof Malformed)) throw thrown
      this.#reply(xid, Code.marshalling).end()
    }
    if (!this.#isWaiting) this.#countAnswers()
  }

  #reply(xid: number, code: number): JuteWriter {
    return this.#output.reply(xid, this.#host.member.store.tree.zxid, code)
  }

  #isWriteNext(): boolean {
    return this.#hasRequest() && writeTypes.has(this.#input.peekInt(TYPE_OFFSET))
  }

  #takeWrites(): ZooKeeperWrite[] {
    const writes: ZooKeeperWrite[] = []
    // Take about `zkSliceBytes` of input: stop when only this many bytes remain.
    const stopAtBytes = this.#input.bytes - limits.zkSliceBytes
    while (writes.length < limits.zkSliceRequests && this.#input.bytes > stopAtBytes && this.#isWriteNext())
      writes.push(readWrite(this.#takeRequest(), this.client))
    return writes
  }

  /** Proposes all waiting writes as one command, so that a leader change cannot drop one and commit a later one. */
  async #write({ session, attachment }: Attached, writes: readonly ZooKeeperWrite[]): Promise<void> {
    // `knownCode` gives a result that is decided without the store. If every write has one, nothing is proposed.
    if (writes.every((write) => knownCode(write) !== undefined)) {
      const { zxid } = this.#host.member.store.tree
      for (const write of writes)
        writeAnswer(this.#output, write, { zxid, code: knownCode(write) as number, written: [] })
      return yieldToEventLoop()
    }
    const { principal, identities } = this.client
    const requests = writes.map(({ operations }) => operations)
    const action = { kind: 'write', session, attachment, identities, requests } as const
    const { outcomes = [] } = await proposeTree(this.#host, principal, action)
    for (const [at, write] of writes.entries()) writeAnswer(this.#output, write, outcomes[at] as RequestOutcome)
  }

  async #sync(xid: number, path: string): Promise<void> {
    await this.#host.member.linearizableRead()
    this.#reply(xid, Code.ok).text(path).end()
  }

  async #authenticate(xid: number, scheme: string, secret: Buffer): Promise<void> {
    const isAccepted = await this.client.add(scheme, secret)
    this.#output.reply(xid, 0, isAccepted ? Code.ok : Code.authFailed).end()
    await this.#afterLogin(isAccepted)
  }

  /** Serves one SASL step. It always sends a token field: Java's client reports AuthFailed for a null one. */
  async #sasl(xid: number, token: Buffer): Promise<void> {
    const answer = await this.client.sasl(token)
    const code = answer ? Code.ok : Code.authFailed
    this.#output.reply(xid, 0, code).buffer(answer).end()
    await this.#afterLogin(answer !== null)
  }

  async #afterLogin(isAccepted: boolean): Promise<void> {
    if (isAccepted) return await yieldToEventLoop()
    // Check now: some clients retry a failed login forever, and each new connection would renew the session.
    if (this.#session) this.#checkOwned(this.#session.session)
    this.close()
  }

  async #leave(xid: number, { session, attachment }: Attached): Promise<void> {
    this.#isLeaving = true
    await proposeTree(this.#host, this.client.principal, { kind: 'close', session, attachment })
    this.#reply(xid, Code.ok).end()
    this.close()
  }
}

const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
