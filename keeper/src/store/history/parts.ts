/**
 * A large revision is kept in parts, so that no record on disk and no list in memory grows with the size of a delete.
 * Each part is a record of events under its own key. The revision's chunk holds an index with the key range of each
 * part. A key occurs in one part only, because a user's transaction cannot write a key twice.
 */

import { ByteReader, ByteWriter } from '../../base/codec.js'
import { readList } from '../commands/codec-helpers.js'
import { after, compareBytes, type KeyRange } from '../keys/key-range.js'
import type { Event } from '../types.js'
import { INDEX_FORMAT, writeHistory } from './history-codec.js'

/** The size of a full part. It affects the state hash, so other values need a new cluster version. */
export const PART = { keys: 4_096, bytes: 2 * 1024 * 1024 } as const

export interface HistoryPart {
  readonly record: Buffer
  readonly low: Uint8Array
  readonly high: Uint8Array
}

/** The usual size of an event's numbers and lengths. A buffer that grows by doubling would waste half of a part. */
const EVENT_FRAMING_BYTES = 24

/** Bytes of the key and the values. */
export const eventBytes = ({ kv, prevKv }: Event): number =>
  kv.key.length + kv.value.length + (prevKv?.value.length ?? 0)

/** Encodes events as one part. `events` must not be empty. */
export function packPart(events: readonly Event[]): HistoryPart {
  const to = new ByteWriter(events.reduce((sum, event) => sum + eventBytes(event) + EVENT_FRAMING_BYTES, 0))
  writeHistory(to, events)
  const keys = events.map(({ kv }) => kv.key).sort(compareBytes)
  return { record: to.finish(), low: Buffer.from(keys[0] as Uint8Array), high: after(keys.at(-1) as Uint8Array) }
}

/** Appends the index record that represents the parts in their chunk. */
export function writeIndex(to: ByteWriter, parts: readonly HistoryPart[]): void {
  to.byte(INDEX_FORMAT).uint(parts.length)
  for (const { low, high } of parts) to.bytes(low).bytes(high)
}

/** The key range of each part; undefined for a record that holds its events itself. */
export function readIndex(record: Uint8Array): KeyRange[] | undefined {
  const from = new ByteReader(record)
  if (from.byte() !== INDEX_FORMAT) return undefined
  return readList(from, () => ({ low: from.bytes(), high: from.bytes() }))
}
