/** The server's side of SASL DIGEST-MD5 (RFC 2831) as ZooKeeper uses it: a login, without integrity or encryption. */

import { createHash, timingSafeEqual } from 'node:crypto'
import { limits } from '../../base/limits.js'
import type { Random } from '../../base/random.js'

/** Every ZooKeeper has this realm and server name. */
const REALM = 'zk-sasl-md5'
const URI = `zookeeper/${REALM}`
/** The first byte of a GSSAPI token. */
const GSSAPI_TAG = 0x60

/** The token for the client, with the user once the password is proven; or why the login has failed. */
export type SaslStep = { readonly token: Buffer; readonly user?: string } | { readonly failure: string }

export class SaslLogin {
  readonly #users: ReadonlyMap<string, string> | undefined
  readonly #random: Pick<Random, 'bytes'>
  #nonce: string | undefined

  constructor(users: ReadonlyMap<string, string> | undefined, random: Pick<Random, 'bytes'>) {
    this.#users = users
    this.#random = random
  }

  step(token: Buffer): SaslStep {
    if (token[0] === GSSAPI_TAG)
      return { failure: 'keepers have no Kerberos (GSSAPI); use DigestLoginModule in the client’s JAAS file' }
    if (!this.#users)
      return {
        failure:
          'SASL is not set up; give --zookeeper-jaas-file, or start the client with -Dzookeeper.sasl.client=false',
      }
    const nonce = this.#nonce
    this.#nonce = undefined
    if (nonce !== undefined) return verify(token, nonce, this.#users)
    this.#nonce = Buffer.from(this.#random.bytes(30)).toString('base64')
    return { token: Buffer.from(`realm="${REALM}",nonce="${this.#nonce}",qop="auth",charset=utf-8,algorithm=md5-sess`) }
  }
}

/** Parses the `name=value` pairs. Values are Latin-1 strings, with one character for each byte. */
function directivesOf(token: Buffer): Partial<Record<string, string>> {
  const found = token.toString('latin1').matchAll(/[\s,]*([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s,]*))/gsy)
  return Object.fromEntries(
    Array.from(found, ([, name = '', quoted, bare]) => [name.toLowerCase(), quoted?.replace(/\\(.)/gs, '$1') ?? bare]),
  )
}

const md5 = (bytes: string): Buffer => createHash('md5').update(bytes, 'latin1').digest()
const hex = (bytes: string): string => md5(bytes).toString('hex')
/** Returns the UTF-8 bytes of the text, as a string with one character for each byte. */
const asUtf8 = (text: string): string => Buffer.from(text).toString('latin1')
const asLatin1IfPossible = (text: string): string => (/[\u0100-\uffff]/.test(text) ? asUtf8(text) : text)

function verify(token: Buffer, nonce: string, users: ReadonlyMap<string, string>): SaslStep {
  if (token.length > limits.zkSaslBytesMax)
    return { failure: `the response has more than ${limits.zkSaslBytesMax} bytes` }
  const { username, authzid, cnonce, response, realm = '', qop = 'auth', ...rest } = directivesOf(token)
  if (!username || !cnonce || !response || rest.nonce !== nonce || qop !== 'auth' || rest['digest-uri'] !== URI)
    return { failure: `expected a DIGEST-MD5 response to this keeper’s challenge, for ${URI} with qop=auth` }
  const user = Buffer.from(username, 'latin1').toString()
  const password = users.get(user)
  if (password === undefined) return { failure: `--zookeeper-jaas-file has no user "${user.slice(0, 100)}"` }
  if (authzid && authzid !== username) return { failure: `"${user}" may not act as another user` }
  // Java's client encodes as the RFC says. Python's always takes UTF-8.
  for (const encode of [asLatin1IfPossible, asUtf8]) {
    const secret = md5(`${encode(user)}:${realm}:${encode(password)}`).toString('latin1')
    const key = hex([secret, nonce, cnonce, ...(authzid === undefined ? [] : [authzid])].join(':'))
    // The response value of RFC 2831, section 2.1.2.1. `00000001` is the nonce count of a first login.
    const proof = (method: string): string => hex(`${key}:${nonce}:00000001:${cnonce}:auth:${hex(`${method}:${URI}`)}`)
    // Hashing both sides gives them the equal length that `timingSafeEqual` needs.
    if (timingSafeEqual(md5(proof('AUTHENTICATE')), md5(response)))
      return { token: Buffer.from(`rspauth=${proof('')}`), user }
  }
  return { failure: `the password of "${user}" is not the one in --zookeeper-jaas-file` }
}
