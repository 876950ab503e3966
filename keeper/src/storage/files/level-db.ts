import { readdir, rename, rm, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { Level } from 'level'
import { KeeperError } from '../../base/errors.js'
import { syncFolder } from '../../base/platform.js'
import type { RawBatchOperation, RawDb } from '../types.js'
import { BatchMemory, type Database } from './batch-memory.js'
import { asDiskError, guarded } from './disk-errors.js'
import { TableVerifier } from './table-verifier.js'

type Range = Parameters<RawDb['iterate']>[0]

/** How many bytes an iterator fetches ahead in one go. */
const FETCH_BYTES = 256 * 1024
const FETCH_RECORDS = 1_000
/** Building a large batch pauses for `REST_MS` after each `SLICE_MS` of work, so that other work can run. */
const SLICE_MS = 1
const REST_MS = 4

export interface LevelDbOptions {
  readonly writeBufferSize: number
  /** LevelDB writes a table block by block, with a system call for each. */
  readonly blockSize: number
  readonly compression: boolean
  /** Limits mapped memory too, because each open table (2 MiB) is mapped into memory. */
  readonly maxOpenFiles: number
}

/**
 * A LevelDB database as a RawDb. Records carry Keeper's own checksums, because LevelDB here neither verifies blocks
 * nor reports dropped records. A database with damaged tables is not opened: every call rejects with E_CORRUPT
 * until `renew`.
 */
export class LevelDb implements RawDb {
  readonly #folder: string
  readonly #options: LevelDbOptions
  readonly #tables: TableVerifier
  readonly #batches = new BatchMemory()
  /** The open database, or the E_CORRUPT error that every call throws until `renew`. */
  #opened: Database | KeeperError

  private constructor(folder: string, options: LevelDbOptions, tables: TableVerifier, found: Database | KeeperError) {
    this.#folder = folder
    this.#options = options
    this.#tables = tables
    this.#opened = found
  }

  /**
   * Opens or creates the database in `folder`, and takes LevelDB's lock. `tables` skips tables that it has verified
   * before. Rejects with E_DATA_LOCKED, E_CORRUPT or E_DISK.
   */
  static async open(folder: string, options: LevelDbOptions, tables = new TableVerifier()): Promise<LevelDb> {
    await guarded(`clear ${discardPathOf(folder)}`, () => rm(discardPathOf(folder), { recursive: true, force: true }))
    const damage = await tables.damage(folder)
    // A database that another process is writing can look damaged.
    if (damage !== undefined) await refuseLocked(folder)
    const found = damage === undefined ? await openDatabase(folder, options) : new KeeperError('E_CORRUPT', damage)
    return new LevelDb(folder, options, tables, found)
  }

  async renew(): Promise<void> {
    await this.close()
    this.#tables.forget()
    await guarded(`renew ${this.#folder}`, async () => {
      // Rename first: a crash during deletion would leave half a database.
      await rename(this.#folder, discardPathOf(this.#folder))
      this.#opened = await openDatabase(this.#folder, this.#options)
      await syncFolder(dirname(this.#folder))
      await rm(discardPathOf(this.#folder), { recursive: true, force: true })
    })
  }

  get #db(): Database {
    if (this.#opened instanceof KeeperError) throw this.#opened
    return this.#opened
  }

  batch(operations: Parameters<RawDb['batch']>[0], options: { sync: boolean }): Promise<void> {
    return guarded(`write ${this.#folder}`, () =>
      Symbol.asyncIterator in operations
        ? this.#batchOfSlices(operations, options.sync)
        : this.#db.batch(operations.map(operationOf), { sync: options.sync }),
    )
  }

  /** Adds each slice to a native batch as it arrives. */
  async #batchOfSlices(slices: AsyncIterable<readonly RawBatchOperation[]>, sync: boolean): Promise<void> {
    const db = this.#db
    const batch = this.#batches.take(db)
    let bytes = 0
    let since = performance.now()
    try {
      for await (const slice of slices) {
        for (const { type, key, value } of slice) {
          bytes += key.length + (value?.length ?? 0)
          if (type === 'put') batch.put(key, value ?? nothing)
          else batch.del(key)
        }
        if (performance.now() - since < SLICE_MS) continue
        await new Promise((resolve) => setTimeout(resolve, REST_MS))
        since = performance.now()
      }
    } catch (thrown) {
      await batch.close()
      throw thrown
    }
    await this.#batches.write(db, batch, bytes, { sync })
  }

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return guarded(`read ${this.#folder}`, async () => await this.#db.get(key))
  }

  getSync(key: Uint8Array): Uint8Array | undefined {
    try {
      return this.#db.getSync(key, uncached)
    } catch (thrown) {
      throw asDiskError(thrown, `read ${this.#folder}`)
    }
  }

  getMany(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | undefined)[]> {
    return guarded(`read ${this.#folder}`, async () => await this.#db.getMany([...keys]))
  }

  iterate(range: Range): AsyncIterable<{ key: Uint8Array; value: Uint8Array }> {
    // Create the iterator now, not at the first record, because its creation fixes LevelDB's view.
    const iterator = this.#db.iterator({
      ...(range.low && { gte: range.low }),
      ...(range.high && { lt: range.high }),
      reverse: range.reverse ?? false,
      limit: range.limit ?? -1,
      highWaterMarkBytes: FETCH_BYTES,
      fillCache: false,
    })
    return records(iterator, this.#folder)
  }

  clear(range: { low: Uint8Array; high: Uint8Array }): Promise<void> {
    return guarded(`clear ${this.#folder}`, () => this.#db.clear({ gte: range.low, lt: range.high }))
  }

  async close(): Promise<void> {
    const database = this.#opened
    this.#batches.drop()
    if (!(database instanceof KeeperError)) await guarded(`close ${this.#folder}`, () => database.close())
  }
}

/** The path to which a discarded database is moved before it is deleted. */
const discardPathOf = (folder: string): string => `${folder}.damaged`

/** Rejects with E_DATA_LOCKED if another process has the database open. Does not modify it. */
async function refuseLocked(folder: string): Promise<void> {
  // `errorIfExists` makes the open fail after LevelDB has tried the lock, and before it reads any table.
  const probe = new Level(folder, { errorIfExists: true })
  try {
    await probe.open()
    await probe.close()
  } catch (thrown) {
    const error = asDiskError(thrown, `open ${folder}`)
    if (error.code === 'E_DATA_LOCKED') throw error
  }
}

async function openDatabase(folder: string, options: LevelDbOptions): Promise<Database> {
  const db: Database = new Level(folder, { keyEncoding: 'view', valueEncoding: 'view', ...options })
  await guarded(`open ${folder}`, () => db.open())
  return db
}

/** Size of the database's write-ahead logs, which the next open converts to tables. 0 if there are none. */
export async function writeAheadBytes(folder: string): Promise<number> {
  const names = await readdir(folder).catch(() => [])
  const logs = names.filter((name) => name.endsWith('.log'))
  // A log may disappear meanwhile, once it has become a table.
  const sizes = await Promise.all(
    logs.map(async (name) => (await stat(join(folder, name)).catch(() => undefined))?.size),
  )
  return sizes.reduce((sum: number, size) => sum + (size ?? 0), 0)
}

/** Read options that bypass LevelDB's cache, because these reads are large and the caller keeps what it needs. */
const uncached = { keyEncoding: 'view', valueEncoding: 'view', fillCache: false } as const

const nothing = new Uint8Array(0)

const operationOf = ({ type, key, value }: RawBatchOperation) =>
  type === 'put' ? { type: 'put' as const, key, value: value ?? nothing } : { type: 'del' as const, key }

interface Fetching {
  nextv(count: number): Promise<[Uint8Array, Uint8Array][]>
  close(): Promise<void>
}

async function* records(iterator: Fetching, folder: string): AsyncGenerator<{ key: Uint8Array; value: Uint8Array }> {
  // Prefetch: LevelDB reads on its own thread while the previous records are consumed.
  const ahead = () => {
    const fetching = iterator.nextv(FETCH_RECORDS)
    // Avoid an unhandled rejection if the consumer stops early. The `await` below still sees the error.
    fetching.catch(() => {})
    return fetching
  }
  try {
    for (let next = ahead(); ;) {
      const fetched = await next
      if (fetched.length === 0) return
      next = ahead()
      for (const [key, value] of fetched) yield { key, value }
    }
  } catch (thrown) {
    throw asDiskError(thrown, `read ${folder}`)
  } finally {
    await iterator.close()
  }
}
