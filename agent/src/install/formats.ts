/** Detects the format of a file by its magic bytes. */

import { readSync } from 'node:fs'
import { openFile } from '../platform.js'

export const TAR_BLOCK_BYTES = 512

/** The magic bytes, in hex. `pzstd` output begins with a skippable frame. */
const magicBytes = {
  zip: /^504b(?:0304|0506|0708)/,
  gzip: /^1f8b08/,
  xz: /^fd377a585a00/,
  bzip2: /^425a683[1-9]314159265359/,
  zstd: /^(?:28b52ffd|5.2a4d18)/,
  '7z': /^377abcaf271c/,
  rar: /^526172211a07/,
} as const

export type Format = keyof typeof magicBytes | 'tar'

/** Recognises a tar header by its checksum, because old tar formats have no magic bytes. */
export function isTarHeader(block: Buffer): boolean {
  if (block.length < TAR_BLOCK_BYTES) return false
  const header = Buffer.from(block.subarray(0, TAR_BLOCK_BYTES))
  // Bytes 148 to 155 hold the checksum in octal. It is the sum of all header bytes, with spaces in that field.
  const stated = Number.parseInt(header.toString('latin1', 148, 156), 8)
  return stated === header.fill(' ', 148, 156).reduce((sum, byte) => sum + byte, 0)
}

export function formatOf(file: string): Format | undefined {
  using opened = openFile(file, 'r')
  const head = Buffer.alloc(TAR_BLOCK_BYTES)
  readSync(opened.fd, head)
  const hex = head.toString('hex', 0, 16)
  return isTarHeader(head)
    ? 'tar'
    : (Object.keys(magicBytes) as (keyof typeof magicBytes)[]).find((one) => magicBytes[one].test(hex))
}
