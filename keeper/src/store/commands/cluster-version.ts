/** An unknown command halts a member, so a command is proposed only when every member understands it. */

import { sinceVersion } from '../../base/cluster-versions.js'
import { KeeperError } from '../../base/errors.js'
import type { CommandBody } from '../types.js'

/** The cluster version from which each command may be proposed. A new kind gets the next number. */
const since: Readonly<Record<CommandBody['kind'], number>> = {
  txn: sinceVersion.always,
  leaseGrant: sinceVersion.always,
  leaseRevoke: sinceVersion.always,
  compact: sinceVersion.always,
  blobPut: sinceVersion.always,
  blobCompose: sinceVersion.blobPieces,
  blobDelete: sinceVersion.always,
  blobExecute: sinceVersion.always,
  clusterVersion: sinceVersion.always,
  tree: sinceVersion.tree,
  treeTxn: sinceVersion.treeEdits,
}

/** The least cluster version in which every member understands the command. */
export const versionOf = (body: CommandBody): number => since[body.kind]

/** The error for a command or peer request that some member does not understand. */
export const versionTooLow = (version: number, needed: number): KeeperError =>
  new KeeperError(
    'E_UNSUPPORTED',
    `the cluster has version ${version}, the request needs ${needed}: a member is still to be upgraded`,
  )
