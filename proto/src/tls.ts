/** The client side of TLS: connection options, and the diagnosis of a failed connection. */

import { isIP } from 'node:net'
import { type ConnectionOptions, checkServerIdentity, createSecureContext, type SecureContext } from 'node:tls'
import { readCredentialFile } from './credential-file.js'
import { openSocket, parseEndpoint } from './dial.js'

/** Paths of PEM files. */
export interface TlsFiles {
  /** The root or issuing CA of the keepers' certificates. Default: the CAs that Node trusts. */
  readonly ca?: string
  /** The client certificate, for keepers that require one. It needs `key`. */
  readonly cert?: string
  readonly key?: string
  /** The name that the keepers' certificates must have in place of the endpoint's host, as behind a port forward. */
  readonly serverName?: string
}

export type { SecureContext }

/** Builds a client's TLS context. Throws if a file cannot be read, and for a certificate without a key. */
export function secureContext({ ca, cert, key }: TlsFiles): SecureContext {
  const contents = {
    ...(ca !== undefined && { ca: readCredentialFile(ca), allowPartialTrustChain: true }),
    ...(cert !== undefined && { cert: readCredentialFile(cert) }),
    ...(key !== undefined && { key: readCredentialFile(key) }),
  }
  if ((cert === undefined) !== (key === undefined)) throw new Error('a certificate and its key go together')
  return createSecureContext(contents)
}

/** TLS options that require the keeper's certificate to have one of `names`, which are DNS names or IP addresses. */
export function expecting(...names: [string, ...string[]]): {
  servername?: string
  checkServerIdentity: typeof checkServerIdentity
} {
  return {
    ...(isIP(names[0]) === 0 && { servername: names[0] }),
    checkServerIdentity(_host, certificate) {
      const errors = names.map((name) => checkServerIdentity(name, certificate))
      return errors.includes(undefined) ? undefined : errors[0]
    },
  }
}

/**
 * Probes a keeper's port, because gRPC reports only that there is no connection. Returns the TLS problem in one line.
 * Returns undefined if TLS is not the cause, or after `timeoutMs`. Rejects when a file cannot be read.
 */
export async function tlsTrouble(
  endpoint: string,
  files: TlsFiles | undefined,
  timeoutMs: number,
): Promise<string | undefined> {
  // Without `files` the client uses plaintext. The probe then only tests whether the port speaks TLS.
  const own: ConnectionOptions = files
    ? { secureContext: secureContext(files), ...expecting(files.serverName ?? parseEndpoint(endpoint).host) }
    : { rejectUnauthorized: false }
  return await new Promise((resolve) => {
    const socket = openSocket(parseEndpoint(endpoint), { ...own, ALPNProtocols: ['h2'] })
    const done = (trouble?: string) => {
      resolve(trouble)
      socket.destroy()
    }
    socket.setTimeout(timeoutMs, () => done())
    socket.once('secureConnect', () =>
      done(files ? undefined : `${endpoint} speaks TLS: a CA file is needed to trust it`),
    )
    socket.on('error', (error) => done(files && troubleOf(endpoint, error)))
  })
}

const NAME_ADVICE =
  '. Behind a port forward or another name, give one of its names as --tls-server-name, KEEPER_TLS_SERVER_NAME or tls.serverName'

function troubleOf(endpoint: string, error: NodeJS.ErrnoException): string | undefined {
  const { code = '', syscall, message } = error
  // A system error such as ECONNREFUSED is a network problem, not a TLS problem.
  if (syscall !== undefined || /^E[A-Z]+$/.test(code)) return undefined
  const noTls = code === 'ERR_SSL_WRONG_VERSION_NUMBER' || code === 'ERR_SSL_PACKET_LENGTH_TOO_LONG'
  if (noTls) return `${endpoint} does not speak TLS`
  const advice = code === 'ERR_TLS_CERT_ALTNAME_INVALID' ? NAME_ADVICE : ''
  return `the certificate of ${endpoint} is not trusted: ${message}${advice}`
}
