/** Turns a flush into database operations, and updates the record count and total checksum of the manifest. */

import { ByteWriter } from '../base/codec.js'
import type { StateFlush } from '../store/types.js'
import { sealInto, unseal } from './record.js'
import { isLarge, type RecordSums } from './record-sums.js'
import { addToSum, type Manifest, stateKey, takeFromSum } from './state-records.js'
import type { RawBatchOperation, RawDb } from './types.js'

/** Yields slices of operations, each valid until the next is requested. Returns the new manifest. */
export type FlushSlices = AsyncGenerator<readonly RawBatchOperation[], Manifest>

/** Small enough that one slice does not delay other work. */
const SLICE_RECORDS = 48
const SLICE_BYTES = 256 * 1024

interface Change {
  readonly key: Uint8Array
  /** Absent for a delete. */
  readonly value?: Uint8Array
  /** True if the store knows that the key is not on disk yet. */
  readonly fresh?: boolean
}

const textOf = (key: Buffer): string => key.toString('latin1')

function* slices(puts: StateFlush['puts'], deletes: StateFlush['deletes']): Generator<Change[]> {
  let slice: Change[] = []
  let bytes = 0
  for (const put of puts) {
    slice.push(put)
    bytes += put.value.length
    if (slice.length < SLICE_RECORDS && bytes < SLICE_BYTES) continue
    yield slice
    slice = []
    bytes = 0
  }
  if (slice.length > 0) yield slice
  for (let at = 0; at < deletes.length; at += SLICE_RECORDS)
    yield deletes.slice(at, at + SLICE_RECORDS).map((key) => ({ key }))
}

/** The checksum of each record that this flush wrote; no checksum for a deleted record. */
type Written = Map<string, { readonly key: Buffer; readonly sum?: number; readonly bytes: number }>

export interface ChangesParts {
  readonly db: RawDb
  readonly sums: RecordSums
}

/** The operations of one flush. Use an instance only once. */
export class FlushChanges {
  readonly #parts: ChangesParts
  /** True on the first attempt. On a retry, a key that the store marked as new (`fresh`) may already be on disk. */
  readonly #isFirstAttempt: boolean
  readonly #written: Written = new Map()
  /** The buffer for the encoded records of the current slice. */
  readonly #records = new ByteWriter(16 * 1024)
  #count = 0
  #sum = 0

  constructor(parts: ChangesParts, isFirstAttempt: boolean) {
    this.#parts = parts
    this.#isFirstAttempt = isFirstAttempt
  }

  /**
   * Yields the flush's operations in slices, and returns `next` with updated totals. Overwritten records are subtracted
   * from the totals, using cached or re-read checksums. The last operation on a key wins.
   */
  async *operations({ puts, deletes }: StateFlush, next: Manifest): FlushSlices {
    this.#count = next.count
    this.#sum = next.sum
    for (const slice of slices(puts, deletes)) {
      const keys = slice.map(({ key }) => stateKey(next.generation, key))
      const before = await this.#sumsBefore(slice, keys)
      this.#records.truncate(0)
      yield slice.map((change, at) => this.#operation(change, keys[at] as Buffer, before[at]))
    }
    return { ...next, count: this.#count, sum: this.#sum }
  }

  /** Updates the checksum cache. Call once the flush is durable. */
  settle(): void {
    const { sums } = this.#parts
    for (const { key, sum, bytes } of this.#written.values()) {
      if (sum === undefined) sums.delete(key)
      else sums.set(key, sum, bytes)
    }
  }

  #isFresh({ fresh }: Change): boolean {
    return this.#isFirstAttempt && fresh === true
  }

  /** The checksum of each key's record before this flush; undefined if there was none. */
  async #sumsBefore(slice: readonly Change[], keys: readonly Buffer[]): Promise<(number | undefined)[]> {
    const { db, sums } = this.#parts
    const before = keys.map((key, at) => (this.#isFresh(slice[at] as Change) ? undefined : sums.get(key)))
    const unknown = keys.flatMap((_, at) => (before[at] === undefined && !this.#isFresh(slice[at] as Change) ? at : []))
    if (unknown.length === 0) return before
    const records = await db.getMany(unknown.map((at) => keys[at] as Buffer))
    for (const [row, at] of unknown.entries()) {
      const record = records[row]
      if (record) before[at] = unseal(keys[at] as Buffer, record).sum
    }
    return before
  }

  #operation(change: Change, key: Buffer, before: number | undefined): RawBatchOperation {
    if (!this.#isFresh(change)) this.#subtract(key, before)
    const { value } = change
    if (!value) {
      this.#written.set(textOf(key), { key, bytes: 0 })
      return { type: 'del', key }
    }
    const { record, sum } = sealInto(this.#records, key, value)
    this.#sum = addToSum(this.#sum, sum)
    this.#count++
    const bytes = record.length
    // A new small record needs no entry, because the checksum cache keeps only large records.
    if (!this.#isFresh(change) || isLarge(bytes)) this.#written.set(textOf(key), { key, sum, bytes })
    return { type: 'put', key, value: record }
  }

  /** Subtracts the key's current record from the totals, whether this flush or an earlier one wrote it. */
  #subtract(key: Buffer, before: number | undefined): void {
    const writtenByThisFlush = this.#written.get(textOf(key))
    const current = writtenByThisFlush ? writtenByThisFlush.sum : before
    if (current === undefined) return
    this.#sum = takeFromSum(this.#sum, current)
    this.#count--
  }
}
