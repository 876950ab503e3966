/**
 * Stores V8's compiled code for the next run, beside the bundle. If that folder is read-only or another user's, it uses the user's
 * cache folder. Without either, each run compiles what it needs.
 */

import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { attempt } from '../../base/attempt.js'
import { isOwn, removeOldFiles, userCacheFolder } from './user-cache.js'

/** A file starts with the CRC-32 of its code, because V8 would run damaged code. */
const CHECKSUM_BYTES = 4

export class CodeCache {
  readonly #bundleFolder: string
  readonly #env: NodeJS.ProcessEnv

  constructor(bundleFolder: string, env: NodeJS.ProcessEnv) {
    this.#bundleFolder = bundleFolder
    this.#env = env
  }

  /** The stored code; undefined if it is missing or damaged. */
  read(name: string): Buffer | undefined {
    const readIn = (folder: string | undefined): Buffer | undefined =>
      folder === undefined ? undefined : attempt(() => checked(readFileSync(join(folder, name))))
    return readIn(this.#besideBundle) ?? readIn(this.#ofUser)
  }

  /** Stores the code in the first folder that takes it. `compiled` is not called where no folder does. Never throws. */
  write(name: string, compiled: () => Buffer): void {
    const folders = [isOwn(this.#bundleFolder) ? this.#besideBundle : undefined, this.#ofUser]
    folders.some((folder) => folder !== undefined && attempt(() => writeInto(folder, name, compiled)))
  }

  get #besideBundle(): string {
    return join(this.#bundleFolder, 'cache')
  }

  get #ofUser(): string | undefined {
    return userCacheFolder(this.#env, 'code')
  }
}

function checked(file: Buffer): Buffer | undefined {
  const code = file.subarray(CHECKSUM_BYTES)
  return file.readUInt32LE() === crc32(code) ? code : undefined
}

function writeInto(folder: string, name: string, compiled: () => Buffer): true {
  mkdirSync(folder, { recursive: true, mode: 0o755 })
  const partial = join(folder, `${name}.${process.pid}`)
  try {
    // An empty file shows that the folder is writable, before the work of serializing.
    writeFileSync(partial, '', { mode: 0o644 })
    const code = compiled()
    const checksum = Buffer.alloc(CHECKSUM_BYTES)
    checksum.writeUInt32LE(crc32(code))
    writeFileSync(partial, Buffer.concat([checksum, code]))
    renameSync(partial, join(folder, name))
  } finally {
    rmSync(partial, { force: true })
  }
  removeOldFiles(folder)
  return true
}
