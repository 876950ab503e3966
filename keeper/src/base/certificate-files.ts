/** Loads and validates TLS certificates before a port opens, and reloads them when the files change. */

import { X509Certificate } from 'node:crypto'
import { createSecureContext } from 'node:tls'
import { fileNameTrouble, readCredentialFile } from '@keeper/proto/wire'
import { authoritiesOf, certificatesIn, endOf, isSameAuthority, nameOf, trustOf } from './certificate-chain.js'
import type { CancelTimer, Clock } from './clock.js'
import { asKeeperError, invalidArgument, KeeperError } from './errors.js'
import { limits } from './limits.js'
import type { Logger } from './logger.js'
import type { Certificates } from './tls.js'

export interface CertificateFiles {
  readonly cert: string
  readonly key: string
  readonly ca?: string
  /** Ask clients for a certificate that `ca` signed. */
  readonly mutual: boolean
}

interface Pem {
  readonly cert: string
  readonly key: string
  readonly ca?: string
}

/** The certificate that expires first among a port's files. */
interface FirstExpiry {
  readonly endsMs: number
  /** Its name in messages. */
  readonly what: string
}

interface Loaded {
  readonly pem: Pem
  /** The input texts, to detect a change. */
  readonly texts: string
  /** When the next CA becomes valid or expires, which changes `trust`. */
  readonly staleMs: number
  readonly trust: string | undefined
  /** See `sharedAuthority`. */
  readonly shared: string | undefined
  readonly first: FirstExpiry
}

/**
 * The certificates of one port. A keeper reads the files again every `certificateCheckMs`, so a renewal needs no
 * restart.
 */
export class FileCertificates implements Certificates {
  readonly #files: CertificateFiles
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #listeners = new Set<() => void>()
  readonly #clients: Pick<Certificates, 'ca'> | undefined
  #loaded: Loaded
  #cancel: CancelTimer = () => {}
  #lastError = ''
  #warned: string | undefined

  /**
   * For the peer port, `clients` has the client CAs to refuse. Throws E_INVALID_ARGUMENT if a file is unreadable or
   * not PEM, or if key and certificate do not match.
   */
  constructor(files: CertificateFiles, clock: Clock, logger: Logger, clients?: Pick<Certificates, 'ca'>) {
    this.#clients = clients
    this.#files = files
    this.#clock = clock
    this.#logger = logger
    this.#loaded = this.#read()
    this.#warn()
    this.#scheduleReload()
  }

  get cert(): string {
    return this.#loaded.pem.cert
  }

  get key(): string {
    return this.#loaded.pem.key
  }

  get ca(): string | undefined {
    return this.#loaded.pem.ca
  }

  get trust(): string | undefined {
    return this.#loaded.trust
  }

  /** Peer port only: the name of a client CA whose certificates this port accepts. */
  get sharedAuthority(): string | undefined {
    return this.#loaded.shared
  }

  get mutual(): boolean {
    return this.#files.mutual
  }

  /** The earliest expiry in the chain and the CA file, in milliseconds since the Unix epoch. */
  get endsMs(): number {
    return this.#loaded.first.endsMs
  }

