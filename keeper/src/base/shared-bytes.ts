/** Large immutable byte arrays in shared memory, so that threads pass them without copying. */

import { limits } from './limits.js'

/** Allocates zeros; fill them before passing them on. Small arrays are not shared, because copying is as fast. */
export const allocateShared = (length: number): Uint8Array =>
  new Uint8Array(length < limits.largeValueBytesMin ? new ArrayBuffer(length) : new SharedArrayBuffer(length))

export const isShared = ({ buffer }: Uint8Array): boolean => buffer instanceof SharedArrayBuffer

/** Copies a large array into shared memory. Returns a small or already shared array as it is. */
export function shared(bytes: Uint8Array): Uint8Array {
  if (bytes.length < limits.largeValueBytesMin || isShared(bytes)) return bytes
  const copy = allocateShared(bytes.length)
  copy.set(bytes)
  return copy
}

/** Returns the bytes in a form that is cheap to keep. A small Buffer is a view, which pins Node's whole pool or all of a socket's read. */
export const unpooled = <Bytes extends Uint8Array>(bytes: Bytes): Bytes | Buffer =>
  2 * bytes.length >= bytes.buffer.byteLength ? bytes : Buffer.from(new Uint8Array(bytes).buffer)

export function joinShared(pieces: readonly Uint8Array[]): Uint8Array {
  const bytes = allocateShared(pieces.reduce((sum, { length }) => sum + length, 0))
  let end = 0
  for (const piece of pieces) {
    bytes.set(piece, end)
    end += piece.length
  }
  return bytes
}
