/** A client's identities, for Keeper's access file and for the ACLs of nodes. A request must pass both. */

import { createHash, timingSafeEqual, X509Certificate } from 'node:crypto'
import { TLSSocket } from 'node:tls'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Random } from '../../base/random.js'
import { visible } from '../../base/safe-text.js'
import { certificateRejection } from '../../base/tls.js'
import { AT_PORT, withoutHash } from '../../model/port-principals.js'
import { ANONYMOUS, type Gate, type Proof, type Rights } from '../../session/rights.js'
import { parseNetwork } from '../../store/tree/acl.js'
import { folderOf } from '../../store/tree/tree.js'
import { type Acl, type AclEntry, type AuthIdentity, Code } from '../../store/tree/types.js'
import { SaslLogin } from './sasl.js'
import type { ZooKeeperOptions } from './types.js'

export interface CredentialsOptions extends Pick<ZooKeeperOptions, 'superDigest' | 'users' | 'superUsers'> {
  readonly access: Gate
  readonly random: Random
}

/** The schemes that an ACL may name, each with the form of its ids. */
const schemes = new Map<string, (id: string) => boolean>([
  ['world', (id) => id === 'anyone'],
  ['digest', (id) => /^[^:]*:[^:]+$/.test(id)],
  ['ip', (id) => parseNetwork(id) !== undefined],
  ['sasl', (id) => id !== ''],
  ['x509', (id) => id.includes('=')],
])

export const isKnownIdentity = ({ scheme, id }: AuthIdentity): boolean => schemes.get(scheme)?.(id) ?? false

const sha1 = (bytes: Uint8Array | string): Buffer => createHash('sha1').update(bytes).digest()

const charsOf = (list: readonly AuthIdentity[]): number =>
  list.reduce((sum, { scheme, id }) => sum + scheme.length + id.length, 0)

export class Credentials {
  /** The identities to match against the ACLs of nodes. */
  readonly identities: AuthIdentity[]
  readonly #options: CredentialsOptions
  readonly #onChange: () => void
  readonly #sasl: SaslLogin
  /** The last path that the client used below each top-level node. */
  readonly #used = { read: new Map<string, string>(), write: new Map<string, string>() }
  /**
   * The most recently used distinct paths. `#used` is needed too, because one scan of the tree replaces all of these.
   */
  readonly #recent = { read: new Set<string>(), write: new Set<string>() }
  #proof: Proof
  /** Undefined until `identify` has resolved. */
  #rights: Rights | undefined
  #unfollow: () => void = () => {}

  /** `onChange` is called when the client may have lost a right. */
  constructor(options: CredentialsOptions, proof: Proof, onChange: () => void) {
    this.#options = options
    this.#sasl = new SaslLogin(options.users, options.random)
    this.#onChange = onChange
    const { socket } = proof
    const address = (socket.remoteAddress ?? '').replace(/^::ffff:|%.*/g, '')
    this.identities = [{ scheme: 'ip', id: address }]
    // `atPort` lists the principals that this port has established: the address now, and each login later.
    this.#proof = { ...proof, atPort: [AT_PORT + address] }
    if (socket instanceof TLSSocket && certificateRejection(socket) === undefined) {
      // `getPeerX509Certificate` would take the CAs off the socket, and revocation needs them.
      const { subject = '' } = new X509Certificate(socket.getPeerCertificate().raw)
      this.identities.push({ scheme: 'x509', id: subject.split('\n').reverse().join(',') })
    }
  }

  /** The principal for Raft commands. Clients without credentials share `anonymous`, and thus its storage quota. */
  get principal(): string {
    const principal = this.#rights?.principal ?? ANONYMOUS
    return principal.startsWith(AT_PORT) ? ANONYMOUS : principal
  }

