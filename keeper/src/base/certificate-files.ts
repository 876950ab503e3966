/** Certificates out of files, checked before anything listens, and taken again when the files change. */

import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createSecureContext } from 'node:tls'
import { fileNameTrouble } from '@keeper/proto/wire'
import { authoritiesOf, certificatesIn, endOf, isSameAuthority, nameOf, trustOf } from './certificate-chain.js'
import type { CancelTimer, Clock } from './clock.js'
import { asKeeperError, KeeperError } from './errors.js'
import { limits } from './limits.js'
import type { Logger } from './logger.js'
import type { Certificates } from './tls.js'

/** Names of files in PEM. */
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

/** The certificate of a port's files that ends first. */
interface FirstEnd {
  readonly endsMs: number
  /** Its name, for a sentence. */
  readonly what: string
}

/** What follows from the files. */
interface Reading {
  readonly pem: Pem
  /** All that it was made from. */
  readonly texts: string
  /** When the next CA begins or ends, which changes `trust`. */
  readonly staleMs: number
  readonly trust: string | undefined
  readonly shared: string | undefined
  readonly first: FirstEnd
}

/** The certificates of one port. A keeper reads the files again every `certificateCheckMs`, so a renewal needs no restart. */
export class FileCertificates implements Certificates {
  readonly #files: CertificateFiles
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #listeners = new Set<() => void>()
  readonly #clients: Pick<Certificates, 'ca'> | undefined
  #reading: Reading
  #cancel: CancelTimer = () => {}
  #complaint = ''
  #warned: string | undefined

  /**
   * The peer port gets `clients`, whose CAs it refuses. Throws E_INVALID_ARGUMENT for files that cannot be read, are none, or
   * do not fit each other.
   */
  constructor(files: CertificateFiles, clock: Clock, logger: Logger, clients?: Pick<Certificates, 'ca'>) {
    this.#clients = clients
    this.#files = files
    this.#clock = clock
    this.#logger = logger
    this.#reading = this.#read()
    this.#warn()
    this.#lookAgain()
  }

  get cert(): string {
    return this.#reading.pem.cert
  }

  get key(): string {
    return this.#reading.pem.key
  }

  get ca(): string | undefined {
    return this.#reading.pem.ca
  }

  get trust(): string | undefined {
    return this.#reading.trust
  }

  /** Of the peer port: the name of a CA of clients whose certificates it accepts. */
  get sharedAuthority(): string | undefined {
    return this.#reading.shared
  }

  get mutual(): boolean {
    return this.#files.mutual
  }

  /** When the first certificate of the chain and the CA file ends, milliseconds since the Unix epoch. */
  get endsMs(): number {
    return this.#reading.first.endsMs
  }

  /** Says that one of them ends soon, or has ended; undefined when none does. */
  ending(): string | undefined {
    const [{ endsMs, what }, now] = [this.#reading.first, this.#clock.wall()]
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

  #lookAgain(): void {
    this.#cancel = this.#clock.setTimer(limits.certificateCheckMs, () => {
      this.#look()
      this.#warn()
      this.#lookAgain()
    })
  }

  /** It goes by the system's clock, as OpenSSL does. */
  #read(before?: Reading): Reading {
    const pem = readPem(this.#files)
    const [clientsCa, nowMs] = [this.#clients?.ca, Date.now()]
    const texts = JSON.stringify([pem, clientsCa])
    // A CA file may hold hundreds of certificates.
    if (texts === before?.texts && nowMs < before.staleMs) return before
    const { barred, shared } = authoritiesOf(clientsCa, pem)
    const dates = certificatesIn(pem.ca).flatMap((one) => [Date.parse(one.validFrom), endOf(one)])
    return {
      pem,
      texts,
      staleMs: Math.min(...dates.filter((date) => date > nowMs)),
      trust: pem.ca && trustOf(pem.ca, barred, nowMs),
      shared: shared && nameOf(shared),
      first: firstEnd(this.#files, pem),
    }
  }

  /** Once a day, because the text has the days that are left. */
  #warn(): void {
    const ending = this.ending()
    if (ending !== undefined && ending !== this.#warned) this.#logger.warn({}, ending)
    this.#warned = ending
  }

  /** Files that are being written, or wrong, change nothing: the old certificates go on. */
  #look(): void {
    try {
      const before = this.#reading
      const reading = this.#read(before)
      this.#complaint = ''
      if (reading === before) return
      this.#reading = reading
      const { cert } = reading.pem
      if (cert !== before.pem.cert)
        this.#logger.info({ until: new X509Certificate(cert).validTo }, `${this.#files.cert}: a new certificate`)
      for (const listener of [...this.#listeners]) listener()
    } catch (thrown) {
      const { message } = asKeeperError(thrown)
      if (message !== this.#complaint) this.#logger.warn({}, `the old certificate goes on: ${message}`)
      this.#complaint = message
    }
  }
}

/** A CA that is there twice, before and after its renewal, counts with its later end. */
function firstEnd(files: CertificateFiles, pem: Pem): FirstEnd {
  const [own, ...above] = certificatesIn(pem.cert)
  const authorities = [
    ...above.map((one) => ({ one, file: files.cert })),
    ...certificatesIn(pem.ca).map((one) => ({ one, file: files.ca })),
  ]
  const ends = authorities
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
  // also whether the key is the certificate's
  checked(key, () => createSecureContext(pem))
  return pem
}

function readText(option: string, file: string): string {
  const trouble = fileNameTrouble(option, file)
  if (trouble) throw new KeeperError('E_INVALID_ARGUMENT', trouble)
  return checked(file, () => readFileSync(file, 'utf8'))
}

function checked<T>(file: string, read: () => T): T {
  try {
    return read()
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new KeeperError('E_INVALID_ARGUMENT', `${file}: no certificate or key to use: ${reason}`, {}, { cause })
  }
}
