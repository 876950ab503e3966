import { randomBytes } from 'node:crypto'
import { chmod, open, readFile, rename, rm, stat, statfs, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ignoring } from '../../base/attempt.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { makeFolder } from '../../base/make-folder.js'
import { syncFile, syncFolder } from '../../base/platform.js'
import { MARK_SLOT_BYTES, type RawDb, type RawDisk, type RawLog } from '../types.js'
import { asDiskError, guarded } from './disk-errors.js'
import { LevelDb, type LevelDbOptions, writeAheadBytes } from './level-db.js'
import { SegmentFiles } from './segment-files.js'
import { InPlaceFile } from './synced-files.js'
import { TableVerifier } from './table-verifier.js'

const KILOBYTE = 1024
const MEGABYTE = 1024 * KILOBYTE

/** `maxOpenFiles` is low, because a table that the start or a compaction has read need not stay mapped into memory. */
const stateOptions: LevelDbOptions = {
  writeBufferSize: 2 * MEGABYTE,
  blockSize: 16 * KILOBYTE,
  compression: true,
  maxOpenFiles: 64,
}

/**
 * A data folder on a real disk:
 *
 *     segments/      the log; see segment-files.ts
 *     state/         a LevelDB database
 *     member.json    the folder's owner and condition; see side-file.ts
 *     marks          where the log ends, in two slots that are overwritten in place; see marks.ts
 *     ballast        filler, deleted when the disk is full; see reopening-disk.ts
 *     reserve        filler, deleted when LevelDB has no space to open `state/`; see `open`
 *     holder         pid of the last process that opened the folder; only for error messages, as LevelDB has the lock
 */
export class LevelDisk implements RawDisk {
  readonly folder: string
  readonly #ballast: SpareFile
  readonly #reserve: SpareFile
  readonly #tables = new TableVerifier()
  #state: LevelDb | undefined
  #log: SegmentFiles | undefined
  #marks: InPlaceFile | undefined

  constructor(folder: string) {
    this.folder = folder
    this.#ballast = new SpareFile(this.#path('ballast'))
    this.#reserve = new SpareFile(this.#path('reserve'))
  }

