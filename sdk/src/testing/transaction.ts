/** Transactions and reads on a key space, with the checks and the limits of a keeper. */

import {
  type Compare__Output,
  type Operation__Output,
  type OperationResult,
  type RangeRequest__Output,
  type RangeResponse,
  type TxnRequest__Output,
  type TxnResponse,
  toBigInt,
  toSafe,
} from '@keeper/proto/wire'
import { invalidArgument } from '../arguments.js'
import { KeeperClientError } from '../errors.js'
import { keeperLimits } from './keeper-limits.js'
import { contains, EMPTY, type KeySpace, type Row } from './key-space.js'

const { keyBytesMax, valueBytesMax, txnOperationsMax, rangeLimitDefault, replyBytesMax, messageBytesMax } = keeperLimits
const pageBytesMax = messageBytesMax - 64 * 1024

const tooLarge = (text: string): KeeperClientError => new KeeperClientError('E_TOO_LARGE', text)

/**
 * Runs a transaction. Throws E_INVALID_ARGUMENT, E_TOO_LARGE, E_DUPLICATE_KEY or the error of `checkLease`, and then
 * changes nothing.
 */
export function runTxn(space: KeySpace, txn: TxnRequest__Output, checkLease: (id: string) => void): TxnResponse {
  checkTxn(txn)
  const succeeded = txn.compares.every((compare) => holds(compare, space.get(compare.key)))
  let roomBytes: number = replyBytesMax
  // Counts rows against the size limit of the reply, and throws if they exceed it.
  const answered = (rows: Row[]): Row[] => {
    for (const row of rows) roomBytes -= encodedBytes(row)
    if (roomBytes >= 0) return rows
    throw tooLarge(`the transaction was not executed: its answer would have more than ${replyBytesMax} bytes`)
  }
  const run = ({ put, delete: remove, range }: Operation__Output): OperationResult => {
    if (put) {
      if (put.value.length > valueBytesMax) throw tooLarge(`value of ${put.value.length} bytes, limit ${valueBytesMax}`)
      if (put.lease !== '0') checkLease(put.lease)
      const before = space.put(put.key, put.value, put.lease)
      return { put: { prevKv: answered(put.prevKv && before ? [before] : [])[0] ?? null } }
    }
    if (remove) {
      const gone = space.read(remove)
      for (const row of gone) space.delete(row)
      return { delete: { deleted: gone.length, prevKvs: answered(remove.prevKv ? gone : []) } }
    }
    if (!range) throw invalidArgument('an operation is neither put, delete nor range')
    const revision = toSafe(range.revision)
    if (revision > 0 && revision < space.revision)
      throw new KeeperClientError('E_UNSUPPORTED', `a transaction reads the newest versions, not revision ${revision}`)
    return { range: readRange(space, range, roomBytes, answered) }
  }
  return space.transact(() => ({ succeeded, results: (succeeded ? txn.success : txn.failure).map(run) }))
}

/** Reads one page. A transaction passes the room left in its reply, and `answered` to account for the rows. */
export function readRange(
  space: KeySpace,
  request: RangeRequest__Output,
  roomBytes: number = pageBytesMax,
  answered: (rows: Row[]) => Row[] = (rows) => rows,
): RangeResponse {
  const revision = toSafe(request.revision)
  const all = space.read(request, revision)
  // The page is cut twice: to the room left in the reply, then to the page size. 128 and 64 are overheads per row.
  const read = request.countOnly ? [] : firstRows(all.slice(0, request.limit || rangeLimitDefault), roomBytes, 128)
  const shown = answered(request.keysOnly ? read.map((row) => ({ ...row, value: EMPTY })) : read)
  const kvs = firstRows(shown, pageBytesMax, 64)
  const more = !request.countOnly && kvs.length < all.length
  return { kvs, count: all.length, more, revision: revision || space.revision }
}

/** The first rows that fit in `bytesMax`, and at least one. */
function firstRows(rows: Row[], bytesMax: number, overheadBytes: number): Row[] {
  let bytes = 0
  return rows.filter(({ key, value }, at) => {
    bytes += key.length + value.length + overheadBytes
    return at === 0 || bytes <= bytesMax
  })
}

/** The encoded size of a row: a tag and a varint for each field, and the same for the message. */
function encodedBytes({ key, value, createRevision, modRevision, version, lease }: Row): number {
  const fieldBytes = (number: number): number => 1 + Math.ceil(number.toString(2).length / 7)
  const numbers = [key.length, value.length, createRevision, modRevision, version]
  const bytes = numbers.reduce((sum, one) => sum + fieldBytes(one), key.length + value.length + (lease === '0' ? 0 : 9))
  return bytes + fieldBytes(bytes)
}

/** Checks the limits and keys of a transaction, in both branches, whichever of them runs. */
function checkTxn({ compares, success, failure }: TxnRequest__Output): void {
  const parts = [...compares, ...[...success, ...failure].flatMap((one) => one.put ?? one.delete ?? one.range ?? [])]
  if (parts.length > txnOperationsMax) throw tooLarge(`more than ${txnOperationsMax} operations and compares`)
  for (const { key } of parts) {
    if (key.length === 0) throw invalidArgument('the key is empty')
    if (key.length > keyBytesMax) throw tooLarge(`key of ${key.length} bytes, limit ${keyBytesMax}`)
  }
  for (const branch of [success, failure]) {
    const deleted = branch.flatMap((one) => one.delete ?? [])
    const written = new Set<string>()
    for (const { key } of branch.flatMap((one) => one.put ?? [])) {
      if (written.has(key.toString('latin1')) || deleted.some((span) => contains(span, key)))
        throw new KeeperClientError('E_DUPLICATE_KEY', `written twice: ${key}`)
      written.add(key.toString('latin1'))
    }
  }
}

/** Evaluates a condition. For a missing key all numbers are 0, and every comparison of the value fails. */
function holds(compare: Compare__Output, row: Row | undefined): boolean {
  if (compare.target === 'VALUE' && !row) return false
  const order = orderOf(compare, row)
  return { EQUAL: order === 0, NOT_EQUAL: order !== 0, GREATER: order > 0, LESS: order < 0 }[compare.comparison]
}

function orderOf(compare: Compare__Output, row: Row | undefined): number {
  if (compare.target === 'VALUE') return (row?.value ?? EMPTY).compare(compare.value)
  if (compare.target === 'LEASE') return Number(toBigInt(row?.lease ?? 0) - toBigInt(compare.lease))
  const fields = { VERSION: row?.version, CREATE: row?.createRevision, MOD: row?.modRevision }
  return (fields[compare.target] ?? 0) - toSafe(compare.number)
}
