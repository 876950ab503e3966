import type { Clock } from '../base/clock.js'
import { KeeperError } from '../base/errors.js'
import type { Logger } from '../base/logger.js'
import type { Random } from '../base/random.js'
import type { Certificates } from '../base/tls.js'
import { versionNumber as release } from '../base/version.js'
import type { MemberId, Message } from '../raft/types.js'
import type { PeerConnection } from './connection.js'
import { connectTimeoutMs, dial, dialTimeoutMs } from './dial.js'
import { Displacement, Incarnations } from './duplicate-members.js'
import { type Challenge, type Hello, peerProtocol, welcomeFrame } from './handshake.js'
import { Inbound } from './inbound.js'
import { Outbound } from './outbound.js'
import type { PeerListener } from './peer-listener.js'
import { SnapshotReceiver } from './snapshot-receiver.js'
import { SnapshotSender } from './snapshot-sender.js'
import type { PeerMessage, PeerReceiver, StateRecord, Transport } from './types.js'

export interface OwnIdentity {
  readonly clusterId: string
  readonly id: MemberId
  readonly name: string
  readonly folder: string
  /** The address at which the other members reach this one; empty if it is not known. */
  readonly address: string
}

export interface TcpTransportOptions {
  readonly own: OwnIdentity
  readonly listener: PeerListener
  readonly clock: Clock
  readonly random: Random
  readonly logger: Logger
  readonly tls?: Certificates | undefined
  readonly features?: number
  /** The connect and handshake timeouts derive from it. */
  readonly electionTimeoutMs?: number | undefined
  /** A member's peer address; undefined if unknown. */
  readonly addressOf: (id: MemberId) => string | undefined
  readonly nameOf?: (id: MemberId) => string | undefined
  /** Throws the error with which to refuse a peer that may not connect. */
  readonly admit: (hello: Hello) => void
  /** Throws E_FRAME_GARBAGE for an invalid Raft message. */
  readonly check: (message: Message) => void
  readonly onRefused?: (by: MemberId, error: KeeperError) => void
}

/** `Transport` over TCP: one message stream in each direction per peer, and a separate connection per snapshot. */
export class TcpTransport implements Transport {
  readonly #options: TcpTransportOptions
  readonly #outbound = new Map<MemberId, Outbound>()
  readonly #inbound = new Map<MemberId, Inbound>()
  /** Snapshots that come in, by sender and transfer. */
  readonly #snapshots = new Map<string, SnapshotReceiver>()
  /** Each sender's last superseded snapshot transfer. That transfer must not resume and displace the newer one. */
  readonly #superseded = new Map<MemberId, string>()
  readonly #announcedAddresses = new Map<MemberId, string>()
  /** The members whose latest hello or welcome had no release. */
  readonly #unnamed = new Set<MemberId>()
  readonly #incarnations = new Incarnations()
  readonly #displacement: Displacement
  /** A random id of this process, new at each start. */
  readonly #incarnation: string
  readonly #stop = new AbortController()
  #receiver: PeerReceiver | undefined

  constructor(options: TcpTransportOptions) {
    this.#options = options
    this.#displacement = new Displacement(options.clock)
    this.#incarnation = Buffer.from(options.random.bytes(8)).toString('hex')
  }

  start(receiver: PeerReceiver): void {
    this.#receiver = receiver
    this.#options.listener.accept((hello, connection) => this.#accept(hello, connection))
  }

