/**
 * The cluster version is the highest one that all members of the keeper cluster understand. It starts at 0. An unknown
 * command halts a member, so a command is proposed only when every member understands it.
 */

import { KeeperError } from '../../base/errors.js'
import type { CommandBody } from '../types.js'

/** The newest cluster version that this program understands. */
export const CLUSTER_VERSION = 13

/**
 * From this version on the state is smaller. The dedup table stores the results of consecutive single puts in one
 * record (see dedup.ts), and the history omits optional index records. All members must change the format at the same
 * log entry, so the `clusterVersion` command makes the switch.
 */
export const smallStateSince = 4

/** In this version alone a large delete goes in steps; see `stepped-deletes.ts`. */
export const steppedDeletesVersion = 5

/**
 * From this version on the history stores a large revision in parts. A user's transaction may then delete any amount
 * of data, as long as its response fits the size limit.
 */
export const historyPartsSince = 6

/** From this version on a transaction can edit ZooKeeper's tree. Migrations and the ZooKeeper bridge need that. */
export const treeEditsSince = 11

/** The cluster version from which each command may be proposed. A new kind gets the next number. */
const since: Readonly<Record<CommandBody['kind'], number>> = {
  txn: 0,
  leaseGrant: 0,
  leaseRevoke: 0,
  compact: 0,
  blobPut: 0,
  blobCompose: 4,
  blobDelete: 0,
  blobExecute: 0,
  clusterVersion: 0,
  tree: 5,
  treeTxn: treeEditsSince,
}

/** The least cluster version in which every member understands the command. */
export const versionOf = (body: CommandBody): number => since[body.kind]

/** The error for a command or peer request that some member does not understand. */
export const versionTooLow = (version: number, needed: number): KeeperError =>
  new KeeperError(
    'E_UNSUPPORTED',
    `the cluster has version ${version}, the request needs ${needed}: a member is still to be upgraded`,
  )
