/** The calls of an undo at several sites, of which some may lack the change. */

import type { FoundChangeSet__Output } from '@keeper/proto'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { isWaveId } from '../../model/waves.js'
import { authorOf } from '../git/author.js'
import { storedName } from '../stored-name.js'
import type { ClientContext } from '../types.js'
import { findChangeSet } from '../undoing.js'

/** What the user's argument means at one site. Without `set`, the site has no such change. */
export interface FoundAtSite<Context> extends Partial<FoundChangeSet__Output> {
  readonly context: Context
  /** The argument, with the site's own name for a shared file. */
  readonly what: string
}

export async function findAtSite<Context extends ClientContext>(
  context: Context,
  given: string,
): Promise<FoundAtSite<Context>> {
  const what = await storedName(context, given)
  try {
    return {
      ...(await findChangeSet(context.client, { namespace: context.namespace, changeSet: what })),
      context,
      what,
    }
  } catch (thrown) {
    const { code } = asKeeperError(thrown)
    // A client without the permission on all names gets E_PERMISSION for an unknown id.
    const isAbsent =
      code === 'E_NOT_FOUND' || (code === 'E_PERMISSION' && isWaveId(what) && (await lacks(context, what)))
    if (isAbsent) return { context, what }
    throw thrown
  }
}

async function lacks({ client, namespace }: ClientContext, id: string): Promise<boolean> {
  const { sets } = await client.call('control', 'ChangeSets', { namespace, limit: limits.undoChangeSetsMax })
  return !sets.some((set) => set.id === id)
}

/** Rejects the change if it waits for approval at this site, because an approval would bring it there. */
export async function rejectParked(
  { client, namespace }: ClientContext,
  id: string,
  { reason, dryRun }: { readonly reason: string; readonly dryRun?: boolean },
): Promise<boolean> {
  const { sets } = await client.call('control', 'Pending', { namespace })
  if (!sets.some((set) => set.id === id && set.rejectedBy === '')) return false
  if (!dryRun) await client.call('control', 'Reject', { namespace, id, reason, author: await authorOf() })
  return true
}
