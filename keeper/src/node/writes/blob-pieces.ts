/**
 * Content-defined chunking: the last `WINDOW_BYTES` decide where a piece ends. An edit therefore changes only the
 * pieces that contain it. (Gear hashing: Xia et al., FastCDC, USENIX ATC 2016.)
 */

import { createHash } from 'node:crypto'
import { limits } from '../../base/limits.js'

/** A part of some bytes, and its SHA-256 in hex. */
export interface Piece {
  readonly hash: string
  readonly length: number
  readonly bytes: Uint8Array
}

/** Bytes to write, and their SHA-256 in hex. */
export interface Blob {
  readonly hash: string
  readonly bytes: Uint8Array
}

/** Yields the pieces of `bytes` in order. The result is cached per array. */
export function* piecesIn(bytes: Uint8Array): Generator<Piece, void> {
  const known = piecesCache.get(bytes)
  if (known) return yield* known
  const pieces: Piece[] = []
  for (let from = 0; from < bytes.length; from += pieces.at(-1)?.length ?? 0) {
    const piece = bytes.subarray(from, endOfPiece(bytes, from))
    pieces.push({ hash: createHash('sha256').update(piece).digest('hex'), length: piece.length, bytes: piece })
    yield pieces.at(-1) as Piece
  }
  piecesCache.set(bytes, pieces)
}

const piecesCache = new WeakMap<Uint8Array, readonly Piece[]>()

/** Size of the rolling hash's window. */
const WINDOW_BYTES = 32

function endOfPiece(bytes: Uint8Array, from: number): number {
  const least = from + limits.blobPieceBytesMin
  const end = Math.min(bytes.length, from + limits.blobPieceBytesMax)
  let gear = 0
  for (let at = least - WINDOW_BYTES; at < end; at++) {
    gear = ((gear << 1) + (GEARS[bytes[at] as number] as number)) | 0
    if (gear >>> SHIFT === 0 && at >= least) return at + 1
  }
  return end
}

/** On average, one position in `limits.blobPieceBytes` is a boundary. */
const SHIFT = 32 - Math.log2(limits.blobPieceBytes)

/** A fixed number for each byte value. If these changed, new blobs would share no piece with stored ones. */
const GEARS = gears()

function gears(): Int32Array {
  const numbers = new Int32Array(256)
  let state = 0x9e3779b9
  for (let byte = 0; byte < numbers.length; byte++) {
    // xorshift32 (Marsaglia 2003)
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    numbers[byte] = Math.imul(state, 0x85ebca6b)
  }
  return numbers
}
