import type { Level } from 'level'
import { limits } from '../../base/limits.js'

export type Database = Level<Uint8Array, Uint8Array>
type Batch = ReturnType<typeof newBatch>

const newBatch = (db: Database) => db.batch()

/** The internal write method of a chained batch. Unlike `write`, it leaves the batch open. */
interface Reusable {
  _write?(options: { sync: boolean }): Promise<void>
}

/**
 * Reuses one LevelDB batch for large writes. LevelDB builds a batch in a string that doubles as it grows, each time
 * copying it into fresh pages. For flushes of 20 MB that costs a tenth of a keeper's CPU under load. A cleared
 * batch keeps its capacity.
 */
export class BatchMemory {
  #spare: { readonly batch: Batch; readonly db: Database } | undefined
  #dropTimer: NodeJS.Timeout | undefined

  /** Returns an empty batch. The caller must pass it to `write` or close it. */
  take(db: Database): Batch {
    const spare = this.#spare
    this.#spare = undefined
    clearTimeout(this.#dropTimer)
    if (spare?.db === db) return spare.batch
    void spare?.batch.close()
    return newBatch(db)
  }

  /** Writes a batch of size `bytes`. The caller must not use it afterwards. */
  async write(db: Database, batch: Batch, bytes: number, options: { sync: boolean }): Promise<void> {
    const { _write } = batch as Reusable
    // Use the public `write` unless the batch can be reused and its size is worth keeping. Use it on a closed database
    // too: `write` rejects there, while `_write` would crash the process.
    if (!_write || db.status !== 'open' || bytes < limits.batchKeptBytesMin || bytes > limits.batchKeptBytesMax)
      return await batch.write(options)
    try {
      await _write.call(batch, options)
    } catch (thrown) {
      await batch.close()
      throw thrown
    }
    // If the database was closed during the write, it has closed the batch too.
    if (db.status !== 'open') return
    batch.clear()
    this.#keep(db, batch)
  }

  /** Releases the spare batch to the garbage collector. */
  drop(): void {
    clearTimeout(this.#dropTimer)
    void this.#spare?.batch.close()
    this.#spare = undefined
  }

  #keep(db: Database, batch: Batch): void {
    this.drop()
    this.#spare = { batch, db }
    this.#dropTimer = setTimeout(() => this.drop(), limits.batchKeptMs).unref()
  }
}
