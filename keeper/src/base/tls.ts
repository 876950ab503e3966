import { constants } from 'node:crypto'
import type { TLSSocket } from 'node:tls'

/** Certificates of one port, PEM. They may be renewed while the keeper runs: read them when a connection is made. */
export interface Certificates {
  readonly cert: string
  readonly key: string
  /** The CAs that sign the other side's certificates. */
  readonly ca?: string | undefined
  /** `ca` as node:tls needs it, where that differs: see `trustOf`. */
  readonly trust?: string | undefined
  /** True if clients must show a certificate that `ca` signed. */
  readonly mutual: boolean
  /** Calls `listener` after the certificates were reloaded. Returns the function that unsubscribes. */
  onRenewed(listener: () => void): () => void
}

/**
 * Options for a node:tls server and its `setSecureContext`. The caller rejects bad client certificates itself, so
 * that it can give a reason.
 */
export const serverTls = ({ cert, key, ca, trust = ca, mutual }: Certificates) => ({
  cert,
  key,
  requestCert: mutual,
  rejectUnauthorized: false,
  ...(trust === undefined ? {} : { ca: trust }),
  // A resumed session has no chain, so a revoked or expired CA would go unnoticed.
  ...(mutual && { secureOptions: constants.SSL_OP_NO_TICKET }),
})

export const NONE_SHOWN = 'none was shown'

/** Why the certificate of a client is refused; undefined when it is accepted. */
export function certificateRejection(socket: TLSSocket): string | undefined {
  if (Object.keys(socket.getPeerCertificate() ?? {}).length === 0) return NONE_SHOWN
  return socket.authorized ? undefined : String(socket.authorizationError)
}

/** True if a connection failed because of its certificates or TLS itself, not the network. */
export function isTlsError(error: Error): boolean {
  const { code = '', syscall } = error as NodeJS.ErrnoException
  // An error with a system call comes from the network.
  if (syscall !== undefined) return false
  return code.startsWith('ERR_SSL_') || code.startsWith('ERR_TLS_') || verificationErrors.has(code)
}

/** Node's codes for OpenSSL's certificate verification errors. */
const verificationErrors: ReadonlySet<string> = new Set([
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'CERT_SIGNATURE_FAILURE',
  'CERT_NOT_YET_VALID',
  'CERT_HAS_EXPIRED',
  'CERT_CHAIN_TOO_LONG',
  'CERT_REVOKED',
  'CERT_UNTRUSTED',
  'CERT_REJECTED',
  'INVALID_CA',
  'INVALID_PURPOSE',
  'PATH_LENGTH_EXCEEDED',
  'HOSTNAME_MISMATCH',
])
