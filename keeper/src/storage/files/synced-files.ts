/** Files whose writes are durable when they resolve. */

import { constants, fdatasync, write } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { platform } from '../../base/platform.js'

/** A file of fixed size that is written in place. */
export class InPlaceFile {
  readonly #handle: FileHandle
  #writing: Promise<unknown> = Promise.resolve()

  private constructor(handle: FileHandle) {
    this.#handle = handle
  }

  static async open(path: string): Promise<InPlaceFile> {
    // With O_DSYNC each write is durable by itself, which saves a separate fdatasync call.
    return new InPlaceFile(await open(path, constants.O_RDWR | (platform.syncsOnWrite ? constants.O_DSYNC : 0)))
  }

  /** Writes `bytes` at offset `at`, durably. Calls must not overlap. */
  write(at: number, bytes: Uint8Array): Promise<void> {
    const writing = writeSynced(this.#handle.fd, at, bytes)
    this.#writing = writing.catch(() => {})
    return writing
  }

  /** Waits for the write in flight, because a closed descriptor may be reused for another file. */
  async close(): Promise<void> {
    await this.#writing
    await this.#handle.close()
  }
}

/** Writes and syncs. It uses callbacks, because node:fs promises cost several times as much on this hot path. */
const writeSynced = (fd: number, at: number, bytes: Uint8Array): Promise<void> =>
  new Promise((resolve, reject) => {
    write(fd, bytes, 0, bytes.length, at, (error, written) => {
      if (error) reject(error)
      else if (written < bytes.length) writeSynced(fd, at + written, bytes.subarray(written)).then(resolve, reject)
      else if (platform.syncsOnWrite) resolve()
      else fdatasync(fd, (failed) => (failed ? reject(failed) : resolve()))
    })
  })
