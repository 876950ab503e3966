import type { ConfigRecord } from '../../model/records/config.js'
import type { Rights } from '../../session/rights.js'
import type { Operation } from '../../store/types.js'

/** A change set that is about to be written, parked or shown. */
export interface GuardedChange {
  /** The rights of the requesting client. Absent for the keeper's own changes: a watched directory, or a rollout. */
  readonly rights?: Rights | undefined
  readonly namespace: string
  /** The author of a parked change set that the keeper publishes after its delay. */
  readonly waitedFor?: string | undefined
  /** The permission that the client's action needs. It is `read` for a mere comparison. */
  readonly permission: 'publish' | 'undo' | 'approve' | 'read'
  /** True for a plan or a dry run. It is checked like the real change, unless the client may only read. */
  readonly isPlan?: boolean
  readonly operations: readonly Operation[]
  /** The new record of every config that it changes. */
  readonly records: readonly ConfigRecord[]
  /** The secret that it changes. Its `records` then have their live content. */
  readonly secret?: string | undefined
  /** Returns a config value of these records by its hash, whether the value is new or already stored. */
  blob(hash: string): Uint8Array | undefined
}

/**
 * Throws E_PERMISSION for a name that the client may not change, and refuses an access file that locks everybody out.
 * Returns warnings for the client.
 */
export type CheckChange = (change: GuardedChange) => readonly string[]

/** Collects warnings from other members. It is called for a change that has passed `CheckChange`. */
export type CollectChangeWarnings = (change: Pick<GuardedChange, 'records' | 'blob'>) => Promise<readonly string[]>

export interface HostRights {
  /** The names that cover the roles which the host may run; undefined if it may run all. */
  readonly on: readonly string[] | undefined
  /** Whether the host may get processes or any data of this role. */
  mayRun(role: string): boolean
  /** Whether the role must leave the host. A host that no line admits keeps its processes, but gets no new ones. */
  bars(role: string): boolean
}

/**
 * Returns a host's rights. `principals` are those that its agent has proved. With `accessFile`, it uses that content
 * instead of the live access file.
 */
export type HostRule = (host: string, principals: readonly string[] | undefined, accessFile?: Uint8Array) => HostRights

/** A token that clients keep using, though it is refused or ends soon. */
export interface TokenUse {
  readonly principal: string
  readonly isRefused: boolean
  readonly lastWallMs: number
  readonly reason: string
}
