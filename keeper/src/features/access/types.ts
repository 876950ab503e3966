import type { ConfigRecord } from '../../model/records/config.js'
import type { Rights } from '../../session/rights.js'

/** A change set that is about to be written, parked or shown. */
export interface Change {
  /** Of the client that asks. Absent when the keeper itself does: for a watched directory, or a rollout. */
  readonly rights?: Rights | undefined
  readonly namespace: string
  /** What the client does. `read`: a plan or a dry run. */
  readonly permission: 'publish' | 'undo' | 'approve' | 'read'
  /** Every config that it changes, as it shall be. */
  readonly records: readonly ConfigRecord[]
  /** A value of these records, new or stored. */
  blob(hash: string): Uint8Array | undefined
}

/**
 * Throws E_PERMISSION for a name that the client may not change, and refuses an access file that locks everybody out.
 * Gives warnings for the client.
 */
export type CheckChange = (change: Change) => readonly string[]
