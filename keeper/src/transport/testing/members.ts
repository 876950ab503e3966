import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { type Clock, systemClock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { silentLogger } from '../../base/logger.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { checkPeerMessage } from '../../raft/check-message.js'
import { type DraftMessage, newMessage } from '../../raft/message.js'
import type { MemberId, Message } from '../../raft/types.js'
import { FrameReader, type PeerFrame } from '../frames.js'
import { type Hello, helloFrame, peerProtocol, readChallenge, readRefusal } from '../handshake.js'
import { PeerBook } from '../peer-book.js'
import { PeerListener } from '../peer-listener.js'
import { TcpTransport } from '../tcp-transport.js'
import type { PeerMessage, PeerReceiver, StateRecord } from '../types.js'

export const heartbeat = (from: MemberId, to: MemberId, commit = 0): Message => ({
  ...newMessage('MsgHeartbeat', to, from, 1),
  commit,
})

export function snapshotMessage(from: MemberId, to: MemberId): Message {
  const message: DraftMessage = newMessage('MsgSnap', to, from, 3)
  const confState = { voters: [1, 2], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false }
  message.snapshot = { index: 10, term: 2, data: new Uint8Array(), confState }
  return message
}

/** Records what a member receives. `takeSnapshot` handles snapshots. */
export class RecordingReceiver implements PeerReceiver {
  readonly heard: PeerMessage[] = []
  readonly lost: MemberId[] = []
  readonly unreachables: MemberId[] = []
  takeSnapshot: (records: AsyncIterable<StateRecord>) => Promise<void> = async () => {}

  /** The `commit` value of each message received; −1 for a message that is not a Raft message. */
  get commits(): number[] {
    return this.heard.map((message) => (message.kind === 'raft' ? message.message.commit : -1))
  }

  receive(_from: MemberId, messages: readonly PeerMessage[]): void {
    this.heard.push(...messages)
  }

  receiveSnapshot(_from: MemberId, _message: Message, records: AsyncIterable<StateRecord>): Promise<void> {
    return this.takeSnapshot(records)
  }

  connectionLost(to: MemberId): void {
    this.lost.push(to)
  }

  unreachable(to: MemberId): void {
    this.unreachables.push(to)
  }
}

type PeerOptions = Partial<{ folder: string; clock: Clock; seed: number; port: number }>

/** A transport and its listener, without a member behind them. */
export class TestPeer {
  readonly receiver = new RecordingReceiver()
  readonly refusals: string[] = []
  readonly id: MemberId
  readonly listener: PeerListener
  readonly transport: TcpTransport
  readonly book = new PeerBook()

  private constructor(id: MemberId, listener: PeerListener, options: PeerOptions) {
    const { folder = `f${id}`, clock = systemClock, seed = id } = options
    this.id = id
    this.listener = listener
    this.transport = new TcpTransport({
      own: { clusterId: 'c1', id, name: `n${id}`, folder, address: this.address },
      listener,
      clock,
      random: seededRandom(seed),
      logger: silentLogger,
      addressOf: (other) => this.book.addressOf(other),
      admit: (hello) => this.book.admit(hello),
      check: checkPeerMessage,
      onRefused: (_by, { code }) => this.refusals.push(code),
    })
    this.transport.start(this.receiver)
  }

  static async start(id: MemberId, options: PeerOptions = {}): Promise<TestPeer> {
    const { clock = systemClock, port = 0 } = options
    const place = { host: '127.0.0.1', port }
    const listener = await PeerListener.open({ ...place, clock, random: seededRandom(id), logger: silentLogger })
    return new TestPeer(id, listener, options)
  }

  get address(): string {
    return `127.0.0.1:${this.listener.port}`
  }

  /** Adds peers to the address book. An address may be that of a `Wire`, the TCP proxy in wires.ts. */
  meet(...others: readonly { id: MemberId; peer: string }[]): void {
    this.book.learn(others.map(({ id, peer }) => ({ id, name: `n${id}`, peer })))
  }

  /** Sends a Raft heartbeat. The test recognizes it by its `commit` value. */
  say(to: MemberId, commit: number): void {
    this.transport.send(to, [{ kind: 'raft', message: heartbeat(this.id, to, commit) }])
  }

  async end(): Promise<void> {
    await this.transport.close()
    await this.listener.close()
  }
}

/** Members 1 to `count`, each known to all. */
export async function startPeers(count: number, clock?: Clock): Promise<TestPeer[]> {
  const members: TestPeer[] = []
  for (let id = 1; id <= count; id++) members.push(await TestPeer.start(id, clock ? { clock } : {}))
  for (const member of members) member.meet(...members.map(({ address }, at) => ({ id: at + 1, peer: address })))
  return members
}

/** A raw client of the peer port that can send arbitrary frames. */
export class RawClient {
  static readonly #all = new Set<RawClient>()
  readonly frames: PeerFrame[] = []
  closed = false
  readonly #socket: Socket

  private constructor(socket: Socket) {
    this.#socket = socket
    const reader = new FrameReader()
    socket.on('data', (chunk: Buffer) => this.frames.push(...reader.push(chunk)))
    socket.on('error', () => {})
    socket.on('close', () => {
      this.closed = true
    })
  }

  static async at(address: string): Promise<RawClient> {
    const [host, port] = address.split(':')
    const socket = connect(Number(port), host)
    const client = new RawClient(socket)
    RawClient.#all.add(client)
    await once(socket, 'connect')
    return client
  }

  static endAll(): void {
    for (const client of RawClient.#all) client.end()
    RawClient.#all.clear()
  }

  /** Sends a hello as member 2 of cluster c1, with `overrides` applied. */
  static async hello(address: string, overrides: Partial<Record<keyof Hello, unknown>> = {}): Promise<RawClient> {
    const client = await RawClient.at(address)
    const { nonce } = readChallenge((await client.next('challenge')).body)
    const hello = { protocol: peerProtocol, nonce, clusterId: 'c1', from: 2, to: 1, name: 'n2', folder: 'f2' }
    const more = { incarnation: 'a', address: '127.0.0.1:1', features: 0, purpose: 'messages', ...overrides }
    client.write(helloFrame({ ...hello, ...more } as Hello))
    return client
  }

  write(bytes: Uint8Array): void {
    this.#socket.write(bytes)
  }

  /** Waits for the next frame of a kind, discarding earlier frames. */
  async next(kind: PeerFrame['kind']): Promise<PeerFrame> {
    while (!this.frames.some((frame) => frame.kind === kind)) {
      if (this.closed) throw new KeeperError('E_CONNECTION', `closed without a ${kind}`)
      await Promise.race([once(this.#socket, 'data'), once(this.#socket, 'close')])
    }
    const at = this.frames.findIndex((frame) => frame.kind === kind)
    return this.frames.splice(0, at + 1)[at] as PeerFrame
  }

  async refusal(): Promise<string> {
    return readRefusal((await this.next('refusal')).body).code
  }

  end(): void {
    this.#socket.destroy()
  }
}
