/**
 * Parses enough of LevelDB's files to verify them: the live tables in the manifest, and the blocks of a table.
 * See LevelDB's doc/log_format.md and doc/table_format.md, and Snappy's format_description.txt.
 */

import { crc32c } from '../../base/checksum.js'
import { ByteReader } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'

/** The manifest is a log of blocks of this size. A record header never spans two blocks. */
const LOG_BLOCK_BYTES = 32 * 1024
const LOG_HEAD_BYTES = 7
/** Record types: 1 is a whole record; 2, 3 and 4 are the first, a middle and the last fragment of a record. */
const FIRST_OR_WHOLE = new Set([1, 2])
const LAST_OR_WHOLE = new Set([1, 4])

/** The numbers of the database's live tables. Throws E_CORRUPT if the manifest is malformed. */
export function liveTables(manifest: Buffer): Set<number> {
  const live = new Set<number>()
  for (const edit of logRecords(manifest)) {
    const { added, deleted } = readEdit(new ByteReader(edit))
    // Delete before adding, because an edit that moves a table to the next level lists the table in both.
    for (const number of deleted) live.delete(number)
    for (const number of added) live.add(number)
  }
  return live
}

/** Yields the log's records, ignoring a last one that a crash truncated. */
function* logRecords(log: Buffer): Generator<Buffer> {
  let parts: Buffer[] = []
  for (let at = 0; at + LOG_HEAD_BYTES <= log.length;) {
    const leftInBlock = LOG_BLOCK_BYTES - (at % LOG_BLOCK_BYTES)
    // A header is a checksum (4 bytes), the length (2) and the type (1). Type 0 marks padding up to the block's end.
    const [length, type] = [log.readUInt16LE(at + 4), log.readUInt8(at + 6)]
    if (leftInBlock < LOG_HEAD_BYTES || type === 0) {
      at += leftInBlock
      continue
    }
    const end = at + LOG_HEAD_BYTES + length
    if (end > log.length) return
    parts = [...(FIRST_OR_WHOLE.has(type) ? [] : parts), log.subarray(at + LOG_HEAD_BYTES, end)]
    if (LAST_OR_WHOLE.has(type)) yield Buffer.concat(parts)
    at = end
  }
}

function readEdit(edit: ByteReader): { added: number[]; deleted: number[] } {
  const [added, deleted]: [number[], number[]] = [[], []]
  while (edit.remaining > 0) {
    const tag = edit.uint()
    // Tag 1 is the comparator. Tags 2, 3, 4 and 9 are the log, next file, last sequence and previous log numbers.
    if (tag === 1) edit.bytes()
    else if (tag === 2 || tag === 3 || tag === 4 || tag === 9) edit.uint()
    else if (tag === 5) skipCompaction(edit)
    else if (tag === 6) deleted.push(tableOf(edit))
    else if (tag === 7) added.push(newTableOf(edit))
    else throw new KeeperError('E_CORRUPT', `the manifest has an edit of kind ${tag}`)
  }
  return { added, deleted }
}

function skipCompaction(edit: ByteReader): void {
  edit.uint()
  edit.bytes()
}

/** Reads a level and a table number; returns the number. */
function tableOf(edit: ByteReader): number {
  edit.uint()
  return edit.uint()
}

/** Reads a new-table record (level, number, size, first and last key); returns the number. */
function newTableOf(edit: ByteReader): number {
  const number = tableOf(edit)
  edit.uint()
  edit.bytes()
  edit.bytes()
  return number
}

/** The location of a block. Its type and checksum follow it. */
interface Handle {
  readonly at: number
  readonly size: number
}

const BLOCK_TRAILER_BYTES = 5
const FOOTER_BYTES = 48
const MAGIC = Buffer.from([0x57, 0xfb, 0x80, 0x8b, 0x24, 0x75, 0x47, 0xdb])

/** Describes the damage in a table; undefined if all its blocks are intact. */
export function tableDamage(table: Buffer): string | undefined {
  try {
    for (const handle of blocksOf(table)) verifiedBlock(table, handle)
    return undefined
  } catch (thrown) {
    if (thrown instanceof KeeperError && thrown.code === 'E_CORRUPT') return thrown.message
    throw thrown
  }
}

