/** Bindings reserve an agent's users and folders for some roles. Pure: the keepers' scheduler uses the same rules. */

import type { Ability, Binding, Program } from '../protocol.js'

export type Offer = Pick<Ability, 'users' | 'defaultUser' | 'folders' | 'bindings'>

/** The users and folders that an agent allows one role. */
export interface Share {
  readonly users: readonly string[]
  readonly defaultUser: string | undefined
  readonly folders: readonly string[]
  /** The folders of other roles. */
  readonly closed: readonly string[]
}

/** Is `path` this folder, or in it? Both are absolute, and without links. */
export const isBelow = (folder: string, path: string): boolean => folder === '/' || `${path}/`.startsWith(`${folder}/`)

/** Returns the `cluster/role` part of the path `cluster/role/instance`. */
export const roleOfName = (path: string): string => path.split('/', 2).join('/')

/** Whether a binding covers a role. An entry such as `billing/` covers all roles of that cluster. */
const isFor = ({ roles }: Binding, role: string): boolean =>
  roles.some((one) => (one.endsWith('/') ? role.startsWith(one) : role === one))

const bindingOf = ({ bindings = [] }: Offer, kind: Binding['kind'], name: string): Binding | undefined =>
  bindings.find((one) => one.kind === kind && one.name === name)

/**
 * Returns the users and folders that a role may use. Its default user is the only one bound to it, or else the agent's
 * default user, or else the only user that it may use.
 */
export function shareOf(offer: Offer, role: string): Share {
  const isOpen = (kind: Binding['kind'], name: string): boolean => {
    const binding = bindingOf(offer, kind, name)
    // A user or folder without a binding is open to all roles.
    return !binding || isFor(binding, role)
  }
  const users = offer.users.filter((name) => isOpen('user', name))
  const own = users.filter((name) => bindingOf(offer, 'user', name))
  const only = (names: readonly string[]): string | undefined => (names.length === 1 ? names[0] : undefined)
  return {
    users,
    defaultUser: only(own) ?? users.find((name) => name === offer.defaultUser) ?? only(users),
    folders: offer.folders.filter((name) => isOpen('folder', name)),
    closed: offer.folders.filter((name) => !isOpen('folder', name)),
  }
}

/** Whether a path is reserved for other roles. The deepest allowed folder above it decides. */
export const isClosed = ({ folders, closed }: Pick<Share, 'folders' | 'closed'>, path: string): boolean =>
  closed.some((one) => isBelow(one, path) && !folders.some((open) => isBelow(one, open) && isBelow(open, path)))

export const CLOSED = 'is in an --allow-dir of other roles'

/** Why the bindings keep a program of a role off the host, as far as its role file shows that. */
export function bindingFault(
  offer: Offer,
  role: string,
  { user, artefact, render = {} }: Partial<Program>,
): string | undefined {
  if (!offer.bindings?.length) return undefined
  const share = shareOf(offer, role)
  if (user !== undefined && offer.users.includes(user) && !share.users.includes(user))
    return `user ${user} is for other roles: no --allow-user gives it to ${role}`
  if (share.users.length === 0) return `no --allow-user is for ${role}`
  if (share.folders.length === 0) return `no --allow-dir is for ${role}`
  // Only the agent can follow `..` and links.
  const paths = [artefact?.from ?? '', ...Object.values(render)].filter((path) => !path.includes('..'))
  const path = paths.find((one) => one.startsWith('/') && isClosed(share, one))
  return path && `${path} ${CLOSED}`
}
