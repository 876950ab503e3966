import { readFile, rm, stat, statfs, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { LRUCache } from 'lru-cache'
import { type CancelTimer, type Clock, systemClock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { joinShared } from '../../base/shared-bytes.js'
import { version } from '../../base/version.js'

/** By slot, which is a SHA-256 in hex. See `sealed-units.ts`. */
export type Entries = ReadonlyMap<string, Uint8Array>

export interface ResultCacheOptions {
  /** The file that keeps the entries across restarts. A file that is missing, damaged or of another version is ignored. */
  readonly file?: string | undefined
  readonly clock?: Clock
  /** Default limits.compileCacheBytes. */
  readonly bytesMax?: number
}

/** The file has this line, and then the slot, length and bytes of each entry, the least recently used first. */
const firstLine = Buffer.from(`compiled by Keeper ${version}\n`)
const slotBytes = 32
const headBytes = slotBytes + 4
/** The memory of an entry beside its bytes. */
const overheadBytes = 400
/** Each write rewrites the whole file. So a running process writes only after this share of the entries has changed. */
const changedShareMin = 1 / 8

/** Caches the compiled configs of all directories. The entries are encrypted, and the cache has no key. No method rejects. */
export class ResultCache {
  readonly #file: string | undefined
  readonly #clock: Clock
  readonly #entries: LRUCache<string, Uint8Array>
  #loaded: Promise<void> | undefined
  #saved: Promise<void> = Promise.resolve()
  #unsavedBytes = 0
  #cancelSave: CancelTimer | undefined

  constructor({ file, clock = systemClock, bytesMax = limits.compileCacheBytes }: ResultCacheOptions = {}) {
    this.#file = file
    this.#clock = clock
    this.#entries = new LRUCache({ maxSize: bytesMax, sizeCalculation: ({ length }) => length + overheadBytes })
  }

  get bytes(): number {
    return this.#entries.calculatedSize
  }

  /** Reads the file, once. */
  load(): Promise<void> {
    this.#loaded ??= this.#read().catch(ignore)
    return this.#loaded
  }

  async find(slots: readonly string[]): Promise<Entries> {
    await this.load()
    const found = new Map<string, Uint8Array>()
    for (const slot of slots) {
      const entry = this.#entries.get(slot)
      if (entry) found.set(slot, entry)
    }
    return found
  }

  add(entries: Entries): void {
    for (const [slot, entry] of entries) {
      this.#entries.set(slot, entry)
      this.#unsavedBytes += entry.length
    }
    // The write waits, so that it does not share the disk with the publish of these configs.
    if (this.#file !== undefined && this.#unsavedBytes > this.bytes * changedShareMin)
      this.#cancelSave ??= this.#clock.setTimer(limits.compileRestMs, () => void this.save())
  }

  /** Writes the file if it lacks an entry. */
  save(): Promise<void> {
    this.#cancelSave?.()
    this.#cancelSave = undefined
    this.#saved = this.#saved.then(() => this.#write()).catch(ignore)
    return this.#saved
  }

  async #read(): Promise<void> {
    if (this.#file === undefined) return
    const stats = await stat(this.#file)
    if (!stats.isFile() || stats.size > limits.compileCacheBytes) return
    const bytes = await readFile(this.#file)
    if (!bytes.subarray(0, firstLine.length).equals(firstLine)) return
    for (let at = firstLine.length; at + headBytes <= bytes.length;) {
      const end = at + headBytes + bytes.readUInt32LE(at + slotBytes)
      if (end > bytes.length) return
      // A copy, because a view would keep the whole file in memory.
      this.#entries.set(bytes.toString('hex', at, at + slotBytes), joinShared([bytes.subarray(at + headBytes, end)]))
      at = end
    }
  }

  async #write(): Promise<void> {
    const file = this.#file
    if (file === undefined || this.#unsavedBytes === 0 || this.bytes < limits.compileCacheBytesMin) return
    this.#unsavedBytes = 0
    await rm(file, { force: true })
    const { bavail, bsize } = await statfs(dirname(file))
    // Leave the last free disk space to the Raft log.
    if (bavail * bsize - this.bytes > 2 * limits.diskLowBytes)
      await writeFile(file, piecesOf([...this.#entries.entries()].reverse()), { mode: 0o600, flag: 'wx' })
  }
}

/** The cache is optional: after a failure of the file system, the next process only compiles more. */
const ignore = (): void => {}

const entriesInAPiece = 256

/** The bytes of the file, in pieces that leave the event loop free between them. */
function* piecesOf(entries: readonly (readonly [string, Uint8Array])[]): Generator<Uint8Array> {
  yield firstLine
  for (let at = 0; at < entries.length; at += entriesInAPiece)
    yield Buffer.concat(
      entries.slice(at, at + entriesInAPiece).flatMap(([slot, entry]) => {
        const head = Buffer.alloc(headBytes)
        head.write(slot, 'hex')
        head.writeUInt32LE(entry.length, slotBytes)
        return [head, entry]
      }),
    )
}
