import { closeSync, openSync, readSync } from 'node:fs'

/** A bundle of all public CAs has about 200 KB. */
const CREDENTIAL_BYTES_MAX = 4 * 1024 * 1024
const CHUNK_BYTES = 16 * 1024

/** Reads a token, a certificate or a key, also from a pipe. Throws past the limit, or as the system does. */
export function readCredentialFile(path: string): Buffer {
  const descriptor = openSync(path, 'r')
  try {
    const chunks: Buffer[] = []
    for (let bytes = 0; bytes <= CREDENTIAL_BYTES_MAX;) {
      const chunk = Buffer.alloc(CHUNK_BYTES)
      const length = readSync(descriptor, chunk)
      if (length === 0) return Buffer.concat(chunks)
      chunks.push(chunk.subarray(0, length))
      bytes += length
    }
    throw new Error(`${path} has more than ${CREDENTIAL_BYTES_MAX} bytes`)
  } finally {
    closeSync(descriptor)
  }
}
