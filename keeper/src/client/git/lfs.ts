/** The filters of Git LFS, for a repository that is read without git. */

import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { limits } from '../../base/limits.js'
import { readInput } from '../../base/read-input.js'

const POINTER = /^version https:\/\/git-lfs\.github\.com\/spec\/v1\noid sha256:([0-9a-f]{64})\n/
const POINTER_BYTES_MAX = 1_024

/** What git stores in place of these bytes. */
export function lfsPointerOf(bytes: Uint8Array): Buffer {
  const oid = createHash('sha256').update(bytes).digest('hex')
  return Buffer.from(`version https://git-lfs.github.com/spec/v1\noid sha256:${oid}\nsize ${bytes.length}\n`)
}

/** The file that `blob` points to, if it is a pointer; or else `blob`. Rejects if the clone lacks that file. */
export async function lfsFileOf(gitDir: string, blob: Uint8Array): Promise<Uint8Array> {
  const oid = POINTER.exec(Buffer.from(blob.subarray(0, POINTER_BYTES_MAX)).toString())?.[1]
  if (!oid) return blob
  return readInput(join(gitDir, 'lfs', 'objects', oid.slice(0, 2), oid.slice(2, 4), oid), limits.fileBytesMax)
}
