import type { Socket } from 'node:net'
import { type CancelTimer, type Clock, type MonotonicMs, untilNext } from '../base/clock.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { isTlsError } from '../base/tls.js'
import { FrameReader, frame, type PeerFrame } from './frames.js'
import { readRefusal, refusalFrame } from './handshake.js'

export interface ConnectionHandler {
  /** If it throws, the error is sent to the peer and the connection closes. */
  onFrame(frame: PeerFrame): void
  /** Called once, with the reason as far as it is known. */
  onClosed(error: KeeperError): void
}

const keepalive = frame('pulse', new Uint8Array())

/**
 * A framed connection between two keepers. Both sides send keepalives (`pulse` frames). Without them a network
 * partition would go unnoticed, and TCP could back off for minutes after it heals.
 */
export class PeerConnection {
  readonly #socket: Socket
  readonly #clock: Clock
  readonly #reader: FrameReader
  #handler: ConnectionHandler
  #receivedAt: MonotonicMs
  #sentAt = Number.NEGATIVE_INFINITY
  #cancelKeepalive: CancelTimer = () => {}
  #error: KeeperError | undefined
  #isClosed = false
  #corked = false
  /** Frames that arrived before their handler. */
  #buffered: PeerFrame[] | undefined

  constructor(socket: Socket, clock: Clock, handler: ConnectionHandler, frameBytesMax?: number) {
    this.#socket = socket
    this.#reader = new FrameReader(frameBytesMax)
    this.#clock = clock
    this.#handler = handler
    this.#receivedAt = clock.monotonic()
    socket.setNoDelay(true)
    // Restart the silence timer, because connecting to a distant peer takes a while.
    socket.once('connect', () => {
      this.#receivedAt = clock.monotonic()
    })
    socket.on('data', (chunk: Buffer) => this.#onData(chunk))
    socket.on('error', (error) => {
      this.#error ??= asConnectionError(error)
    })
    socket.on('close', () => this.#handleClose())
    this.#armKeepalive()
  }

  /** Bytes in the socket's send buffer. */
  get queuedBytes(): number {
    return this.#socket.writableLength
  }

  /** Time since the last bytes arrived. */
  get silentMs(): number {
    return this.#clock.monotonic() - this.#receivedAt
  }

  /**
   * Replaces the handler. The new one also gets the buffered frames, and `onClosed` if the connection has closed.
   */
  handOver(handler: ConnectionHandler): void {
    this.#handler = handler
    // Deliver asynchronously, because the new handler is not ready yet.
    if (this.#buffered || this.#isClosed) queueMicrotask(() => this.#dispatchBuffered())
  }

  /** Buffers incoming frames until `handOver`. */
  pause(): void {
    this.#buffered ??= []
  }

  /** Raises the frame size limit after the peer has identified itself. */
  admit(frameBytesMax: number = limits.peerFrameBytesMax): void {
    this.#reader.bytesMax = frameBytesMax
  }

  /** Batches writes until the next tick. `atOnce` flushes the batch immediately. */
  send(bytes: Uint8Array, atOnce = false): void {
    if (this.#isClosed) return
    this.#sentAt = this.#clock.monotonic()
    if (!this.#corked && !atOnce) {
      this.#corked = true
      this.#socket.cork()
      process.nextTick(() => this.#uncork())
    }
    this.#socket.write(bytes)
    if (atOnce) this.#uncork()
  }

  /** Closes the connection immediately. */
  close(error: KeeperError): void {
    this.#error ??= error
    this.#uncork()
    this.#socket.destroy()
    this.#handleClose()
  }

  refuse(thrown: unknown): void {
    if (this.#isClosed) return
    this.#error ??= asKeeperError(thrown)
    this.#uncork()
    this.#socket.end(refusalFrame(thrown))
    // a peer that does not read must not keep the socket open
    this.#clock.setTimer(limits.peerLingerMs, () => this.#socket.destroy())
    this.#handleClose()
  }

  #uncork(): void {
    if (!this.#corked) return
    this.#corked = false
    this.#socket.uncork()
  }

  #onData(chunk: Buffer): void {
    if (this.#isClosed) return
    this.#receivedAt = this.#clock.monotonic()
    try {
      for (const found of this.#reader.push(chunk)) {
        if (this.#isClosed) return
        this.#dispatch(found)
      }
    } catch (thrown) {
      this.refuse(thrown)
    }
  }

  #dispatch(found: PeerFrame): void {
    if (found.kind === 'refusal') this.close(readRefusal(found.body))
    else if (found.kind === 'pulse') return
    else if (this.#buffered) this.#buffered.push(found)
    else this.#handler.onFrame(found)
  }

  #dispatchBuffered(): void {
    const buffered = this.#buffered ?? []
    const endedBefore = this.#isClosed
    this.#buffered = undefined
    try {
      // Stop if a frame makes the handler close the connection. Frames that arrived before a close are all delivered.
      for (const found of buffered) if (this.#isClosed === endedBefore) this.#handler.onFrame(found)
    } catch (thrown) {
      this.refuse(thrown)
    }
    if (endedBefore) this.#handler.onClosed(this.#reason())
  }

  #armKeepalive(): void {
    const armedAt = this.#clock.monotonic()
    this.#cancelKeepalive = this.#clock.setTimer(untilNext(this.#clock, limits.peerKeepaliveMs), () => {
      const now = this.#clock.monotonic()
      // A stall of this process does not count as the peer's silence.
      if (now - armedAt > 2 * limits.peerKeepaliveMs) this.#receivedAt = now
      const silentMs = now - this.#receivedAt
      if (silentMs > limits.peerSilenceMs) {
        this.close(new KeeperError('E_CONNECTION', 'silent for too long'))
        return
      }
      // Data that was just sent, or that fills the send queue, shows liveness too.
      const isSilent = now - this.#sentAt >= limits.peerKeepaliveMs / 2
      if (isSilent && this.#socket.writableLength < limits.peerKeepaliveBacklogBytes) this.send(keepalive)
      this.#armKeepalive()
    })
  }

  #handleClose(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#cancelKeepalive()
    this.#handler.onClosed(this.#reason())
  }

  #reason(): KeeperError {
    return this.#error ?? new KeeperError('E_CONNECTION', 'the other side ended the connection')
  }
}

function asConnectionError(error: Error): KeeperError {
  if (error instanceof KeeperError) return error
  return new KeeperError(isTlsError(error) ? 'E_TLS' : 'E_CONNECTION', error.message, {}, { cause: error })
}
