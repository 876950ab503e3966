/**
 * Caches the checksums of large records on disk, so that a flush need not read a record that it overwrites. A miss
 * does not mean that the record is absent.
 */

import { asBuffer } from '../base/codec.js'

/** Smaller records are not cached: they are cheap to read, and there may be many. */
const RECORD_BYTES_MIN = 512

export const isLarge = (recordBytes: number): boolean => recordBytes >= RECORD_BYTES_MIN

const textOf = (key: Uint8Array): string => asBuffer(key).toString('latin1')

export class RecordSums {
  /** Stored as signed 32-bit integers, which V8 does not box. */
  readonly #sums = new Map<string, number>()

  get(key: Uint8Array): number | undefined {
    const sum = this.#sums.get(textOf(key))
    return sum === undefined ? undefined : sum >>> 0
  }

  /** Records that `key` now has a record of size `bytes`. */
  set(key: Uint8Array, sum: number, bytes: number): void {
    if (isLarge(bytes)) this.#sums.set(textOf(key), sum | 0)
    else this.#sums.delete(textOf(key))
  }

  delete(key: Uint8Array): void {
    this.#sums.delete(textOf(key))
  }

  clear(): void {
    this.#sums.clear()
  }
}
