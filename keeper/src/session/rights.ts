/** What the ports ask about a client. The feature `access` answers; without it every client may do everything. */

import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { KeeperError } from '../base/errors.js'
import { notTaken } from '../base/tls.js'
import type { AccessLine, Permission } from '../model/records/access.js'

/** The principal of a client that proved nothing. */
export const ANONYMOUS = 'anonymous'

/** What one client may do. Each answer follows the access file and the tokens as they are at that moment. */
export interface Rights {
  /** `token:NAME`, `cert:NAME`, `role:CLUSTER/ROLE` or `anonymous`. */
  readonly principal: string
  /** All of them, because a certificate has several names. `Gate.rightsOf` takes them. */
  readonly principals: readonly string[]
  /** `name` is a config, a role, `cluster/role/instance`, or of a kind such as `kv:KEY`; '' stands for all names. */
  may(permission: Permission, name: string): boolean
  /** The names on which lines give the permission, each with all names below it. */
  names(permission: Permission): readonly string[]
  /** Does a line of any principal have this secret, source or strategy in `on`? */
  isReserved(name: string): boolean
  /** Does a line give the permission on a name that begins with `folder`? */
  mayBelow(permission: Permission, folder: string): boolean
  /** As `may`. Throws E_PERMISSION, E_UNAUTHENTICATED. */
  require(permission: Permission, name: string): void
  /** Logs and counts a refusal that does not come from `require` or `ask`. Gives it back. */
  refused(error: KeeperError): KeeperError
  /**
   * Asks for what the table of operations demands: `Kv.Range`, `frame hello`, `call kv.watch`, `http /metrics`. Without
   * `request` the permission on any name is enough. Throws as `require`.
   */
  ask(operation: string, request?: unknown): void
  /** An answer of the operation without what the client may not read. */
  show<Response>(operation: string, response: Response): Response
  /** Equal for clients that may read the same names, so that they can share an answer. */
  readScope(): string
  /** The author that the client states, with the proven principal beside it. */
  sign(author: string): string
  /** Calls back when the client may have lost a right. Returns how to stop it. */
  onChange(listener: () => void): () => void
}

/** What a client shows. */
export interface Proof {
  readonly socket: Socket
  /** The port asks for client certificates. */
  readonly mutual: boolean
  readonly token?: string | undefined
  /** Only from the ZooKeeper port: the client's `ip:`, `digest:` and `sasl:` principals. Their rights add to the others. */
  readonly atPort?: readonly string[]
}

export interface Gate {
  /** There is an access file, or the keeper was started with `--closed`. */
  readonly isEnforced: boolean
  /** Rejects E_TLS, E_UNAUTHENTICATED, E_TOO_MANY. */
  identify(proof: Proof): Promise<Rights>
  /** What the access file allows a client that proved these principals, perhaps to another member. `lines`: a planned file. */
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

/** Lets in every client that the port's TLS takes. */
export const openGate: Gate = {
  isEnforced: false,
  async identify({ socket, mutual }) {
    const reason = mutual ? notTaken(socket as TLSSocket) : undefined
    if (reason !== undefined) throw certificateRefusal(reason)
    return allRights
  },
  rightsOf: () => allRights,
}

export const certificateRefusal = (reason: string): KeeperError =>
  new KeeperError('E_TLS', `this keeper does not take the client’s certificate: ${reason}`)

/** The token of an `Authorization` header. */
export const bearerToken = (header: string | undefined): string | undefined =>
  /^Bearer +(\S+) *$/i.exec(header ?? '')?.[1]

/** Asks at once, which may throw, and again at each change of rights, which may call `end`. Returns how to stop it. */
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
