/** Permissions for requests that name a change set, whose configs only the store knows. */

import { KeeperError } from '../../../base/errors.js'
import type { Permission } from '../../../model/records/access.js'
import { answerOf } from '../../../model/records/request.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Caller } from '../../../session/grpc/calls.js'
import type { ConfigContext } from '../context.js'
import { findChangeSet } from '../plan/undo.js'
import { viewOf } from '../records/view.js'
import type { PublishView } from '../types.js'

/**
 * Rejects E_PERMISSION unless the caller has one of the permissions on every config of a parked or published change set.
 * A change set that does not exist gets the same refusal.
 */
export async function requireChangeSet(
  { member }: ConfigContext,
  { rights, request, signal }: Caller,
  permissions: readonly Permission[],
  { namespace, id }: { readonly namespace: string; readonly id: string },
): Promise<void> {
  if (rights.may('all', '')) return
  await member.linearizableRead({ signal })
  if (answerOf(member.store, namespace || DEFAULT_NAMESPACE, request)) return
  const names = namesOf(viewOf(member.store, namespace || DEFAULT_NAMESPACE), id)
  if (permissions.some((permission) => names.every((name) => rights.may(permission, name)))) return
  const which = id === '' ? 'the newest change set' : `the change set ${id.slice(0, 200)}`
  throw new KeeperError(
    'E_PERMISSION',
    `${rights.principal} lacks the permission ${permissions[0]} on a config of ${which}`,
  )
}

/** `id` may also be the name of a config: it stands for itself when nothing is found. */
function namesOf(view: PublishView, id: string): readonly string[] {
  const parked = view.pending().filter(({ record }) => id !== '' && record.id.startsWith(id))
  const waiting = parked.flatMap(({ record }) => record.changes.map(({ name }) => name))
  try {
    const { names, removed } = findChangeSet(view, id).record
    return [...waiting, ...names, ...removed]
  } catch {
    return waiting.length > 0 ? waiting : [id]
  }
}
