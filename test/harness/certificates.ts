import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { join } from 'node:path'

/** Why there can be no certificates here; undefined when there can. */
export const noCertificates = (): string | undefined =>
  spawnSync('openssl', ['version']).status === 0 ? undefined : 'no openssl on the PATH'

export interface CertificateFiles {
  readonly cert: string
  readonly key: string
}

/** The LibreSSL of macOS names the curve only when asked, and Node accepts only named curves. */
const curve = [
  '-newkey',
  'ec',
  '-pkeyopt',
  'ec_paramgen_curve:prime256v1',
  '-pkeyopt',
  'ec_param_enc:named_curve',
  '-nodes',
  '-days',
  '2',
]

/** An authority of its own, and what it signs for 127.0.0.1: files in PEM below `folder`. */
export class TestAuthority {
  readonly #folder: string
  readonly #name: string

  /** With `by` it is an issuing CA below that one. */
  constructor(folder: string, name: string, by?: TestAuthority, days = 3_650) {
    this.#folder = folder
    this.#name = name
    const subject = ['-subj', `/CN=${name}`, '-keyout', this.#file('key'), '-out', this.ca]
    if (!by) {
      openssl('req', '-x509', ...curve.slice(0, -1), String(days), ...subject)
      return
    }
    const { cert, key } = by.#issue(name, 'basicConstraints=CA:TRUE', days)
    renameSync(cert, this.ca)
    renameSync(key, this.#file('key'))
  }

  get ca(): string {
    return this.#file('pem')
  }

  /** Signs a certificate for 127.0.0.1, or for another address. */
  sign(name: string, address = '127.0.0.1', days = 2): CertificateFiles {
    return this.#issue(name, `subjectAltName=${isIP(address) ? 'IP' : 'DNS'}:${address}`, days)
  }

  /** A revocation list in PEM with these serial numbers. */
  revocationList(serials: readonly string[]): string {
    const rows = serials.map((serial) => `R\t490101000000Z\t240101000000Z\t${serial}\tunknown\t/CN=${serial}\n`)
    writeFileSync(this.#file('index'), rows.join(''))
    writeFileSync(this.#file('cnf'), `[ca]\ndefault_ca=d\n[d]\ndatabase=${this.#file('index')}\ndefault_md=sha256\n`)
    const by = ['-config', this.#file('cnf'), '-cert', this.ca, '-keyfile', this.#file('key')]
    openssl('ca', ...by, '-gencrl', '-crldays', '2', '-out', this.#file('crl'))
    return readFileSync(this.#file('crl'), 'utf8')
  }

  #issue(name: string, extension: string, days: number): CertificateFiles {
    const file = (ending: string) => join(this.#folder, `${this.#name}-${name}.${ending}`)
    openssl('req', ...curve.slice(0, -2), '-subj', `/CN=${name}`, '-keyout', file('key'), '-out', file('csr'))
    writeFileSync(file('ext'), extension)
    const by = ['-CA', this.ca, '-CAkey', this.#file('key'), '-CAcreateserial', '-days', String(days)]
    openssl('x509', '-req', '-in', file('csr'), ...by, '-extfile', file('ext'), '-out', file('pem'))
    return { cert: file('pem'), key: file('key') }
  }

  #file(ending: string): string {
    return join(this.#folder, `${this.#name}.${ending}`)
  }
}

const openssl = (...args: string[]): void => {
  execFileSync('openssl', args, { stdio: 'pipe' })
}
