import { isUint8Array } from 'node:util/types'
import {
  type Compare,
  type KeyValue__Output,
  type Operation,
  type OperationResult__Output,
  type RangeRequest,
  type RangeResponse__Output,
  type TxnRequest,
  toBigInt,
  toSafe,
} from '@keeper/proto/wire'
import { bytesOf, checkObject, idOf, invalidArgument, numberOf, shown, wholeOf } from './arguments.js'
import { KeeperClientError } from './errors.js'
import {
  type Bytes,
  type Condition,
  type KeyRange,
  KvEntry,
  type KvOperation,
  type OperationResult,
  type RangeOptions,
  type RangeResult,
  type Txn,
} from './kv-types.js'

/** As in etcd, a range end of one zero byte means that the range has no upper bound. */
const toTheEnd = Buffer.from([0])
/** An empty range end selects a single key. */
const none = Buffer.alloc(0)

/** Converts a range to its wire form. Like all `wire…` functions, it throws E_INVALID_ARGUMENT for invalid input. */
export function wireRange(range: KeyRange): { key: Buffer; rangeEnd: Buffer } {
  if (typeof range !== 'object' || isUint8Array(range)) return { key: bytesOf('key', range), rangeEnd: none }
  if (range === null || !('prefix' in range || 'from' in range))
    throw invalidArgument(`a range is ${shown(range)}: neither a key, { prefix } nor { from, to }`)
  if ('prefix' in range) return prefixRange(bytesOf('prefix', range.prefix))
  return { key: bytesOf('from', range.from), rangeEnd: bytesOf('to', range.to) }
}

/** The range ends at the prefix with its last byte incremented. Trailing bytes of 0xff are dropped first. */
function prefixRange(prefix: Buffer): { key: Buffer; rangeEnd: Buffer } {
  if (prefix.length === 0) return { key: toTheEnd, rangeEnd: toTheEnd }
  const last = prefix.findLastIndex((byte) => byte < 0xff)
  if (last < 0) return { key: prefix, rangeEnd: toTheEnd }
  const rangeEnd = Buffer.from(prefix.subarray(0, last + 1))
  rangeEnd[last] = (prefix[last] ?? 0) + 1
  return { key: prefix, rangeEnd }
}

const limitMax = 2 ** 32 - 1

/** Converts a limit to its wire form. -1, NaN and Infinity mean no limit, which is 0 on the wire. */
const limitOf = (limit: number): number => (limit > 0 && limit <= limitMax ? Math.floor(limit) : 0)

export function wireRead(range: KeyRange, options: RangeOptions, limit: number = options.limit ?? 0): RangeRequest {
  const { key, rangeEnd } = wireRange(range)
  const { revision, keysOnly, countOnly, serializable } = options
  return {
    key,
    rangeEnd,
    limit: limitOf(numberOf(limit)),
    revision: wholeOf('revision', revision ?? 0),
    keysOnly: keysOnly ?? false,
    countOnly: countOnly ?? false,
    serializable: serializable ?? false,
  }
}

export const wirePut = (
  key: Bytes,
  value: Bytes,
  { lease, previous = false }: { readonly lease?: bigint; readonly previous?: boolean },
): Operation => ({
  put: {
    key: bytesOf('key', key),
    value: bytesOf('value', value),
    lease: lease === undefined ? 0 : idOf('lease', lease),
    prevKv: previous,
  },
})

export function wireOperation(operation: KvOperation): Operation {
  checkObject('an operation', operation)
  if ('put' in operation) return wirePut(operation.put, operation.value, operation)
  if ('delete' in operation) {
    return { delete: { ...wireRange(operation.delete), prevKv: operation.previous ?? false } }
  }
  if ('range' in operation) return { range: wireRead(operation.range, operation) }
  throw invalidArgument('an operation is neither put, delete nor range')
}

const comparisons = new Map([
  ['=', 'EQUAL'],
  ['==', 'EQUAL'],
  ['===', 'EQUAL'],
  ['!=', 'NOT_EQUAL'],
  ['>', 'GREATER'],
  ['<', 'LESS'],
] as const)

export function wireCompare(condition: Condition): Compare {
  checkObject('a condition', condition)
  const comparison = comparisons.get(condition.is ?? '=')
  if (comparison === undefined)
    throw invalidArgument(`a condition’s \`is\` is ${shown(condition.is)}: expected =, !=, > or <`)
  const base = { key: bytesOf('key', condition.key), comparison }
  if ('version' in condition) return { ...base, target: 'VERSION', number: wholeOf('version', condition.version) }
  if ('createRevision' in condition)
    return { ...base, target: 'CREATE', number: wholeOf('createRevision', condition.createRevision) }
  if ('modRevision' in condition)
    return { ...base, target: 'MOD', number: wholeOf('modRevision', condition.modRevision) }
  if ('value' in condition) return { ...base, target: 'VALUE', value: bytesOf('value', condition.value) }
  return { ...base, target: 'LEASE', lease: idOf('lease', condition.lease) }
}

export function wireTxn(txn: Txn): TxnRequest {
  // `false`, as from `hasWork && { … }`, counts as an empty transaction. Null and undefined fail the check.
  if (txn ?? true) checkObject('a transaction', txn)
  return {
    compares: listOf('compare', txn.compare).map(wireCompare),
    success: listOf('success', txn.success).map(wireOperation),
    failure: listOf('failure', txn.failure).map(wireOperation),
  }
}

function listOf<Item>(what: string, list: readonly Item[] | undefined): readonly Item[] {
  if (list === undefined || list === null) return []
  if (!Array.isArray(list)) throw invalidArgument(`${what} is ${shown(list)}, not a list`)
  return list
}

export const entryOf = (kv: KeyValue__Output): KvEntry =>
  new KvEntry({
    key: kv.key,
    value: kv.value,
    createRevision: toSafe(kv.createRevision),
    modRevision: toSafe(kv.modRevision),
    version: toSafe(kv.version),
    lease: toBigInt(kv.lease),
  })

/** Merges the pages of a range. There must be at least one. */
export function rangeOf(pages: readonly RangeResponse__Output[]): RangeResult {
  const [first, last] = [pages[0], pages.at(-1)]
  return {
    entries: pages.flatMap(({ kvs }) => kvs.map(entryOf)),
    more: last?.more ?? false,
    count: toSafe(first?.count),
    revision: toSafe(first?.revision),
  }
}

export function resultOf(result: OperationResult__Output, revision: number): OperationResult {
  if (result.put) return { kind: 'put', previous: result.put.prevKv ? entryOf(result.put.prevKv) : undefined }
  if (result.range) {
    const range = rangeOf([result.range])
    return { kind: 'range', ...range, revision: range.revision || revision }
  }
  if (!result.delete) throw new KeeperClientError('E_INTERNAL', 'the keeper gave no result')
  return { kind: 'delete', deleted: toSafe(result.delete.deleted), previous: result.delete.prevKvs.map(entryOf) }
}
