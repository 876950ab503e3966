import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { KeyRange } from '../keys/key-range.js'
import type { KeyspaceState } from '../keys/keyspace.js'
import type { KeyValue } from '../types.js'

/** What a user's transaction may still do. Its answer must fit one frame. */
export class TxnRoom {
  #answerBytes: number = limits.replyBytesMax

  /** How long the next range may be. */
  get answerBytes(): number {
    return this.#answerBytes
  }

  /** Called before a range is deleted. */
  expectDelete(_keyspace: KeyspaceState, _range: KeyRange): void {}

  /** Called with the versions that a put or a delete has ended. */
  replaced(_kvs: readonly KeyValue[], _deleted: boolean): void {}

  /** Bytes in an answer: a tag and a varint for each field, and the same for the whole. */
  protected sizeOf({ key, value, createRevision, modRevision, version, lease }: KeyValue): number {
    let bytes = key.length + value.length + (lease === 0n ? 0 : LEASE_BYTES)
    for (const number of [key.length, value.length, createRevision, modRevision, version]) bytes += fieldBytes(number)
    return bytes + fieldBytes(bytes)
  }

  /** The answer has these key-values. Throws E_TOO_LARGE. */
  answered(kvs: readonly KeyValue[]): void {
    for (const kv of kvs) this.#answerBytes -= this.sizeOf(kv)
    if (this.#answerBytes < 0)
      throw tooLarge(
        `its answer would have more than ${limits.replyBytesMax} bytes: ask for fewer keys and previous values`,
      )
  }
}

const LEASE_BYTES = 9

const fieldBytes = (number: number): number => (number < 0x80 ? 2 : 1 + fieldBytes(Math.floor(number / 0x80)))

/** The refusal of a transaction. */
export const tooLarge = (reason: string): KeeperError =>
  new KeeperError('E_TOO_LARGE', `the transaction was not executed: ${reason}`)
