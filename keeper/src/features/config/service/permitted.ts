/** Permission checks for requests that name a change set. They must look up its configs in the store. */

import { attempt } from '../../../base/attempt.js'
import { KeeperError } from '../../../base/errors.js'
import { answerOf } from '../../../model/answers.js'
import { isUnrecordedRotation } from '../../../model/old-records.js'
import type { Permission } from '../../../model/records/access.js'
import type { ChangeSetRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Caller } from '../../../session/grpc/calls.js'
import { ALL_NAMES, type Rights } from '../../../session/rights.js'
import type { ConfigContext } from '../context.js'
import { type ChangeHistory, type FoundChangeSet, findChangeSet, namesOf } from '../plan/find-change-set.js'
import { usersOf } from '../plan/secret-change.js'
import { viewOf } from '../records/view.js'
import type { PublishView } from '../types.js'

/**
 * Rejects with E_PERMISSION unless the caller has one of the permissions on every config of a parked or published
 * change set. An unknown change set gets the same error. Returns `id`. For an empty `id` it may instead return the id
 * of the newest change set that the caller may see. If the request is about a `part` of a published change set, it is
 * enough to see that change set.
 */
export async function requireChangeSet(
  { member }: ConfigContext,
  { rights, request, signal }: Caller,
  permissions: readonly Permission[],
  { namespace, id }: { readonly namespace: string; readonly id: string },
  part: 'whole' | 'named' | 'if-named' = 'whole',
): Promise<string> {
  // In a permission check, the empty name stands for all names.
  if (rights.may('all', ALL_NAMES)) return id
  await member.linearizableRead({ signal })
  // The request is a retry, and its first result is stored.
  if (answerOf(member.store, namespace || DEFAULT_NAMESPACE, request)) return id
  const view = viewOf(member.store, namespace || DEFAULT_NAMESPACE)
  const published = attempt(() => findChangeSet(visibleTo(rights, view), id))
  const parked = view.pending().filter(({ record }) => id !== '' && record.id.startsWith(id))
  const waiting = parked.flatMap(({ record }) => record.changes.map(({ name }) => name))
  // The client sees the change of the secret, and the plan checks the permission on that secret.
  if (published?.record.secret && waiting.length === 0) return id || published.record.id
  // The plan of a part checks the permission on each config that it takes back.
  if (published && waiting.length === 0 && (part === 'named' || (part === 'if-named' && published.isByName))) return id
  // `id` may also be a config name, so check `id` itself when no change set is found.
  const names = published || waiting.length > 0 ? [...waiting, ...(published ? namesOf(published.record) : [])] : [id]
  if (permissions.some((permission) => names.every((name) => rights.may(permission, name))))
    return id || (published?.record.id ?? '')
  const which = id === '' ? 'the newest change set' : `the change set ${id.slice(0, 200)}`
  const message = `${rights.principal} lacks the permission ${permissions[0]} on a config of ${which}`
  throw rights.refused(new KeeperError('E_PERMISSION', message))
}

/** Returns a test of whether the client may know of a secret: by a permission on it, or on a config that names it. */
function secretsSeenBy(rights: Rights, view: Pick<PublishView, 'configs'>): (secret: string) => boolean {
  let named: ReadonlySet<string> | undefined
  return (secret) => {
    if ((['read', 'publish', 'write', 'undo'] as const).some((one) => rights.may(one, `secret:${secret}`))) return true
    named ??= new Set(
      view
        .configs()
        .flatMap(({ record }) => (isSeenBy(rights, record.name) ? (record.secrets ?? []).map(({ name }) => name) : [])),
    )
    return named.has(secret)
  }
}

const isSeenBy = (rights: Rights, name: string): boolean => rights.may('read', name) || rights.may('undo', name)

/** Hides the change sets and rollouts in which the client may not read or undo any config, nor know of the secret. */
export function visibleTo(rights: Rights, view: ChangeHistory): ChangeHistory {
  if (rights.may('all', ALL_NAMES)) return view
  const isSeen = (name: string): boolean => isSeenBy(rights, name)
  const isSecretSeen = secretsSeenBy(rights, view)
  const isVisible = (record: ChangeSetRecord): boolean =>
    record.secret ? isSecretSeen(record.secret.name) : namesOf(record).some(isSeen)
  return {
    ...view,
    changeSets(limit) {
      // Read ten times as many in each pass, until enough are visible or the history ends.
      for (let read = limit; ; read *= 10) {
        const newest = view.changeSets(read)
        const seen = newest.filter(({ record }) => isVisible(record))
        if (seen.length >= limit || newest.length < read) return seen.slice(0, limit)
      }
    },
    rollouts: () => view.rollouts().filter(({ record }) => record.names.some(isSeen)),
  }
}

/** Throws E_MOVED if a secret in use changed, without a change set, after the one that a bare undo would take back. */
export function requireNoNewerSecret(rights: Rights, view: PublishView, { record, modRevision }: FoundChangeSet): void {
  const isSeen = secretsSeenBy(rights, view)
  const newer = view.secretNames().find((name) => {
    const secret = view.secret(name)?.record
    if (!secret || !isUnrecordedRotation(secret)) return false
    return secret.wallMs > record.wallMs && isSeen(name) && usersOf(view, name).length > 0
  })
  if (newer === undefined) return
  const message = `the secret ${newer} changed after r${modRevision}, at a keeper that cannot undo that: put the value before again, or name the change set: \`keeper undo r${modRevision}\``
  throw new KeeperError('E_MOVED', message, { names: [] })
}
