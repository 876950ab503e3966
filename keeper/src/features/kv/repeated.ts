/**
 * Rebuilds the full result of a retried transaction. The store keeps a large result without its key-values, so they
 * are read from the history.
 */

import { KeeperError } from '../../base/errors.js'
import { contains, keyRange, overlap } from '../../store/keys/key-range.js'
import type {
  CommandResult,
  KeyValue,
  Operation,
  OperationResult,
  RangeRequest,
  StoreReader,
  Txn,
} from '../../store/types.js'

export type Done = Extract<CommandResult, { ok: true }>
type Reader = Pick<StoreReader, 'rangeAt'>

const everything = { limit: 0, keysOnly: false, countOnly: false } as const

/** Returns the full results. Rejects with E_REQUEST_FORGOTTEN if they cannot be rebuilt from the history. */
export async function wholeResults(
  store: Reader,
  txn: Txn,
  { revision, succeeded, results }: Done,
): Promise<OperationResult[]> {
  const operations = succeeded ? txn.success : txn.failure
  const whole: OperationResult[] = []
  for (const [at, result] of results.entries()) {
    const operation = operations[at]
    if (!operation) throw forgotten(revision, 'it was another transaction')
    try {
      whole.push(await wholeResult(store, { operation, at, operations, revision }, result))
    } catch (thrown) {
      if (thrown instanceof KeeperError && thrown.code === 'E_COMPACTED') throw forgotten(revision, thrown.message)
      throw thrown
    }
  }
  return whole
}

interface OperationInTxn {
  readonly operation: Operation
  readonly at: number
  readonly operations: readonly Operation[]
  readonly revision: number
}

async function wholeResult(store: Reader, position: OperationInTxn, result: OperationResult): Promise<OperationResult> {
  const { operation, revision } = position
  if (operation.kind === 'put' && result.kind === 'put') {
    if (!operation.prevKv || result.prevKv) return result
    const [prevKv] = await keysBefore(store, revision, operation)
    return prevKv ? { kind: 'put', prevKv } : result
  }
  if (operation.kind === 'delete' && result.kind === 'delete') {
    if (!operation.prevKv || result.prevKvs.length === result.deleted) return result
    const prevKvs = await keysBefore(store, revision, operation)
    if (prevKvs.length !== result.deleted) throw forgotten(revision, 'it deleted some of these keys twice')
    return { ...result, prevKvs }
  }
  if (operation.kind === 'range' && result.kind === 'range') {
    const { kvs, more, count } = result.result
    // A stored result that was stripped of its key-values has `more` set, a count, and no keys.
    const isCut = more && kvs.length === 0 && count > 0 && !operation.range.countOnly
    if (!isCut) return result
    const found = await store.rangeAt('user', { ...operation.range, revision: revisionRead(position, operation.range) })
    return { kind: 'range', result: { ...found, revision: result.result.revision } }
  }
  return result
}

/** The keys as they were before the transaction. */
async function keysBefore(
  store: Reader,
  revision: number,
  { key, rangeEnd }: { readonly key: Uint8Array; readonly rangeEnd?: Uint8Array },
): Promise<readonly KeyValue[]> {
  if (revision <= 1) return []
  const range = { key, ...(rangeEnd && { rangeEnd }) }
  return (await store.rangeAt('user', { ...everything, ...range, revision: revision - 1 })).kvs
}

/** Returns the revision at which the range has the contents that this operation read. */
function revisionRead({ at, operations, revision }: OperationInTxn, range: RangeRequest): number {
  if (range.revision > 0) return range.revision
  const touches = (operation: Operation): boolean =>
    (operation.kind === 'put' && contains(keyRange(range), operation.key)) ||
    (operation.kind === 'delete' && overlap(keyRange(range), keyRange(operation)))
  // The read saw the state after the transaction if no later operation wrote to the range. It saw the state before
  // the transaction if no earlier operation did.
  if (!operations.slice(at + 1).some(touches)) return revision
  if (operations.slice(0, at).some(touches) || revision <= 1)
    throw forgotten(revision, 'it read keys between two writes of them')
  return revision - 1
}

const forgotten = (revision: number, why: string): KeeperError =>
  new KeeperError('E_REQUEST_FORGOTTEN', `the request was executed at r${revision}; its answer is gone: ${why}`)
