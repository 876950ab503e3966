/** Refuses the start of a keeper if unauthenticated clients could use it, or if its clients could pose as keepers. */

import { isLoopback } from '@keeper/proto/wire'
import { type HostPort, hostPortOf } from '../../base/address.js'
import { KeeperError } from '../../base/errors.js'
import type { ZooKeeperOptions } from '../zookeeper/types.js'

export interface Exposure {
  readonly listenClient: HostPort
  readonly listenHttp: HostPort
  readonly listenPeer: HostPort
  readonly zookeeper?: Pick<ZooKeeperOptions, 'listen' | 'tlsMode'> | undefined
  readonly insecure?: boolean | undefined
  readonly closed?: boolean | undefined
  readonly tls: { readonly mutual: boolean } | undefined
  readonly peerTls: { readonly sharedAuthority: string | undefined } | undefined
}

/** An address beyond loopback that asks for no client certificate. Only an access file or `--closed` guards it. */
export function unguardedAddress(exposure: Exposure): HostPort | undefined {
  const { listenClient, listenHttp, zookeeper, tls, insecure } = exposure
  const isMutual = zookeeper?.tlsMode === 'mutual' || (tls?.mutual && zookeeper?.tlsMode === undefined)
  const all = [
    ...(tls?.mutual ? [] : [listenClient, listenHttp]),
    ...(zookeeper && !isMutual ? [zookeeper.listen] : []),
  ]
  return insecure ? undefined : all.find(({ host }) => !isLoopback(host))
}

/** Why clients could bypass access control by posing as keepers. Undefined if they cannot. */
export function sharedAuthorityText({ peerTls, listenPeer, insecure }: Exposure): string | undefined {
  if (peerTls?.sharedAuthority === undefined || insecure || isLoopback(listenPeer.host)) return undefined
  return `one CA signs clients and keepers, so each client can pose as a keeper: give --peer-trusted-ca-file a CA of its own, without "${peerTls.sharedAuthority}" and the CAs above it`
}

/** Rejects with E_INSECURE_LISTEN. It calls `hasAccessFile` only if the result depends on that. */
export async function requireGuarded(exposure: Exposure, hasAccessFile: () => Promise<boolean>): Promise<void> {
  const open = unguardedAddress(exposure)
  const shared = sharedAuthorityText(exposure)
  if (!open && !shared) return
  const isControlled = exposure.closed || (await hasAccessFile())
  if (isControlled && shared) throw new KeeperError('E_INSECURE_LISTEN', shared)
  if (isControlled || !open) return
  const certificates = exposure.tls?.mutual ? '--zookeeper-tls mutual' : '--client-cert-auth'
  throw new KeeperError(
    'E_INSECURE_LISTEN',
    `every client that reaches ${hostPortOf(open.host, open.port)} could do everything, because this keeper has no access file: add --closed (docs/operating/access.md) or ${certificates}, or --insecure on a network that you trust`,
    { host: open.host },
  )
}
