/** TLS as clients of keepers use it: what a connection is made with, and why there is none. */

import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { type ConnectionOptions, checkServerIdentity, createSecureContext, type SecureContext } from 'node:tls'
import { openSocket, placeOf } from './dial.js'

/** Names of files in PEM. */
export interface TlsFiles {
  /** Who signed the keepers' certificates, a root or an issuing CA; without it, those that Node trusts. */
  readonly ca?: string
  /** What the client shows of itself, where keepers ask for it. */
  readonly cert?: string
  readonly key?: string
  /** The name that the keepers' certificates must have in place of the endpoint's host, as behind a port forward. */
  readonly serverName?: string
}

export type { SecureContext }

/** What a TLS connection of a client is made with. Throws what reading the files throws, and for a certificate without a key. */
export function secureContext(files: TlsFiles): SecureContext {
  const { ca, cert, key } = readFiles(files)
  if ((cert === undefined) !== (key === undefined)) throw new Error('a certificate and its key go together')
  return createSecureContext({
    ...(ca && { ca, allowPartialTrustChain: true }),
    ...(cert && { cert }),
    ...(key && { key }),
  })
}

/** Options of a connection whose keeper must have one of `names`, DNS names or IP addresses. */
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
 * Why a keeper's port cannot be spoken to with these certificates, in one line; undefined when TLS is not to blame, or
 * nobody answers within `timeoutMs`. gRPC itself says only that there is no connection. Rejects when a file cannot be read.
 */
export async function tlsTrouble(
  endpoint: string,
  files: TlsFiles | undefined,
  timeoutMs: number,
): Promise<string | undefined> {
  const own: ConnectionOptions = files
    ? { secureContext: secureContext(files), ...expecting(files.serverName ?? placeOf(endpoint).host) }
    : { rejectUnauthorized: false }
  return await new Promise((resolve) => {
    const socket = openSocket(placeOf(endpoint), { ...own, ALPNProtocols: ['h2'] })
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
  // what has no name of OpenSSL's is the network's
  if (syscall !== undefined || /^E[A-Z]+$/.test(code)) return undefined
  const noTls = code === 'ERR_SSL_WRONG_VERSION_NUMBER' || code === 'ERR_SSL_PACKET_LENGTH_TOO_LONG'
  if (noTls) return `${endpoint} does not speak TLS`
  const advice = code === 'ERR_TLS_CERT_ALTNAME_INVALID' ? NAME_ADVICE : ''
  return `the certificate of ${endpoint} is not trusted: ${message}${advice}`
}

/** Throws what reading them throws. */
function readFiles({ ca, cert, key }: TlsFiles): { ca?: Buffer; cert?: Buffer; key?: Buffer } {
  return {
    ...(ca === undefined ? {} : { ca: readFileSync(ca) }),
    ...(cert === undefined ? {} : { cert: readFileSync(cert) }),
    ...(key === undefined ? {} : { key: readFileSync(key) }),
  }
}
