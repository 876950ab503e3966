/** Who the client of a connection is: to Keeper's access file, and to the ACLs of nodes. A request must pass both. */

import { createHash, timingSafeEqual, X509Certificate } from 'node:crypto'
import { TLSSocket } from 'node:tls'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { notTaken } from '../../base/tls.js'
import { ANONYMOUS, type Gate, type Proof, type Rights } from '../../session/rights.js'
import { parseNetwork } from '../../store/tree/acl.js'
import { folderOf } from '../../store/tree/tree.js'
import { type Acl, type AclEntry, Code, type Identity } from '../../store/tree/types.js'

export interface CredentialsOptions {
  readonly access: Gate
  /** `user:base64(sha1(user:password))` of the user that passes every ACL. */
  readonly superDigest?: string | undefined
}

/** The schemes that an ACL may name, each with the form of its ids. */
const schemes = new Map<string, (id: string) => boolean>([
  ['world', (id) => id === 'anyone'],
  ['digest', (id) => /^[^:]*:[^:]+$/.test(id)],
  ['ip', (id) => parseNetwork(id) !== undefined],
  ['x509', (id) => id.includes('=')],
])

/** Could any client of a keeper match it? */
export const isKnownIdentity = ({ scheme, id }: Identity): boolean => schemes.get(scheme)?.(id) ?? false

const sha1 = (bytes: Uint8Array | string): Buffer => createHash('sha1').update(bytes).digest()

const charsOf = (list: readonly Identity[]): number =>
  list.reduce((sum, { scheme, id }) => sum + scheme.length + id.length, 0)

export class Credentials {
  /** What ACLs are compared with. */
  readonly identities: Identity[]
  readonly #options: CredentialsOptions
  readonly #onChange: () => void
  #proof: Proof
  /** Undefined until `identify` has resolved. */
  #rights: Rights | undefined
  #unfollow: () => void = () => {}

  /** `onChange` is called when the client may have lost a right. */
  constructor(options: CredentialsOptions, proof: Proof, onChange: () => void) {
    this.#options = options
    this.#proof = proof
    this.#onChange = onChange
    const { socket } = proof
    this.identities = [{ scheme: 'ip', id: (socket.remoteAddress ?? '').replace(/^::ffff:/, '') }]
    if (socket instanceof TLSSocket && notTaken(socket) === undefined) {
      // `getPeerX509Certificate` would take the CAs off the socket, and revocation needs them.
      const { subject = '' } = new X509Certificate(socket.getPeerCertificate().raw)
      this.identities.push({ scheme: 'x509', id: subject.split('\n').reverse().join(',') })
    }
  }

  get principal(): string {
    return this.#rights?.principal ?? ANONYMOUS
  }

  /** Asks the access file. Curator reads the empty `/zookeeper/config` at each connection, so all may. */
  may(permission: 'read' | 'write', path: string): boolean {
    return this.#rights?.may(permission, `zk:${path}`) || (permission === 'read' && path === '/zookeeper/config')
  }

  /** Logs and counts a request that `may` has refused. Gives the code of its answer. */
  refuse(permission: 'read' | 'write', path: string): number {
    const message = `${this.principal} lacks the permission ${permission} on zk:${path.slice(0, 200)}`
    this.#rights?.refused(new KeeperError('E_PERMISSION', message))
    return Code.noAuth
  }

  /** Is it an ancestor of a path that the client may read? The recipes of clients ask whether each ancestor exists. */
  mayPass(path: string): boolean {
    return this.#rights?.mayBelow('read', `zk:${folderOf(path)}`) ?? false
  }

  /** Finds the rights of the certificate and token. Rejects as `Gate.identify`. */
  async identify(): Promise<void> {
    const proof = this.#proof
    const rights = await this.#options.access.identify(proof)
    if (proof !== this.#proof || proof.socket.destroyed) return
    this.#unfollow()
    this.#rights = rights
    this.#unfollow = rights.onChange(this.#onChange)
  }

  /** `addauth`. Resolves false for wrong credentials, and rejects when the keeper cannot tell. */
  async add(scheme: string, secret: Buffer): Promise<boolean> {
    if (scheme === 'digest') return this.#addDigest(secret)
    if (scheme !== 'keeper') return this.identities.some((identity) => identity.scheme === scheme)
    this.#proof = { ...this.#proof, token: secret.toString().trim() }
    try {
      await this.identify()
      return true
    } catch (thrown) {
      if (asKeeperError(thrown).kind.retry) throw thrown
      return false
    }
  }

  /** An ACL as it is stored: `auth` becomes this client's identities. Undefined if it is invalid. */
  resolve(acl: Acl): Acl | undefined {
    const entries = new Map<string, AclEntry>()
    let chars = 0
    for (const entry of acl) {
      const { permissions } = entry
      const meant = entry.scheme === 'auth' ? this.#proven() : [entry]
      chars += charsOf(meant)
      if (meant.length === 0 || !meant.every(isKnownIdentity) || chars > limits.zkAclChars) return undefined
      for (const { scheme, id } of meant) entries.set(`${permissions} ${scheme} ${id}`, { scheme, id, permissions })
    }
    return entries.size > 0 ? [...entries.values()] : undefined
  }

  close(): void {
    this.#unfollow()
  }

  #proven(): Identity[] {
    return this.identities.filter(({ scheme }) => scheme === 'digest' || scheme === 'x509')
  }

  #addDigest(secret: Buffer): boolean {
    const id = `${secret.toString().split(':', 1)[0]}:${sha1(secret).toString('base64')}`
    if (this.identities.some((identity) => identity.id === id)) return true
    if (charsOf(this.identities) + id.length > limits.zkIdentitiesChars) return false
    if (timingSafeEqual(sha1(id), sha1(this.#options.superDigest ?? '')))
      this.identities.push({ scheme: 'super', id: '' })
    this.identities.push({ scheme: 'digest', id })
    return true
  }
}
