/** The server of the ZooKeeper port, with the port's own TLS setting. */

import { createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer, type TlsOptions } from 'node:tls'
import { isLoopback } from '@keeper/proto/wire'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type Certificates, isTlsError, serverTls } from '../../base/tls.js'
import type { ZooKeeperOptions } from './types.js'

/**
 * Checks the port's TLS options. Throws E_INVALID_ARGUMENT for a mode without its certificate files, and
 * E_INSECURE_LISTEN for a plain port beyond loopback that was not requested explicitly.
 */
export function checkPortTls(
  { listen: { host }, tlsMode }: ZooKeeperOptions,
  tls: Certificates | undefined,
  insecure: boolean,
): void {
  if (tlsMode === 'on' && !tls) throw invalidArgument('--zookeeper-tls on needs --cert-file and --key-file')
  if (tlsMode === 'mutual' && !tls?.mutual)
    throw invalidArgument('--zookeeper-tls mutual needs --cert-file and --client-cert-auth')
  if (tls || tlsMode === 'off' || insecure || isLoopback(host)) return
  const message = `--listen-zookeeper: ${host} is not loopback; give --cert-file, or --zookeeper-tls off for a plain port`
  throw new KeeperError('E_INSECURE_LISTEN', message, { host })
}

export interface ListenerOptions {
  /** Undefined for a plain port. */
  readonly tls: Certificates | undefined
  /** True if the port requests client certificates. It is independent of the gRPC port's setting. */
  readonly mutual: boolean
  accept(socket: Socket): void
  report(error: KeeperError, socket: Socket): void
}

export function newListener({ tls, mutual, accept, report }: ListenerOptions): Server {
  if (!tls) return createServer({ noDelay: true }, accept)
  const current = (): TlsOptions => ({ ...serverTls(tls), requestCert: mutual })
  const server = createTlsServer({ ...current(), noDelay: true, handshakeTimeout: limits.zkConnectMs }, accept)
  const stop = tls.onRenewed(() => server.setSecureContext(current()))
  return server.on('close', stop).on('tlsClientError', (error: NodeJS.ErrnoException, socket) => {
    const message = `the TLS handshake failed (${error.code}): set up TLS in the client, or serve plain clients with --zookeeper-tls off`
    // The health check of a load balancer only connects and leaves.
    if (isTlsError(error)) report(new KeeperError('E_TLS', message), socket)
    socket.destroy()
  })
}
