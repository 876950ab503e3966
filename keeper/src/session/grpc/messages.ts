/** gRPC message framing: one byte of flags, four bytes of length, then the message. */

import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { EncodedFrame } from '../types.js'

const PREFIX_BYTES = 5

/** Buffers an incomplete message. It allocates at most twice the bytes received. */
export class PartialMessage {
  #bytes = Buffer.allocUnsafeSlow(64)
  #length = 0

  /** The message without its prefix; undefined until it is complete. */
  get message(): Buffer | undefined {
    return this.#length >= PREFIX_BYTES && this.#length === this.#wanted
      ? this.#bytes.subarray(PREFIX_BYTES, this.#length)
      : undefined
  }

  /** Copies the missing bytes from `chunk`, starting at `from`. Returns the offset of the first unused byte. */
  fill(chunk: Buffer, from: number): number {
    const at = this.#length < PREFIX_BYTES ? this.#take(chunk, from, PREFIX_BYTES) : from
    return this.#length < PREFIX_BYTES ? at : this.#take(chunk, at, this.#wanted)
  }

  get #wanted(): number {
    return PREFIX_BYTES + lengthAt(this.#bytes, 0)
  }

  #take(chunk: Buffer, from: number, wanted: number): number {
    const taken = Math.min(chunk.length - from, wanted - this.#length)
    this.#reserve(this.#length + taken, wanted)
    chunk.copy(this.#bytes, this.#length, from, from + taken)
    this.#length += taken
    return from + taken
  }

  #reserve(bytes: number, wanted: number): void {
    if (bytes <= this.#bytes.length) return
    const larger = Buffer.allocUnsafeSlow(Math.min(wanted, Math.max(bytes, this.#bytes.length * 2)))
    this.#bytes.copy(larger, 0, 0, this.#length)
    this.#bytes = larger
  }
}

/**
 * Passes each complete message to `take`, until `take` returns false. A message that lies within `chunk` is not copied.
 * `partial` is the incomplete message that the previous call returned. Throws E_UNSUPPORTED (compressed),
 * E_FRAME_GARBAGE or E_TOO_LARGE (limits.messageBytesMax).
 */
export function readMessages(
  partial: PartialMessage | undefined,
  chunk: Buffer,
  take: (message: Buffer) => boolean,
): PartialMessage | undefined {
  let at = 0
  if (partial) {
    at = partial.fill(chunk, 0)
    const { message } = partial
    if (!message) return partial
    if (!take(message)) return undefined
  }
  while (chunk.length - at >= PREFIX_BYTES) {
    const next = at + PREFIX_BYTES + lengthAt(chunk, at)
    if (next > chunk.length) break
    if (!take(chunk.subarray(at + PREFIX_BYTES, next))) return undefined
    at = next
  }
  if (at === chunk.length) return undefined
  const rest = new PartialMessage()
  rest.fill(chunk, at)
  return rest
}

function lengthAt(bytes: Buffer, at: number): number {
  if (bytes[at] === 1)
    throw new KeeperError('E_UNSUPPORTED', 'a session takes no compressed messages: turn compression off')
  if (bytes[at] !== 0) throw new KeeperError('E_FRAME_GARBAGE', 'a message has flags that gRPC does not have')
  const length = bytes.readUInt32BE(at + 1)
  if (length > limits.messageBytesMax) {
    const message = `a message of ${length} bytes; the limit is ${limits.messageBytesMax}`
    throw new KeeperError('E_TOO_LARGE', message, { limit: limits.messageBytesMax })
  }
  return length
}

/** `frame.bytes` with gRPC's prefix, cached in the frame for other streams. The caller writes `frame.rest` next. */
export function prefixed(frame: EncodedFrame): Uint8Array {
  if (frame.prefixed) return frame.prefixed
  const bytes = Buffer.allocUnsafeSlow(PREFIX_BYTES + frame.bytes.length)
  bytes[0] = 0
  bytes.writeUInt32BE(
    (frame.rest ?? []).reduce((sum, { length }) => sum + length, frame.bytes.length),
    1,
  )
  bytes.set(frame.bytes, PREFIX_BYTES)
  frame.prefixed = bytes
  return bytes
}