  send(to: MemberId, messages: readonly PeerMessage[], atOnce = false): void {
    if (!this.#stop.signal.aborted) this.#outboundTo(to).send(messages, atOnce)
  }

  /** Dials the members ahead of the first message. */
  connect(ids: readonly MemberId[]): void {
    for (const id of ids) if (id !== this.#options.own.id) this.#outboundTo(id).connect()
  }

  async sendSnapshot(to: MemberId, message: Message, records: AsyncIterable<StateRecord>): Promise<void> {
    const { clock, random } = this.#options
    const transfer = Buffer.from(random.bytes(8)).toString('hex')
    const { signal } = this.#stop
    const connect = async () => {
      const dialled = this.#dial(to, { purpose: 'snapshot', transfer }, signal)
      if (!dialled) throw new KeeperError('E_CONNECTION', `the address of member ${to} is unknown`)
      const { connection, welcome } = await dialled
      return { connection, next: welcome.next ?? 0 }
    }
    await new SnapshotSender({ clock, signal, dial: connect }).send(message, records)
  }

  /** True if the outgoing stream to this member is connected. */
  connected(id: MemberId): boolean {
    return this.#outbound.get(id)?.connected ?? false
  }

  recheckPeers(): void {
    for (const id of this.#unnamed) {
      const refusal = this.#receiver?.refusalOfUnnamed?.(id)
      if (!refusal) continue
      this.#outbound.get(id)?.close(refusal)
      this.#outbound.delete(id)
      this.#inbound.get(id)?.close(refusal)
    }
  }

  async close(): Promise<void> {
    const reason = new KeeperError('E_STOPPED', 'this keeper stops')
    this.#options.listener.accept(undefined)
    this.#receiver = undefined
    this.#stop.abort(reason)
    for (const outbound of this.#outbound.values()) outbound.close(reason)
    for (const inbound of [...this.#inbound.values()]) inbound.close(reason)
    for (const snapshot of [...this.#snapshots.values()]) snapshot.abort(reason)
  }

  /** Records whether a peer's hello or welcome has a release. Returns the error if the peer is too old. */
  #refusalOf(id: MemberId, greeting: Pick<Hello, 'release'>): KeeperError | undefined {
    if (greeting.release !== undefined) return void this.#unnamed.delete(id)
    this.#unnamed.add(id)
    return this.#receiver?.refusalOfUnnamed?.(id)
  }

  #outboundTo(to: MemberId): Outbound {
    const existing = this.#outbound.get(to)
    if (existing) return existing
    const { clock, random, logger, onRefused, nameOf } = this.#options
    // Retries that fail with the same code are logged once, until a dial succeeds.
    let loggedCode = ''
    const outbound = new Outbound({
      clock,
      random,
      dial: (signal) =>
        this.#dial(to, { purpose: 'messages' }, signal)?.then(({ connection }) => {
          loggedCode = ''
          return connection
        }),
      lost: () => this.#receiver?.connectionLost(to),
      unreachable: () => this.#receiver?.unreachable(to),
      refused: (error) => {
        onRefused?.(to, error)
        if (this.#displacement.refusedWith(error)) this.#receiver?.displaced?.(error)
        const address = this.#addressOf(to)
        // A retryable error means that the peer is starting or stopping.
        const level = error.kind.retry ? 'info' : 'warn'
        if (loggedCode !== error.code)
          logger[level]({ to, address, error }, `${nameOf?.(to) ?? 'a member'} refuses this one at ${address}`)
        loggedCode = error.code
      },
    })
    this.#outbound.set(to, outbound)
    return outbound
  }

  #addressOf(id: MemberId): string | undefined {
    return this.#options.addressOf(id) ?? this.#announcedAddresses.get(id)
  }

  #dial(to: MemberId, purpose: Pick<Hello, 'purpose' | 'transfer'>, signal: AbortSignal) {
    const address = this.#addressOf(to)
    if (address === undefined) return undefined
    const { own, clock, tls, features = 0, electionTimeoutMs } = this.#options
    const { clusterId, id, name, folder } = own
    const hello = ({ nonce }: Challenge): Hello => ({
      protocol: peerProtocol,
      nonce,
      clusterId,
      from: id,
      to,
      name,
      folder,
      incarnation: this.#incarnation,
      address: own.address,
      features,
      release,
      ...purpose,
    })
    const waits = { connectTimeoutMs: connectTimeoutMs(electionTimeoutMs), timeoutMs: dialTimeoutMs(electionTimeoutMs) }
    return dial({ address, clock, ...waits, tls, signal }, hello, (welcome) => this.#refusalOf(to, welcome))
  }

  /** Validates a hello and takes over the connection. Throws the error with which to refuse it. */
  #accept(hello: Hello, connection: PeerConnection): void {
    const { own, admit, features = 0 } = this.#options
    if (hello.clusterId !== own.clusterId)
      throw new KeeperError(
        'E_CLUSTER_FOREIGN',
        `${own.name} is of cluster ${own.clusterId}, ${hello.name} of ${hello.clusterId}`,
      )
    // A wrong DNS answer can make a member dial itself. That needs its own error, because E_MEMBER_DUPLICATE would
    // make the member exit.
    if (hello.from === own.id && hello.incarnation === this.#incarnation)
      throw new KeeperError(
        'E_MEMBER_UNKNOWN',
        `the address of member ${hello.to} leads back to ${own.name}: check DNS`,
      )
    if (hello.from === own.id)
      throw new KeeperError(
        'E_MEMBER_DUPLICATE',
        `${hello.name} at ${hello.address} has the identity of ${own.name} at ${own.address}`,
      )
    if (hello.to !== own.id)
      throw new KeeperError('E_MEMBER_UNKNOWN', `member ${hello.to} was dialled, but here is ${own.name} (${own.id})`)
    admit(hello)
    const refusal = this.#refusalOf(hello.from, hello)
    if (refusal) throw refusal
    const before = this.#inbound.get(hello.from)
    if (before && before.hello.folder !== hello.folder)
      throw new KeeperError(
        'E_MEMBER_DUPLICATE',
        `${hello.name} is connected from ${before.hello.address} already, with another data folder than the one at ${hello.address}`,
      )
    // A new process of the member may take over only once the old process's stream has gone silent or closed.
    if (before?.alive && before.hello.incarnation !== hello.incarnation)
      throw new KeeperError(
        'E_MEMBER_DUPLICATE',
        `${hello.name} is connected from ${before.hello.address} already; the one at ${hello.address} is another process`,
      )
    this.#incarnations.see(hello)
    if (hello.address !== '') this.#announcedAddresses.set(hello.from, hello.address)
    if (hello.purpose === 'snapshot') this.#acceptSnapshot(hello, connection, features)
    else {
      this.#acceptMessages(hello, connection)
      connection.send(welcomeFrame({ protocol: peerProtocol, features, release }))
      // A peer that reaches this member can probably be reached too.
      this.#outboundTo(hello.from).peerConnected()
    }
  }

  /** Starts receiving a member's messages. The new stream replaces that member's previous one. */
  #acceptMessages(hello: Hello, connection: PeerConnection): void {
    const { from } = hello
    const before = this.#inbound.get(from)
    const { own, check } = this.#options
    const inbound = new Inbound({
      hello,
      own: own.id,
      check,
      receive: (messages) => this.#receiver?.receive(from, messages),
      closed: () => {
        if (this.#inbound.get(from) !== inbound) return
        this.#inbound.delete(from)
        this.#receiver?.connectionLost(from)
      },
    })
    this.#inbound.set(from, inbound)
    before?.close(new KeeperError('E_FENCED', 'a newer stream of this member took over'))
    inbound.attach(connection)
  }

  #acceptSnapshot({ from, transfer = '' }: Hello, connection: PeerConnection, features: number): void {
    const receiver = this.#receiver
    if (!receiver) throw new KeeperError('E_UNAVAILABLE', 'this keeper is starting or stopping')
    const { own, clock, check } = this.#options
    const key = `${from}/${transfer}`
    if (this.#superseded.get(from) === transfer) throw new KeeperError('E_FENCED', 'the sender began a newer snapshot')
    const snapshot: SnapshotReceiver =
      this.#snapshots.get(key) ??
      new SnapshotReceiver({
        from,
        receiver,
        clock,
        check: (message) => {
          if (message.from !== from || message.to !== own.id)
            throw new KeeperError('E_FRAME_GARBAGE', 'a snapshot of another member')
          check(message)
        },
        onDone: () => {
          if (this.#snapshots.get(key) === snapshot) this.#snapshots.delete(key)
        },
      })
    if (!this.#snapshots.has(key)) {
      // A member sends one snapshot at a time, so it has abandoned any earlier one.
      for (const [other, old] of this.#snapshots) {
        if (!other.startsWith(`${from}/`)) continue
        this.#superseded.set(from, other.slice(`${from}/`.length))
        old.abort(new KeeperError('E_CONNECTION', 'the sender began anew'))
      }
      this.#snapshots.set(key, snapshot)
    }
    connection.send(welcomeFrame({ protocol: peerProtocol, features, release, next: snapshot.next }))
    snapshot.attach(connection)
  }
}
