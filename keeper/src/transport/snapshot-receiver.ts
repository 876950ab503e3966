import type { CancelTimer, Clock } from '../base/clock.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { MemberId, Message } from '../raft/types.js'
import type { PeerConnection } from './connection.js'
import type { PeerFrame } from './frames.js'
import { addSum, readBegin, readChunk, readEnd, takenFrame } from './snapshot-codec.js'
import type { PeerReceiver, StateRecord } from './types.js'

export interface SnapshotReceiverParts {
  readonly from: MemberId
  readonly receiver: PeerReceiver
  readonly clock: Clock
  readonly check: (message: Message) => void
  readonly onDone: () => void
}

/**
 * Receives one snapshot, over one or more connections. A chunk is acknowledged when the disk writer asks for more,
 * so the sender is never further ahead than its window.
 */
export class SnapshotReceiver {
  readonly #parts: SnapshotReceiverParts
  #connection: PeerConnection | undefined
  /** Chunks that have arrived and wait for the disk writer. */
  #arrived: (readonly StateRecord[])[] = []
  #next = 0
  /** The number of the next chunk for the disk writer. Chunk 0 is the MsgSnap, so the records start at chunk 1. */
  #nextToWrite = 1
  #records = 0
  #sum = 0
  #ended = false
  #error: KeeperError | undefined
  #isComplete = false
  #wake: () => void = () => {}
  #cancelWait: CancelTimer = () => {}

  constructor(parts: SnapshotReceiverParts) {
    this.#parts = parts
  }

  /** The chunk with which the sender must resume. */
  get next(): number {
    return this.#next
  }

  attach(connection: PeerConnection): void {
    this.#cancelWait()
    this.#connection?.close(new KeeperError('E_CONNECTION', 'the snapshot goes on over another connection'))
    this.#connection = connection
    connection.handOver({
      onFrame: (found) => this.#onFrame(found),
      onClosed: () => {
        if (this.#connection === connection) this.#awaitResume()
      },
    })
    // On a resumed transfer, repeat the last acknowledgement, which the sender may have missed.
    if (this.#next > 0) connection.send(takenFrame(this.#nextToWrite, this.#isComplete))
  }

  /** Aborts the transfer with an error that the sender does not retry. */
  abort(error: KeeperError): void {
    this.#cancelWait()
    this.#error ??= error
    this.#connection?.refuse(new KeeperError('E_FENCED', error.message))
    this.#wake()
    this.#parts.onDone()
  }

  #awaitResume(): void {
    this.#connection = undefined
    this.#cancelWait = this.#parts.clock.setTimer(limits.snapshotResumeMs, () =>
      this.abort(new KeeperError('E_CONNECTION', `the snapshot of member ${this.#parts.from} did not go on`)),
    )
  }

  #onFrame({ kind, body }: PeerFrame): void {
    if (kind === 'snapshotBegin') this.#begin(body)
    else if (kind === 'snapshotChunk') this.#chunk(body)
    else if (kind === 'snapshotEnd') this.#end(body)
    else throw new KeeperError('E_FRAME_ORDER', `${kind} within a snapshot`)
  }

  #begin(body: Buffer): void {
    const { number, message } = readBegin(body)
    this.#expectInOrder(number)
    this.#parts.check(message)
    this.#next = 1
    this.#sum = addSum(0, body)
    this.#parts.receiver.receiveSnapshot(this.#parts.from, message, this.#read()).then(
      () => {
        this.#isComplete = true
        this.#connection?.send(takenFrame(this.#nextToWrite, true))
        // Keep the transfer for a while, in case the sender misses this acknowledgement and reconnects.
        this.#parts.clock.setTimer(limits.snapshotResumeMs, () => this.#parts.onDone())
      },
      (thrown) => {
        this.#error ??= asKeeperError(thrown)
        this.#connection?.refuse(thrown)
        this.#parts.onDone()
      },
    )
  }

  #chunk(body: Buffer): void {
    const { number, records } = readChunk(body)
    this.#expectInOrder(number)
    if (this.#arrived.length > limits.snapshotWindowChunks)
      throw new KeeperError('E_TOO_MANY', 'more chunks of a snapshot than its window allows')
    this.#next++
    this.#records += records.length
    this.#sum = addSum(this.#sum, body)
    this.#arrived.push(records)
    this.#wake()
  }

  #end(body: Buffer): void {
    const { chunks, records, sum } = readEnd(body)
    if (chunks !== this.#next || records !== this.#records || sum !== this.#sum) {
      const error = new KeeperError('E_FRAME_GARBAGE', 'the end of a snapshot does not match its chunks')
      this.#error = error
      this.#wake()
      throw error
    }
    this.#ended = true
    this.#wake()
  }

  #expectInOrder(number: number): void {
    if (number !== this.#next || this.#ended)
      throw new KeeperError('E_FRAME_ORDER', `chunk ${number} of a snapshot where ${this.#next} was due`)
  }

  async *#read(): AsyncGenerator<StateRecord> {
    for (;;) {
      const records = this.#arrived.shift()
      if (records) {
        yield* records
        this.#nextToWrite++
        this.#connection?.send(takenFrame(this.#nextToWrite, false))
        continue
      }
      if (this.#error) throw this.#error
      if (this.#ended) return
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
  }
}