  /**
   * The principals to match against a planned access file. Empty if the client sent a token that proved no identity.
   */
  get principals(): readonly string[] {
    const hasBadToken = this.#proof.token !== undefined && !/^(?:token|role):/.test(this.principal)
    return hasBadToken ? [] : (this.#rights?.principals ?? [])
  }

  /** The client's principals as text, for messages. */
  get name(): string {
    return visible([...new Set(this.#rights?.principals.map(withoutHash))].join(' + ').slice(0, 200))
  }

  /** Checks the access file. Every client may read `/zookeeper/config`, because Curator does so on connect. */
  may(permission: 'read' | 'write', path: string, rights = this.#rights): boolean {
    return rights?.may(permission, `zk:${path}`) || (permission === 'read' && path === '/zookeeper/config')
  }

  /** Whether the client has a permission on at least one node. */
  mayAnything(rights = this.#rights): boolean {
    return (['read', 'write'] as const).some((one) => rights?.may(one, 'zk:/') || rights?.mayBelow(one, 'zk:'))
  }

  /** Records a path that the client used, so that `keeper plan` can warn if a new access file would deny it. */
  noteUse(permission: 'read' | 'write', path: string): void {
    if (path.length > limits.nameBytesMax) return
    const [used, end] = [this.#used[permission], path.indexOf('/', 1)]
    used.set(end < 0 ? path : path.slice(0, end), path)
    if (used.size > limits.zkUsedPathsMax) used.delete(used.keys().next().value as string)
    const recent = this.#recent[permission].add(path)
    if (recent.size > limits.zkRecentPathsMax) recent.delete(recent.values().next().value as string)
  }

  used(permission: 'read' | 'write'): string[] {
    return [...this.#used[permission].values(), ...this.#recent[permission]]
  }

  /** Logs and counts a request that `may` has refused. Returns the ZooKeeper error code for the response. */
  refuse(permission: 'read' | 'write', path: string): number {
    // A digest login accepts any password, so a wrong one shows only as a missing permission.
    const mayHaveWrongPassword = this.identities.some(({ scheme }) => scheme === 'digest')
    const step = `${mayHaveWrongPassword ? 'check its password, or ' : ''}give it a line in _keeper/access.yaml`
    const message = `${this.name} lacks the permission ${permission} on zk:${path.slice(0, 200)}: ${step}`
    this.#rights?.refused(new KeeperError('E_PERMISSION', message))
    return Code.noAuth
  }

  /** Whether the client may read something below the path. Client libraries check that each ancestor exists. */
  isAncestorOfReadable(path: string): boolean {
    return this.#rights?.mayBelow('read', `zk:${folderOf(path)}`) ?? false
  }

  /** Resolves the rights of all credentials presented so far. Rejects like `Gate.identify`. */
  async identify(): Promise<void> {
    const proof = this.#proof
    const rights = await this.#options.access.identify(proof)
    // Newer credentials arrived meanwhile, or the client is gone.
    if (proof !== this.#proof || proof.socket.destroyed) return
    this.#unfollow()
    this.#rights = rights
    this.#unfollow = rights.onChange(this.#onChange)
  }

  /** Serves `addauth`. Resolves with false for wrong credentials. Rejects if they cannot be checked right now. */
  async add(scheme: string, secret: Buffer): Promise<boolean> {
    if (scheme === 'digest') return await this.#addDigest(secret)
    // The scheme `keeper` carries a Keeper token. Any other succeeds only if the client has such an identity already.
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

  /** One step of SASL. Resolves with the token for the client, or with null when the login has failed. */
  async sasl(token: Buffer): Promise<Buffer | null> {
    const step = this.#sasl.step(token)
    if ('failure' in step) {
      this.#rights?.refused(new KeeperError('E_UNAUTHENTICATED', `a SASL login failed: ${visible(step.failure)}`))
      return null
    }
    // The token is a challenge: the login is not complete yet.
    if (step.user === undefined) return step.token
    const isSuper = this.#options.superUsers?.includes(step.user) ?? false
    return (await this.#addIdentity({ scheme: 'sasl', id: step.user }, isSuper)) ? step.token : null
  }

  /** An ACL as it is stored: `auth` becomes this client's identities. Undefined if it is invalid. */
  resolve(acl: Acl): Acl | undefined {
    const entries = new Map<string, AclEntry>()
    let chars = 0
    for (const entry of acl) {
      const { permissions } = entry
      const expanded = entry.scheme === 'auth' ? this.#proven() : [entry]
      chars += charsOf(expanded)
      if (expanded.length === 0 || !expanded.every(isKnownIdentity) || chars > limits.zkAclChars) return undefined
      for (const { scheme, id } of expanded) entries.set(`${permissions} ${scheme} ${id}`, { scheme, id, permissions })
    }
    return entries.size > 0 ? [...entries.values()] : undefined
  }

  close(): void {
    this.#unfollow()
  }

  #proven(): AuthIdentity[] {
    return this.identities.filter(({ scheme }) => scheme === 'digest' || scheme === 'sasl' || scheme === 'x509')
  }

  /**
   * Adds a digest identity. As in ZooKeeper, any password is accepted. If the password is the user's in the JAAS file,
   * the client also gets the principal `digest:USER`.
   */
  #addDigest(secret: Buffer): Promise<boolean> {
    const { users, superDigest = '' } = this.#options
    const [user = ''] = secret.toString().split(':', 1)
    const id = `${user}:${sha1(secret).toString('base64')}`
    const isUser = users?.has(user) && timingSafeEqual(sha1(secret), sha1(`${user}:${users.get(user)}`))
    const isSuper = timingSafeEqual(sha1(id), sha1(superDigest))
    return this.#addIdentity({ scheme: 'digest', id }, isSuper, isUser ? [`digest:${user}`] : [])
  }

  /** Adds an identity and updates the rights. Resolves false if the client's identities would exceed the limit. */
  async #addIdentity(
    { scheme, id }: AuthIdentity,
    isSuper: boolean,
    aliases: readonly string[] = [],
  ): Promise<boolean> {
    if (this.identities.some((identity) => identity.scheme === scheme && identity.id === id)) return true
    if (charsOf(this.identities) + id.length > limits.zkIdentitiesChars) return false
    if (isSuper) this.identities.push({ scheme: 'super', id: '' })
    this.identities.push({ scheme, id })
    this.#proof = { ...this.#proof, atPort: [...(this.#proof.atPort ?? []), `${scheme}:${id}`, ...aliases] }
    await this.identify()
    return true
  }
}
