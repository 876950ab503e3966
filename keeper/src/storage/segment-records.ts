/**
 * The log's segments. A segment is a file of fixed size:
 *
 *     header (64 bytes): its number, the log epoch, where the log ended before it, and the previous record's checksum
 *     records, one per append:
 *         total length (u32) · length of the entries (u32) · checksum (u32)
 *         entries
 *         format version · head · checksum of the entry before the first (u32) · number of entries
 *     zeros up to the end of the last written page; then old content
 *
 * The head is the log's end and the hard state after the append (see log-records.ts).
 *
 * Segments are recycled, so a valid record of an earlier use may follow the last record. Two checks detect such a
 * stale record: each record's checksum is seeded with the previous record's checksum (the link), and the head's
 * sequence number increases by one.
 *
 * A record's checksum covers everything but the entries. The entries have their own checksum chain, whose last value
 * is in the head. So each byte is checksummed once, and every entry has a checksum that marks.ts and flushes can use.
 */

import { attempt } from '../base/attempt.js'
import { crc32 } from '../base/checksum.js'
import { ByteReader, type ByteWriter } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import { readEntry, writeEntry } from '../raft/entry-codec.js'
import type { Entry } from '../raft/types.js'
import { ENTRY_HEADER_BYTES, type LogHead, readHead, writeHead } from './log-records.js'
import { seal, unseal } from './record.js'

export const SEGMENT_HEADER_BYTES = 64
const SEGMENT_FORMAT = 1
const PREFIX_BYTES = 12
/** Upper bound on the bytes that follow a record's entries. */
const TAIL_BYTES_MAX = 80
const PAGE_BYTES = 4096
const KEY = new TextEncoder().encode('segment')

export interface SegmentHeader {
  readonly number: number
  /** The log epoch of all its records. It is incremented when the whole log is replaced. */
  readonly epoch: number
  /** The log's last index when this segment was started. */
  readonly lastIndex: number
  /** Checksum of the last record before this segment. */
  readonly link: number
}

/** Always writes `SEGMENT_HEADER_BYTES`. */
export function writeSegmentHeader(writer: ByteWriter, header: SegmentHeader): ByteWriter {
  const from = writer.length
  const body = writer.uint(header.number).uint(header.epoch).uint(header.lastIndex).uint32(header.link).finish(from)
  const { record } = seal(KEY, body)
  writer.truncate(from).bytes(record)
  return writer.zeros(SEGMENT_HEADER_BYTES - (writer.length - from))
}

/** The header of segment `number`; undefined if it is invalid or has another number. Throws E_DATA_VERSION. */
export function readSegmentHeader(bytes: Uint8Array, number: number): SegmentHeader | undefined {
  return unlessCorrupt(() => {
    const { body } = unseal(KEY, new ByteReader(bytes).bytes())
    const reader = new ByteReader(body)
    const header = { number: reader.uint(), epoch: reader.uint(), lastIndex: reader.uint(), link: reader.uint32() }
    return header.number === number ? header : undefined
  })
}

/** Upper bound on the size of a record with these entries. */
export const recordBytesMax = (entries: readonly Entry[]): number =>
  entries.reduce((bytes, { data }) => bytes + data.length + ENTRY_HEADER_BYTES, PREFIX_BYTES + TAIL_BYTES_MAX)

export interface NewRecord {
  readonly head: Omit<LogHead, 'chain'>
  /** Checksum of the entry before the first. */
  readonly chainBefore: number
  readonly entries: readonly Entry[]
  /** Checksum of the previous record. */
  readonly link: number
}

export interface WrittenRecord {
  /** Checksum of the record. It is the `link` of the next record. */
  readonly sum: number
  readonly head: LogHead
  /** Checksum of each entry. */
  readonly chains: readonly number[]
  /** The encoded entries; a view of the writer's buffer. */
  readonly entryBytes: Buffer
}

