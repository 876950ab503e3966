/** Handles data from before the previous release, and peers that run such releases. */

import { CLUSTER_VERSION, previousRelease, waysToUpgrade } from '../../base/cluster-versions.js'
import { KeeperError } from '../../base/errors.js'
import { versionNumber } from '../../base/version.js'
import { readMemberName, readRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { MemberId } from '../../raft/types.js'
import type { CommandBody, StoreReader } from '../../store/types.js'

/** Version 0 is not old: the cluster is new, or this member has not received its state yet. */
const isOld = (version: number): boolean => version > 0 && version < previousRelease.clusterVersion

/** A young cluster may have stored its members, and not yet its version. */
const hasOldData = (store: StoreReader): boolean =>
  store.clusterVersion() === 0
    ? readRecords(store, DEFAULT_NAMESPACE, 'member').some(({ record }) => isOld(record.format))
    : isOld(store.clusterVersion())

/** Why a member with old data serves nothing while it lacks a majority; undefined for other data. */
export const oldDataReason = (store: StoreReader): string | undefined =>
  hasOldData(store)
    ? `the data is from before release ${previousRelease.number}, so keepers of ${versionNumber} connect only to each other: ${waysToUpgrade}`
    : undefined

/**
 * The refusal of a peer that names no release, and so runs the previous release or an older one. Only the store can
 * tell these apart.
 */
export function refusalOfUnnamed(store: StoreReader, peer: MemberId): KeeperError | undefined {
  const reason = oldDataReason(store)
  if (reason) return new KeeperError('E_UNSUPPORTED', reason)
  if (!isOld(readRecord(store, DEFAULT_NAMESPACE, 'member', String(peer))?.record.format ?? 0)) return undefined
  const name = readMemberName(store, peer)
  return new KeeperError(
    'E_UNSUPPORTED',
    `${name} last ran a release before ${previousRelease.number}, and its cluster has moved on: upgrade ${name} to ${versionNumber}`,
  )
}

export interface FirstVersionParts {
  readonly store: StoreReader
  /** Resolves when a quorum has confirmed the commit index, and that index is applied here. */
  confirm(): Promise<void>
  /** Closes the streams of the peers that `refusalOfUnnamed` refuses by now. */
  recheckPeers(): void
  isOnlyMember(): boolean
  propose(body: CommandBody): Promise<unknown>
}

/**
 * Raises a new or old cluster to the version of the previous release, without waiting for absent members. Reads and writes wait for that entry, so no feature
 * sees a lower version. A keeper without peers proposes its own version at once.
 */
export class FirstVersion {
  readonly #parts: FirstVersionParts
  #raising: Promise<void> | undefined

  constructor(parts: FirstVersionParts) {
    this.#parts = parts
  }

  /** Undefined if there is nothing to wait for. Rejects like a read without a quorum. All callers share one attempt. */
  pending(): Promise<void> | undefined {
    if (this.#isReached) return this.#raising
    this.#raising ??= this.#raise().finally(() => {
      this.#raising = undefined
    })
    return this.#raising
  }

  get #isReached(): boolean {
    return this.#parts.store.clusterVersion() >= previousRelease.clusterVersion
  }

  async #raise(): Promise<void> {
    const { store, confirm, recheckPeers, isOnlyMember, propose } = this.#parts
    try {
      await confirm()
      if (this.#isReached) return
      // Peers may have connected before this member knew that its data is old. The entry would halt an old peer, so it is proposed only if a quorum remains
      // without such peers.
      recheckPeers()
      await confirm()
    } catch (thrown) {
      const reason = oldDataReason(store)
      throw reason ? new KeeperError('E_UNAVAILABLE', reason, {}, { cause: thrown }) : thrown
    }
    if (!this.#isReached) await propose({ kind: 'clusterVersion', version: previousRelease.clusterVersion })
    if (isOnlyMember()) await propose({ kind: 'clusterVersion', version: CLUSTER_VERSION })
  }
}
