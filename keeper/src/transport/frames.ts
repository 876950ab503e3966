/**
 * Frames between keepers: `length u32 · crc32 u32 · kind u8 · body`, little-endian. Length and CRC cover kind and
 * body. TCP's 16-bit checksum is too weak for data that goes into the Raft log.
 */

import { crc32 } from '../base/checksum.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'

/** The array positions are the wire codes: append only. */
export const frameKinds = [
  'challenge',
  'hello',
  'welcome',
  'refusal',
  'messages',
  'pulse',
  'snapshotBegin',
  'snapshotChunk',
  'snapshotEnd',
  'snapshotTaken',
  'question',
  'reply',
] as const
export type PeerFrameKind = (typeof frameKinds)[number]

/** The header's size: 8 bytes for length and CRC, and 1 for the kind. */
export const frameHeaderBytes = 9
const numbers = new Map(frameKinds.map((kind, at) => [kind, at]))

export function frame(kind: PeerFrameKind, body: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(frameHeaderBytes + body.length)
  bytes.set(body, frameHeaderBytes)
  return sealFrame(bytes, kind)
}

/** Fills in the header of a frame whose body is already at offset `frameHeaderBytes`. */
export function sealFrame(bytes: Buffer, kind: PeerFrameKind): Buffer {
  bytes[8] = numbers.get(kind) as number
  bytes.writeUInt32LE(bytes.length - 8, 0)
  bytes.writeUInt32LE(crc32(bytes.subarray(8)), 4)
  return bytes
}

export interface PeerFrame {
  readonly kind: PeerFrameKind
  readonly body: Buffer
}

/** Cuts a stream of bytes into frames. Bodies are views of memory that is never written again. */
export class FrameReader {
  /** Size limit of a frame's kind and body. */
  bytesMax: number
  #chunks: Buffer[] = []
  #bufferedBytes = 0
  /** Total size of the next frame; 0 until its length has arrived. */
  #frameBytes = 0

  constructor(bytesMax: number = limits.peerFrameBytesMax) {
    this.bytesMax = bytesMax
  }

  /** Yields the frames that are now complete. After E_FRAME_GARBAGE or E_TOO_LARGE the stream is unusable. */
  *push(chunk: Buffer): Generator<PeerFrame> {
    this.#chunks.push(chunk)
    this.#bufferedBytes += chunk.length
    for (let next = this.#next(); next; next = this.#next()) yield next
  }

  #next(): PeerFrame | undefined {
    if (this.#frameBytes === 0) {
      if (this.#bufferedBytes < 4) return undefined
      this.#frameBytes = 8 + this.#join(4).readUInt32LE(0)
      if (this.#frameBytes < frameHeaderBytes) throw new KeeperError('E_FRAME_GARBAGE', 'a frame without a kind')
      if (this.#frameBytes - 8 > this.bytesMax)
        throw new KeeperError('E_TOO_LARGE', `a frame of ${this.#frameBytes - 8} bytes; ${this.bytesMax} at most`)
    }
    if (this.#bufferedBytes < this.#frameBytes) return undefined
    const bytes = this.#take(this.#frameBytes)
    this.#frameBytes = 0
    return unsealed(bytes)
  }

  /** Returns the first buffer, concatenating all if it has fewer than `count` bytes. */
  #join(count: number): Buffer {
    const [first] = this.#chunks
    if (first && first.length >= count) return first
    const joined = Buffer.concat(this.#chunks)
    this.#chunks = [joined]
    return joined
  }

  #take(count: number): Buffer {
    const first = this.#join(count)
    const rest = first.subarray(count)
    if (rest.length === 0) this.#chunks.shift()
    else this.#chunks[0] = rest
    this.#bufferedBytes -= count
    return first.subarray(0, count)
  }
}

function unsealed(bytes: Buffer): PeerFrame {
  if (crc32(bytes.subarray(8)) !== bytes.readUInt32LE(4))
    throw new KeeperError('E_FRAME_GARBAGE', 'the checksum of a frame does not match')
  const kind = frameKinds[bytes[8] as number]
  if (!kind) throw new KeeperError('E_FRAME_GARBAGE', `frame of unknown kind ${bytes[8]}`)
  return { kind, body: bytes.subarray(frameHeaderBytes) }
}
