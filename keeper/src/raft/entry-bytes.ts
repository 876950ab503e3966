import { uintSize } from '../base/codec.js'
import type { Entry } from './types.js'

/** The size of an entry in etcd's raftpb encoding. The limits per message and per apply batch use this size. */
export function entryBytes(entry: Entry): number {
  // Each protobuf field has a tag byte. The first 2 bytes are the tag and value of the entry's type.
  const header = 2 + 1 + uintSize(entry.term) + 1 + uintSize(entry.index)
  const length = entry.data.length
  return length === 0 ? header : header + 1 + uintSize(length) + length
}

export function entriesBytes(entries: readonly Entry[]): number {
  let sum = 0
  for (const entry of entries) sum += entryBytes(entry)
  return sum
}

/** The size of the entries' data alone. The limits on uncommitted and in-flight bytes use this size. */
export function payloadBytes(entries: readonly Entry[]): number {
  let sum = 0
  for (const entry of entries) sum += entry.data.length
  return sum
}

/** How many of `entries` fit in `bytesMax`: always at least one, if there is one. */
export function countWithin(entries: readonly Entry[], bytesMax: number): number {
  if (bytesMax === Number.POSITIVE_INFINITY) return entries.length
  let sum = 0
  let count = 0
  for (const entry of entries) {
    sum += entryBytes(entry)
    if (sum > bytesMax && count > 0) break
    count++
  }
  return count
}

/** The longest prefix within `bytesMax`, at least one entry; the same array if all fit. */
export function limitBytes(entries: readonly Entry[], bytesMax: number): readonly Entry[] {
  const count = countWithin(entries, bytesMax)
  return count === entries.length ? entries : entries.slice(0, count)
}
