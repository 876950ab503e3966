import { isLoopback } from '@keeper/proto/wire'
import type { HostPort } from '../../base/address.js'
import { KeeperError } from '../../base/errors.js'

/**
 * Throws E_INSECURE_LISTEN for an address beyond loopback with neither TLS nor `--insecure`. Any client that reached
 * such a port could change every config.
 */
export function requireSecure({ host }: HostPort, secured: { tls: boolean; insecure: boolean }): void {
  if (secured.tls || secured.insecure || isLoopback(host)) return
  throw new KeeperError('E_INSECURE_LISTEN', `${host} is not loopback, and there is neither TLS nor --insecure`, {
    host,
  })
}
