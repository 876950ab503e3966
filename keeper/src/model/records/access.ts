/** The types of the access file, and the records that authenticate clients. All are in the default namespace. */

import { createHash } from 'node:crypto'

/** The config that `_keeper/access.yaml` becomes. */
export const ACCESS_CONFIG = '_keeper/access'

export const permissions = [
  ...(['read', 'publish', 'undo', 'approve', 'write'] as const),
  ...(['command', 'deploy', 'join', 'agent', 'backup', 'all'] as const),
]
export type Permission = (typeof permissions)[number]

/** Names of these kinds begin with the kind and a colon. All others are of configs, roles and processes. */
const nameKinds = ['kv', 'zk', 'secret', 'source', 'strategy'] as const
export type NameKind = (typeof nameKinds)[number]

export const kindOf = (name: string): NameKind | undefined =>
  nameKinds.find((kind) => name[kind.length] === ':' && name.startsWith(kind))

export interface AccessLine {
  /** A principal; `*` stands for any text. */
  readonly who: string
  /** Empty: the principal is shut out, whatever other lines say. */
  readonly may: readonly Permission[]
  /** Names, each with all names below it. Absent: all names. */
  readonly on?: readonly string[]
  /** The role that `join` is for. */
  readonly as?: string
}

/** `/default/token/<hash>`: a token of a person or a program. Its principal is `token:<name>`. */
export interface TokenRecord {
  readonly v: 1
  readonly name: string
  readonly author: string
  readonly wallMs: number
  readonly endsMs: number
  readonly revokedMs?: number
  /** Set if `keeper access init` made the token. It then has every permission, whatever the access file says. */
  readonly init?: true
}

/**
 * `/default/credential/<hash>`: the token of one process. Its principal is `role:<cluster>/<role>`. The token is
 * valid until the record is deleted.
 */
export interface CredentialRecord {
  readonly v: 1
  /** `cluster/role/instance`: the token's holder may join as this process, and as no other. */
  readonly process: string
}

/** Returns the hash under which a token is stored. A token is random, so a slow hash would add nothing. */
export const tokenHash = (token: string): string => createHash('sha256').update(token).digest('hex')

/**
 * Extracts the principal from an author that `Rights.sign` wrote: `alice (token:ci)` gives `token:ci`. Returns an
 * empty string if the author has no principal.
 */
export const principalOf = (author: string): string =>
  /(?:^| \()((?:token|cert|role):[^()]+)\)?$/.exec(author)?.[1] ?? ''

/** True if `author` is signed by this principal. All authors without a principal count as the same client. */
export const isBy = (author: string, principal: string): boolean => principalOf(author) === principalOf(principal)

/** True if the principal matches the pattern `who`, where `*` stands for any text. */
export function fits(who: string, principal: string): boolean {
  const [first = '', ...parts] = who.split('*')
  const last = parts.pop()
  if (last === undefined) return who === principal
  let at = first.length
  for (const part of parts) {
    const found = principal.indexOf(part, at)
    if (found < 0) return false
    at = found + part.length
  }
  return principal.startsWith(first) && principal.endsWith(last) && at <= principal.length - last.length
}
