/** The permission checks that table.ts assigns to operations. */

import type { Operation__Output, Request__Output, TxnRequest__Output } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { inAudience } from '../../model/audience.js'
import { readRecord } from '../../model/read.js'
import type { Permission } from '../../model/records/access.js'
import { labelText, parseSelector, selectPaths } from '../../model/selector.js'
import { id64 } from '../../session/grpc/calls.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import type { SourceUse } from './sources.js'

/** The client that a rule is applied to. */
export interface Requester extends Pick<Rights, 'principal' | 'may' | 'mayBelow' | 'require' | 'refused'> {
  readonly store: StoreReader
  /** Whether the client has the permission on at least one name. */
  maySome(permission: Permission): boolean
  /** Throws unless the client may apply or plan a directory as this source. */
  requireSource(use: SourceUse): void
}

/** The permission rule of one operation. */
export interface Rule {
  /** The client needs at least one of these permissions, on at least one name. */
  readonly needs: readonly [Permission, ...Permission[]] | 'nothing'
  /** Throws unless the client has the permission on the names of the request. It runs before anything is looked up. */
  readonly check?: (request: never, asker: Requester) => void
  /** Returns replacements for the response's fields, without the names that the client may not read. */
  readonly show?: (response: never, asker: Requester) => object
}

type Labels = Readonly<Record<string, string>>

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
export function requireTarget(asker: Requester, permission: Permission, target: string | Labels): void {
  // The name '' means all names.
  if (asker.may(permission, '')) return
  const named = typeof target === 'string' ? parseSelector(target).path : undefined
  const isSeen = (path: string): boolean => asker.may('read', path) || asker.may(permission, path)
  const paths = named ? [named] : selectPaths(asker.store, target).filter(isSeen)
  if (paths.length === 0 || !paths.every((path) => asker.may(permission, path)))
    throw lacks(asker, permission, typeof target === 'string' ? target : labelText(target))
}

/** A client with any of these permissions on `secret:NAME` sees that secret in listings. */
export const secretPermissions = ['read', 'publish', 'write'] as const

export function requireSomeSecret(_request: unknown, asker: Requester): void {
  if (!secretPermissions.some((one) => asker.mayBelow(one, 'secret:'))) throw lacks(asker, 'read', 'any secret:NAME')
}

export function requireJoin({ cluster = '', role = '', instance = '' }: Labels, asker: Requester): void {
  if (cluster === '_keeper' && role === 'agent') asker.require('agent', instance)
  else if (!mayJoin({ cluster, role, instance }, asker)) throw lacks(asker, 'join', `${cluster}/${role}`)
}

/** Whether the client may join as this process. A slash in the cluster or role could imitate another path. */
export const mayJoin = ({ cluster = '', role = '', instance = '' }: Labels, asker: Requester): boolean =>
  !`${cluster}${role}`.includes('/') && asker.may('join', `${cluster}/${role}/${instance}`)

/** A config, and the labels of the process that asks for it. */
export interface ConfigRequest {
  readonly namespace: string
  readonly name: string
  readonly labels: Labels
}

/** Throws unless a process may get the config. The error does not reveal whether a foreign config exists. */
export function requireAudience({ namespace, name, labels }: ConfigRequest, asker: Requester): void {
  const [cluster, role] = name.split('/')
  // A process may always ask for the configs of its own role, and for those in its cluster's `common`.
  if (cluster === labels.cluster && (role === labels.role || role === 'common')) return
  const config = readRecord(asker.store, namespace, 'config', name)?.record
  if (!config || !inAudience(config.audience, labels)) asker.require('read', name)
}

export interface Keys {
  readonly key: Buffer
  readonly rangeEnd?: Buffer
}

/** Returns the name to check: `kv:KEY` for one key, or for a range `kv:` and the deepest folder that contains it. */
export function nameOfKeys({ key, rangeEnd }: Keys): string {
  if (!rangeEnd?.length) return `kv:${key.toString()}`
  let shared = 0
  while (shared < key.length && key[shared] === rangeEnd[shared]) shared++
  // `jobs0` is the first key after all of `jobs/`.
  if (key[shared] === SLASH && rangeEnd[shared] === SLASH + 1 && rangeEnd.length === shared + 1) shared++
  return `kv:${key.toString('utf8', 0, key.subarray(0, shared).lastIndexOf(SLASH) + 1)}`
}

const SLASH = 0x2f

export const requireRead = (keys: Keys, asker: Requester): void => asker.require('read', nameOfKeys(keys))

/** Checks the compares and both branches of a transaction, whichever branch will run. */
export function requireTxn({ compares, success, failure }: TxnRequest__Output, asker: Requester): void {
  for (const compare of compares) requireRead(compare, asker)
  for (const operation of success) requireOperation(operation, asker)
  for (const operation of failure) requireOperation(operation, asker)
}

function requireOperation({ range, put, delete: deletion }: Operation__Output, asker: Requester): void {
  if (range) requireRead(range, asker)
  for (const write of [put, deletion]) {
    if (write) asker.require('write', nameOfKeys(write))
    if (write?.prevKv) requireRead(write, asker)
  }
  // The lease's owner could not renew it with another client's key attached, so check the lease's existing keys.
  // One key suffices, because every put is checked in this way.
  if (put?.lease && put.lease !== '0') requireLeaseKeys(put.lease, asker, 1)
}

/** A lease decides how long its keys live, so a client that renews or revokes it must be allowed to write them. */
export const requireLease = ({ id }: { readonly id: string }, asker: Requester): void => requireLeaseKeys(id, asker)

function requireLeaseKeys(id: string, asker: Requester, count?: number): void {
  if (asker.may('write', 'kv:')) return
  const keys = asker.store.leaseKeys('user', id64('id', id), count)
  if (!asker.maySome('write') || !keys.every((key) => asker.may('write', nameOfKeys({ key: Buffer.from(key) }))))
    throw lacks(asker, 'write', 'the keys of this lease')
}

/** Checks a request on the session stream. A third-party client may set several bodies, so each is checked. */
export function requireRequest(request: Request__Output, asker: Requester): void {
  if (request.txn) requireTxn(request.txn, asker)
  if (request.range) requireRead(request.range, asker)
  if (request.leaseGrant && !asker.maySome('write')) throw lacks(asker, 'write')
  if (request.leaseRevoke) requireLease(request.leaseRevoke, asker)
  if (request.leaseKeepAlive) requireLease(request.leaseKeepAlive, asker)
}