export function writeRecord(writer: ByteWriter, { head, chainBefore, entries, link }: NewRecord): WrittenRecord {
  const from = writer.length
  writer.uint32(0).uint32(0).uint32(0)
  const entriesFrom = writer.length
  const chains: number[] = []
  let chain = chainBefore
  for (const entry of entries) {
    const at = writer.length
    chain = crc32(writeEntry(writer, entry).finish(at), chain)
    chains.push(chain)
  }
  const tailFrom = writer.length
  const whole: LogHead = { ...head, chain }
  writeHead(writer.byte(SEGMENT_FORMAT), whole).uint32(chainBefore).uint(entries.length)
  writer.patchUint32(from, writer.length - from)
  writer.patchUint32(from + 4, tailFrom - entriesFrom)
  const bytes = writer.finish()
  const sum = sumOf(bytes, from, tailFrom, bytes.length, link)
  writer.patchUint32(from + 8, sum)
  return { sum, head: whole, chains, entryBytes: bytes.subarray(entriesFrom, tailFrom) }
}

/** Pads with zeros to the end of the page, so that the kernel need not read the page before writing it. */
export const padToPage = (writer: ByteWriter, at: number, segmentBytes: number): ByteWriter => {
  const end = at + writer.length
  return writer.zeros(Math.min(segmentBytes, Math.ceil(end / PAGE_BYTES) * PAGE_BYTES) - end)
}

const sumOf = (bytes: Buffer, from: number, tailFrom: number, end: number, link: number): number =>
  crc32(bytes.subarray(tailFrom, end), crc32(bytes.subarray(from, from + 8), link))

/** A verified record of a segment. */
export interface FoundRecord {
  readonly head: LogHead
  readonly chainBefore: number
  readonly entries: readonly Entry[]
  readonly chains: readonly number[]
  readonly sum: number
  /** The offset at which the next record would begin. */
  readonly end: number
}

/** Reads the record at `at`; undefined unless it is valid and follows the checksum `link`. Throws E_DATA_VERSION. */
export function readRecord(bytes: Buffer, at: number, link: number): FoundRecord | undefined {
  if (at + PREFIX_BYTES > bytes.length) return undefined
  const end = at + bytes.readUInt32LE(at)
  const entriesFrom = at + PREFIX_BYTES
  const tailFrom = entriesFrom + bytes.readUInt32LE(at + 4)
  if (tailFrom >= end || end > bytes.length) return undefined
  const sum = bytes.readUInt32LE(at + 8)
  if (sumOf(bytes, at, tailFrom, end, link) !== sum) return undefined
  if ((bytes[tailFrom] as number) > SEGMENT_FORMAT)
    throw new KeeperError('E_DATA_VERSION', `log format ${bytes[tailFrom]}, this keeper knows ${SEGMENT_FORMAT}`)
  const reader = new ByteReader(bytes.subarray(tailFrom + 1, end))
  const head = readHead(reader)
  const chainBefore = reader.uint32()
  const read = readEntries(bytes.subarray(entriesFrom, tailFrom), reader.uint(), chainBefore)
  return read && read.chain === head.chain ? { head, chainBefore, sum, end, ...read } : undefined
}

/** Decodes a copy of consecutive entries, with their checksums. Undefined unless there are exactly `count`. */
export function readEntries(bytes: Uint8Array, count: number, chainBefore: number) {
  return unlessCorrupt(() => {
    const copy = Buffer.from(bytes)
    const reader = new ByteReader(copy)
    const entries: Entry[] = []
    const chains: number[] = []
    let chain = chainBefore
    for (let from = 0; entries.length < count;) {
      entries.push(readEntry(reader))
      const to = copy.length - reader.remaining
      chain = crc32(copy.subarray(from, to), chain)
      chains.push(chain)
      from = to
    }
    return reader.remaining === 0 ? { entries, chains, chain } : undefined
  })
}

const unlessCorrupt = <T>(read: () => T): T | undefined => attempt(read, 'E_CORRUPT')
