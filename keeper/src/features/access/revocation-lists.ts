/**
 * Certificate revocation lists (RFC 5280). `asn1` reads them entry by entry. A parser that builds the whole tree,
 * like that of `keeper init`, would block a keeper for seconds on a large list.
 */

import { readFileSync, statSync } from 'node:fs'
import asn1 from 'asn1'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'

/** The file of `--client-crl-file`: one list in DER, or any number in PEM. Like the CA file, it is trusted as given. */
export class RevocationLists {
  readonly #file: string
  #stamp = ''
  #revoked: ReadonlySet<string> = new Set()

  /** Reads the file. Throws E_INVALID_ARGUMENT if it cannot. */
  constructor(file: string) {
    this.#file = file
    this.refresh()
  }

  /** Whether a certificate or one of its CAs is revoked. An incomplete chain (no `ids`) counts as revoked. */
  revokes({ ids }: { readonly ids: readonly string[] | undefined }): boolean {
    return ids?.some((id) => this.#revoked.has(id)) ?? true
  }

  /** Rereads a changed file, and returns whether it had changed. On E_INVALID_ARGUMENT the old lists stay. */
  refresh(): boolean {
    try {
      const stats = statSync(this.#file)
      const { ctimeMs, size, ino } = stats
      const stamp = `${ctimeMs} ${size} ${ino}`
      if (stamp === this.#stamp) return false
      this.#stamp = stamp
      if (size > limits.revocationListBytesMax) throw new Error(`more than ${limits.revocationListBytesMax} bytes`)
      if (!stats.isFile()) throw new Error('it is no regular file')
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

const INTEGER = 0x02
const SEQUENCE = 0x30
const VERSION = 0xa0
/** The ASN.1 tags of UTCTime and GeneralizedTime. */
const TIMES: readonly (number | null)[] = [0x17, 0x18]

/** Returns the id by which a revocation list names a DER certificate: its issuer and serial number. */
export function revocationIdOf(certificate: Buffer): string {
  const fields = signedPartOf(certificate)
  // The fields are: version (optional), serial number, signature algorithm, issuer.
  if (fields.peek() === VERSION) take(fields, VERSION)
  const serial = take(fields, INTEGER)
  take(fields, SEQUENCE)
  return idOf(take(fields, SEQUENCE).toString('base64'), serial)
}

function revokedBy(list: Buffer): string[] {
  const fields = signedPartOf(list)
  // The fields are: version (optional), signature algorithm, issuer, one or two times, revoked entries (optional).
  if (fields.peek() === INTEGER) take(fields, INTEGER)
  take(fields, SEQUENCE)
  const issuer = take(fields, SEQUENCE).toString('base64')
  if (!TIMES.includes(fields.peek())) throw new Error('it has another format')
  while (TIMES.includes(fields.peek())) take(fields, fields.peek() ?? 0)
  if (fields.peek() !== SEQUENCE) return []
  const ids: string[] = []
  for (const entries = enter(fields); entries.remain > 0;) ids.push(idOf(issuer, take(enter(entries), INTEGER)))
  return ids
}

const idOf = (issuer: string, serial: Buffer): string => `${issuer} ${serial.toString('hex')}`

const signedPartOf = (der: Buffer): asn1.BerReader => enter(enter(new asn1.BerReader(der)))

const enter = (reader: asn1.BerReader): asn1.BerReader => new asn1.BerReader(take(reader, SEQUENCE))

/** The content of the next value. Throws unless it has this tag. */
function take(reader: asn1.BerReader, tag: number): Buffer {
  const content = reader.peek() === tag ? reader.readString(tag, true) : null
  // `asn1` reads a length of 2 GiB or more as a negative number.
  if (content === null || reader.length < 0) throw new Error('it is truncated, or has another format')
  return content
}
