/** Executes transactions as etcd does: first all compares, against the initial state, then the chosen branches. */

import { encodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { keyRange, revisionSuffix } from '../keys/key-range.js'
import type { KeyspaceState, RevisionEvents } from '../keys/keyspace.js'
import type { Compare, Comparison, KeyValue, Operation, OperationResult, PutOperation, Txn } from '../types.js'
import type { TxnBudget } from './txn-budget.js'
import { checkPut, checkTxn } from './txn-check.js'

export interface TxnContext {
  readonly keyspace: KeyspaceState
  readonly change: RevisionEvents
  /** Raft term of the entry. */
  readonly term: number
  readonly hasBlob: (hash: string) => boolean
  /** The size limits. Absent for Keeper's own transactions, and before cluster version 5. */
  readonly budget: TxnBudget | undefined
}

export interface TxnOutcome {
  readonly succeeded: boolean
  readonly results: readonly OperationResult[]
}

/** Executes a transaction. It may throw a KeeperError midway, and the caller must then roll back. */
export function executeTxn(txn: Txn, context: TxnContext): TxnOutcome {
  const put = onlyPut(txn)
  if (put) {
    checkPut(put)
    return { succeeded: true, results: [executePut(put, context)] }
  }
  checkTxn(txn, (one) => putKey(one, context), context.keyspace.keyspace)
  return run(choose(txn, context), context)
}

/** Returns the put if the transaction is one put and nothing else. Most are, and they take a fast path. */
function onlyPut({ compares, success, failure }: Txn): PutOperation | undefined {
  const [first] = success
  return first?.kind === 'put' && success.length === 1 && compares.length === 0 && failure.length === 0
    ? first
    : undefined
}

/** A transaction whose compares are decided. */
interface Chosen {
  readonly succeeded: boolean
  readonly operations: readonly (Exclude<Operation, { kind: 'txn' }> | { readonly kind: 'chosen'; chosen: Chosen })[]
}

function choose(txn: Txn, context: TxnContext): Chosen {
  const succeeded = txn.compares.every((compare) => holds(compare, context))
  const branch = succeeded ? txn.success : txn.failure
  if (branch.every(isPlain)) return { succeeded, operations: branch }
  const operations = branch.map((operation) =>
    operation.kind === 'txn' ? { kind: 'chosen' as const, chosen: choose(operation.txn, context) } : operation,
  )
  return { succeeded, operations }
}

const isPlain = (operation: Operation): operation is Exclude<Operation, { kind: 'txn' }> => operation.kind !== 'txn'

function run(chosen: Chosen, context: TxnContext): TxnOutcome {
  const results = chosen.operations.map((operation): OperationResult => {
    if (operation.kind === 'chosen') return { kind: 'txn', ...run(operation.chosen, context) }
    return (executors[operation.kind] as (o: typeof operation, c: TxnContext) => OperationResult)(operation, context)
  })
  return { succeeded: chosen.succeeded, results }
}

type Executors = {
  readonly [K in Exclude<Operation['kind'], 'txn'>]: (
    operation: Extract<Operation, { kind: K }>,
    context: TxnContext,
  ) => OperationResult
}

const executors: Executors = {
  put: (operation, context) => executePut(operation, context),
  delete: (operation, { keyspace, change, budget }) => {
    const range = keyRange(operation)
    budget?.expectDelete(keyspace, range)
    const prevKvs: KeyValue[] = []
    let deleted = 0
    // `deleteFirst` takes a bounded batch, so a large range needs several rounds.
    for (let gone = keyspace.deleteFirst(range, change); gone.length > 0; gone = keyspace.deleteFirst(range, change)) {
      deleted += gone.length
      budget?.replaced(gone, true)
      if (!operation.prevKv) continue
      budget?.answered(gone)
      prevKvs.push(...gone)
    }
    return { kind: 'delete', deleted, prevKvs }
  },
  range: ({ range }, { keyspace, change, budget }) => {
    // Once the transaction has written, its reads see the new revision.
    const now = change.events.length > 0 ? change.revision : keyspace.revision
    if (range.revision > 0 && range.revision !== now) refusePastRead(range.revision, keyspace)
    const result = keyspace.range(budget ? { ...range, bytesMax: budget.answerBytes } : range, now)
    budget?.answered(result.kvs)
    return { kind: 'range', result }
  },
  leaseGrant: ({ id, ttlSeconds }, { keyspace, change }) => {
    const lease = keyspace.grant(id, ttlSeconds, change)
    return { kind: 'leaseGrant', id: lease.id, ttlSeconds: lease.ttlSeconds }
  },
  leaseRevoke: ({ id }, { keyspace, change }) => {
    keyspace.revoke(id, change)
    return { kind: 'leaseRevoke' }
  },
}

/** Throws for a read of a past revision inside a transaction. History is on disk, and apply never waits for it. */
function refusePastRead(revision: number, keyspace: KeyspaceState): void {
  // A compacted or future revision gets its own error first.
  keyspace.expectReadable(revision)
  throw new KeeperError('E_UNSUPPORTED', `a transaction in the log reads the newest versions, not revision ${revision}`)
}

function putKey(put: PutOperation, context: TxnContext): Uint8Array {
  if (!put.revisionSuffix) return put.key
  return Buffer.concat([put.key, encodeText(revisionSuffix(context.change.revision))])
}

function executePut(put: PutOperation, context: TxnContext): OperationResult {
  const { keyspace, change, budget } = context
  const key = putKey(put, context)
  const kept = put.ignoreValue || put.ignoreLease ? keyspace.get(key) : undefined
  if ((put.ignoreValue || put.ignoreLease) && !kept)
    throw new KeeperError('E_NOT_FOUND', 'a put that keeps the old value or lease found no key')
  const value = put.ignoreValue && kept ? kept.value : put.value
  const lease = put.ignoreLease && kept ? kept.lease : put.lease
  const previous = keyspace.put(key, value, lease, change)
  if (previous) budget?.replaced([previous], false)
  if (!put.prevKv || !previous) return { kind: 'put' }
  budget?.answered([previous])
  return { kind: 'put', prevKv: previous }
}

const orderTests: Record<Comparison, (order: number) => boolean> = {
  equal: (order) => order === 0,
  greater: (order) => order > 0,
  less: (order) => order < 0,
  notEqual: (order) => order !== 0,
}

const absent = { version: 0, createRevision: 0, modRevision: 0, lease: 0n }

function holds(compare: Compare, context: TxnContext): boolean {
  if (compare.target === 'blob') return context.hasBlob(compare.hash)
  if (compare.target === 'term') return compare.term === context.term
  const range = keyRange(compare)
  const kvs = compare.rangeEnd
    ? context.keyspace.read(range, Number.POSITIVE_INFINITY)
    : [context.keyspace.get(compare.key)].filter((kv) => kv !== undefined)
  const accepts = orderTests[compare.comparison]
  // A missing key compares as if its numbers were 0. A compare of its value always fails.
  if (kvs.length === 0) return compare.target !== 'value' && accepts(orderOf(compare, absent))
  return kvs.every((kv) => accepts(orderOf(compare, kv)))
}

type Compared = Pick<KeyValue, 'version' | 'createRevision' | 'modRevision' | 'lease'> & { readonly value?: Uint8Array }

function orderOf(compare: Extract<Compare, { comparison: Comparison }>, kv: Compared): number {
  if (compare.target === 'value') return Buffer.compare(kv.value ?? new Uint8Array(0), compare.operand)
  if (compare.target === 'lease') return kv.lease < compare.operand ? -1 : kv.lease > compare.operand ? 1 : 0
  return kv[compare.target] - compare.operand
}
