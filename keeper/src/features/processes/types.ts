import type { Moment } from '../../model/health.js'
import type { LiveRow, RowFilter } from '../../model/status/row.js'

export interface GatheredRows {
  readonly rows: readonly LiveRow[]
  /** The other members that did not answer. */
  readonly silent: readonly number[]
  /** True if each active member has answered, and had applied this revision by then. */
  isCurrentAt(revision: number): boolean
}

/** The paths of the processes that are placed or have a session, and are not healthy by the records. */
export type NotHealthy = (moment: Moment) => readonly string[]

export interface Rows {
  here(filter: RowFilter): LiveRow[]
  /** The rows of all members, by one call to each. */
  gather(filter: RowFilter): Promise<GatheredRows>
}
