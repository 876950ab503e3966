/**
 * The cluster's version is the highest one that all members understand. An unknown command halts a member, so a
 * command is proposed only when every member understands it.
 */

import { KeeperError } from '../../base/errors.js'
import type { CommandBody } from '../types.js'

/** The newest cluster version that this program understands. */
export const CLUSTER_VERSION = 12

/**
 * A cluster begins at version 0 and stays there until every member has said that it understands more. From this version
 * on the state is smaller: one record holds the results of plain puts in a row, and history lacks the pointers that a
 * reader can do without. All members must change the form of the state at the same entry of the log, so a command does
 * it.
 */
export const smallStateSince = 4

/** In this version alone a large delete goes in steps; see `stepped-deletes.ts`. */
export const steppedDeletesVersion = 5

/**
 * From this version on the history keeps a large revision in parts, and only its answer bounds a user's transaction.
 */
export const historyPartsSince = 6

/** From this version on a transaction can edit ZooKeeper's tree, which moves and the bridge need. */
export const treeEditsSince = 11

/** From which version of the cluster on a command may be proposed. A new kind gets the next number. */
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
