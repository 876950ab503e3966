/** What a client's certificate proves. */

import { X509Certificate } from 'node:crypto'
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls'
import { certificatesIn, chainOf, endOf, isSameAuthority, nameOf } from '../../base/certificate-chain.js'
import { limits } from '../../base/limits.js'
import { revocationIdOf } from './revocation-lists.js'

export interface ClientCertificate {
  /** `cert:NAME` for its common name, then for each DNS name, URI and e-mail address. */
  readonly principals: readonly string[]
  /**
   * The issuer and serial number of each certificate in the chain, to look up in revocation lists. Undefined if the
   * chain reaches no trusted CA.
   */
  readonly ids: readonly string[] | undefined
  /** The earliest expiry in its chain, in Unix milliseconds. */
  readonly endsMs: number
  /** The name of the CA that expires first; undefined if the certificate itself does. */
  readonly endingAuthority: string | undefined
}

/** Reads the certificates of clients against a CA file that may be renewed. */
export class CertificateReader {
  /** The keeper's TLS settings. `ca` is the content of the CA file, and changes when the file is renewed. */
  readonly #tls: { readonly ca?: string | undefined } | undefined
  /** The content from which `#trusted` was parsed. */
  #ca: string | undefined
  #trusted: readonly X509Certificate[] = []

  constructor(tls: { readonly ca?: string | undefined } | undefined) {
    this.#tls = tls
  }

  /** Reads the peer certificate of a socket. OpenSSL must have accepted it. */
  of(socket: TLSSocket): ClientCertificate {
    if (this.#ca !== this.#tls?.ca) this.#trusted = certificatesIn(this.#tls?.ca)
    this.#ca = this.#tls?.ca
    const own = socket.getPeerCertificate(true)
    // Take the alternative names. Node writes one with a comma or a quote as a JSON string; that gives no principal.
    const others = (own.subjectaltname ?? '')
      .split(', ')
      .flatMap((one) => /^(?:DNS|URI|email):([^"]+)$/.exec(one)?.[1] ?? [])
    // Drop names that are empty or contain control characters.
    const names = [own.subject?.CN ?? [], others].flat().filter((name) => /^[^\p{Cc}]+$/u.test(name))
    // Rebuild the chain, and prefer trusted issuers. Node links the certificates that a client sent by their names
    // alone, so a client could put a false CA among them.
    const chain = chainOf(new X509Certificate(own.raw), this.#trusted, issuersOf(own))
    const reachesTrustedCa = chain.some((one) => this.#trusted.some((ca) => ca === one || isSameAuthority(ca, one)))
    const firstToExpire = chain.reduce((earliest, one) => (endOf(one) < endOf(earliest) ? one : earliest))
    return {
      principals: [...new Set(names)].map((name) => `cert:${name}`),
      ids: reachesTrustedCa ? chain.map(({ raw }) => revocationIdOf(raw)) : undefined,
      endsMs: endOf(firstToExpire),
      endingAuthority: firstToExpire === chain[0] ? undefined : nameOf(firstToExpire),
    }
  }
}

/** Returns the issuers as Node linked them, nearest first. A self-signed root links to itself, which ends the loop. */
function issuersOf(own: DetailedPeerCertificate): X509Certificate[] {
  const issuers = new Set<DetailedPeerCertificate>()
  for (let one = own.issuerCertificate; one?.raw && !issuers.has(one); one = one.issuerCertificate) issuers.add(one)
  return [...issuers].slice(0, limits.certificateChainMax).map(({ raw }) => new X509Certificate(raw))
}