  /** A warning if a certificate expires soon or has expired. */
  ending(): string | undefined {
    const [{ endsMs, what }, now] = [this.#loaded.first, this.#clock.wall()]
    if (endsMs - now > limits.certificateWarnMs) return undefined
    const date = new Date(endsMs).toISOString()
    if (endsMs <= now) return `the certificate ${what} ended at ${date}: renew it`
    return `the certificate ${what} ends at ${date}, in ${Math.floor((endsMs - now) / 86_400_000)} days`
  }

  onRenewed(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  close(): void {
    this.#cancel()
  }

  #scheduleReload(): void {
    this.#cancel = this.#clock.setTimer(limits.certificateCheckMs, () => {
      this.#reload()
      this.#warn()
      this.#scheduleReload()
    })
  }

  /** Loads the files, or returns `before` if nothing has changed. Validity follows the system clock, as in OpenSSL. */
  #read(before?: Loaded): Loaded {
    const pem = readPem(this.#files)
    const [clientsCa, nowMs] = [this.#clients?.ca, Date.now()]
    const texts = JSON.stringify([pem, clientsCa])
    // Skip the parsing if possible, because a CA file may hold hundreds of certificates.
    if (texts === before?.texts && nowMs < before.staleMs) return before
    const { barred, shared } = authoritiesOf(clientsCa, pem)
    const dates = certificatesIn(pem.ca).flatMap((one) => [Date.parse(one.validFrom), endOf(one)])
    return {
      pem,
      texts,
      staleMs: Math.min(...dates.filter((date) => date > nowMs)),
      trust: pem.ca && trustOf(pem.ca, barred, nowMs),
      shared: shared && nameOf(shared),
      first: firstExpiry(this.#files, pem),
    }
  }

  /** Logs the expiry warning when its text changes. That is once a day, because the text has the days left. */
  #warn(): void {
    const ending = this.ending()
    if (ending !== undefined && ending !== this.#warned) this.#logger.warn({}, ending)
    this.#warned = ending
  }

  /** Reloads the files and notifies the listeners. Keeps the old certificates if the files are invalid. */
  #reload(): void {
    try {
      const before = this.#loaded
      const loaded = this.#read(before)
      this.#lastError = ''
      if (loaded === before) return
      this.#loaded = loaded
      const { cert } = loaded.pem
      if (cert !== before.pem.cert)
        this.#logger.info({ until: new X509Certificate(cert).validTo }, `${this.#files.cert}: a new certificate`)
      for (const listener of [...this.#listeners]) listener()
    } catch (thrown) {
      const { message } = asKeeperError(thrown)
      if (message !== this.#lastError) this.#logger.warn({}, `the old certificate stays in use: ${message}`)
      this.#lastError = message
    }
  }
}

/** Finds the certificate that expires first. If a file has a CA and its renewal, only the later expiry counts. */
function firstExpiry(files: CertificateFiles, pem: Pem): FirstExpiry {
  const [own, ...above] = certificatesIn(pem.cert)
  const authorities = [
    ...above.map((one) => ({ one, file: files.cert })),
    ...certificatesIn(pem.ca).map((one) => ({ one, file: files.ca })),
  ]
  const ends = authorities
    // Keeps a CA unless the same file has a renewal of it that expires later.
    .filter(({ one, file }) =>
      authorities.every(
        (other) => other.file !== file || endOf(other.one) <= endOf(one) || !isSameAuthority(other.one, one),
      ),
    )
    .map(({ one, file }) => ({ endsMs: endOf(one), what: `of the CA "${nameOf(one)}" in ${file}` }))
  const leaf = { endsMs: own ? endOf(own) : 0, what: files.cert }
  return ends.reduce((first, one) => (one.endsMs < first.endsMs ? one : first), leaf)
}

function readPem({ cert, key, ca }: CertificateFiles): Pem {
  const pem: Pem = {
    cert: readText('cert', cert),
    key: readText('key', key),
    ...(ca === undefined ? {} : { ca: readText('ca', ca) }),
  }
  checked(cert, () => new X509Certificate(pem.cert))
  if (ca !== undefined) checked(ca, () => new X509Certificate(pem.ca ?? ''))
  // Also checks that the key matches the certificate.
  checked(key, () => createSecureContext(pem))
  return pem
}

function readText(option: string, file: string): string {
  const fault = fileNameTrouble(option, file)
  if (fault) throw invalidArgument(fault)
  return checked(file, () => readCredentialFile(file).toString())
}

function checked<T>(file: string, read: () => T): T {
  try {
    return read()
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new KeeperError('E_INVALID_ARGUMENT', `${file}: no certificate or key to use: ${reason}`, {}, { cause })
  }
}
