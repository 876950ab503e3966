/** The epochs of slots and locks. They follow the wall clock, so that they also grow after a restore. */

import { decodeText, encodeText } from '../base/codec.js'
import type { StoreReader } from '../store/types.js'
import type { Writes } from './writes.js'
import { putOf, unchanged } from './writes.js'

/** The key of the epoch floor: the greatest epoch of the slots and locks that were deleted. */
const FLOOR_KEY: Uint8Array = encodeText('/_keeper/epoch/floor')

function readFloor(store: StoreReader, writes: Writes): number {
  const kv = store.get('system', FLOOR_KEY)
  writes.compares.push(unchanged(FLOOR_KEY, kv))
  return kv ? (JSON.parse(decodeText(kv.value)) as { epoch: number }).epoch : 0
}

/** An epoch above all `earlier` ones and above the floor. Adds a compare that the floor is unchanged. */
export const nextEpoch = (store: StoreReader, writes: Writes, nowMs: number, earlier: readonly number[]): number =>
  earlier.reduce((next, epoch) => Math.max(next, epoch + 1), Math.max(nowMs, readFloor(store, writes) + 1))

/** Raises the floor to the epochs of these slots or locks. Call it in the transaction that deletes them. */
export function raiseFloor(
  store: StoreReader,
  writes: Writes,
  deleted: readonly { readonly record: { readonly epoch: number } }[],
): void {
  const epoch = Math.max(readFloor(store, writes), ...deleted.map(({ record }) => record.epoch))
  writes.puts.push(putOf(FLOOR_KEY, encodeText(JSON.stringify({ v: 1, epoch }))))
}
