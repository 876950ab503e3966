import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { KeyRange } from '../keys/key-range.js'
import type { KeyspaceState } from '../keys/keyspace.js'
import type { KeyValue } from '../types.js'

/** The remaining size budget of a user's transaction, whose response must fit one frame. */
export class TxnBudget {
  #answerBytes: number = limits.replyBytesMax

  /** Bytes left for the response. */
  get answerBytes(): number {
    return this.#answerBytes
  }

  /** A hook for `SteppedBudget`, called before a range is deleted. */
  expectDelete(_keyspace: KeyspaceState, _range: KeyRange): void {}

  /** A hook for `SteppedBudget`, called with the versions that a put or a delete replaced. */
  replaced(_kvs: readonly KeyValue[], _deleted: boolean): void {}

  /** A key-value's protobuf size in the response. Each field, and the message itself, adds a tag and a varint. */
  protected sizeOf({ key, value, createRevision, modRevision, version, lease }: KeyValue): number {
    let bytes = key.length + value.length + (lease === 0n ? 0 : LEASE_BYTES)
    for (const number of [key.length, value.length, createRevision, modRevision, version]) bytes += fieldBytes(number)
    return bytes + fieldBytes(bytes)
  }

  /** Charges these key-values to the response. Throws E_TOO_LARGE. */
  answered(kvs: readonly KeyValue[]): void {
    for (const kv of kvs) this.#answerBytes -= this.sizeOf(kv)
    if (this.#answerBytes < 0)
      throw tooLarge(
        `its answer would have more than ${limits.replyBytesMax} bytes: ask for fewer keys and previous values`,
      )
  }
}

const LEASE_BYTES = 9

/** The size of a protobuf varint field: one byte for the tag, and one for every 7 bits of the number. */
const fieldBytes = (number: number): number => (number < 0x80 ? 2 : 1 + fieldBytes(Math.floor(number / 0x80)))

export const tooLarge = (reason: string): KeeperError =>
  new KeeperError('E_TOO_LARGE', `the transaction was not executed: ${reason}`)
