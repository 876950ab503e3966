import type { Permission } from './records/access.js'
import { isOwnFile } from './sources.js'

const ROLES = '_keeper/roles/'
/** Names below `_keeper/` that stand for processes. All others are the keeper cluster's own files. */
const ownProcesses = /^_keeper\/(?:agent|strategies)(?:\/|$)/

/**
 * Maps a request to the permission and name that an access line must grant. A role file counts as its role, and the
 * keeper cluster's own files need `all`.
 */
export function needed(permission: Permission, name: string): readonly [Permission, string] {
  // `isOwnFile` means a source's settings or `_shared/` configs, which are checked like any config.
  if (!name.startsWith('_keeper/') || ownProcesses.test(name) || isOwnFile(name)) return [permission, name]
  if (name.startsWith(ROLES)) return [permission === 'publish' ? 'deploy' : permission, name.slice(ROLES.length)]
  // The name '' means all names, so this needs an administrator.
  return ['all', '']
}
