/**
 * The files in which V8's compiled code waits for the next run. They lie beside the bundle. Where that folder is
 * read-only or another user's, they lie in the user's cache folder. Without either, each run compiles what it needs.
 */

import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'

/** A file starts with the CRC-32 of its code, because V8 would run damaged code. */
const CHECKSUM_BYTES = 4
/** An older file is removed when another is written, so that the code of earlier versions does not pile up. */
const KEEP_MS = 30 * 24 * 3_600_000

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

  /** Undefined if another user could put code there, as when `sudo` keeps the caller's HOME. */
  get #ofUser(): string | undefined {
    const { XDG_CACHE_HOME, HOME } = this.#env
    const base = XDG_CACHE_HOME || HOME || attempt(homedir)
    if (base === undefined || !isOwn(base)) return undefined
    return join(base, XDG_CACHE_HOME ? '' : '.cache', 'keeper', 'code')
  }
}

/** A cache is only a help, so each failure of the file system means that there is none. */
function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}

const WRITABLE_BY_OTHERS = 0o002

/** Whether this user owns the folder and others cannot write into it. Windows has no such owners. */
function isOwn(folder: string): boolean {
  const stats = attempt(() => statSync(folder))
  if (!stats || !process.geteuid) return stats !== undefined
  return stats.uid === process.geteuid() && (stats.mode & WRITABLE_BY_OTHERS) === 0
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
  for (const file of readdirSync(folder).map((other) => join(folder, other)))
    attempt(() => Date.now() - statSync(file).mtimeMs > KEEP_MS && rmSync(file))
  return true
}
