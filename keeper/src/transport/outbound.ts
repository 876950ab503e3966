import type { CancelTimer, Clock } from '../base/clock.js'
import { ByteWriter } from '../base/codec.js'
import type { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Random } from '../base/random.js'
import type { PeerConnection } from './connection.js'
import { frameHeaderBytes, sealFrame } from './frames.js'
import { writePeerMessage } from './message-codec.js'
import type { PeerMessage } from './types.js'

export interface OutboundParts {
  readonly clock: Clock
  readonly random: Random
  /** Connects and handshakes. Returns undefined if the peer's address is not known. */
  dial(signal: AbortSignal): Promise<PeerConnection> | undefined
  /** Called when an established connection broke. */
  lost(): void
  /** Called when a dial failed or messages were dropped. */
  unreachable(): void
  refused(error: KeeperError): void
}

/**
 * The outgoing message stream to one member. Messages are queued only while dialling, and only up to a limit.
 * Otherwise they are dropped, because Raft tolerates loss and late messages are of little use.
 */
export class Outbound {
  readonly #parts: OutboundParts
  readonly #abort = new AbortController()
  #connection: PeerConnection | undefined
  /** `pausing`: between a failure and the next attempt. */
  #state: 'idle' | 'dialling' | 'pausing' = 'idle'
  #waiting: Buffer[] = []
  #waitingBytes = 0
  /** True if the current backoff follows a failed dial, not a broken connection. */
  #dialFailed = false
  /** True if the peer has connected to this member since the current dial began. */
  #peerDialledIn = false
  /** Consecutive dials that failed or whose connection closed quickly. */
  #failures = 0
  #openedAt = 0
  #cancelRetry: CancelTimer = () => {}

  constructor(parts: OutboundParts) {
    this.#parts = parts
  }

  get connected(): boolean {
    return this.#connection !== undefined
  }

  send(messages: readonly PeerMessage[], atOnce = false): void {
    if (this.#mustDrop()) this.#parts.unreachable()
    else if (this.#connection) this.#connection.send(encode(messages), atOnce)
    else this.#enqueue(encode(messages))
  }

  /** Starts dialling, unless it is connected, dialling or backing off. */
  connect(): void {
    if (this.#connection || this.#state !== 'idle' || this.#abort.signal.aborted) return
    const dialled = this.#parts.dial(this.#abort.signal)
    if (!dialled) {
      // The peer's address is unknown, so the queued messages are dropped.
      const missed = this.#waiting.length > 0
      this.#clearWaiting()
      if (missed) this.#parts.unreachable()
      return
    }
    this.#state = 'dialling'
    this.#peerDialledIn = false
    dialled.then(
      (connection) => this.#opened(connection),
      (error: KeeperError) => this.#failed(error),
    )
  }

  /**
   * The peer has connected to this member, so it is probably reachable again. Dials without waiting for the backoff.
   */
  peerConnected(): void {
    this.#peerDialledIn = true
    if (this.#state === 'pausing' && this.#dialFailed) this.#endPause()
    else this.connect()
  }

  close(reason: KeeperError): void {
    this.#cancelRetry()
    this.#abort.abort(reason)
    this.#connection?.close(reason)
    this.#connection = undefined
    this.#clearWaiting()
  }

  /** True while backing off, or while the send queue is full. */
  #mustDrop(): boolean {
    if (this.#connection) return this.#connection.queuedBytes > limits.peerQueueBytesMax
    return this.#state === 'pausing' || this.#waitingBytes > limits.peerWaitingBytesMax
  }

  #enqueue(bytes: Buffer): void {
    this.#waiting.push(bytes)
    this.#waitingBytes += bytes.length
    this.connect()
  }

  #opened(connection: PeerConnection): void {
    this.#state = 'idle'
    this.#openedAt = this.#parts.clock.monotonic()
    this.#connection = connection
    connection.handOver({
      // The peer sends only keepalives on this stream.
      onFrame: () => {},
      onClosed: () => this.#broke(connection),
    })
    const waiting = this.#waiting
    this.#clearWaiting()
    for (const bytes of waiting) connection.send(bytes)
  }

  #broke(connection: PeerConnection): void {
    if (this.#connection !== connection) return
    this.#connection = undefined
    if (this.#abort.signal.aborted) return
    this.#parts.lost()
    const lasted = this.#parts.clock.monotonic() - this.#openedAt >= limits.peerRedialMaxMs
    if (lasted) this.#failures = 0
    // Back off when connections close soon after the handshake.
    if (lasted) this.connect()
    else this.#pause(false)
  }

  #failed(error: KeeperError): void {
    if (this.#abort.signal.aborted) return
    this.#clearWaiting()
    this.#parts.refused(error)
    this.#parts.unreachable()
    // If the peer connected to this member during the dial, it is reachable again, so retry without a backoff.
    if (this.#peerDialledIn) this.#endPause()
    else this.#pause(true)
  }

  #pause(dialFailed: boolean): void {
    this.#failures++
    this.#state = 'pausing'
    this.#dialFailed = dialFailed
    this.#cancelRetry = this.#parts.clock.setTimer(this.#pauseMs(), () => this.#endPause())
  }

  #endPause(): void {
    this.#cancelRetry()
    this.#state = 'idle'
    this.connect()
  }

  #pauseMs(): number {
    const mean = Math.min(limits.peerRedialMinMs * 2 ** Math.min(this.#failures - 1, 10), limits.peerRedialMaxMs)
    return mean * (0.5 + this.#parts.random.unit())
  }

  #clearWaiting(): void {
    this.#waiting = []
    this.#waitingBytes = 0
  }
}

function encode(messages: readonly PeerMessage[]): Buffer {
  const writer = new ByteWriter(sizeOf(messages))
  writer.raw(emptyHeader)
  for (const message of messages) writePeerMessage(writer, message)
  return sealFrame(writer.finish(), 'messages')
}

const emptyHeader = new Uint8Array(frameHeaderBytes)
const messageBytes = 96
const entryBytes = 32

/** Estimates the frame's size generously, so that the writer rarely grows. */
function sizeOf(messages: readonly PeerMessage[]): number {
  let bytes = frameHeaderBytes
  for (const message of messages) {
    bytes += messageBytes
    if (message.kind === 'raft') for (const { data } of message.message.entries) bytes += data.length + entryBytes
    else if (message.kind === 'propose') bytes += message.batch.length
    else if (message.kind === 'ask' || message.kind === 'answer') bytes += message.body.length
  }
  return bytes
}
