/** The authorization interface of the ports. The `access` feature implements it; without that, all is allowed. */

import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { KeeperError } from '../base/errors.js'
import { certificateRejection } from '../base/tls.js'
import type { AccessLine, Permission } from '../model/records/access.js'

export const ANONYMOUS = 'anonymous'

/** In a permission check, the name or folder that covers all names. */
export const ALL_NAMES = ''

/** The permissions of one client. Each check uses the current access file and tokens. */
export interface Rights {
  /** `token:NAME`, `cert:NAME`, `role:CLUSTER/ROLE` or `anonymous`. */
  readonly principal: string
  /** All principals of the client, because a certificate has several names. `Gate.rightsOf` takes them. */
  readonly principals: readonly string[]
  /** Set if the client has shown a token: when that ends, and from when the keepers warn of it. Unix times. */
  readonly token?: { readonly endsMs: number; readonly warnFromMs: number } | undefined
  /**
   * True if the client has the permission on `name`. That is a config name, a role, `cluster/role/instance`, or a name
   * with a prefix such as `kv:KEY`. `ALL_NAMES` checks the permission on every name.
   */
  may(permission: Permission, name: string): boolean
  /** The names on which the access file grants the permission. Each includes all names below it. */
  names(permission: Permission): readonly string[]
  /** Whether any line of the access file lists this secret, source or strategy in its `on` key. */
  isReserved(name: string): boolean
  /** Whether the client has the permission on any name that begins with `folder`. */
  mayBelow(permission: Permission, folder: string): boolean
  /** Checks like `may`, but throws E_PERMISSION or E_UNAUTHENTICATED if the permission is missing. */
  require(permission: Permission, name: string): void
  /** Logs and counts a refusal that does not come from `require` or `ask`. Returns the same error. */
  refused(error: KeeperError): KeeperError
  /**
   * Checks the permission that an operation needs: `Kv.Range`, `frame hello`, `call kv.watch`, `http /metrics`.
   * Without `request`, the permission on any name is enough. Throws the same errors as `require`.
   */
  ask(operation: string, request?: unknown): void
  /** Returns the response without the parts that the client may not read. */
  show<Response>(operation: string, response: Response): Response
  /** Returns a key that is equal for clients that may read the same names, so that they can share a response. */
  readScope(): string
  /** Combines the author that the client states with its authenticated principal. */
  sign(author: string): string
  /** Calls `listener` when the client may have lost a permission. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void
}

export interface Proof {
  readonly socket: Socket
  readonly mutual: boolean
  readonly token?: string | undefined
  /** ZooKeeper port only: the client's `ip:`, `digest:` and `sasl:` principals. Their rights add to the others. */
  readonly atPort?: readonly string[]
}

export interface Gate {
  /** True if there is an access file, or the keeper was started with `--closed`. */
  readonly isEnforced: boolean
  /** Rejects with E_TLS, E_UNAUTHENTICATED or E_TOO_MANY. */
  identify(proof: Proof): Promise<Rights>
  /** Whether the cluster has a token with this hash, valid or not. Rejects with E_UNAVAILABLE or E_TOO_MANY. */
  knowsToken(hash: string): Promise<boolean>
  /**
   * Returns the rights of principals that were authenticated earlier, perhaps by another member. With `lines`, it
   * evaluates that proposed access file instead of the live one.
   */
  rightsOf(principals: readonly string[], lines?: readonly AccessLine[]): Rights
}

export const allRights: Rights = {
  principal: ANONYMOUS,
  principals: [ANONYMOUS],
  may: () => true,
  names: () => [''],
  isReserved: () => false,
  refused: (error) => error,
  mayBelow: () => true,
  require() {},
  ask() {},
  show: (_operation, response) => response,
  readScope: () => 'all',
  sign: (author) => author,
  onChange: () => () => {},
}

/** Grants everything to every client that passes the port's TLS check. */
export const openGate: Gate = {
  isEnforced: false,
  async identify({ socket, mutual }) {
    const reason = mutual ? certificateRejection(socket as TLSSocket) : undefined
    if (reason !== undefined) throw certificateRefusal(reason)
    return allRights
  },
  knowsToken: async () => false,
  rightsOf: () => allRights,
}

export const certificateRefusal = (reason: string): KeeperError =>
  new KeeperError('E_TLS', `this keeper does not take the client’s certificate: ${reason}`)

export const bearerToken = (header: string | undefined): string | undefined =>
  /^Bearer +(\S+) *$/i.exec(header ?? '')?.[1]

/**
 * Checks the permission at once, and throws if it is missing. Checks again whenever rights change, and calls `end` if
 * it was lost. Returns a function that stops the checks.
 */
export function askWhileOpen(
  rights: Rights,
  operation: string,
  request: unknown,
  end: (refusal: KeeperError) => void,
): () => void {
  rights.ask(operation, request)
  return rights.onChange(() => {
    try {
      rights.ask(operation, request)
    } catch (refusal) {
      end(refusal as KeeperError)
    }
  })
}
