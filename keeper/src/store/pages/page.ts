/**
 * A page: sorted records packed into one buffer and edited in place. A flush writes changed pages to disk.
 * Format: a version byte, then per record: varint key length, varint tag, key, value. The tag is twice the value's
 * length, or 1 for an overflow value, which is stored outside the page and represented by its six-byte id.
 * Names in this file call an overflow value "big". A slot is the index of a record in its page.
 */

import { asBuffer, uintSize, writeUint } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'

export const PAGE_FORMAT = 1
export const PAGE_BYTES_MAX = 8 * 1024
export const PAGE_RECORDS_MAX = 64
/** A larger value is stored outside the page; see overflow-values.ts. */
export const INLINE_BYTES_MAX = 2 * 1024
export const BIG_TAG = 1
const BIG_ID_BYTES = 6

export interface Page {
  readonly id: number
  bytes: Buffer
  /** The number of bytes in use, including the version byte. A flush writes only these. */
  used: number
  /** Where each record begins, in key order. */
  offsets: number[]
  /** True if a flush or the buffer read from disk shares `bytes`, so they must be copied before the next edit. */
  shared: boolean
  /** True if the page has changed since the last flush. */
  dirty: boolean
  /** True if the page is on disk, so dropping it must also delete it there. */
  stored: boolean
}

export function emptyPage(id: number): Page {
  const bytes = Buffer.alloc(256)
  bytes[0] = PAGE_FORMAT
  return { id, bytes, used: 1, offsets: [], shared: false, dirty: false, stored: false }
}

function readVarint(bytes: Buffer, at: number): number {
  let value = 0
  for (let shift = 0, from = at; ; shift += 7, from++) {
    const byte = bytes[from] as number
    value |= (byte & 0x7f) << shift
    // The negated test also ends the loop past the end of a damaged page, where `byte` is undefined.
    if (!(byte >= 0x80)) return value
  }
}

export const keyLength = (page: Page, slot: number): number => readVarint(page.bytes, page.offsets[slot] as number)

/** Reads a record's tag. `length` is the length of its key. */
const tagAt = (page: Page, slot: number, length: number): number =>
  readVarint(page.bytes, (page.offsets[slot] as number) + uintSize(length))

export function keyStart(page: Page, slot: number): number {
  const length = keyLength(page, slot)
  return (page.offsets[slot] as number) + uintSize(length) + uintSize(tagAt(page, slot, length))
}

/** Returns the key without copying it. The view is valid until the page's next edit. */
export function keyView(page: Page, slot: number): Buffer {
  const start = keyStart(page, slot)
  return page.bytes.subarray(start, start + keyLength(page, slot))
}

/** Converts a key to a string that sorts in the same order. Comparing strings is faster than comparing buffers. */
export const keyText = (key: Uint8Array): string => asBuffer(key).toString('latin1')

export const recordEnd = (page: Page, slot: number): number =>
  slot + 1 < page.offsets.length ? (page.offsets[slot + 1] as number) : page.used

export const valueStart = (page: Page, slot: number): number => keyStart(page, slot) + keyLength(page, slot)

/** The id of the overflow value; 0 if the value is inline. */
export function bigId(page: Page, slot: number): number {
  return tagAt(page, slot, keyLength(page, slot)) === BIG_TAG
    ? page.bytes.readUIntBE(valueStart(page, slot), BIG_ID_BYTES)
    : 0
}

/** Negative, zero or positive as the key at `slot` is less than, equal to or greater than `key`. */
export function compareKey(page: Page, slot: number, key: Uint8Array): number {
  const { bytes } = page
  const start = keyStart(page, slot)
  const length = keyLength(page, slot)
  const common = Math.min(length, key.length)
  for (let i = 0; i < common; i++) {
    const difference = (bytes[start + i] as number) - (key[i] as number)
    if (difference !== 0) return difference
  }
  return length - key.length
}

/** The first slot whose key is ≥ `key`. */
export function lowerBound(page: Page, key: Uint8Array): number {
  let low = 0
  let high = page.offsets.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (compareKey(page, middle, key) < 0) low = middle + 1
    else high = middle
  }
  return low
}

/** How many of a page's keys are < `high`. An undefined `high` means no upper bound. */
export function slotsBelow(page: Page, high: Uint8Array | undefined): number {
  const { length } = page.offsets
  return high === undefined || length === 0 || compareKey(page, length - 1, high) < 0 ? length : lowerBound(page, high)
}

/** How many of a page's keys are ≤ `key`. */
export function slotsUpTo(page: Page, key: Uint8Array): number {
  const slot = lowerBound(page, key)
  return slot < page.offsets.length && compareKey(page, slot, key) === 0 ? slot + 1 : slot
}

/** Replaces the record at `slot`, or inserts before it. If `big` > 0, that overflow id is stored, not `value`. */
export function writeRecord(
  page: Page,
  slot: number,
  replace: boolean,
  key: Uint8Array,
  value: Uint8Array,
  big: number,
): void {
  const tag = big > 0 ? BIG_TAG : value.length * 2
  const valueBytes = big > 0 ? BIG_ID_BYTES : value.length
  const start = slot < page.offsets.length ? (page.offsets[slot] as number) : page.used
  const oldSize = replace ? recordEnd(page, slot) - start : 0
  const size = uintSize(key.length) + uintSize(tag) + key.length + valueBytes
  resize(page, start, oldSize, size)
  if (replace) shiftOffsets(page, slot + 1, size - oldSize)
  else insertOffset(page, slot, start, size)
  const { bytes } = page
  let at = writeUint(bytes, writeUint(bytes, start, key.length), tag)
  bytes.set(key, at)
  at += key.length
  if (big > 0) bytes.writeUIntBE(big, at, BIG_ID_BYTES)
  else bytes.set(value, at)
}

