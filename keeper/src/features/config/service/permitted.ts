/** Permission checks for requests that name a change set. They must look up its configs in the store. */

import { KeeperError } from '../../../base/errors.js'
import { answerOf } from '../../../model/answers.js'
import type { Permission } from '../../../model/records/access.js'
import type { ChangeSetRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Caller } from '../../../session/grpc/calls.js'
import { ALL_NAMES, type Rights } from '../../../session/rights.js'
import type { ConfigContext } from '../context.js'
import { findChangeSet } from '../plan/undo.js'
import { viewOf } from '../records/view.js'
import type { PublishView } from '../types.js'

/**
 * Rejects with E_PERMISSION unless the caller has one of the permissions on every config of a parked or published
 * change set. An unknown change set gets the same error. Returns `id`. For an empty `id` it may instead return the id
 * of the newest change set that the caller may see.
 */
export async function requireChangeSet(
  { member }: ConfigContext,
  { rights, request, signal }: Caller,
  permissions: readonly Permission[],
  { namespace, id }: { readonly namespace: string; readonly id: string },
): Promise<string> {
  // In a permission check, the empty name stands for all names.
  if (rights.may('all', ALL_NAMES)) return id
  await member.linearizableRead({ signal })
  // The request is a retry, and its first result is stored.
  if (answerOf(member.store, namespace || DEFAULT_NAMESPACE, request)) return id
  const view = viewOf(member.store, namespace || DEFAULT_NAMESPACE)
  const published = publishedAs(visibleTo(rights, view), id)
  const parked = view.pending().filter(({ record }) => id !== '' && record.id.startsWith(id))
  const waiting = parked.flatMap(({ record }) => record.changes.map(({ name }) => name))
  // `id` may also be a config name, so check `id` itself when no change set is found.
  const names = published || waiting.length > 0 ? [...waiting, ...(published ? namesOf(published) : [])] : [id]
  if (permissions.some((permission) => names.every((name) => rights.may(permission, name))))
    return id || (published?.id ?? '')
  const which = id === '' ? 'the newest change set' : `the change set ${id.slice(0, 200)}`
  const message = `${rights.principal} lacks the permission ${permissions[0]} on a config of ${which}`
  throw rights.refused(new KeeperError('E_PERMISSION', message))
}

type ChangeHistory = Pick<PublishView, 'changeSets' | 'rollouts'>

/** Hides the change sets and rollouts in which the client may not read or undo any config. */
export function visibleTo(rights: Rights, view: ChangeHistory): ChangeHistory {
  // A client that may read all names sees everything.
  if (rights.may('read', ALL_NAMES)) return view
  const isSeen = (name: string): boolean => rights.may('read', name) || rights.may('undo', name)
  return {
    changeSets(limit) {
      // Read ten times as many in each pass, until enough are visible or the history ends.
      for (let read = limit; ; read *= 10) {
        const newest = view.changeSets(read)
        const seen = newest.filter(({ record }) => namesOf(record).some(isSeen))
        if (seen.length >= limit || newest.length < read) return seen.slice(0, limit)
      }
    },
    rollouts: () => view.rollouts().filter(({ record }) => record.names.some(isSeen)),
  }
}

const namesOf = ({ names, removed }: ChangeSetRecord): string[] => [...names, ...removed]

function publishedAs(past: ChangeHistory, id: string): ChangeSetRecord | undefined {
  try {
    return findChangeSet(past, id).record
  } catch {
    return undefined
  }
}
