import { KeeperError } from '../../base/errors.js'
import { type Grants, needed } from '../../model/grants.js'
import { type Permission, principalOf } from '../../model/records/access.js'
import { ANONYMOUS, type Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import { lacks, type Requester, type Rule } from './rules.js'
import { forbiddenSource, isOfSource, mayOnSource, type SourceUse } from './sources.js'
import { table } from './table.js'

export interface Authority {
  readonly store: StoreReader
  readonly isEnforced: boolean
  /** Grows whenever the permissions of any client may have changed. */
  readonly generation: number
  onChange(listener: () => void): () => void
  /** Whether the access file grants this resource by name. Other clients then need a grant of their own to use it. */
  isReserved(name: string): boolean
  refused(principal: string, error: KeeperError): void
}

/** The rule for an operation that table.ts does not list: only administrators may call it. */
const unlisted: Rule = { needs: ['all'] }

export class ClientRights implements Rights, Requester {
  readonly principal: string
  readonly principals: readonly string[]
  readonly token: Rights['token']
  readonly #authority: Authority
  readonly #currentGrants: () => Grants | KeeperError
  #known: { readonly generation: number; readonly grants: Grants | KeeperError } | undefined

  /** `currentGrants` returns the client's current permissions, or the reason why its credentials are invalid. */
  constructor(
    principals: readonly string[],
    authority: Authority,
    currentGrants: () => Grants | KeeperError,
    token?: Rights['token'],
  ) {
    this.token = token
    // A certificate without a usable name proves no principal.
    this.principal = principals[0] ?? 'cert:'
    this.principals = principals
    this.#authority = authority
    this.#currentGrants = currentGrants
  }

  get store(): StoreReader {
    return this.#authority.store
  }

  may(permission: Permission, name: string): boolean {
    const grants = this.#grants()
    if (grants instanceof KeeperError) return false
    return isOfSource(name)
      ? mayOnSource(this, grants, permission, name)
      : grants.lineFor(permission, name) !== undefined
  }

  requireSource(use: SourceUse): void {
    const grants = this.#grants()
    if (grants instanceof KeeperError) throw this.refused(grants)
    const lacked = forbiddenSource(this, grants, use)
    if (lacked !== undefined) throw lacks(this, use.permission, lacked)
  }

  names(permission: Permission): readonly string[] {
    const grants = this.#grants()
    return grants instanceof KeeperError ? [] : grants.names(permission)
  }

  isReserved(name: string): boolean {
    return this.#authority.isReserved(name)
  }

  mayBelow(permission: Permission, folder: string): boolean {
    return this.names(permission).some((name) => name.startsWith(folder))
  }

  maySome(permission: Permission): boolean {
    const grants = this.#grants()
    return !(grants instanceof KeeperError) && grants.hasSome(permission)
  }

  require(permission: Permission, name: string): void {
    if (this.may(permission, name)) return
    const grants = this.#grants()
    throw grants instanceof KeeperError ? this.refused(grants) : lacks(this, ...needed(permission, name))
  }

  refused(error: KeeperError): KeeperError {
    this.#authority.refused(this.principal, error)
    return error
  }

  /** Throws unless the rule in table.ts allows the operation. Without `request`, no resource is checked. */
  ask(operation: string, request?: unknown): void {
    // `maySome('all')` is true only for an administrator.
    if (this.maySome('all')) return
    const { needs, check } = table[operation] ?? unlisted
    if (needs === 'nothing' && this.principal === ANONYMOUS) return
    const grants = this.#grants()
    if (grants instanceof KeeperError) throw this.refused(grants)
    if (request !== undefined) check?.(request as never, this)
    if (needs !== 'nothing' && !needs.some((one) => grants.hasSome(one))) throw lacks(this, needs[0])
  }

  /** Returns the response without the parts that this client may not read. */
  show<Response>(operation: string, response: Response): Response {
    if (this.maySome('all')) return response
    const show = table[operation]?.show
    return show ? { ...response, ...show(response as never, this) } : response
  }

  /** Returns a cache key that is equal for clients that may read the same resources. */
  readScope(): string {
    const grants = this.#grants()
    if (grants instanceof KeeperError) return '[]'
    return grants.isAdmin ? 'all' : JSON.stringify(grants.names('read'))
  }

  sign(author: string): string {
    // Without access control, the stated author is kept, unless it imitates the form of an authenticated one.
    if (!this.#authority.isEnforced && principalOf(author) === '') return author
    return author === '' ? this.principal : `${author} (${this.principal})`
  }

  onChange(listener: () => void): () => void {
    return this.#authority.onChange(listener)
  }

  #grants(): Grants | KeeperError {
    const { generation } = this.#authority
    if (this.#known?.generation !== generation) this.#known = { generation, grants: this.#currentGrants() }
    return this.#known.grants
  }
}
