import type { Operation__Output, Request__Output, TxnRequest__Output } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { inAudience, type Labels } from '../../model/audience.js'
import { readRecord } from '../../model/read.js'
import type { Permission } from '../../model/records/access.js'
import { labelText, parseSelector, selectPaths } from '../../model/selector.js'
import { id64 } from '../../session/grpc/calls.js'
import { ALL_NAMES, type Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import type { SourceUse } from './sources.js'

export interface Requester extends Pick<Rights, 'principal' | 'may' | 'mayBelow' | 'require' | 'refused'> {
  readonly store: StoreReader
  maySome(permission: Permission): boolean
  /** Throws unless the client may apply or plan a directory as this source. */
  requireSource(use: SourceUse): void
}

export interface Rule {
  /** The client needs at least one of these permissions, on at least one name. */
  readonly needs: readonly [Permission, ...Permission[]] | 'nothing'
  /** Throws unless the client has the permission on the names of the request. It runs before anything is looked up. */
  readonly check?: (request: never, requester: Requester) => void
  /** Returns replacements for the response's fields, without the names that the client may not read. */
  readonly show?: (response: never, requester: Requester) => object
}

/** Builds the E_PERMISSION error, and logs and counts it. Pass only a `name` that the client may know. */
export function lacks(
  client: Pick<Rights, 'principal' | 'refused'>,
  permission: Permission,
  name?: string,
): KeeperError {
  const where = name === undefined || permission === 'all' ? '' : ` on ${name.slice(0, 200) || 'all names'}`
  const message = `${client.principal} lacks the permission ${permission}${where}`
  return client.refused(new KeeperError('E_PERMISSION', message, { permission }))
}

/**
 * Requires the permission on every process that the target (an instance or labels) matches and the client may see.
 * A target without any match gets the same refusal as one that matches only hidden processes.
 */
export function requireTarget(requester: Requester, permission: Permission, target: string | Labels): void {
  if (requester.may(permission, ALL_NAMES)) return
  const named = typeof target === 'string' ? parseSelector(target).path : undefined
  const isSeen = (path: string): boolean => requester.may('read', path) || requester.may(permission, path)
  const paths = named ? [named] : selectPaths(requester.store, target).filter(isSeen)
  if (paths.length === 0 || !paths.every((path) => requester.may(permission, path)))
    throw lacks(requester, permission, typeof target === 'string' ? target : labelText(target))
}

/** A client with any of these permissions on `secret:NAME` sees that secret in listings. */
export const secretPermissions = ['read', 'publish', 'write'] as const

export function requireSomeSecret(_request: unknown, requester: Requester): void {
  if (!secretPermissions.some((one) => requester.mayBelow(one, 'secret:')))
    throw lacks(requester, 'read', 'any secret:NAME')
}

export function requireJoin({ cluster = '', role = '', instance = '' }: Labels, requester: Requester): void {
  if (cluster === '_keeper' && role === 'agent') requester.require('agent', instance)
  else if (!mayJoin({ cluster, role, instance }, requester)) throw lacks(requester, 'join', `${cluster}/${role}`)
}

/** Whether the client may join as this process. A slash in the cluster or role could imitate another path. */
export const mayJoin = ({ cluster = '', role = '', instance = '' }: Labels, requester: Requester): boolean =>
  !`${cluster}${role}`.includes('/') && requester.may('join', `${cluster}/${role}/${instance}`)

export interface ConfigRequest {
  readonly namespace: string
  readonly name: string
  readonly labels: Labels
}

/** Throws unless a process may get the config. The error does not reveal whether a foreign config exists. */
export function requireAudience({ namespace, name, labels }: ConfigRequest, requester: Requester): void {
  const [cluster, role] = name.split('/')
  // A process may always ask for the configs of its own role, and for those in its cluster's `common`.
  if (cluster === labels.cluster && (role === labels.role || role === 'common')) return
  const config = readRecord(requester.store, namespace, 'config', name)?.record
  if (!config || !inAudience(config.audience, labels)) requester.require('read', name)
}

export interface RequestedKeys {
  readonly key: Buffer
  readonly rangeEnd?: Buffer
}

/** Returns the name to check: `kv:KEY` for one key, or for a range `kv:` and the deepest folder that contains it. */
export function nameOfKeys({ key, rangeEnd }: RequestedKeys): string {
  if (!rangeEnd?.length) return `kv:${key.toString()}`
  let shared = 0
  while (shared < key.length && key[shared] === rangeEnd[shared]) shared++
  // `jobs0` is the first key after all of `jobs/`.
  if (key[shared] === SLASH && rangeEnd[shared] === SLASH + 1 && rangeEnd.length === shared + 1) shared++
  return `kv:${key.toString('utf8', 0, key.subarray(0, shared).lastIndexOf(SLASH) + 1)}`
}

const SLASH = 0x2f

export const requireRead = (keys: RequestedKeys, requester: Requester): void =>
  requester.require('read', nameOfKeys(keys))

/** Checks the compares and both branches of a transaction, whichever branch will run. */
export function requireTxn({ compares, success, failure }: TxnRequest__Output, requester: Requester): void {
  for (const compare of compares) requireRead(compare, requester)
  for (const operation of success) requireOperation(operation, requester)
  for (const operation of failure) requireOperation(operation, requester)
}

function requireOperation({ range, put, delete: deletion }: Operation__Output, requester: Requester): void {
  if (range) requireRead(range, requester)
  for (const write of [put, deletion]) {
    if (write) requester.require('write', nameOfKeys(write))
    if (write?.prevKv) requireRead(write, requester)
  }
  // The lease's owner could not renew it with another client's key attached, so check the lease's existing keys.
  // One key suffices, because every put is checked in this way.
  if (put?.lease && put.lease !== '0') requireLeaseKeys(put.lease, requester, 1)
}

/** A lease decides how long its keys live, so a client that renews or revokes it must be allowed to write them. */
export const requireLease = ({ id }: { readonly id: string }, requester: Requester): void =>
  requireLeaseKeys(id, requester)

function requireLeaseKeys(id: string, requester: Requester, count?: number): void {
  if (requester.may('write', 'kv:')) return
  const keys = requester.store.leaseKeys('user', id64('id', id), count)
  if (
    !requester.maySome('write') ||
    !keys.every((key) => requester.may('write', nameOfKeys({ key: Buffer.from(key) })))
  )
    throw lacks(requester, 'write', 'the keys of this lease')
}

/** Checks a request on the session stream. A third-party client may set several bodies, so each is checked. */
export function requireRequest(request: Request__Output, requester: Requester): void {
  if (request.txn) requireTxn(request.txn, requester)
  if (request.range) requireRead(request.range, requester)
  if (request.leaseGrant && !requester.maySome('write')) throw lacks(requester, 'write')
  if (request.leaseRevoke) requireLease(request.leaseRevoke, requester)
  if (request.leaseKeepAlive) requireLease(request.leaseKeepAlive, requester)
}
