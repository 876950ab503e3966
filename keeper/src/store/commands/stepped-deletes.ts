/**
 * Large deletes as cluster version 5 executes them: a lone range delete runs in steps, and any other large delete is
 * refused. This code replays logs of that version. Its results, error texts included,
 * enter the state hash and must not change.
 */

import { ByteReader, ByteWriter } from '../../base/codec.js'
import { type KeyRange, keyRange, sizeOf } from '../keys/key-range.js'
import { expectKey, type KeyspaceState, type RevisionEvents } from '../keys/keyspace.js'
import { idBytes, numberBytes } from '../keys/kv-codec.js'
import { keyView } from '../pages/page.js'
import type { PagedMap } from '../pages/paged-map.js'
import type { CommandResult, KeyValue, OperationResult, RequestId, Txn } from '../types.js'
import { TxnBudget, tooLarge } from './txn-budget.js'

/** The limit on what one revision may delete. */
const REVISION_MAX = { keys: 10_000, bytes: 32 * 1024 * 1024 }
/** What one step of a larger delete removes. */
const STEP = { keys: 1_000, bytes: 2 * 1024 * 1024 }
/** The limit on unfinished deletes that are tracked, because a client may abandon its delete. */
const IN_PROGRESS_MAX = 1_000

/** Also bounds the keys and bytes that a transaction deletes or replaces. Throws E_TOO_LARGE. */
export class SteppedBudget extends TxnBudget {
  readonly #left = { ...REVISION_MAX }

  override expectDelete(keyspace: KeyspaceState, range: KeyRange): void {
    if (keyspace.fits(range, this.#left)) return
    throw tooLarge(
      `it would delete more than ${REVISION_MAX.keys} keys or ${REVISION_MAX.bytes} bytes: delete a range alone, without compares and previous values`,
    )
  }

  override replaced(kvs: readonly KeyValue[], deleted: boolean): void {
    if (deleted) this.#left.keys -= kvs.length
    for (const { value } of kvs) this.#left.bytes -= value.length
    if (this.#left.bytes < 0) throw tooLarge(`it would replace more than ${REVISION_MAX.bytes} bytes`)
  }

  protected override sizeOf(kv: KeyValue): number {
    return sizeOf(kv)
  }
}

/** One step of a large range delete without compares and previous values. Undefined for any other transaction. */
export function deleteStep(
  { compares, success, failure }: Txn,
  keyspace: KeyspaceState,
  change: RevisionEvents,
  isContinuation: boolean,
): OperationResult | undefined {
  const [operation] = success
  const isAlone = success.length === 1 && compares.length === 0 && failure.length === 0
  if (!isAlone || operation?.kind !== 'delete' || !operation.rangeEnd || operation.prevKv) return undefined
  expectKey(operation.key)
  const range = keyRange(operation)
  // A delete that fits one revision runs normally. One that began in steps also ends in steps.
  if (!isContinuation && keyspace.fits(range, REVISION_MAX)) return undefined
  const deleted = keyspace.deleteFirst(range, change, STEP).length
  return { kind: 'delete', deleted, prevKvs: [], ...(keyspace.read(range, 1).length > 0 && { more: true }) }
}

type Delete = Extract<OperationResult, { kind: 'delete' }>

const onlyDelete = (result: CommandResult): Delete | undefined =>
  result.ok && result.results[0]?.kind === 'delete' ? result.results[0] : undefined

/** True if the result is a step of an unfinished delete. Proposing the same command again continues it. */
export const hasMore = (result: CommandResult): boolean => onlyDelete(result)?.more === true

/** How many keys the steps up to this one deleted. */
const deletedIn = (result: CommandResult): number => onlyDelete(result)?.deleted ?? 0

/** Adds `before`, the keys deleted by earlier steps, to a step's result. */
function withDeleted<Result extends CommandResult>(result: Result, before: number): Result {
  const step = onlyDelete(result)
  return step ? { ...result, results: [{ ...step, deleted: step.deleted + before }] } : result
}

const keyOf = ({ session, sequence }: RequestId): Buffer => Buffer.concat([idBytes(session), numberBytes(sequence)])

/**
 * Stores how many keys each large delete has deleted so far, by request id. The final response counts all of them,
 * even if the delete continues through another member.
 */
export class DeletesInProgress {
  readonly #map: PagedMap

  constructor(map: PagedMap) {
    this.#map = map
  }

  /** Returns the keys deleted so far; 0 if the delete has not begun, or has ended. */
  deletedBy(id: RequestId): number {
    if (this.#map.size === 0) return 0
    const row = this.#map.get(keyOf(id))
    return row ? new ByteReader(row).uint() : 0
  }

  /** Adds the keys deleted `before` to a step's result, and stores the total until the last step. */
  count(id: RequestId, before: number, step: CommandResult): CommandResult {
    const result = before === 0 ? step : withDeleted(step, before)
    if (hasMore(result)) {
      this.#map.put(keyOf(id), new ByteWriter(8).uint(deletedIn(result)).finish())
      if (this.#map.size > IN_PROGRESS_MAX) this.#forgetFirst()
    } else if (before > 0) {
      this.#map.delete(keyOf(id))
    }
    return result
  }

  #forgetFirst(): void {
    let first: Buffer | undefined
    this.#map.scan(Buffer.alloc(0), undefined, (page, slot) => {
      first = Buffer.from(keyView(page, slot))
      return false
    })
    if (first) this.#map.delete(first)
  }
}
