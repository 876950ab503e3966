import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type KeyRange, sizeOf } from '../keys/key-range.js'
import type { KeyspaceState } from '../keys/keyspace.js'
import type { KeyValue } from '../types.js'

/** What one transaction may still do: it is executed in one go, and its history and its answer are in memory at once. */
export class TxnRoom {
  #deletes: number = limits.txnDeletesMax
  #replacedBytes: number = limits.txnReplacedBytesMax
  #answerBytes: number = limits.replyBytesMax

  /** How long the next range may be. */
  get answerBytes(): number {
    return this.#answerBytes
  }

  /** Throws E_TOO_LARGE before anything of the range is deleted. */
  expectDelete(keyspace: KeyspaceState, range: KeyRange): void {
    if (keyspace.fits(range, { keys: this.#deletes, bytes: this.#replacedBytes })) return
    throw tooLarge(
      `it would delete more than ${limits.txnDeletesMax} keys or ${limits.txnReplacedBytesMax} bytes: delete a range alone, without compares and previous values`,
    )
  }

  /** The versions are no longer the newest. Throws E_TOO_LARGE. */
  replaced(kvs: readonly KeyValue[], deleted: boolean): void {
    if (deleted) this.#deletes -= kvs.length
    for (const { value } of kvs) this.#replacedBytes -= value.length
    if (this.#replacedBytes < 0) throw tooLarge(`it would replace more than ${limits.txnReplacedBytesMax} bytes`)
  }

  /** The answer has these key-values. Throws E_TOO_LARGE. */
  answered(kvs: readonly KeyValue[]): void {
    for (const kv of kvs) this.#answerBytes -= sizeOf(kv)
    if (this.#answerBytes < 0)
      throw tooLarge(
        `its answer would have more than ${limits.replyBytesMax} bytes: ask for fewer keys and previous values`,
      )
  }
}

const tooLarge = (reason: string) => new KeeperError('E_TOO_LARGE', `the transaction was not executed: ${reason}`)
