/**
 * The cluster version is the highest one that all members of the keeper cluster understand. A command, a record or a request that a
 * keeper of the previous release would misread is used only once the cluster has reached its version.
 */

/** The newest cluster version that this program understands. */
export const CLUSTER_VERSION = 15

/** The oldest release that runs beside this one. Features need its cluster version, and test for no lower one. */
export const previousRelease = { number: '0.14.0', clusterVersion: 14 } as const

/** The next step for keepers that are older than the previous release. */
export const waysToUpgrade = `upgrade to ${previousRelease.number} first, or stop all keepers and upgrade them together (docs/operating/upgrading.md)`

/** The first cluster version with each feature. Entries up to the previous release remain, because they define how old logs are read. */
export const sinceVersion = {
  /**
   * The dedup table stores the results of consecutive single puts in one record, and the history omits optional index
   * records. All members must change the format at the same log entry, so the `clusterVersion` command makes the switch.
   */
  smallState: 4,
  /** In this version alone a large delete goes in steps; see `stepped-deletes.ts`. */
  steppedDeletes: 5,
  /** The history stores a large revision in parts, so a transaction may delete any amount whose response fits. */
  historyParts: 6,
  /** The last entry of a restore, which each member builds by itself, writes the record `restored`. */
  restored: 14,
  /** Each change set has a record `verdict`, and members answer the rows of a watch. */
  verdicts: 15,
} as const
