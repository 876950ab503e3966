/**
 * Binary encoding of entries, pages and records. Integers are LEB128 varints; bytes and text have a length prefix.
 */

import { KeeperError } from './errors.js'

const textEncoder = new TextEncoder()
const textDecoder = new TextDecoder('utf-8', { fatal: true })

/** ASCII text up to this length bypasses TextEncoder and TextDecoder. */
const shortMax = 48

function isShortAscii(value: string): boolean {
  if (value.length > shortMax) return false
  for (let at = 0; at < value.length; at++) if (value.charCodeAt(at) >= 0x80) return false
  return true
}

const LARGE_BYTES_MIN = 64 * 1024
const SLACK_BYTES = 8 * 1024

export class ByteWriter {
  #bytes: Buffer
  #length = 0

  constructor(capacity = 256) {
    this.#bytes = Buffer.allocUnsafe(capacity)
  }

  get length(): number {
    return this.#length
  }

  byte(value: number): this {
    this.#reserve(1)
    this.#bytes[this.#length++] = value
    return this
  }

  /** A safe non-negative integer. */
  uint(value: number): this {
    if (!Number.isSafeInteger(value) || value < 0)
      throw new KeeperError('E_INTERNAL', `not an unsigned safe integer: ${value}`)
    this.#reserve(8)
    this.#length = writeUint(this.#bytes, this.#length, value)
    return this
  }

  /** A signed 64-bit integer, fixed 8 bytes little-endian. */
  int64(value: bigint): this {
    this.#reserve(8)
    this.#bytes.writeBigInt64LE(value, this.#length)
    this.#length += 8
    return this
  }

  /** An unsigned 32-bit integer, fixed 4 bytes little-endian. */
  uint32(value: number): this {
    this.#reserve(4)
    this.#bytes.writeUInt32LE(value >>> 0, this.#length)
    this.#length += 4
    return this
  }

  /** Bytes with a length prefix. */
  bytes(value: Uint8Array): this {
    this.uint(value.length)
    return this.raw(value)
  }

  /** Bytes without a length prefix. */
  raw(value: Uint8Array): this {
    this.#reserve(value.length)
    this.#bytes.set(value, this.#length)
    this.#length += value.length
    return this
  }

  /** UTF-8, prefixed with its length in bytes. */
  text(value: string): this {
    return isShortAscii(value) ? this.#ascii(value) : this.bytes(textEncoder.encode(value))
  }

  #ascii(value: string): this {
    this.uint(value.length)
    this.#reserve(value.length)
    for (let at = 0; at < value.length; at++) this.#bytes[this.#length++] = value.charCodeAt(at)
    return this
  }

  boolean(value: boolean): this {
    return this.byte(value ? 1 : 0)
  }

  zeros(count: number): this {
    this.#reserve(count)
    this.#bytes.fill(0, this.#length, this.#length + count)
    this.#length += count
    return this
  }

  /** Writes over an integer that `uint32` put at `at`. */
  patchUint32(at: number, value: number): void {
    this.#bytes.writeUInt32LE(value >>> 0, at)
  }

  /** What was written so far, or since `from`; valid until the next write. */
  finish(from = 0): Buffer {
    return this.#bytes.subarray(from, this.#length)
  }

  /** Rewinds to `length`. Later writes overwrite the bytes past it, also in views that `finish` returned. */
  truncate(length: number): this {
    this.#length = length
    return this
  }

  #reserve(count: number): void {
    if (this.#length + count <= this.#bytes.length) return
    const needed = this.#length + count
    // Leave slack after a large value, so that the next small write does not double the buffer.
    const grown = Buffer.allocUnsafe(
      Math.max(this.#bytes.length * 2, needed < LARGE_BYTES_MIN ? needed : needed + SLACK_BYTES),
    )
    this.#bytes.copy(grown, 0, 0, this.#length)
    this.#bytes = grown
  }
}

/** Reads what ByteWriter wrote; anything else throws E_CORRUPT. */
export class ByteReader {
  readonly #bytes: Buffer
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = asBuffer(bytes)
  }

  get remaining(): number {
    return this.#bytes.length - this.#at
  }

  byte(): number {
    return this.#bytes[this.#take(1)] as number
  }

  uint(): number {
    let value = 0
    let scale = 1
    for (let i = 0; i < 8; i++) {
      const byte = this.byte()
      value += (byte & 0x7f) * scale
      if (byte < 0x80) {
        if (!Number.isSafeInteger(value)) break
        return value
      }
      scale *= 128
    }
    throw new KeeperError('E_CORRUPT', 'integer over 2^53')
  }

  int64(): bigint {
    return this.#bytes.readBigInt64LE(this.#take(8))
  }

  uint32(): number {
    return this.#bytes.readUInt32LE(this.#take(4))
  }

  /** A view, not a copy. */
  bytes(): Buffer {
    return this.raw(this.uint())
  }

  /** A view, not a copy. */
  raw(count: number): Buffer {
    const at = this.#take(count)
    return this.#bytes.subarray(at, at + count)
  }

  skip(count: number): void {
    this.#take(count)
  }

  text(): string {
    const count = this.uint()
    return this.#ascii(count) ?? this.#utf8(count)
  }

  /** Fast path for short ASCII names, where calling the decoder would dominate the cost. */
  #ascii(count: number): string | undefined {
    if (count > shortMax || count > this.remaining) return undefined
    const end = this.#at + count
    for (let at = this.#at; at < end; at++) if ((this.#bytes[at] as number) >= 0x80) return undefined
    const text = this.#bytes.toString('latin1', this.#at, end)
    this.#at = end
    return text
  }

  #utf8(count: number): string {
    try {
      return textDecoder.decode(this.raw(count))
    } catch (cause) {
      if (cause instanceof KeeperError) throw cause
      throw new KeeperError('E_CORRUPT', 'text is not UTF-8', {}, { cause })
    }
  }

  boolean(): boolean {
    return this.byte() !== 0
  }

  #take(count: number): number {
    const at = this.#at
    if (count > this.#bytes.length - at)
      throw new KeeperError('E_CORRUPT', `record ends ${count - (this.#bytes.length - at)} bytes early`)
    this.#at = at + count
    return at
  }
}

export const encodeText = (text: string): Uint8Array => textEncoder.encode(text)
export const decodeText = (bytes: Uint8Array): string => asBuffer(bytes).toString()

/** Shares the memory of `bytes`. */
export const asBuffer = (bytes: Uint8Array): Buffer =>
  Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)

/** The bytes of `value` as a varint (LEB128). */
export function uintSize(value: number): number {
  let size = 1
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 128)) size++
  return size
}

/** Writes a varint, and returns the offset after it. It divides, because a shift would cut the number to 32 bits. */
export function writeUint(bytes: Uint8Array, at: number, value: number): number {
  let to = at
  let rest = value
  for (; rest >= 0x80; rest = Math.floor(rest / 128)) bytes[to++] = (rest % 128) | 0x80
  bytes[to++] = rest
  return to
}
