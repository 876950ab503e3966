/** Computes the permissions that the lines of an access file grant. It does no I/O. */

import { AT_PORT, networkBits } from './port-principals.js'
import { type AccessLine, fits, kindOf, type Permission, permissions } from './records/access.js'
import { isOwnFile } from './sources.js'

/** The permissions of one client. A look-up takes one step for each part of the name, however many lines there are. */
export class Grants {
  /** The first matching line with an empty `may`. Such a line denies the client everything. */
  readonly shutOutBy: AccessLine | undefined
  /** True if the client has the permission `all` on every name. */
  readonly isAdmin: boolean
  /** Permission → name ('' for all) → the first line that gives it. */
  readonly #lines = new Map<Permission, Map<string, AccessLine>>()

  /** `principals` lists all identities of the client. A certificate may prove several. */
  constructor(lines: readonly AccessLine[], principals: readonly string[]) {
    const own = linesFor(lines, principals)
    this.shutOutBy = own.find(({ may }) => may.length === 0)
    for (const line of this.shutOutBy ? [] : own) {
      if (line.may.includes('all')) for (const one of permissions) this.#give(one, line.on ?? [''], line)
      for (const one of line.may) this.#give(one, namesOf(one, line, principals), line)
    }
    this.isAdmin = this.lineFor('all', '') !== undefined
  }

  /** Returns the line that grants the permission on this name or on a parent of it; undefined if none does. */
  lineFor(asked: Permission, askedName: string): AccessLine | undefined {
    // Some names need another permission than the one asked for: publishing a role file needs `deploy`, for example.
    const [permission, name] = needed(asked, askedName)
    const lines = this.#lines.get(permission)
    if (!lines) return undefined
    // A line without `on` does not cover secrets: a writer of all keys must not replace passwords.
    const everywhere = name.startsWith('secret:') && !this.isAdmin ? undefined : lines.get('')
    return everywhere ?? coveringLine(lines, name)
  }

  hasSome(permission: Permission): boolean {
    return permission === 'all' ? this.isAdmin : this.#lines.has(permission)
  }

  /** Returns the names on which the client has the permission, sorted. '' means all names. */
  names(permission: Permission): string[] {
    return [...(this.#lines.get(permission)?.keys() ?? [])].sort()
  }

  #give(permission: Permission, names: readonly string[], line: AccessLine): void {
    const lines = this.#lines.get(permission) ?? new Map<string, AccessLine>()
    addByName(lines, names, line)
    if (lines.size > 0) this.#lines.set(permission, lines)
  }
}

/** The line that a process has by its own credential, without any in the file. */
export const joinsAs = (name: string): AccessLine => ({ who: '*', may: ['join'], as: name })

/** Caches the parsed network of each `ip:` line, because every ZooKeeper client is compared with it. */
const networks = new WeakMap<AccessLine, string | undefined>()

/**
 * Returns the lines whose `who` matches one of the principals. Only clients of the ZooKeeper port have an `ip:`
 * principal (`AT_PORT`). A line for `anonymous` matches all of those clients, and no client of another port.
 */
function linesFor(lines: readonly AccessLine[], principals: readonly string[]): AccessLine[] {
  const address = principals.find((one) => one.startsWith(AT_PORT))?.slice(AT_PORT.length)
  const bits = networkBits(address ?? '')
  return lines.filter((line) => {
    const { who } = line
    if (who === 'anonymous') return address !== undefined
    if (!who.startsWith(AT_PORT)) return principals.some((one) => fits(who, one))
    if (!networks.has(line)) networks.set(line, networkBits(who.slice(AT_PORT.length)))
    const network = networks.get(line)
    // Both values are strings of bits, so an address is in a network if it starts with the network's bits.
    return network !== undefined && bits?.startsWith(network)
  })
}

/** Name → the first line that has it. */
type ByName = Map<string, AccessLine>

/**
 * Adds the line to the map under each name, unless an earlier line has that name. Each name is also added with a
 * trailing slash, so that `push/room` covers `push/room/limits` but not `push/roomy`.
 */
function addByName(lines: ByName, names: readonly string[], line: AccessLine): void {
  for (const name of names.flatMap((one) => (one.endsWith('/') ? [one] : [one, `${one}/`])))
    if (!lines.has(name)) lines.set(name, line)
}

/** Returns the line that covers the name: by the name itself, by its kind (such as `kv:`), or by a parent folder. */
function coveringLine(lines: ByName, name: string): AccessLine | undefined {
  const kind = kindOf(name)
  let line = lines.get(name) ?? (kind && lines.get(`${kind}:`))
  for (let at = name.indexOf('/'); !line && at >= 0; at = name.indexOf('/', at + 1))
    line = lines.get(name.slice(0, at + 1))
  return line
}

/** Returns a test of whether a name is reserved, which means that the `on` field of some line covers it. */
export function reservedBy(lines: readonly AccessLine[]): (name: string) => boolean {
  const named: ByName = new Map()
  for (const line of lines) addByName(named, line.on ?? [], line)
  return (name) => coveringLine(named, name) !== undefined
}

/**
 * Returns the names on which a line grants the permission: the `as` role for `join`, the principal's host for `agent`,
 * otherwise `on`. '' means all names.
 */
function namesOf(permission: Permission, line: AccessLine, principals: readonly string[]): readonly string[] {
  if (permission === 'join') return line.as === undefined ? [] : [line.as]
  if (permission !== 'agent') return line.on ?? ['']
  return principals.filter((one) => fits(line.who, one)).map(hostOf)
}

/** Returns the host name in a principal: `h7` for both `cert:h7` and `cert:spiffe://corp/hosts/h7`. */
export const hostOf = (principal: string): string =>
  /^cert:spiffe:\/\/.*\/([^/]+)$/.exec(principal)?.[1] ?? principal.slice(principal.indexOf(':') + 1)

/** Parses the stored JSON of an access file. It skips malformed lines, so they grant nothing. */
export function linesOf(bytes: Uint8Array | undefined): readonly AccessLine[] {
  const value: unknown = bytes && JSON.parse(Buffer.from(bytes).toString())
  return Array.isArray(value) ? value.filter((line) => typeof line?.who === 'string' && Array.isArray(line.may)) : []
}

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
