/** Guards keepers up to 0.13.0 against an incomplete checkout. They ignore `Checkout.lacking`. */

import type { ApplyHeader } from '@keeper/proto'
import { sinceVersion } from '../../base/cluster-versions.js'
import type { KeeperError } from '../../base/errors.js'
import { incompleteError } from '../../model/commits.js'
import { plainName } from '../../model/sources.js'
import type { Context } from '../client/types.js'

/** The refusal that a newer keeper would give. `changedNames` finds the configs that the files would change. */
export async function olderRefusal(
  { client, namespace }: Context,
  { checkout, takeover }: ApplyHeader,
  changedNames: () => Promise<readonly string[]> | readonly string[],
): Promise<KeeperError | undefined> {
  const lacking = checkout?.lacking ?? []
  if (lacking.length === 0 || takeover) return undefined
  const { clusterVersion } = await client.call('cluster', 'Status', { namespace })
  if (clusterVersion >= sinceVersion.lacking) return undefined
  const harmed = (await changedNames()).filter((name) => lacking.some((path) => hasFileOf(path, plainName(name))))
  return harmed.length > 0 ? incompleteError(harmed, lacking) : undefined
}

/** The paths of a config's files are its name, with a label or an extension. `path` is a file or a folder. */
const hasFileOf = (path: string, name: string): boolean =>
  path === '.' || `${name}/`.startsWith(`${path}/`) || path.startsWith(`${name}.`) || path.startsWith(`${name}@`)
