/**
 * The format of a standalone snapshot file:
 *
 *     magic (8 bytes) · block…
 *     block: kind (1 byte) · length (4 bytes LE) · body · CRC-32 of kind, length and body
 *
 * A file has one header block, any number of record blocks, and one end block. Each CRC is seeded with the previous
 * block's, which detects missing, duplicate and reordered blocks.
 */

import { crc32 } from '../../base/checksum.js'
import { ByteReader, ByteWriter, decodeText, encodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { StateRecord } from '../../transport/types.js'

export const SNAPSHOT_FORMAT = 1
const magic = Buffer.from('KEEPSNAP', 'latin1')
const blockKinds = { header: 1, records: 2, end: 3 } as const
/** The size of a block's kind and length. The body follows, and then the 4 bytes of the CRC. */
const headBytes = 5

export interface SnapshotHeader {
  readonly format: number
  readonly clusterId: string
  readonly storeEpoch: number
  readonly memberName: string
  /** The Raft index and term of the last entry that the snapshot includes. */
  readonly index: number
  readonly term: number
  /** Revisions of the store's two keyspaces: `user` holds the clients' keys, and `system` Keeper's own records. */
  readonly userRevision: number
  readonly systemRevision: number
  readonly records: number
  /** When the snapshot was taken, in Unix milliseconds. */
  readonly wallMs: number
  /** Version of the keeper that wrote it. */
  readonly version: string
}

/** Yields the file in chunks, each with the number of records written so far. */
export async function* encodeSnapshot(
  header: SnapshotHeader,
  records: AsyncIterable<StateRecord>,
): AsyncGenerator<{ bytes: Buffer; records: number }> {
  const encoder = new BlockEncoder()
  yield { bytes: Buffer.concat([magic, encoder.encode('header', encodeText(JSON.stringify(header)))]), records: 0 }
  let count = 0
  let block = new ByteWriter()
  for await (const { key, value } of records) {
    block.bytes(key).bytes(value)
    count++
    if (block.length < limits.snapshotChunkBytes) continue
    yield { bytes: encoder.encode('records', block.finish()), records: count }
    block = new ByteWriter()
  }
  if (block.length > 0) yield { bytes: encoder.encode('records', block.finish()), records: count }
  yield { bytes: encoder.encode('end', encodeText(JSON.stringify({ records: count }))), records: count }
}

/**
 * Reads a file. Rejects with E_BAD_SNAPSHOT or E_DATA_VERSION. `records` can be iterated once, and throws on
 * reaching damage.
 */
export async function decodeSnapshot(
  pieces: AsyncIterable<Uint8Array>,
): Promise<{ header: SnapshotHeader; records: AsyncIterable<StateRecord> }> {
  const blocks = readBlocks(pieces)
  const first = await blocks.next()
  if (first.done || first.value.kind !== blockKinds.header) throw bad('it does not begin with a header')
  const header = JSON.parse(decodeText(first.value.body)) as SnapshotHeader
  if (header.format > SNAPSHOT_FORMAT)
    throw new KeeperError('E_DATA_VERSION', `snapshot format ${header.format}, this keeper knows ${SNAPSHOT_FORMAT}`)
  return { header, records: readRecords(blocks) }
}

interface Block {
  readonly kind: number
  readonly body: Buffer
}

async function* readRecords(blocks: AsyncGenerator<Block>): AsyncGenerator<StateRecord> {
  let count = 0
  let ended = false
  for await (const { kind, body } of blocks) {
    if (ended) throw bad('it has data after its end')
    if (kind === blockKinds.end) {
      const { records } = JSON.parse(decodeText(body)) as { records: number }
      if (records !== count) throw bad(`it has ${count} records, and should have ${records}`)
      ended = true
      continue
    }
    if (kind !== blockKinds.records) throw bad(`block of kind ${kind}`)
    const reader = new ByteReader(body)
    for (; reader.remaining > 0; count++) yield { key: reader.bytes(), value: reader.bytes() }
  }
  if (!ended) throw bad('its end is missing')
}

/** Yields the blocks, and verifies the checksum of each. */
async function* readBlocks(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Block> {
  let buffered = Buffer.alloc(0)
  // True once the magic has been read.
  let begun = false
  let sum = 0
  for await (const piece of pieces) {
    buffered = Buffer.concat([buffered, piece])
    if (!begun) {
      if (buffered.length < magic.length) continue
      if (!buffered.subarray(0, magic.length).equals(magic)) throw bad('it is not a keeper’s snapshot')
      buffered = buffered.subarray(magic.length)
      begun = true
    }
    for (;;) {
      if (buffered.length < headBytes) break
      const length = buffered.readUInt32LE(1)
      if (length > limits.snapshotBlockBytesMax) throw bad(`a block of ${length} bytes`)
      const end = headBytes + length
      if (buffered.length < end + 4) break
      sum = crc32(buffered.subarray(0, end), sum)
      if (buffered.readUInt32LE(end) !== sum) throw bad('a checksum does not match')
      yield { kind: buffered[0] ?? 0, body: buffered.subarray(headBytes, end) }
      buffered = buffered.subarray(end + 4)
    }
  }
  if (!begun || buffered.length > 0) throw bad('it is cut off')
}

class BlockEncoder {
  /** The CRC of the previous block. */
  #sum = 0

  encode(kind: keyof typeof blockKinds, body: Uint8Array): Buffer {
    const block = Buffer.allocUnsafe(headBytes + body.length + 4)
    block[0] = blockKinds[kind]
    block.writeUInt32LE(body.length, 1)
    block.set(body, headBytes)
    this.#sum = crc32(block.subarray(0, headBytes + body.length), this.#sum)
    block.writeUInt32LE(this.#sum, headBytes + body.length)
    return block
  }
}

const bad = (why: string) => new KeeperError('E_BAD_SNAPSHOT', `the file is not a complete snapshot: ${why}`)
