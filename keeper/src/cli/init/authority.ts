/** Creates certificate authorities and signs certificates. This module is slow to load, so import it lazily. */

import 'reflect-metadata'
import { createPrivateKey, KeyObject, webcrypto, X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import * as x509 from '@peculiar/x509'
import { limits } from '../../base/limits.js'

/** A certificate and its key, PEM. */
export interface Pair {
  readonly cert: string
  readonly key: string
}

export interface CertificateSubject {
  readonly name: string
  /** IP addresses and DNS names under which it serves. */
  readonly addresses: readonly string[]
  /** A client's certificate must not pass for a server's, nor the reverse. */
  readonly usages: readonly ('serverAuth' | 'clientAuth')[]
}

const DAY_MS = 86_400_000
const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
const { subtle } = webcrypto

const newKeys = (): Promise<webcrypto.CryptoKeyPair> => subtle.generateKey(algorithm, true, ['sign', 'verify'])
const keyText = (key: webcrypto.CryptoKey): string =>
  KeyObject.from(key).export({ type: 'pkcs8', format: 'pem' }).toString()
const certText = (certificate: x509.X509Certificate): string => `${certificate.toString('pem')}\n`
/** The start of a certificate's validity. It is backdated, because the hosts' clocks may be behind. */
const notBefore = (): Date => new Date(Date.now() - limits.initBackdateMs)

/** A self-signed CA with a P-256 key. */
export class CertificateAuthority {
  readonly #certificate: x509.X509Certificate
  readonly #key: webcrypto.CryptoKey

  private constructor(certificate: x509.X509Certificate, key: webcrypto.CryptoKey) {
    this.#certificate = certificate
    this.#key = key
  }

  static async create(name: string): Promise<CertificateAuthority> {
    return CertificateAuthority.#selfSigned([{ CN: [name] }], await newKeys())
  }

  /** Rejects unless the pair is a P-256 certificate and its key. */
  static async open({ cert, key }: Pair): Promise<CertificateAuthority> {
    const privateKey = createPrivateKey(key)
    if (!new X509Certificate(cert).checkPrivateKey(privateKey)) throw new Error('the key is not that of the CA')
    const der = privateKey.export({ type: 'pkcs8', format: 'der' })
    return new CertificateAuthority(
      new x509.X509Certificate(cert),
      await subtle.importKey('pkcs8', der, algorithm, true, ['sign']),
    )
  }

  static async #selfSigned(
    name: x509.JsonName | x509.Name,
    keys: webcrypto.CryptoKeyPair,
  ): Promise<CertificateAuthority> {
    const certificate = await x509.X509CertificateGenerator.createSelfSigned({
      name,
      keys,
      signingAlgorithm: algorithm,
      notBefore: notBefore(),
      notAfter: new Date(Date.now() + limits.initAuthorityMs),
      extensions: [
        // A CA with path length 0, which can sign no further CA. The last argument marks the extension as critical.
        new x509.BasicConstraintsExtension(true, 0, true),
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
        await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      ],
    })
    return new CertificateAuthority(certificate, keys.privateKey)
  }

  get pair(): Pair {
    return { cert: certText(this.#certificate), key: keyText(this.#key) }
  }

  get endsMs(): number {
    return this.#certificate.notAfter.getTime()
  }

  /** The same CA with a later expiry. Its name and key stay, so its certificates remain valid. */
  async extended(): Promise<CertificateAuthority> {
    const publicKey = await this.#certificate.publicKey.export(algorithm, ['verify'])
    return CertificateAuthority.#selfSigned(this.#certificate.subjectName, { publicKey, privateKey: this.#key })
  }

  /** A new key, and a certificate for `days`. */
  async sign({ name, addresses, usages }: CertificateSubject, days: number): Promise<Pair> {
    const { publicKey, privateKey } = await newKeys()
    const names = addresses.map((value): x509.JsonGeneralName => ({ type: isIP(value) ? 'ip' : 'dns', value }))
    const certificate = await x509.X509CertificateGenerator.create({
      subject: [{ CN: [name] }],
      issuer: this.#certificate.subjectName,
      publicKey,
      signingKey: this.#key,
      signingAlgorithm: algorithm,
      notBefore: notBefore(),
      notAfter: new Date(Date.now() + days * DAY_MS),
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        new x509.ExtendedKeyUsageExtension(usages.map((usage) => x509.ExtendedKeyUsage[usage])),
        await x509.SubjectKeyIdentifierExtension.create(publicKey),
        await x509.AuthorityKeyIdentifierExtension.create(this.#certificate.publicKey),
        ...(names.length > 0 ? [new x509.SubjectAlternativeNameExtension(names)] : []),
      ],
    })
    return { cert: certText(certificate), key: keyText(privateKey) }
  }
}
