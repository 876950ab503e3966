/** What the lines of an access file allow. Pure. */

import { needed } from '../../model/needed-permission.js'
import { AT_PORT, networkBits } from '../../model/port-principals.js'
import { type AccessLine, fits, kindOf, type Permission, permissions } from '../../model/records/access.js'

/** The permissions of one client. A look-up takes one step for each part of the name, however many lines there are. */
export class Grants {
  /** The line that shuts the client out. */
  readonly shutOutBy: AccessLine | undefined
  /** It may do everything on every name. */
  readonly isAdmin: boolean
  /** Permission → name ('' for all) → the first line that gives it. */
  readonly #lines = new Map<Permission, Map<string, AccessLine>>()

  /** `principals`: all names of the client. A certificate has several. */
  constructor(lines: readonly AccessLine[], principals: readonly string[]) {
    const own = linesFor(lines, principals)
    this.shutOutBy = own.find(({ may }) => may.length === 0)
    for (const line of this.shutOutBy ? [] : own) {
      if (line.may.includes('all')) for (const one of permissions) this.#give(one, line.on ?? [''], line)
      for (const one of line.may) this.#give(one, namesOf(one, line, principals), line)
    }
    this.isAdmin = this.lineFor('all', '') !== undefined
  }

  /** The line that gives the permission on this name or one above it. */
  lineFor(asked: Permission, askedName: string): AccessLine | undefined {
    const [permission, name] = needed(asked, askedName)
    const lines = this.#lines.get(permission)
    if (!lines) return undefined
    // A line without `on` does not cover secrets: a writer of all keys must not replace passwords.
    const everywhere = name.startsWith('secret:') && !this.isAdmin ? undefined : lines.get('')
    return everywhere ?? covering(lines, name)
  }

  /** Whether the client has the permission on at least one name. */
  hasSome(permission: Permission): boolean {
    return permission === 'all' ? this.isAdmin : this.#lines.has(permission)
  }

  /** The names that have the permission, sorted. */
  names(permission: Permission): string[] {
    return [...(this.#lines.get(permission)?.keys() ?? [])].sort()
  }

  #give(permission: Permission, names: readonly string[], line: AccessLine): void {
    const lines = this.#lines.get(permission) ?? new Map<string, AccessLine>()
    index(lines, names, line)
    if (lines.size > 0) this.#lines.set(permission, lines)
  }
}

/** Each `ip:` line is parsed once, because every client of the port is compared with it. */
const networks = new WeakMap<AccessLine, string | undefined>()

/** `anonymous` is for all clients of the ZooKeeper port, and not for the principal `anonymous` of the other ports. */
function linesFor(lines: readonly AccessLine[], principals: readonly string[]): AccessLine[] {
  const address = principals.find((one) => one.startsWith(AT_PORT))?.slice(AT_PORT.length)
  const bits = networkBits(address ?? '')
  return lines.filter((line) => {
    const { who } = line
    if (who === 'anonymous') return address !== undefined
    if (!who.startsWith(AT_PORT)) return principals.some((one) => fits(who, one))
    if (!networks.has(line)) networks.set(line, networkBits(who.slice(AT_PORT.length)))
    const network = networks.get(line)
    return network !== undefined && bits?.startsWith(network)
  })
}

/** Name → the first line that has it. */
type ByName = Map<string, AccessLine>

/** `push/room` covers `push/room/limits`, but not `push/roomy`. */
function index(lines: ByName, names: readonly string[], line: AccessLine): void {
  for (const name of names.flatMap((one) => (one.endsWith('/') ? [one] : [one, `${one}/`])))
    if (!lines.has(name)) lines.set(name, line)
}

/** The line with this name, with a name above it, or with its whole kind. */
function covering(lines: ByName, name: string): AccessLine | undefined {
  const kind = kindOf(name)
  let line = lines.get(name) ?? (kind && lines.get(`${kind}:`))
  for (let at = name.indexOf('/'); !line && at >= 0; at = name.indexOf('/', at + 1))
    line = lines.get(name.slice(0, at + 1))
  return line
}

/** Tells whether any line has a name in `on`. */
export function reservedBy(lines: readonly AccessLine[]): (name: string) => boolean {
  const named: ByName = new Map()
  for (const line of lines) index(named, line.on ?? [], line)
  return (name) => covering(named, name) !== undefined
}

/** `join` is for the role of its line, and `agent` for the host that the principal names. */
function namesOf(permission: Permission, line: AccessLine, principals: readonly string[]): readonly string[] {
  if (permission === 'join') return line.as === undefined ? [] : [line.as]
  if (permission !== 'agent') return line.on ?? ['']
  return principals.filter((one) => fits(line.who, one)).map(hostOf)
}

/** The host whose agent a principal may be: `h7` of `cert:h7`, and of `cert:spiffe://corp/hosts/h7`. */
export const hostOf = (principal: string): string =>
  /^cert:spiffe:\/\/.*\/([^/]+)$/.exec(principal)?.[1] ?? principal.slice(principal.indexOf(':') + 1)

/** The lines of the file's value. What the schema would refuse gives no permission. */
export function linesOf(bytes: Uint8Array | undefined): readonly AccessLine[] {
  const value: unknown = bytes && JSON.parse(Buffer.from(bytes).toString())
  return Array.isArray(value) ? value.filter((line) => typeof line?.who === 'string' && Array.isArray(line.may)) : []
}
