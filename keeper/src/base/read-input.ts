/** Reads a user's input file, up to a limit. It counts the bytes while it reads, because a pipe or a device reports no size. */

import { createReadStream } from 'node:fs'
import type { Readable } from 'node:stream'
import { cannot, KeeperError } from './errors.js'

/** Rejects with E_TOO_LARGE, or with E_INVALID_ARGUMENT, whose cause is the system's error. */
export async function readInput(
  from: string | Readable,
  bytesMax: number,
  name = typeof from === 'string' ? from : 'the input',
): Promise<Buffer> {
  const chunks: Buffer[] = []
  let bytes = 0
  try {
    for await (const chunk of typeof from === 'string' ? createReadStream(from) : from) {
      chunks.push(chunk)
      bytes += chunk.length
      if (bytes > bytesMax) break
    }
  } catch (cause) {
    throw cannot(`read ${name}`, cause)
  }
  if (bytes > bytesMax) throw new KeeperError('E_TOO_LARGE', `${name} has more than ${bytesMax} bytes`)
  return Buffer.concat(chunks)
}

/** As `readInput`; undefined if there is no such file. */
export const readIfThere = (path: string, bytesMax: number): Promise<Buffer | undefined> =>
  readInput(path, bytesMax).catch((error: KeeperError) =>
    (error.cause as NodeJS.ErrnoException | undefined)?.code === 'ENOENT' ? undefined : Promise.reject(error),
  )
