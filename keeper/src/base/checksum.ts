import { crc32 as zlibCrc32 } from 'node:zlib'

/** CRC-32 (ISO-HDLC, as in zlib) of `bytes`, continuing from `seed`. */
export const crc32 = (bytes: Uint8Array, seed = 0): number => zlibCrc32(bytes, seed)

/** CRC-32C (Castagnoli, RFC 3720 appendix B.4) of `bytes`. */
export function crc32c(bytes: Uint8Array): number {
  const end = bytes.length - (bytes.length % 8)
  let sum = -1
  for (let at = 0; at < end; at += 8) sum = addEightBytes(bytes, at, sum)
  for (let at = end; at < bytes.length; at++) sum = (sum >>> 8) ^ valueAt(castagnoli, (sum ^ valueAt(bytes, at)) & 0xff)
  return ~sum >>> 0
}

/** Eight bytes at a time, each with a table of its own: "slicing by 8", some 1 GB a second. */
function addEightBytes(bytes: Uint8Array, at: number, sum: number): number {
  return (
    valueAt(castagnoli, 0x700 | (valueAt(bytes, at) ^ (sum & 0xff))) ^
    valueAt(castagnoli, 0x600 | (valueAt(bytes, at + 1) ^ ((sum >>> 8) & 0xff))) ^
    valueAt(castagnoli, 0x500 | (valueAt(bytes, at + 2) ^ ((sum >>> 16) & 0xff))) ^
    valueAt(castagnoli, 0x400 | (valueAt(bytes, at + 3) ^ (sum >>> 24))) ^
    valueAt(castagnoli, 0x300 | valueAt(bytes, at + 4)) ^
    valueAt(castagnoli, 0x200 | valueAt(bytes, at + 5)) ^
    valueAt(castagnoli, 0x100 | valueAt(bytes, at + 6)) ^
    valueAt(castagnoli, valueAt(bytes, at + 7))
  )
}

const valueAt = (table: Int32Array | Uint8Array, at: number): number => table[at] as number

/** Table k holds the CRC of a byte that is followed by k zero bytes. */
const castagnoli = tablesOf(0x82f63b78)

function tablesOf(polynomial: number): Int32Array {
  const tables = new Int32Array(8 * 256)
  for (let byte = 0; byte < 256; byte++) {
    let sum = byte
    for (let bit = 0; bit < 8; bit++) sum = sum & 1 ? (sum >>> 1) ^ polynomial : sum >>> 1
    tables[byte] = sum
  }
  for (let at = 256; at < tables.length; at++) {
    const before = valueAt(tables, at - 256)
    tables[at] = (before >>> 8) ^ valueAt(tables, before & 0xff)
  }
  return tables
}
