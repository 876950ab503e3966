import type { DeleteRequest, Operation, Request } from '@keeper/proto/wire'

interface Write {
  readonly sequence: number
  readonly body: Pick<Request, 'txn'>
}

/** Beyond this number, waiting for the deletes costs less than comparing their keys. */
const COMPARISONS_MAX = 256

const isDelete = (operation: Operation): boolean => Boolean(operation.delete)

const operationsOf = ({ body: { txn } }: Write): Operation[] => [...(txn?.success ?? []), ...(txn?.failure ?? [])]

/**
 * Delays a put until earlier deletes of its key are answered. A delete that is lost in a leader change is sent again,
 * and would otherwise erase a put that the program made after it.
 */
export class WriteOrder {
  readonly #deletes = new Map<Write, readonly DeleteRequest[]>()

  add(write: Write): void {
    const { txn } = write.body
    if (!txn?.success?.some(isDelete) && !txn?.failure?.some(isDelete)) return
    this.#deletes.set(
      write,
      operationsOf(write).flatMap((operation) => operation.delete ?? []),
    )
  }

  /** Forgets a request that was answered or has failed. Returns true if puts may have waited for it. */
  remove(write: Write): boolean {
    return this.#deletes.delete(write)
  }

  mustWait(write: Write): boolean {
    if (this.#deletes.size === 0) return false
    const keys = operationsOf(write).flatMap(({ put }) => (put ? [put.key as Uint8Array] : []))
    if (keys.length === 0) return false
    let comparisons = 0
    for (const [{ sequence }, deletes] of this.#deletes) {
      if (sequence >= write.sequence) break
      comparisons += deletes.length * keys.length
      if (comparisons > COMPARISONS_MAX) return true
      if (deletes.some((range) => keys.some((key) => covers(range, key)))) return true
    }
    return false
  }
}

/** Returns true if `range` includes `key`. An empty `rangeEnd` means one key; a zero byte means no upper bound. */
function covers(range: DeleteRequest, key: Uint8Array): boolean {
  const order = Buffer.compare(key, range.key as Uint8Array)
  const end = range.rangeEnd as Uint8Array | undefined
  if (!end?.length) return order === 0
  return order >= 0 && ((end.length === 1 && end[0] === 0) || Buffer.compare(key, end) < 0)
}
