/**
 * Evaluates ZooKeeper ACLs. The state machine uses these rules when it applies entries, so changing them needs a new
 * cluster version.
 */

import { type Acl, type AuthIdentity, Permission } from './types.js'

/** `world:anyone:cdrwa` */
export const openAcl: Acl = [{ scheme: 'world', id: 'anyone', permissions: Permission.all }]

/** True if the ACL gives any of the `permissions` to any of the identities. A `super` identity passes every ACL. */
export const permits = (acl: Acl, permissions: number, identities: readonly AuthIdentity[]): boolean =>
  acl.some((entry) => (entry.permissions & permissions) !== 0 && covers(entry, identities)) ||
  identities.some(({ scheme }) => scheme === 'super')

const covers = (entry: AuthIdentity, identities: readonly AuthIdentity[]): boolean =>
  entry.scheme === 'world' ||
  identities.some(
    ({ scheme, id }) => scheme === entry.scheme && (scheme === 'ip' ? isInNetwork(id, entry.id) : id === entry.id),
  )

function isInNetwork(address: string, network: string): boolean {
  const [host, range] = [parseNetwork(address), parseNetwork(network)]
  if (!host || !range) return false
  // `/0` matches every address. It needs its own test, because JavaScript treats a shift by 32 as a shift by 0.
  return range.bits === 0 || (host.address ^ range.address) >>> (32 - range.bits) === 0
}

/** Parses an address such as `10.0.0.1`, or a network such as `10.0.0.0/8`. Returns undefined for anything else. */
export function parseNetwork(text: string): { readonly address: number; readonly bits: number } | undefined {
  const match = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})(?:\/(\d{1,2}))?$/.exec(text)
  if (!match) return undefined
  const [bytes, bits] = [match.slice(1, 5).map(Number), Number(match[5] ?? 32)]
  if (bits > 32 || bytes.some((byte) => byte > 255)) return undefined
  return { address: bytes.reduce((sum, byte) => (sum << 8) | byte), bits }
}
