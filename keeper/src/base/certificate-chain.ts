/** Builds certificate chains, and prepares a CA file for OpenSSL. */

import { X509Certificate } from 'node:crypto'

/** The certificates of a PEM text, in its order. Like node:tls, it stops at a damaged one. */
export function certificatesIn(pem = ''): X509Certificate[] {
  const found: X509Certificate[] = []
  for (const [one] of pem.matchAll(/-----BEGIN (?:\w+ )?CERTIFICATE-----[^-]+-----END (?:\w+ )?CERTIFICATE-----/g)) {
    try {
      found.push(new X509Certificate(one))
    } catch {
      break
    }
  }
  return found
}

/** The expiry time, in milliseconds since the Unix epoch. */
export const endOf = ({ validTo }: X509Certificate): number => Date.parse(validTo)

/** Returns the certificate's subject on one line, such as `O=Acme, CN=issuing`. */
export const nameOf = ({ subject = '' }: X509Certificate): string => subject.replaceAll('\n', ', ')

/** True if both have the same subject and key, as a CA has after a renewal or after a second root signed it. */
export const isSameAuthority = (one: X509Certificate, other: X509Certificate): boolean =>
  one.subject === other.subject && one.publicKey.equals(other.publicKey)

const isSignedBy = (one: X509Certificate, issuer: X509Certificate): boolean =>
  one.checkIssued(issuer) && one.verify(issuer.publicKey)

export const isRoot = (one: X509Certificate): boolean => one.subject === one.issuer && one.verify(one.publicKey)

/** The issuer of `one` in `pool`. Among several, it picks the latest to expire. */
const issuerIn = (pool: readonly X509Certificate[], one: X509Certificate): X509Certificate | undefined =>
  pool.filter((issuer) => isSignedBy(one, issuer)).sort((a, b) => endOf(b) - endOf(a))[0]

/**
 * Returns `leaf` and the known CAs above it. Like OpenSSL, it prefers a `trusted` issuer to one that the other side
 * presented (`shown`).
 */
export function chainOf(
  leaf: X509Certificate,
  trusted: readonly X509Certificate[],
  shown: readonly X509Certificate[] = [],
): X509Certificate[] {
  const chain: X509Certificate[] = []
  const unused = (pool: readonly X509Certificate[]): X509Certificate[] => pool.filter((one) => !chain.includes(one))
  for (let one: X509Certificate | undefined = leaf; one;) {
    chain.push(one)
    one = issuerIn(unused(trusted), one) ?? issuerIn(unused(shown), one)
  }
  return chain
}

const SERVER_AUTH = '1.3.6.1.5.5.7.3.1'
const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2'

/**
 * What `openssl x509 -addtrust` and `-addreject` append to a certificate (X509_CERT_AUX), for TLS servers, clients or
 * both. Node's servers ignore `allowPartialTrustChain`, but they read these settings.
 */
const settings = {
  server: '300c300a06082b06010505070301',
  client: '300c300a06082b06010505070302',
  both: '3016301406082b0601050507030106082b06010505070302',
  neither: '3016a01406082b0601050507030106082b06010505070302',
} as const

function trustedFor(one: X509Certificate, use: keyof typeof settings): string {
  const text = Buffer.concat([one.raw, Buffer.from(settings[use], 'hex')]).toString('base64')
  return `-----BEGIN TRUSTED CERTIFICATE-----\n${text.replace(/.{1,64}/g, '$&\n')}-----END TRUSTED CERTIFICATE-----\n`
}

/**
 * Returns the trust setting that matches the CA's extended key usage. A trust setting overrides that usage, so it
 * must not allow more.
 */
function useOf({ keyUsage = [SERVER_AUTH, CLIENT_AUTH] }: X509Certificate): keyof typeof settings {
  if (keyUsage.includes(SERVER_AUTH)) return keyUsage.includes(CLIENT_AUTH) ? 'both' : 'server'
  return keyUsage.includes(CLIENT_AUTH) ? 'client' : 'neither'
}

/**
 * Builds the `ca` option of node:tls from the text of a CA file. An intermediate CA whose issuer is not in the file
 * becomes a trust anchor. The CAs in `barred` are marked as rejected, so no chain may pass through them.
 */
export function trustOf(ca: string, barred: readonly X509Certificate[], nowMs: number): string {
  const all = certificatesIn(ca)
  // OpenSSL does not check the dates of an intermediate CA that is a trust anchor, so this code does.
  const isValid = (one: X509Certificate): boolean => Date.parse(one.validFrom) <= nowMs && nowMs < endOf(one)
  const anchors = all.filter((one) => one.subject !== one.issuer && isValid(one) && !issuerIn(all, one))
  // Of two copies of a certificate, OpenSSL keeps the first. Add no copy if the file has trust settings of its own.
  const own = ca.includes('BEGIN TRUSTED CERTIFICATE') ? [] : anchors.map((one) => trustedFor(one, useOf(one)))
  return [...own, ...barred.map((one) => trustedFor(one, 'neither')), ca].join('')
}

export interface Authorities {
  /** Client CAs that the peer port must refuse, even if a CA that it trusts signed them. */
  readonly barred: readonly X509Certificate[]
  /** A client CA whose certificates the peer port cannot refuse. */
  readonly shared: X509Certificate | undefined
}

/** Compares the client CA file with a keeper's peer certificate and peer CA file. All are PEM. */
export function authoritiesOf(
  clientsCa: string | undefined,
  peer: { readonly cert: string; readonly ca?: string | undefined },
): Authorities {
  const [clients, peers, own] = [certificatesIn(clientsCa), certificatesIn(peer.ca), certificatesIn(peer.cert)]
  // The CAs that peers are verified with: the peer CA file, and the chain of this keeper's own peer certificate.
  const needed = [...peers, ...(own[0] ? chainOf(own[0], [...peers, ...clients], own) : [])]
  // Bar each intermediate client CA, unless a CA of the same name is needed to verify peers.
  const barred = clients.filter((one) => !isRoot(one) && !needed.some(({ subject }) => subject === one.subject))
  // A client CA passes if its chain includes a peer CA, because the peer port then accepts its certificates.
  const passes = (one: X509Certificate): boolean =>
    chainOf(one, [...peers, ...clients], own).some((above) => peers.some((peer) => isSameAuthority(peer, above)))
  return { barred, shared: clients.find((one) => !barred.includes(one) && passes(one)) }
}