export const removeRecord = (page: Page, slot: number): void => removeRecords(page, slot, slot + 1)

/** Removes the records in [from, to), which must not be empty. */
export function removeRecords(page: Page, from: number, to: number): void {
  const start = page.offsets[from] as number
  const size = recordEnd(page, to - 1) - start
  resize(page, start, size, 0)
  page.offsets.splice(from, to - from)
  shiftOffsets(page, from, -size)
}

/** The slot at which to split a page into halves by bytes. Each half keeps at least one record. */
export function middleOf(page: Page): number {
  const half = page.offsets.findIndex((offset) => offset > page.used / 2)
  return Math.min(Math.max(half, 1), page.offsets.length - 1)
}

/** True if the two pages, joined, would still have room to grow. */
export const joinable = (left: Page, right: Page): boolean =>
  left.used + right.used < (PAGE_BYTES_MAX * 3) / 4 && left.offsets.length + right.offsets.length <= PAGE_RECORDS_MAX

/** Moves the records from `slot` on to the empty page `into`. */
export function splitPage(page: Page, slot: number, into: Page): void {
  const from = page.offsets[slot] as number
  const moved = page.used - from
  // Each `1` below accounts for the version byte.
  into.bytes = Buffer.allocUnsafeSlow(capacityFor(1 + moved))
  into.bytes[0] = PAGE_FORMAT
  page.bytes.copy(into.bytes, 1, from, page.used)
  into.used = 1 + moved
  into.offsets = page.offsets.slice(slot).map((offset) => offset - from + 1)
  page.offsets = page.offsets.slice(0, slot)
  page.used = from
  // Trim the buffer, because with ascending inserts this page never grows again.
  if (!page.shared) reallocate(page, from)
}

/** Appends all records of `next`, whose keys are greater, to `page`. */
export function joinPages(page: Page, next: Page): void {
  const at = page.used
  // The version byte of `next` is not copied.
  const moved = next.used - 1
  resize(page, at, 0, moved)
  next.bytes.copy(page.bytes, at, 1, next.used)
  for (const offset of next.offsets) page.offsets.push(offset - 1 + at)
}

/** Parses a flushed page. It shares `stored` until the first edit. Throws E_CORRUPT or E_DATA_VERSION. */
export function readPage(id: number, stored: Uint8Array): Page {
  if (stored[0] !== PAGE_FORMAT) throw new KeeperError('E_DATA_VERSION', `page ${id} has format ${stored[0]}`)
  const bytes = asBuffer(stored)
  const page: Page = {
    id,
    bytes,
    used: bytes.length,
    offsets: [],
    shared: true,
    dirty: false,
    stored: true,
  }
  let at = 1
  while (at < bytes.length) {
    page.offsets.push(at)
    // `key` is the key's length, and half of `tag` is the length of an inline value.
    const key = readVarint(bytes, at)
    const tag = readVarint(bytes, at + uintSize(key))
    at += uintSize(key) + uintSize(tag) + key + (tag === BIG_TAG ? BIG_ID_BYTES : tag >>> 1)
  }
  if (at !== bytes.length) throw new KeeperError('E_CORRUPT', `page ${id} ends inside a record`)
  return page
}

/** The size up to which a page's buffer grows by doubling. */
const DOUBLING_BYTES_MAX = 4 * 1024

/**
 * The buffer size for `bytes` of content. A small page rounds up to a power of two. A large one gains 1/16 plus 256
 * bytes, rounded up to a multiple of 256.
 */
const capacityFor = (bytes: number): number =>
  bytes <= DOUBLING_BYTES_MAX ? 1 << (32 - Math.clz32(bytes - 1)) : (bytes + (bytes >>> 4) + 511) & ~255

/** Copies the page into a new buffer of its own. `allocUnsafeSlow` keeps it out of Node's shared buffer pool. */
function reallocate(page: Page, capacity: number): void {
  const bytes = Buffer.allocUnsafeSlow(capacity)
  page.bytes.copy(bytes, 0, 0, page.used)
  page.bytes = bytes
  page.shared = false
}

/** Resizes the span of `oldSize` bytes at `start` to `size` bytes. The span's content is then undefined. */
function resize(page: Page, start: number, oldSize: number, size: number): void {
  const used = page.used + size - oldSize
  if (used > page.bytes.length) reallocate(page, capacityFor(used))
  else if (page.shared) reallocate(page, used > page.used ? capacityFor(used) : page.used)
  if (size !== oldSize) page.bytes.copyWithin(start + size, start + oldSize, page.used)
  page.used = used
}

function shiftOffsets(page: Page, from: number, by: number): void {
  if (by === 0) return
  const { offsets } = page
  for (let i = from; i < offsets.length; i++) offsets[i] = (offsets[i] as number) + by
}

/** Adds the offset of a new record of `size` bytes at `start`, and moves the offsets of the later records. */
function insertOffset(page: Page, slot: number, start: number, size: number): void {
  if (slot === page.offsets.length) {
    page.offsets.push(start)
    return
  }
  page.offsets.splice(slot, 0, start)
  shiftOffsets(page, slot + 1, size)
}