  /**
   * Opens the folder. LevelDB needs space to open, because it first converts its write-ahead log into tables. On a
   * full disk, deleting the ballast and then the reserve provides that space. LevelDB then deletes its write-ahead log,
   * and the freed space becomes the next reserve.
   */
  async open(): Promise<void> {
    if (await this.#tryOpen()) return
    await this.#ballast.remove()
    if (await this.#tryOpen()) return
    await this.#reserve.remove()
    try {
      await this.#openAll()
    } finally {
      await this.reserve({ next: 0, leave: 0 }).catch(() => {})
    }
  }

  /** Returns false if the disk is too full to open the folder. */
  async #tryOpen(): Promise<boolean> {
    try {
      await this.#openAll()
      return true
    } catch (thrown) {
      if (!(thrown instanceof KeeperError) || thrown.code !== 'E_NO_SPACE') throw thrown
      return false
    }
  }

  async #openAll(): Promise<void> {
    await guarded(`make ${this.folder}`, async () => {
      await makeFolder(this.folder, 0o700)
      await chmod(this.folder, 0o700)
    })
    this.#state = await this.#openDb('state', stateOptions)
    try {
      await guarded(`open ${this.folder}`, () => this.#openFiles())
      this.#log = await SegmentFiles.open(this.#path('segments'), (await this.space()).totalBytes)
    } catch (thrown) {
      await this.close()
      throw thrown
    }
  }

  async state(): Promise<RawDb> {
    return this.#opened(this.#state)
  }

  async log(): Promise<RawLog> {
    return this.#opened(this.#log)
  }

  readSide(): Promise<Uint8Array | undefined> {
    return guarded(`read ${this.#path('member.json')}`, () => readIfThere(this.#path('member.json')))
  }

  writeSide(bytes: Uint8Array): Promise<void> {
    return guarded(`write ${this.#path('member.json')}`, async () => {
      await writeSynced(this.#path('member.json.tmp'), bytes)
      await rename(this.#path('member.json.tmp'), this.#path('member.json'))
      await syncFolder(this.folder)
    })
  }

  async readMarks(): Promise<readonly [Uint8Array | undefined, Uint8Array | undefined]> {
    return await guarded(`read ${this.#path('marks')}`, async () => {
      const file = (await readIfThere(this.#path('marks'))) ?? new Uint8Array(0)
      return [slotOf(file, 0), slotOf(file, 1)]
    })
  }

  writeMark(slot: 0 | 1, bytes: Uint8Array): Promise<void> {
    return guarded(`write ${this.#path('marks')}`, async () => {
      const marks = this.#marks
      if (!marks || bytes.length > MARK_SLOT_BYTES)
        throw new KeeperError('E_INTERNAL', 'mark file not open, or mark too long')
      await marks.write(slot * MARK_SLOT_BYTES, bytes)
    })
  }

  async space(): Promise<{ freeBytes: number; totalBytes: number }> {
    return await guarded(`stat ${this.folder}`, async () => {
      const { bavail, blocks, bsize } = await statfs(this.folder)
      return { freeBytes: bavail * bsize, totalBytes: blocks * bsize }
    })
  }

  setBallast(bytes: number): Promise<void> {
    return bytes === 0 ? this.#ballast.remove() : this.#ballast.growTo(bytes)
  }

  /**
   * Grows the reserve until it covers LevelDB's write-ahead logs plus a write of `next` bytes. Returns false, and does
   * not grow it, if fewer than `leave` bytes would stay free.
   */
  async reserve({ next, leave }: { next: number; leave: number }): Promise<boolean> {
    const { reserveStepBytes: step, reserveOverhead } = limits
    const needed = (await writeAheadBytes(this.#path('state'))) + next
    const wanted = step + Math.ceil((needed * reserveOverhead) / step) * step
    const growth = wanted - (await this.#reserve.size())
    if (growth <= 0) return true
    if ((await this.space()).freeBytes < growth + leave) return false
    await this.#reserve.growTo(wanted)
    return true
  }

  async close(): Promise<void> {
    const parts = [this.#marks, this.#log, this.#state]
    this.#marks = undefined
    this.#log = undefined
    this.#state = undefined
    // Close all even if one fails, or a leftover lock would block the next open.
    const closed = await Promise.allSettled(parts.map((part) => part?.close()))
    const failed = closed.find((one) => one.status === 'rejected')
    if (failed) throw asDiskError(failed.reason, `close ${this.folder}`)
  }

  #opened<T>(part: T | undefined): T {
    if (!part) throw new KeeperError('E_INTERNAL', `data folder ${this.folder} is not open`)
    return part
  }

  async #openDb(name: string, options: LevelDbOptions): Promise<LevelDb> {
    try {
      return await LevelDb.open(this.#path(name), options, this.#tables)
    } catch (thrown) {
      if (!(thrown instanceof KeeperError)) throw thrown
      throw new KeeperError(thrown.code, await this.#explain(thrown), { folder: this.folder }, { cause: thrown })
    }
  }

  async #explain(error: KeeperError): Promise<string> {
    if (error.code !== 'E_DATA_LOCKED') return `data folder ${this.folder}: ${error.message}`
    const holder = await readIfThere(this.#path('holder'))
    return `data folder ${this.folder} is in use${holder ? ` by process ${Buffer.from(holder).toString().trim()}` : ''}`
  }

  async #openFiles(): Promise<void> {
    await writeFile(this.#path('holder'), `${process.pid}\n`)
    const path = this.#path('marks')
    const existing = await readIfThere(path)
    // Preallocate the file, so that overwriting it changes no metadata and a sync writes only data.
    if (existing?.length !== 2 * MARK_SLOT_BYTES) {
      const whole = new Uint8Array(2 * MARK_SLOT_BYTES)
      whole.set(existing?.subarray(0, whole.length) ?? [])
      await writeSynced(path, whole)
      await syncFolder(this.folder)
    }
    this.#marks = await InPlaceFile.open(path)
  }

  #path(name: string): string {
    return join(this.folder, name)
  }
}

const readIfThere = (path: string): Promise<Uint8Array | undefined> => readFile(path).catch(ignoring('ENOENT'))

/** A slot's bytes; undefined when it holds nothing but zeros. */
function slotOf(file: Uint8Array, slot: 0 | 1): Uint8Array | undefined {
  const bytes = file.subarray(slot * MARK_SLOT_BYTES, (slot + 1) * MARK_SLOT_BYTES)
  return bytes.some((byte) => byte !== 0) ? bytes : undefined
}

async function writeSynced(path: string, bytes: Uint8Array): Promise<void> {
  const file = await open(path, 'w', 0o600)
  try {
    await file.writeFile(bytes)
    await syncFile(file)
  } finally {
    await file.close()
  }
}

const CHUNK_BYTES = 1024 * 1024

/** A file that reserves disk space. It holds random bytes, so that the file system cannot compress it. */
class SpareFile {
  readonly #path: string

  constructor(path: string) {
    this.#path = path
  }

  /** 0 if the file does not exist. */
  async size(): Promise<number> {
    return (await stat(this.#path).catch(() => undefined))?.size ?? 0
  }

  /** Durably grows the file to at least `bytes`. On E_NO_SPACE or E_DISK it keeps its old size. */
  async growTo(bytes: number): Promise<void> {
    const before = await this.size()
    if (before < bytes) await guarded(`write ${this.#path}`, () => this.#grow(before, bytes))
  }

  async remove(): Promise<void> {
    await guarded(`remove ${this.#path}`, () => rm(this.#path, { force: true }))
  }

  async #grow(before: number, bytes: number): Promise<void> {
    const noise = randomBytes(Math.min(bytes - before, CHUNK_BYTES))
    const file = await open(this.#path, 'a', 0o600)
    try {
      for (let left = bytes - before; left > 0; left -= noise.length) await file.writeFile(noise.subarray(0, left))
      await syncFile(file)
    } catch (thrown) {
      await file.truncate(before).catch(() => {})
      throw thrown
    } finally {
      await file.close()
    }
  }
}
