import { type Clock, delay, type MonotonicMs } from '../base/clock.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Message } from '../raft/types.js'
import type { PeerConnection } from './connection.js'
import { ChunkWriter, readTaken } from './snapshot-codec.js'
import type { StateRecord } from './types.js'

export interface SnapshotSenderParts {
  readonly clock: Clock
  readonly signal: AbortSignal
  /** Opens a connection for this snapshot. `next` is the chunk that the receiver needs. */
  dial(): Promise<{ connection: PeerConnection; next: number }>
}

/**
 * Sends one snapshot with a sliding window. Unacknowledged chunks are kept, so a broken connection resends at most
 * one window.
 */
export class SnapshotSender {
  readonly #parts: SnapshotSenderParts
  readonly #writer = new ChunkWriter()
  /** The frames of the unacknowledged chunks. The first of them is chunk number `#first`. */
  #window: Buffer[] = []
  #first = 0
  /** The end frame, once all chunks were sent. It is sent again after a reconnect. */
  #end: Buffer | undefined
  #connection: PeerConnection | undefined
  #isComplete = false
  /** The time of the last acknowledgement, or of the start. */
  #ackedAt: MonotonicMs
  #refusal: KeeperError | undefined
  #wake: () => void = () => {}

  constructor(parts: SnapshotSenderParts) {
    this.#parts = parts
    this.#ackedAt = parts.clock.monotonic()
  }

  /**
   * Resolves when the receiver has the snapshot. Rejects with its error, E_CONNECTION, E_TIMEOUT, E_STOPPED, or the
   * error of `records`.
   */
  async send(message: Message, records: AsyncIterable<StateRecord>): Promise<void> {
    const { signal } = this.#parts
    const onAbort = () => this.#wake()
    signal.addEventListener('abort', onAbort)
    try {
      await this.#put(this.#writer.begin(message))
      for await (const chunk of chunksOf(records)) {
        // The receiver may finish early, without needing the rest.
        if (this.#isComplete) return
        await this.#put(this.#writer.chunk(chunk))
      }
      this.#end = this.#writer.end()
      this.#connection?.send(this.#end)
      while (!this.#isComplete) await this.#progress()
    } finally {
      signal.removeEventListener('abort', onAbort)
      this.#connection?.close(new KeeperError('E_STOPPED', 'the snapshot is over'))
    }
  }

  async #put(bytes: Buffer): Promise<void> {
    while (!this.#isComplete && (this.#window.length >= limits.snapshotWindowChunks || !this.#connection))
      await this.#progress()
    this.#window.push(bytes)
    this.#connection?.send(bytes)
  }

  /** Waits for an acknowledgement, or reconnects. */
  async #progress(): Promise<void> {
    if (this.#refusal) throw this.#refusal
    if (this.#parts.signal.aborted) throw new KeeperError('E_STOPPED', 'this keeper stops')
    if (!this.#connection) return await this.#connect()
    await this.#waitForAck()
  }

  /** Waits for the next event. Throws E_TIMEOUT if a connected receiver acknowledges nothing for `snapshotStallMs`. */
  async #waitForAck(): Promise<void> {
    const { clock } = this.#parts
    const remainingMs = this.#ackedAt + limits.snapshotStallMs - clock.monotonic()
    if (remainingMs <= 0)
      throw new KeeperError('E_TIMEOUT', `the receiver acknowledged no snapshot chunk for ${limits.snapshotStallMs} ms`)
    let cancel = () => {}
    await new Promise<void>((resolve) => {
      this.#wake = resolve
      cancel = clock.setTimer(remainingMs, resolve)
    })
    cancel()
  }

  async #connect(): Promise<void> {
    const { clock, signal } = this.#parts
    const deadline = clock.monotonic() + limits.snapshotResumeMs
    for (;;) {
      if (signal.aborted) throw new KeeperError('E_STOPPED', 'this keeper stops')
      const error = await this.#attempt()
      if (!error) return
      if (!isTransient(error) || clock.monotonic() > deadline) throw error
      await delay(clock, limits.peerRedialMaxMs, signal).catch(() => {})
    }
  }

  async #attempt(): Promise<KeeperError | undefined> {
    try {
      const { connection, next } = await this.#parts.dial()
      this.#resume(connection, next)
      return undefined
    } catch (thrown) {
      return asKeeperError(thrown)
    }
  }

  #resume(connection: PeerConnection, next: number): void {
    // The transfer can resume only within the window, because acknowledged chunks are not kept.
    if (next < this.#first || next > this.#first + this.#window.length)
      throw new KeeperError('E_UNAVAILABLE', 'the receiver has discarded the beginning of the snapshot')
    this.#connection = connection
    connection.handOver({
      onFrame: ({ kind, body }) => {
        if (kind !== 'snapshotTaken') throw new KeeperError('E_FRAME_ORDER', `${kind} as answer to a snapshot`)
        this.#acknowledged(readTaken(body))
      },
      onClosed: (error) => this.#lost(connection, error),
    })
    for (const bytes of this.#window.slice(next - this.#first)) connection.send(bytes)
    if (this.#end) connection.send(this.#end)
  }

  #acknowledged({ next, whole }: { next: number; whole: boolean }): void {
    const count = next - this.#first
    if (count < 0 || count > this.#window.length)
      throw new KeeperError('E_FRAME_GARBAGE', `chunk ${next} of a snapshot was acknowledged, but not sent`)
    this.#window.splice(0, count)
    this.#first = next
    this.#isComplete = whole
    this.#ackedAt = this.#parts.clock.monotonic()
    this.#wake()
  }

  #lost(connection: PeerConnection, error: KeeperError): void {
    if (this.#connection !== connection) return
    this.#connection = undefined
    if (!isTransient(error)) this.#refusal = error
    this.#wake()
  }
}

/** True for a network error, which is retried. A refusal by the receiver is final. */
const isTransient = ({ code }: KeeperError): boolean => code === 'E_CONNECTION' || code === 'E_TIMEOUT'

/** Records in groups of about `snapshotChunkBytes`. */
async function* chunksOf(records: AsyncIterable<StateRecord>): AsyncGenerator<readonly StateRecord[]> {
  let chunk: StateRecord[] = []
  let bytes = 0
  for await (const record of records) {
    chunk.push(record)
    bytes += record.key.length + record.value.length
    if (bytes < limits.snapshotChunkBytes) continue
    yield chunk
    chunk = []
    bytes = 0
  }
  if (chunk.length > 0) yield chunk
}
