/** How other features read the rows of processes. */

import type { LiveRow, RowFilter } from '../../model/status/row.js'

export interface GatheredRows {
  readonly rows: readonly LiveRow[]
  /** The other members that did not answer. */
  readonly silent: readonly number[]
  /** True if each active member has answered, and had applied this revision by then. */
  isCurrentAt(revision: number): boolean
}

export interface Rows {
  /** The rows of this member's processes. */
  here(filter: RowFilter): LiveRow[]
  /** The rows of all members, by one call to each. */
  gather(filter: RowFilter): Promise<GatheredRows>
}
