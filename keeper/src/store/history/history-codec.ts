/**
 * The history format on disk. It has two kinds of records:
 * - `e` + first revision: a chunk with the events of consecutive revisions, each with the previous version.
 * - `k` + key + revision: a pointer, which says that this revision replaced or deleted a version of the key.
 *
 * To read a key at revision R, find the key's first event after R, and take the previous version from that event. If
 * there is no such event, take the key's newest version. A pointer leads to the event. The sparse format omits most
 * pointers, so a reader may have to walk back from a later event of the key.
 *
 * A version has "ended" once it is replaced or deleted.
 */

import { asBuffer, ByteReader, type ByteWriter } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { readList } from '../commands/codec-helpers.js'
import { numberBytes, readNumber, writeNumber } from '../keys/kv-codec.js'
import { keyText } from '../pages/page.js'
import type { Event, Keyspace, KeyValue } from '../types.js'

const HISTORY_FORMAT = 1
/** First byte of a chunk; a record that stands alone begins with its own format. */
export const CHUNK_FORMAT = 2
/** First byte of a record that lists the parts of a large revision; see `parts.ts`. */
export const INDEX_FORMAT = 3
const POINTED_EVERY = 16
const HISTORY = 0x65
const POINTER = 0x6b

const keyspaceByte = (keyspace: Keyspace): number => (keyspace === 'user' ? 0 : 1)

export const historyKey = (keyspace: Keyspace, revision: number): Buffer =>
  Buffer.concat([Buffer.of(HISTORY, keyspaceByte(keyspace)), numberBytes(revision)])

/** Key of a part of a large revision. Parts sort after the chunks of both keyspaces. */
export const partKey = (keyspace: Keyspace, revision: number, part: number): Buffer =>
  Buffer.concat([Buffer.of(HISTORY, 2 + keyspaceByte(keyspace)), numberBytes(revision), numberBytes(part)])

/** The first revision of a chunk, or the revision of a part, from its key. */
export const historyRevision = (key: Uint8Array): number => readNumber(Buffer.from(key), 2)

export const isHistory = (key: Uint8Array): boolean => key[0] === HISTORY || key[0] === POINTER

/** Escapes a key so that order is preserved and no key is a prefix of another: 0 becomes 0 255, and 0 0 ends it. */
function escapeKey(key: Uint8Array): Buffer {
  if (!key.includes(0)) return Buffer.concat([key, Buffer.of(0, 0)])
  const escaped: number[] = []
  for (const byte of key) escaped.push(...(byte === 0 ? [0, 0xff] : [byte]))
  return Buffer.from([...escaped, 0, 0])
}

function unescapeKey(escaped: Uint8Array): Buffer {
  const plain = Buffer.alloc(escaped.length)
  let to = 0
  for (let at = 0; at < escaped.length - 2; at++) {
    plain[to++] = escaped[at] as number
    if (escaped[at] === 0) at++
  }
  return plain.subarray(0, to)
}

const pointerPrefix = (keyspace: Keyspace): Buffer => Buffer.of(POINTER, keyspaceByte(keyspace))

/** Key of the pointer from `key` to the revision that ended one of its versions. */
export function pointerKey(keyspace: Keyspace, key: Uint8Array, revision: number): Buffer {
  if (key.includes(0)) return Buffer.concat([pointerPrefix(keyspace), escapeKey(key), numberBytes(revision)])
  const bytes = Buffer.allocUnsafe(key.length + 12)
  bytes[0] = POINTER
  bytes[1] = keyspaceByte(keyspace)
  bytes.set(key, 2)
  bytes.writeUInt16BE(0, key.length + 2)
  writeNumber(bytes, key.length + 4, revision)
  return bytes
}

/** The lower bound of the pointers of keys ≥ `key`. Without `key`, the upper bound of the keyspace's pointers. */
export const pointerBound = (keyspace: Keyspace, key: Uint8Array | undefined): Buffer =>
  key ? Buffer.concat([pointerPrefix(keyspace), escapeKey(key)]) : Buffer.of(POINTER, keyspaceByte(keyspace) + 1)

export function readPointer(pointer: Uint8Array): { key: Buffer; revision: number } {
  const bytes = asBuffer(pointer)
  const end = bytes.length - 8
  return { key: unescapeKey(bytes.subarray(2, end)), revision: readNumber(bytes, end) }
}

function writeVersion(to: ByteWriter, kv: KeyValue): void {
  to.uint(kv.createRevision).uint(kv.version)
  to.boolean(kv.lease !== 0n)
  if (kv.lease !== 0n) to.int64(kv.lease)
  to.bytes(kv.value)
}

