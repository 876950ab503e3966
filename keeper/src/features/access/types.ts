import type { ConfigRecord } from '../../model/records/config.js'
import type { Rights } from '../../session/rights.js'
import type { Operation } from '../../store/types.js'

/** A change set that is about to be written, parked or shown. */
export interface Change {
  /** The rights of the requesting client. Absent for the keeper's own changes: a watched directory, or a rollout. */
  readonly rights?: Rights | undefined
  readonly namespace: string
  /** The author of a parked change set that the keeper publishes after its delay. */
  readonly waitedFor?: string | undefined
  /** What the client does. `read`: it only compares. */
  readonly permission: 'publish' | 'undo' | 'approve' | 'read'
  /** A plan or a dry run. It gets the answer of the change itself, unless the client may only read. */
  readonly isPlan?: boolean
  /** The operations of its transaction. */
  readonly operations: readonly Operation[]
  /** The new record of every config that it changes. */
  readonly records: readonly ConfigRecord[]
  /** A value of these records, new or stored. */
  blob(hash: string): Uint8Array | undefined
}

/**
 * Throws E_PERMISSION for a name that the client may not change, and refuses an access file that locks everybody out.
 * Gives warnings for the client.
 */
export type CheckChange = (change: Change) => readonly string[]

/** Collects warnings from other members. It is called for a change that has passed `CheckChange`. */
export type SurveyChange = (change: Pick<Change, 'records' | 'blob'>) => Promise<readonly string[]>

/** What the access file says of one host. */
export interface HostRights {
  /** The names that limit its roles; undefined if none do. */
  readonly on: readonly string[] | undefined
  /** May it be given this role, or anything of it? */
  mayRun(role: string): boolean
  /** Must the role leave it? A host that no line lets in keeps its processes, and gets no new ones. */
  bars(role: string): boolean
}

/** `principals` are those that the agent of the host has proven. With `accessFile` it answers for that value of the file. */
export type HostRule = (host: string, principals: readonly string[] | undefined, accessFile?: Uint8Array) => HostRights
