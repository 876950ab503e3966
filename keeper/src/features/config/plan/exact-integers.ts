import { hasExactIntegers } from '@keeper/proto/wire'
import { sinceVersion } from '../../../base/cluster-versions.js'
import { KeeperError } from '../../../base/errors.js'
import type { Draft } from '../../../model/rollout/staging.js'
import type { PublishView } from '../types.js'

/** Refuses new values with such integers until every member keeps them exact. */
export function exactIntegerProblems(
  { clusterVersion }: Pick<PublishView, 'clusterVersion'>,
  drafts: readonly Draft[],
  blobs: ReadonlyMap<string, Uint8Array>,
): KeeperError[] {
  if (clusterVersion >= sinceVersion.exactIntegers) return []
  const isExact = ({ hash }: { hash: string }): boolean => hasExactIntegers(blobs.get(hash) ?? new Uint8Array())
  const name = drafts.find(({ record }) => record.variants.some(isExact))?.record.name
  if (name === undefined) return []
  const message = `${name} has an integer beyond 2^53, which needs cluster version ${sinceVersion.exactIntegers}, and the cluster has ${clusterVersion}: upgrade every member first`
  // With this code a watched directory retries by itself. A new cluster has no version at first, either.
  return [new KeeperError('E_UNAVAILABLE', message, { name })]
}