function readVersion(from: ByteReader, key: Uint8Array, modRevision: number): KeyValue {
  const createRevision = from.uint()
  const version = from.uint()
  const lease = from.boolean() ? from.int64() : 0n
  return { key, value: from.bytes(), createRevision, modRevision, version, lease }
}

export function writeHistory(to: ByteWriter, events: readonly Event[]): void {
  to.byte(HISTORY_FORMAT).uint(events.length)
  for (const event of events) {
    // Flags: 1 for a put, 2 if the event has a previous version.
    to.byte((event.type === 'put' ? 1 : 0) | (event.prevKv ? 2 : 0)).bytes(event.kv.key)
    if (event.type === 'put') writeVersion(to, event.kv)
    if (event.prevKv) writeVersion(to.uint(event.prevKv.modRevision), event.prevKv)
  }
}

/** The records of a chunk, views on it, one for each revision. Throws E_CORRUPT. */
export function readChunk(chunk: Uint8Array): Buffer[] {
  const from = new ByteReader(chunk)
  const format = from.byte()
  // A lone record counts as a chunk of one revision.
  if (format === HISTORY_FORMAT) return [asBuffer(chunk)]
  if (format !== CHUNK_FORMAT) throw new KeeperError('E_DATA_VERSION', `history has format ${format}`)
  const records: Buffer[] = []
  while (from.remaining > 0) records.push(from.raw(from.uint32()))
  return records
}

/** The keys that a record's events replaced or deleted, as views of the record. */
export const endedKeys = (record: Uint8Array): Buffer[] => onceEach(keysEnded(record, false))

/**
 * Returns the ended keys that need a pointer in the sparse format. Most versions can be found through the next
 * version's record. A deleted version has no next one, so it needs a pointer. Every `POINTED_EVERY`th version gets
 * one too, which keeps the walk short.
 */
export const pointedKeys = (record: Uint8Array): Buffer[] => onceEach(keysEnded(record, true))

/** Removes duplicates. They occur when a nested transaction deletes a key that an earlier one put. */
function onceEach(keys: Buffer[]): Buffer[] {
  if (keys.length < 2) return keys
  return [...new Map(keys.map((key) => [keyText(key), key])).values()]
}

/** True if any of a revision's events replaces or deletes a version that needs a pointer. */
export const anyPointed = (events: readonly Event[]): boolean =>
  events.some(({ type, prevKv }) => prevKv !== undefined && (type === 'delete' || prevKv.version % POINTED_EVERY === 0))

function keysEnded(record: Uint8Array, sparse: boolean): Buffer[] {
  const from = new ByteReader(record)
  const keys: Buffer[] = []
  // An index record has no events. They are in the revision's parts.
  if (from.byte() === INDEX_FORMAT) return keys
  for (let left = from.uint(); left > 0; left--) {
    const flags = from.byte()
    const key = from.bytes()
    const isPut = (flags & 1) !== 0
    const hasPrevious = (flags & 2) !== 0
    if (isPut) skipVersion(from)
    if (!hasPrevious) continue
    from.uint()
    const version = skipVersion(from)
    if (!sparse || !isPut || version % POINTED_EVERY === 0) keys.push(key)
  }
  return keys
}

/** Skips an encoded version of a key, and returns its version number. */
function skipVersion(from: ByteReader): number {
  from.uint()
  const version = from.uint()
  if (from.boolean()) from.skip(8)
  from.skip(from.uint())
  return version
}

/** Decodes a revision's events. Their bytes are views of `record`. Throws E_DATA_VERSION or E_CORRUPT. */
export function readHistory(keyspace: Keyspace, revision: number, record: Uint8Array): Event[] {
  const from = new ByteReader(record)
  const format = from.byte()
  if (format !== HISTORY_FORMAT) throw new KeeperError('E_DATA_VERSION', `history has format ${format}`)
  return readList(from, () => readEvent(from, keyspace, revision))
}

function readEvent(from: ByteReader, keyspace: Keyspace, revision: number): Event {
  const flags = from.byte()
  const key = from.bytes()
  const type = flags & 1 ? 'put' : 'delete'
  const kv: KeyValue =
    type === 'put'
      ? readVersion(from, key, revision)
      : { key, value: Buffer.alloc(0), createRevision: 0, modRevision: revision, version: 0, lease: 0n }
  if (!(flags & 2)) return { keyspace, type, kv }
  const before = from.uint()
  return { keyspace, type, kv, prevKv: readVersion(from, key, before) }
}
