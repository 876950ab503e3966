/** Protects the HTTP port against cross-site requests (CSRF) and DNS rebinding. */

import { X509Certificate } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { isIP } from 'node:net'
import { hostname } from 'node:os'
import { isLoopback } from '@keeper/proto/wire'

export interface KnownHosts {
  readonly listens: string
  /** The values of `--http-host`. */
  readonly names: readonly string[]
  /** This keeper's certificate, PEM. */
  readonly cert: string | undefined
}

/** Paths that accept any `Host`, because programs reach them by DNS names that a keeper does not know. */
const forPrograms = /^\/(?:v1\/(?:configs\/|discover\/|acks$)|(?:sd|healthz|readyz|metrics)$)/

/** The refusal for a request that another site's page may have sent; undefined for all other requests. */
export function foreignRequest(
  { headers, method }: IncomingMessage,
  path: string,
  known: KnownHosts,
): { status: number; body: string } | undefined {
  const { host, origin, 'sec-fetch-site': site } = headers
  // The Host is always checked on loopback, the target of DNS rebinding, and when `Origin` reveals a browser.
  const takesAnyHost = !isLoopback(known.listens) && forPrograms.test(path) && origin === undefined
  // Only HTTP/1.0 has no Host, and no browser speaks it.
  if (host !== undefined && !takesAnyHost && !isKnown(host, known))
    return { status: 421, body: 'this keeper does not know itself by that Host: start it with --http-host NAME\n' }
  if (method === 'GET' || method === 'HEAD') return undefined
  const isOwn = origin === undefined || origin.toLowerCase().replace(/^https?:\/\//, '') === host?.toLowerCase()
  // A proxy may have changed Host, so Sec-Fetch-Site takes precedence.
  if (site === 'same-origin' || (site === 'none' && isOwn)) return undefined
  // Browsers send no Sec-Fetch-Site over plain HTTP. Another site's page can set a custom header only after a CORS
  // preflight, which a keeper never grants.
  if (site === undefined && (isOwn || headers['x-keeper-console'] !== undefined)) return undefined
  return { status: 403, body: 'a page of another site may not write here (E_PERMISSION)\n' }
}

/** Normalizes a `Host` value: `Keeper.Example.:7480` gives `keeper.example`, and `[::1]:7480` gives `::1`. */
const nameOf = (host: string): string => host.toLowerCase().replace(/^\[|[\].]?(?::\d*)?$/g, '')

function isKnown(host: string, { listens, names, cert }: KnownHosts): boolean {
  const name = nameOf(host)
  if (isIP(name) !== 0 || ['localhost', listens, hostname(), ...names].some((one) => nameOf(one) === name)) return true
  return cert !== undefined && /^\w[\w.-]*$/.test(name) && new X509Certificate(cert).checkHost(name) !== undefined
}
