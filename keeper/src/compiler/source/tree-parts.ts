/** Splits a directory into parts with a hash each, so that a client sends only those that its keeper lacks. */

import { createHash } from 'node:crypto'
import { crc32 } from 'node:zlib'
import { limits } from '../../base/limits.js'
import type { SourceFile } from '../types.js'

/** SHA-256 of the paths and bytes, in this order. */
export function hashOfPart(files: readonly SourceFile[]): Buffer {
  const hash = createHash('sha256')
  for (const { path, bytes } of files) hash.update(`${JSON.stringify(path)}${bytes.length} `).update(bytes)
  return hash.digest()
}

/** A file's path says whether it ends a part, so a new file changes no other part. A large file is a part by itself. */
export function partsOf(files: readonly SourceFile[]): SourceFile[][] {
  const parts: SourceFile[][] = [[]]
  for (const file of files) {
    const isLarge = file.bytes.length >= limits.treePartBytes
    if (isLarge) parts.push([])
    parts.at(-1)?.push(file)
    if (isLarge || crc32(file.path) % limits.treePartFiles === 0) parts.push([])
  }
  return parts.filter((part) => part.length > 0)
}
