/** What a client's certificate proves, and the lists that revoke certificates (RFC 5280). */

import { readFileSync, statSync } from 'node:fs'
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'

export interface ClientCertificate {
  /** `cert:NAME` for its common name, then for each DNS name, URI and e-mail address. */
  readonly principals: readonly string[]
  /** Issuer and serial number of the certificate and of those that signed it. */
  readonly ids: readonly string[]
  readonly endsMs: number
}

/** Of a socket whose certificate OpenSSL has accepted. */
export function certificateOf(socket: TLSSocket): ClientCertificate {
  const own = socket.getPeerCertificate(true)
  // Node writes a name with a comma or a quote as JSON with escapes. Such a name proves nothing here.
  const others = (own.subjectaltname ?? '')
    .split(', ')
    .flatMap((one) => /^(?:DNS|URI|email):([^"]+)$/.exec(one)?.[1] ?? [])
  const names = [own.subject?.CN ?? [], others].flat().filter((name) => /^[^\p{Cc}]+$/u.test(name))
  const chain = new Set<DetailedPeerCertificate>()
  for (let one = own; one?.raw && !chain.has(one); one = one.issuerCertificate) chain.add(one)
  return {
    principals: [...new Set(names)].map((name) => `cert:${name}`),
    ids: [...chain].map(({ raw }) => {
      const [serial, , issuer] = signedFields(raw).filter(({ tag }) => tag !== VERSION)
      return idOf(issuer, serial)
    }),
    endsMs: Date.parse(own.valid_to),
  }
}

/** The file of `--client-crl-file`: one list in DER, or any number in PEM. It is trusted as the CA's file is. */
export class RevocationLists {
  readonly #file: string
  #stamp = ''
  #revoked: ReadonlySet<string> = new Set()

  /** Throws as `refresh`. */
  constructor(file: string) {
    this.#file = file
    this.refresh()
  }

  revokes({ ids }: ClientCertificate): boolean {
    return ids.some((id) => this.#revoked.has(id))
  }

  /** Reads the file if it has changed, and says so. Throws E_INVALID_ARGUMENT; the last good lists hold then. */
  refresh(): boolean {
    try {
      const { ctimeMs, size, ino } = statSync(this.#file)
      const stamp = `${ctimeMs} ${size} ${ino}`
      if (stamp === this.#stamp) return false
      this.#stamp = stamp
      if (size > limits.revocationListBytesMax) throw new Error(`more than ${limits.revocationListBytesMax} bytes`)
      const bytes = readFileSync(this.#file)
      const pem = [...bytes.toString('latin1').matchAll(/BEGIN X509 CRL-+([^-]*)/g)]
      const lists = pem.length > 0 ? pem.map(([, text = '']) => Buffer.from(text, 'base64')) : [bytes]
      this.#revoked = new Set(lists.flatMap(revokedBy))
      return true
    } catch (cause) {
      const message = `${this.#file}: expected a certificate revocation list in PEM or DER: ${(cause as Error).message}`
      throw new KeeperError('E_INVALID_ARGUMENT', message, {}, { cause })
    }
  }
}

/** One value of DER. */
interface Field {
  readonly tag: number
  readonly content: Buffer
}

const SEQUENCE = 0x30
const VERSION = 0xa0
const TIMES: readonly number[] = [0x17, 0x18]

function revokedBy(list: Buffer): string[] {
  const fields = signedFields(list)
  if (!fields.some(({ tag }) => TIMES.includes(tag))) throw new Error('it is something else')
  const [, issuer, entries] = fields.filter(({ tag }) => tag === SEQUENCE)
  return fieldsOf(entries?.content).map(({ content }) => idOf(issuer, fieldsOf(content)[0]))
}

const idOf = (issuer: Field | undefined, serial: Field | undefined): string =>
  `${issuer?.content.toString('base64')} ${serial?.content.toString('hex')}`

/** The fields of the signed part of a certificate or a list. */
const signedFields = (der: Buffer): Field[] => fieldsOf(fieldsOf(fieldsOf(der)[0]?.content)[0]?.content)

function fieldsOf(bytes: Buffer = Buffer.alloc(0)): Field[] {
  const fields: Field[] = []
  for (let at = 0; at < bytes.length; ) {
    const short = bytes.readUInt8(at + 1)
    const digits = short < 0x80 ? 0 : short - 0x80
    const start = at + 2 + digits
    const end = start + (digits === 0 ? short : bytes.readUIntBE(at + 2, digits))
    if (end > bytes.length) throw new Error('it is cut off, or something else')
    fields.push({ tag: bytes.readUInt8(at), content: bytes.subarray(start, end) })
    at = end
  }
  return fields
}
