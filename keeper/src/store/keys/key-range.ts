/** Key ranges in etcd's notation, and the filtering, sorting and limiting of range results. */

import type { KeyValue, RangeRequest, RangeResult } from '../types.js'

/** low ≤ key < high; no `high`: all from `low` on. */
export interface KeyRange {
  readonly low: Uint8Array
  readonly high: Uint8Array | undefined
}

/** The smallest key greater than `key`. */
export const after = (key: Uint8Array): Buffer => Buffer.concat([key, Buffer.of(0)])

/** Upper bound on a key-value's metadata in a response. */
const KEY_VALUE_OVERHEAD_BYTES = 128

/** About how many bytes a key-value takes in an answer. */
export const sizeOf = ({ key, value }: KeyValue): number => key.length + value.length + KEY_VALUE_OVERHEAD_BYTES

/** Collects key-values up to a count and a byte limit. The first one may exceed the byte limit. */
export class RangePage {
  readonly kvs: KeyValue[] = []
  #limit: number
  #bytes: number

  constructor(limit: number, bytes = Number.POSITIVE_INFINITY) {
    this.#limit = limit
    this.#bytes = bytes
  }

  get full(): boolean {
    return this.kvs.length >= this.#limit
  }

  /** Adds a key-value, unless the count or the byte limit is reached. */
  add(kv: KeyValue): void {
    this.#bytes -= sizeOf(kv)
    if (this.#bytes < 0 && this.kvs.length > 0) this.#limit = this.kvs.length
    if (!this.full) this.kvs.push(kv)
  }
}

/** Converts etcd's notation. An absent or empty `rangeEnd` means one key; a single zero byte means no upper bound. */
export function keyRange(request: { readonly key: Uint8Array; readonly rangeEnd?: Uint8Array }): KeyRange {
  const { key, rangeEnd } = request
  if (!rangeEnd || rangeEnd.length === 0) return { low: key, high: after(key) }
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return { low: key, high: undefined }
  return { low: key, high: rangeEnd }
}

export const isSingle = (request: { readonly rangeEnd?: Uint8Array }): boolean =>
  !request.rangeEnd || request.rangeEnd.length === 0

export const compareBytes = (left: Uint8Array, right: Uint8Array): number => Buffer.compare(left, right)

export const contains = (range: KeyRange, key: Uint8Array): boolean =>
  compareBytes(range.low, key) <= 0 && (range.high === undefined || compareBytes(key, range.high) < 0)

export const overlap = (one: KeyRange, other: KeyRange): boolean =>
  (other.high === undefined || compareBytes(one.low, other.high) < 0) &&
  (one.high === undefined || compareBytes(other.low, one.high) < 0)

/** True if the whole range must be read, whatever the limit, because it is filtered or sorted afterwards. */
export function needsAll(request: RangeRequest): boolean {
  const { sortTarget, sortOrder } = request
  const sorted = (sortTarget !== undefined && sortTarget !== 'key') || sortOrder === 'descend'
  return sorted || isFiltered(request)
}

const isFiltered = (request: RangeRequest): boolean =>
  filters.some(([name]) => request[name] !== undefined && request[name] !== 0)

/** How many of a range's `count` records need no reading, because the request wants only the last keys. */
export function unneededFirst(request: RangeRequest, count: number): number {
  const { sortTarget = 'key', sortOrder, limit, bytesMax } = request
  const wantsLast = sortTarget === 'key' && sortOrder === 'descend' && limit > 0 && bytesMax === undefined
  return wantsLast && !isFiltered(request) ? Math.max(0, count - limit - 1) : 0
}

/** How many records of the range to read. Reading one beyond the limit shows whether there are more. */
export const readLimit = (request: RangeRequest): number =>
  request.countOnly ? 0 : request.limit > 0 && !needsAll(request) ? request.limit + 1 : Number.POSITIVE_INFINITY

const filters = [
  ['minModRevision', (kv: KeyValue, bound: number) => kv.modRevision >= bound],
  ['maxModRevision', (kv: KeyValue, bound: number) => kv.modRevision <= bound],
  ['minCreateRevision', (kv: KeyValue, bound: number) => kv.createRevision >= bound],
  ['maxCreateRevision', (kv: KeyValue, bound: number) => kv.createRevision <= bound],
] as const

const orders: Record<NonNullable<RangeRequest['sortTarget']>, (left: KeyValue, right: KeyValue) => number> = {
  key: (left, right) => compareBytes(left.key, right.key),
  version: (left, right) => left.version - right.version,
  create: (left, right) => left.createRevision - right.createRevision,
  mod: (left, right) => left.modRevision - right.modRevision,
  value: (left, right) => compareBytes(left.value, right.value),
}

function keepWanted(kvs: readonly KeyValue[], request: RangeRequest): KeyValue[] {
  // As in etcd, a bound of 0 means no filter. A `limit` of 0 likewise means no limit.
  const wanted = filters.filter(([name]) => request[name] !== undefined && request[name] !== 0)
  return kvs.filter((kv) => wanted.every(([name, passes]) => passes(kv, request[name] as number)))
}

/** Sorts as etcd does: if the request has a sort target but no order, the order is ascending. */
function sort(kvs: KeyValue[], request: RangeRequest): void {
  const order = orders[request.sortTarget ?? 'key']
  if (request.sortOrder === 'descend') kvs.sort((left, right) => order(right, left))
  else if (request.sortTarget !== undefined && request.sortTarget !== 'key') kvs.sort(order)
}

const withoutValue = (kv: KeyValue): KeyValue => ({ ...kv, value: new Uint8Array(0) })

/** Filters, sorts and cuts what was read, as etcd does; `count` stays that of the whole range. */
export function finishRange(
  read: readonly KeyValue[],
  request: RangeRequest,
  revision: number,
  count: number,
): RangeResult {
  if (request.countOnly) return { revision, kvs: [], more: false, count }
  const kvs = keepWanted(read, request)
  sort(kvs, request)
  const tooMany = request.limit > 0 && kvs.length > request.limit
  const cut = tooMany ? kvs.slice(0, request.limit) : kvs
  const more = tooMany || (request.bytesMax !== undefined && cut.length < count)
  const kept = request.keysOnly ? cut.map(withoutValue) : cut
  return { revision, kvs: kept, more, count: request.withoutCount ? 0 : count }
}

export const revisionSuffix = (revision: number): string => String(revision).padStart(16, '0')
