import { closeSync, createReadStream, openSync, readSync } from 'node:fs'
import type { Readable } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { inflateRawSync } from 'node:zlib'
import { type Entry, RandomAccessReader, type ZipFile } from 'yauzl'
import { limits } from '../limits.js'

type OnRead = (error: Error | null, bytesRead: number) => void

/** Gives the library the bytes of a zip archive. Small reads block, because trips to the thread pool cost far more. */
export class ZipReader extends RandomAccessReader {
  readonly #file: string
  readonly #descriptor: number

  constructor(file: string) {
    super()
    this.#file = file
    this.#descriptor = openSync(file, 'r')
  }

  [Symbol.dispose](): void {
    closeSync(this.#descriptor)
  }

  override read(buffer: Buffer, offset: number, length: number, position: number, done: OnRead): void {
    done(null, readSync(this.#descriptor, buffer, offset, length, position))
  }

  override _readStreamForRange(start: number, end: number): Readable {
    return createReadStream(this.#file, { start, end: end - 1, highWaterMark: limits.unpackBytes })
  }

  /** The content of an entry. It fails unless that has the size that the entry states. */
  async chunksOf(zip: ZipFile, entry: Entry): Promise<Readable | Buffer[]> {
    const { compressedSize, uncompressedSize } = entry
    if (Math.max(compressedSize, uncompressedSize) > limits.unpackBytes) return zip.openReadStreamPromise(entry)
    // Yields to the event loop, so that the installer notices when its agent exits.
    await nextTurn()
    const { fileDataStart } = await zip.readLocalFileHeaderPromise(entry, { minimal: true })
    const stored = Buffer.alloc(compressedSize)
    readSync(this.#descriptor, stored, { position: fileDataStart })
    const isDeflated = entry.isCompressed() && compressedSize > 0
    const bytes = isDeflated ? inflateRawSync(stored, { maxOutputLength: limits.unpackBytes }) : stored
    if (bytes.length !== uncompressedSize) throw new Error(`it has ${bytes.length} bytes, not ${uncompressedSize}`)
    return [bytes]
  }
}
