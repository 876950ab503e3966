/** Converts between KV wire messages and the store's types. Throws E_INVALID_ARGUMENT for invalid input. */

import type {
  Compare__Output,
  Operation__Output,
  RangeRequest__Output,
  RangeResponse,
  TxnRequest__Output,
  TxnResponse,
  KeyValue as WireKeyValue,
  OperationResult as WireOperationResult,
} from '@keeper/proto'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { batchesBySize } from '../../base/lists.js'
import { id64, uint } from '../../session/grpc/calls.js'
import type {
  Compare,
  KeyValue,
  Operation,
  OperationResult,
  RangeRequest,
  RangeResult,
  Txn,
} from '../../store/types.js'

/** As in etcd, an empty `rangeEnd` selects a single key. */
const endOf = (rangeEnd: Uint8Array) => (rangeEnd.length > 0 ? { rangeEnd } : {})

const comparisons = { EQUAL: 'equal', GREATER: 'greater', LESS: 'less', NOT_EQUAL: 'notEqual' } as const
const numberTargets = { VERSION: 'version', CREATE: 'createRevision', MOD: 'modRevision' } as const

export function rangeFromWire(wire: RangeRequest__Output): RangeRequest {
  return {
    key: wire.key,
    ...endOf(wire.rangeEnd),
    limit: wire.limit || limits.rangeLimitDefault,
    revision: uint('revision', wire.revision),
    keysOnly: wire.keysOnly,
    countOnly: wire.countOnly,
    withoutCount: wire.withoutCount,
    bytesMax: limits.messageBytesMax - RESPONSE_SLACK_BYTES,
  }
}

export const txnFromWire = (wire: TxnRequest__Output): Txn => ({
  compares: wire.compares.map(compareFromWire),
  success: wire.success.map(operationFromWire),
  failure: wire.failure.map(operationFromWire),
})

function compareFromWire(wire: Compare__Output): Compare {
  const { key } = wire
  const comparison = comparisons[wire.comparison]
  if (comparison === undefined) throw unknownEnum('comparison', wire.comparison)
  if (wire.target === 'VALUE') return { target: 'value', key, comparison, operand: wire.value }
  if (wire.target === 'LEASE') return { target: 'lease', key, comparison, operand: id64('lease', wire.lease) }
  const target = numberTargets[wire.target]
  if (target === undefined) throw unknownEnum('compare target', wire.target)
  return { target, key, comparison, operand: uint('number', wire.number) }
}

const unknownEnum = (what: string, value: unknown): KeeperError => invalidArgument(`no such ${what}: ${String(value)}`)

function operationFromWire(wire: Operation__Output): Operation {
  if (wire.put) {
    const { key, value, prevKv } = wire.put
    const lease = id64('lease', wire.put.lease)
    return { kind: 'put', key, value, lease, prevKv, revisionSuffix: false, ignoreValue: false, ignoreLease: false }
  }
  if (wire.delete) {
    return { kind: 'delete', key: wire.delete.key, ...endOf(wire.delete.rangeEnd), prevKv: wire.delete.prevKv }
  }
  if (wire.range) return { kind: 'range', range: rangeFromWire(wire.range) }
  throw invalidArgument('an operation is neither put, delete nor range')
}

/** Converts a key-value for the wire. It copies the value, because the store returns a view of reused memory. */
export const keyValueToWire = (kv: KeyValue): WireKeyValue => ({
  key: Buffer.isBuffer(kv.key) ? kv.key : Buffer.from(kv.key),
  value: Buffer.from(kv.value),
  createRevision: kv.createRevision,
  modRevision: kv.modRevision,
  version: kv.version,
  lease: kv.lease === 0n ? 0 : kv.lease.toString(),
})

/** Converts a range result. If it is too large for one message, it is truncated and `more` is set. */
export function rangeToWire(result: RangeResult): RangeResponse {
  const [kvs = []] = batchesBySize(result.kvs, limits.messageBytesMax - RESPONSE_SLACK_BYTES, sizeOf)
  const more = result.more || kvs.length < result.kvs.length
  return { kvs: kvs.map(keyValueToWire), more, count: result.count, revision: result.revision }
}

const sizeOf = ({ key, value }: KeyValue): number => key.length + value.length + KEY_VALUE_OVERHEAD_BYTES

const KEY_VALUE_OVERHEAD_BYTES = 64
const RESPONSE_SLACK_BYTES = 64 * 1024

export const txnToWire = (succeeded: boolean, results: readonly OperationResult[]): TxnResponse => ({
  succeeded,
  results: results.map(resultToWire),
})

function resultToWire(result: OperationResult): WireOperationResult {
  if (result.kind === 'put') return { put: result.prevKv ? { prevKv: keyValueToWire(result.prevKv) } : {} }
  if (result.kind === 'delete') {
    return { delete: { deleted: result.deleted, prevKvs: result.prevKvs.map(keyValueToWire) } }
  }
  if (result.kind === 'range') return { range: rangeToWire(result.result) }
  throw new KeeperError('E_INTERNAL', `no ${result.kind} was asked for`)
}
