import { bigId, keyLength, keyStart, recordEnd } from './page.js'
import type { PagedMap } from './paged-map.js'

export interface TakenRecord {
  readonly key: Buffer
  readonly value: Buffer
}

/** A batch limit: at most `keys` records, and no further record once `bytes` is reached. */
export interface BatchLimit {
  readonly keys: number
  readonly bytes: number
}

/**
 * Removes and returns the first records with low ≤ key < high (no `high`: unbounded). Journals them for rollback.
 */
export function takeRecords(
  map: PagedMap,
  low: Uint8Array,
  high: Uint8Array | undefined,
  most: BatchLimit,
): TakenRecord[] {
  const taken: TakenRecord[] = []
  let { bytes } = most
  // The callback returns the slot at which the removal in this page stops. Returning `from` ends the whole removal.
  map.drop(low, high, (page, from, end) => {
    const to = Math.min(end, from + most.keys - taken.length)
    if (to === from) return from
    // Copy the page's records in one piece, because allocating a buffer for each would dominate the cost.
    const begin = page.offsets[from] as number
    const copy = Buffer.from(page.bytes.subarray(begin, recordEnd(page, to - 1)))
    for (let slot = from; slot < to; slot++) {
      if (bytes <= 0) return slot
      const start = keyStart(page, slot) - begin
      const middle = start + keyLength(page, slot)
      const key = copy.subarray(start, middle)
      const value = bigId(page, slot) > 0 ? map.peek(page, slot) : copy.subarray(middle, recordEnd(page, slot) - begin)
      bytes -= key.length + value.length
      map.journal.push({ map, key, old: value })
      taken.push({ key, value })
    }
    return to
  })
  return taken
}
