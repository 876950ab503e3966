/**
 * The list of blobs about to be deleted. A blob deletion in the log is unconditional, so it takes two steps. First the
 * hash goes on this list. Every publish checks the list in its transaction, so no change set can add a reference from
 * then on. Then the listed blobs that are still unreferenced are deleted, and the list with them.
 */

import { decodeText, encodeText } from '../base/codec.js'
import type { StoreReader } from '../store/types.js'

export const PENDING_DELETES_KEY: Uint8Array = encodeText('/_keeper/blob/doomed')

export interface PendingDeletes {
  readonly hashes: ReadonlySet<string>
  /** 0: there is no list. */
  readonly modRevision: number
}

export const encodePendingDeletes = (hashes: readonly string[]): Uint8Array =>
  encodeText(JSON.stringify({ v: 1, hashes }))

export function readPendingDeletes(store: StoreReader): PendingDeletes {
  const kv = store.get('system', PENDING_DELETES_KEY)
  if (!kv) return { hashes: new Set(), modRevision: 0 }
  const { hashes } = JSON.parse(decodeText(kv.value)) as { hashes: string[] }
  return { hashes: new Set(hashes), modRevision: kv.modRevision }
}