/** Yields the metaindex and index blocks, and every block that they point to. */
function* blocksOf(table: Buffer): Generator<Handle> {
  const footer = table.subarray(Math.max(0, table.length - FOOTER_BYTES))
  if (!footer.subarray(-MAGIC.length).equals(MAGIC))
    throw new KeeperError('E_CORRUPT', 'its end is not that of a table')
  const handles = new ByteReader(footer)
  for (let which = 0; which < 2; which++) {
    const handle = readHandle(handles)
    yield handle
    for (const value of blockValues(verifiedBlock(table, handle))) yield readHandle(new ByteReader(value))
  }
}

const readHandle = (reader: ByteReader): Handle => ({ at: reader.uint(), size: reader.uint() })

/** Returns a block's stored bytes followed by its type byte. Throws E_CORRUPT on a checksum mismatch. */
function verifiedBlock(table: Buffer, { at, size }: Handle): Buffer {
  const end = at + size
  if (end + BLOCK_TRAILER_BYTES > table.length) throw new KeeperError('E_CORRUPT', `it ends before its block at ${at}`)
  if (masked(crc32c(table.subarray(at, end + 1))) !== table.readUInt32LE(end + 1))
    throw new KeeperError('E_CORRUPT', `its block at ${at} does not match its checksum`)
  return table.subarray(at, end + 1)
}

/** LevelDB's CRC masking, which keeps the CRC reliable for data that contains CRCs. */
const masked = (sum: number): number => (((sum >>> 15) | (sum << 17)) + 0xa282ead8) >>> 0

/** Yields the values of a block. `typed` ends with the block's type byte. */
function* blockValues(typed: Buffer): Generator<Buffer> {
  const [bytes, type] = [typed.subarray(0, -1), typed.readUInt8(typed.length - 1)]
  // Block type 1 is compressed with Snappy. The block ends with its 4-byte restart offsets, and their count.
  const block = type === 1 ? uncompressed(bytes) : bytes
  if (block.length < 4) throw new KeeperError('E_CORRUPT', 'its index ends early')
  const restarts = block.readUInt32LE(block.length - 4)
  const reader = new ByteReader(block.subarray(0, block.length - 4 * (restarts + 1)))
  while (reader.remaining > 0) {
    // An entry has three lengths (shared key prefix, rest of the key, value), the rest of the key, and the value.
    reader.uint()
    const [keyRestLength, value] = [reader.uint(), reader.uint()]
    reader.skip(keyRestLength)
    yield reader.raw(value)
  }
}

/** Decompresses Snappy: literals and back references. */
function uncompressed(bytes: Buffer): Buffer {
  const reader = new ByteReader(bytes)
  const whole = Buffer.alloc(reader.uint())
  let length = 0
  while (reader.remaining > 0) {
    const tag = reader.byte()
    const kind = tag & 3
    // Kind 0 is a literal. Kinds 1, 2 and 3 copy `count` bytes from `back` bytes earlier in the output.
    if (kind === 0) {
      const literal = reader.raw(literalLength(tag >>> 2, reader))
      literal.copy(whole, length)
      length += literal.length
      continue
    }
    const count = kind === 1 ? ((tag >>> 2) & 7) + 4 : (tag >>> 2) + 1
    const back = kind === 1 ? ((tag >>> 5) << 8) | reader.byte() : littleEndian(reader, kind === 2 ? 2 : 4)
    // Copy byte by byte, because source and destination may overlap.
    for (const end = length + count; length < end; length++) whole[length] = whole[length - back] ?? 0
  }
  return whole
}

/** A tag value below 60 is the length minus one. 60 to 63 mean that this number follows in 1 to 4 bytes. */
const literalLength = (given: number, reader: ByteReader): number =>
  (given < 60 ? given : littleEndian(reader, given - 59)) + 1

const littleEndian = (reader: ByteReader, count: number): number => reader.raw(count).readUIntLE(0, count)
