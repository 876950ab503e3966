/** The token and the certificate of each connection. Their files may be renewed while the process runs. */

import {
  readCredentialFile,
  readToken,
  type SecureContext,
  secureContext,
  type TlsFiles,
  type TokenSource,
} from '@keeper/proto/wire'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'

export interface Credential {
  readonly token: string | undefined
  /** Undefined without TLS. */
  readonly context: SecureContext | undefined
  /** The PEM of the client's certificate; empty without one. */
  readonly certificate: string
}

const isSame = (one: Credential, other: Credential | undefined): boolean =>
  one.token === other?.token && one.certificate === other?.certificate

export class Credentials {
  readonly #tls: TlsFiles | undefined
  readonly #source: TokenSource
  readonly #nowMs: () => number
  /** The last usable content of the files. */
  #newest: Credential
  /** The credential of the last stream that got a welcome. */
  #accepted: Credential | undefined
  #lastRenewal: { readonly of: Credential; readonly atMs: number } | undefined
  #wasNewestDialled = false
  #checkedAtMs = 0

  /** Throws E_INVALID_ARGUMENT for unusable files. */
  constructor(tls: TlsFiles | undefined, source: TokenSource, nowMs = (): number => performance.now()) {
    this.#tls = tls
    this.#source = source
    this.#nowMs = nowMs
    const token = orInvalid('token', () => readToken(source))
    this.#newest = { token, ...orInvalid('tls', () => this.#readTls()) }
  }

  /** The credential for a new connection. While the files differ from the accepted credential, the two are tried in turn. */
  next(): Credential {
    const newest = this.#read(true)
    this.#wasNewestDialled = !this.#wasNewestDialled || isSame(newest, this.#accepted)
    return this.#wasNewestDialled ? newest : (this.#accepted ?? newest)
  }

  accepted(credential: Credential): void {
    this.#accepted = credential
    this.#wasNewestDialled = false
  }

  /** As `Transport.isRenewed`. */
  isRenewed(): boolean {
    const nowMs = this.#nowMs()
    if (nowMs - this.#checkedAtMs < limits.credentialCheckMs) return false
    this.#checkedAtMs = nowMs
    const newest = this.#read(false)
    const wasTried =
      this.#lastRenewal &&
      isSame(newest, this.#lastRenewal.of) &&
      nowMs - this.#lastRenewal.atMs < limits.credentialRetryMs
    if (isSame(newest, this.#accepted) || wasTried) return false
    this.#lastRenewal = { of: newest, atMs: nowMs }
    return true
  }

  /** A file that cannot be used may be in the middle of a renewal, so its last content is kept. */
  #read(withCa: boolean): Credential {
    try {
      this.#newest = { ...this.#newest, token: readToken(this.#source) }
    } catch {}
    try {
      if (withCa || this.#readCertificate() !== this.#newest.certificate)
        this.#newest = { ...this.#newest, ...this.#readTls() }
    } catch {}
    return this.#newest
  }

  #readTls(): Omit<Credential, 'token'> {
    return { certificate: this.#readCertificate(), context: this.#tls && secureContext(this.#tls) }
  }

  #readCertificate(): string {
    return this.#tls?.cert ? readCredentialFile(this.#tls.cert).toString() : ''
  }
}

function orInvalid<Value>(what: string, read: () => Value): Value {
  try {
    return read()
  } catch (cause) {
    throw new KeeperClientError('E_INVALID_ARGUMENT', `${what}: ${messageOf(cause)}`, {}, { cause })
  }
}
