/** Stateless validation of transactions, like etcd's checkTxnRequest and checkIntervals. */

import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { partitionPoint } from '../../base/partition-point.js'
import { compareBytes, type KeyRange, keyRange } from '../keys/key-range.js'
import { expectKey } from '../keys/keyspace.js'
import type { Keyspace, Operation, Txn } from '../types.js'

/** Returns the key that a put writes. With `revisionSuffix`, that key depends on the transaction's revision. */
export type KeyOf = (put: Extract<Operation, { kind: 'put' }>) => Uint8Array

/** The system keyspace allows more operations, because a change set of any size is one transaction. */
const operationsMax: Readonly<Record<Keyspace, number>> = {
  user: limits.txnOperationsMax,
  system: limits.changeSetOperationsMax,
}

/** Throws E_INVALID_ARGUMENT, E_TOO_LARGE, E_TOO_MANY, E_DUPLICATE_KEY. */
export function checkTxn(txn: Txn, keyOf: KeyOf, keyspace: Keyspace): void {
  if (countOperations(txn) > operationsMax[keyspace])
    throw new KeeperError('E_TOO_LARGE', `more than ${operationsMax[keyspace]} operations and compares`)
  checkKeys(txn)
  for (const branch of [txn.success, txn.failure]) if (canOverlap(branch)) checkOverlaps(branch, keyOf)
}

export function mutates(txn: Txn): boolean {
  return txn.success.some(operationMutates) || txn.failure.some(operationMutates)
}

/** True if the branch could write a key twice: it has several operations, or a nested transaction. */
const canOverlap = (branch: readonly Operation[]): boolean => branch.length > 1 || branch[0]?.kind === 'txn'

const operationMutates = (operation: Operation): boolean =>
  operation.kind === 'txn' ? mutates(operation.txn) : operation.kind !== 'range'

function countOperations(txn: Txn): number {
  let count = txn.compares.length + txn.success.length + txn.failure.length
  for (const branch of [txn.success, txn.failure])
    for (const operation of branch) if (operation.kind === 'txn') count += countOperations(operation.txn)
  return count
}

function checkKeys(txn: Txn): void {
  for (const compare of txn.compares) if ('key' in compare) expectKey(compare.key)
  for (const operation of txn.success) checkKey(operation)
  for (const operation of txn.failure) checkKey(operation)
}

function checkKey(operation: Operation): void {
  if (operation.kind === 'txn') checkKeys(operation.txn)
  else if (operation.kind === 'put') checkPut(operation)
  else if (operation.kind === 'delete') expectKey(operation.key)
  else if (operation.kind === 'range') expectKey(operation.range.key)
}

/** Validates one put. Throws E_INVALID_ARGUMENT or E_TOO_LARGE. */
export function checkPut(put: Extract<Operation, { kind: 'put' }>): void {
  expectKey(put.key)
  if (put.ignoreValue && put.value.length > 0) throw invalidArgument('a put that ignores its value has one')
  if (put.ignoreLease && put.lease !== 0n) throw invalidArgument('a put that ignores its lease has one')
}

interface Written {
  readonly puts: Set<string>
  readonly deletes: IntervalSet
}

const textKey = (key: Uint8Array): string => Buffer.from(key).toString('latin1')

function duplicate(key: string): KeeperError {
  return new KeeperError('E_DUPLICATE_KEY', `written twice: ${Buffer.from(key, 'latin1').toString('utf8')}`)
}

/**
 * Returns the keys that a branch writes. Throws E_DUPLICATE_KEY if a key is put twice, or both put and deleted. The
 * two branches of one nested transaction may put the same key, because only one of them runs.
 */
function checkOverlaps(branch: readonly Operation[], keyOf: KeyOf): Written {
  const written: Written = { puts: new Set(), deletes: new IntervalSet() }
  for (const operation of branch) if (operation.kind === 'delete') written.deletes.add(keyRange(operation))
  const nested = branch.flatMap((operation) => (operation.kind === 'txn' ? writtenBy(operation.txn, keyOf) : []))
  // A put collides with the deletes of every other nested transaction, be that an earlier or a later one.
  // This needs no cluster version: no release proposes a nested transaction, and no client can send one.
  const deletedLater = new IntervalSet()
  for (const { puts, deletes } of nested.toReversed()) {
    for (const key of puts) if (deletedLater.has(Buffer.from(key, 'latin1'))) throw duplicate(key)
    for (const range of deletes.ranges) deletedLater.add(range)
  }
  for (const { puts, deletes } of nested) {
    for (const key of puts) addPut(key, written)
    for (const range of deletes.ranges) written.deletes.add(range)
  }
  for (const operation of branch) {
    if (operation.kind === 'put') addPut(textKey(keyOf(operation)), written)
  }
  return written
}

/** Returns what either branch of a nested transaction writes. */
function writtenBy(txn: Txn, keyOf: KeyOf): Written {
  const written = checkOverlaps(txn.success, keyOf)
  const failure = checkOverlaps(txn.failure, keyOf)
  for (const key of failure.puts) written.puts.add(key)
  for (const range of failure.deletes.ranges) written.deletes.add(range)
  return written
}

function addPut(key: string, written: Written): void {
  if (written.puts.has(key) || written.deletes.has(Buffer.from(key, 'latin1'))) throw duplicate(key)
  written.puts.add(key)
}

/** Disjoint ranges in order. */
class IntervalSet {
  readonly ranges: KeyRange[] = []

  /** Adds a range, and merges it with all that it overlaps or touches. A `high` of undefined means no upper bound. */
  add(range: KeyRange): void {
    if (range.high !== undefined && compareBytes(range.low, range.high) >= 0) return
    const from = this.#firstEndingFrom(range.low)
    let to = from
    let { low, high } = range
    for (; to < this.ranges.length; to++) {
      const next = this.ranges[to] as KeyRange
      if (high !== undefined && compareBytes(next.low, high) > 0) break
      if (compareBytes(next.low, low) < 0) low = next.low
      if (next.high === undefined || high === undefined) high = undefined
      else if (compareBytes(next.high, high) > 0) high = next.high
    }
    this.ranges.splice(from, to - from, { low, high })
  }

  has(key: Uint8Array): boolean {
    const at = this.#firstEndingFrom(key)
    // Check two ranges, because `high` is exclusive and the first range may end exactly at `key`.
    for (const range of this.ranges.slice(at, at + 2))
      if (compareBytes(range.low, key) <= 0 && (range.high === undefined || compareBytes(key, range.high) < 0))
        return true
    return false
  }

  /** The first range with `key` ≤ high. */
  #firstEndingFrom(key: Uint8Array): number {
    return partitionPoint(this.ranges, ({ high }) => high !== undefined && compareBytes(high, key) < 0)
  }
}
