import { crc32 } from '../base/checksum.js'
import { asBuffer, type ByteWriter } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'

/**
 * The envelope of state records, manifests, marks and segment headers:
 *
 *     format version (1 byte) · body · CRC-32 of key, version and body (4 bytes, little-endian)
 *
 * The checksum covers the key, which detects a record under the wrong key. Future formats must keep the version byte
 * and the checksum in place: the checksum is verified first, so that corruption is not mistaken for a newer version.
 */
export const RECORD_VERSION = 1
const OVERHEAD = 5

/** A verified record: its body (a view) and its checksum. */
export interface Unsealed {
  readonly body: Buffer
  readonly sum: number
}

/** The record of `body` under `key`, and its checksum. */
export function seal(key: Uint8Array, body: Uint8Array): { record: Buffer; sum: number } {
  const record = Buffer.allocUnsafe(body.length + OVERHEAD)
  record[0] = RECORD_VERSION
  record.set(body, 1)
  const sum = crc32(record.subarray(0, body.length + 1), crc32(key))
  record.writeUInt32LE(sum, body.length + 1)
  return { record, sum }
}

/** Like `seal`, but appends to `written`. The result is a view of that writer's buffer. */
export function sealInto(written: ByteWriter, key: Uint8Array, body: Uint8Array): { record: Buffer; sum: number } {
  const from = written.length
  const sum = crc32(written.byte(RECORD_VERSION).raw(body).finish(from), crc32(key))
  return { record: written.uint32(sum).finish(from), sum }
}

/** Throws E_CORRUPT on a checksum mismatch, and E_DATA_VERSION for a valid record of a newer format. */
export function unseal(key: Uint8Array, record: Uint8Array): Unsealed {
  const bytes = asBuffer(record)
  const end = bytes.length - 4
  if (end < 1) throw new KeeperError('E_CORRUPT', `record ${hex(key)} has ${bytes.length} bytes`)
  const sum = bytes.readUInt32LE(end)
  if (crc32(bytes.subarray(0, end), crc32(key)) !== sum)
    throw new KeeperError('E_CORRUPT', `checksum of record ${hex(key)} does not fit`)
  const version = bytes[0] ?? 0
  if (version > RECORD_VERSION)
    throw new KeeperError('E_DATA_VERSION', `record format ${version}, this keeper knows ${RECORD_VERSION}`)
  return { body: bytes.subarray(1, end), sum }
}

const hex = (key: Uint8Array): string => asBuffer(key).toString('hex')
