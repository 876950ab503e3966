import type { Readable } from 'node:stream'
import { KeeperError } from '../../base/errors.js'
import type { Masking } from '../../session/wire/free-text.js'

/**
 * Forwards a process's output with its secrets masked. A chunk's tail that may be the start of a secret is buffered
 * until the next chunk.
 */
export function passMasked(output: Readable, maskingOf: () => Masking, write: (bytes: Buffer | string) => void): void {
  let held: Buffer = Buffer.alloc(0)
  output.on('data', (chunk: Buffer) => {
    // `masking` is an error if the secrets are unavailable, and undefined if there is nothing to mask.
    const [masking, bytes] = [maskingOf(), Buffer.concat([held, chunk])]
    const page =
      masking instanceof KeeperError
        ? { shown: `output is hidden, because it may hold a secret: ${masking.message}\n`, held: Buffer.alloc(0) }
        : (masking?.page(bytes, false) ?? { shown: bytes, held: Buffer.alloc(0) })
    held = page.held
    write(page.shown)
  })
  output.once('close', () => {
    const masking = maskingOf()
    if (held.length > 0 && !(masking instanceof KeeperError)) write(masking?.text(held.toString()) ?? held)
  })
}
