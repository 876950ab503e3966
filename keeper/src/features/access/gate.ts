/** Authenticates clients, and watches the access file, the tokens and the revocation lists. */

import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { isLoopback } from '@keeper/proto/wire'
import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { Listeners } from '../../base/listeners.js'
import { getOrInsert } from '../../base/maps.js'
import { type Certificates, certificateRejection, NONE_SHOWN } from '../../base/tls.js'
import { accessWarningsOf } from '../../model/access-warnings.js'
import { Grants, joinsAs, linesOf, reservedBy } from '../../model/grants.js'
import { readRecord, readRecords } from '../../model/read.js'
import { ACCESS_CONFIG, type AccessLine, type TokenRecord, tokenHash } from '../../model/records/access.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { oldDataReason } from '../../node/member/old-data.js'
import type { Member } from '../../node/types.js'
import { watchRecords } from '../../runtime/record-watch.js'
import { ANONYMOUS, certificateRefusal, type Gate, type Proof, type Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import { CertificateReader, type ClientCertificate } from './certificates.js'
import { type Authority, ClientRights } from './client.js'
import type { RevocationLists } from './revocation-lists.js'
import { TokenUses, warnFromMs, whyInvalid } from './token-uses.js'

export interface GateOptions {
  readonly member: Pick<Member, 'store' | 'status' | 'onApplied' | 'onReplaced' | 'linearizableRead'>
  readonly clock: Pick<Clock, 'wall' | 'monotonic'>
  /** If true, the keeper refuses all clients while there is no access file. */
  readonly closed: boolean
  readonly revocations?: RevocationLists | undefined
  readonly onRefused?: (principal: string, error: KeeperError) => void
  readonly tls?: Pick<Certificates, 'ca'> | undefined
}

const everything = new Grants([{ who: '*', may: ['all'] }], [ANONYMOUS])

const unauthenticated = (message: string): KeeperError => new KeeperError('E_UNAUTHENTICATED', message)
const NO_PROOF = 'this keeper asks for a token or a client certificate; clients send a token only over TLS or loopback'
const NOT_VALID = 'the token is not valid: it is unknown, revoked or has ended'

export class AccessGate implements Gate, Authority {
  generation = 0
  /** Warnings about parts of the access file that have no effect. */
  fileWarnings: readonly string[] = []
  readonly #options: GateOptions
  readonly #listeners = new Listeners<[]>()
  readonly #anonymous = new ClientRights([ANONYMOUS], this, () =>
    this.isEnforced ? unauthenticated(NO_PROOF) : everything,
  )
  /** By connection: its certificate, or why it is rejected. */
  readonly #certificates = new WeakMap<Socket, ClientCertificate | string>()
  readonly #reader: CertificateReader
  /** Cache by the principals of a client. It is cleared when the access file changes. */
  readonly #grants = new Map<string, Grants>()
  /** Invalid tokens in the current second, by client address. */
  readonly #wrongTokens = new Map<string | undefined, number>()
  /** The certificates of connected agents, and certificates that expired while their agent was connected. */
  readonly hostCertificates = new Set<ClientCertificate>()
  readonly tokenUses: TokenUses
  readonly close: () => void
  #lines: readonly AccessLine[] | undefined
  #isReserved = reservedBy([])
  /** The earliest expiry of a token or certificate that is in use. */
  #nextExpiryMs = Number.POSITIVE_INFINITY
  #hasCaughtUp = false
  #refreshCount = 0

  constructor(options: GateOptions) {
    this.#options = options
    this.tokenUses = new TokenUses(options.clock)
    this.#reader = new CertificateReader(options.tls)
    this.#read()
    const kinds = ['config', 'token', 'credential'] as const
    this.close = watchRecords(options.member, DEFAULT_NAMESPACE, kinds, ({ kind, path, kv }) => {
      // An empty `kind` means that the whole store was replaced. A missing `kv` means that the record was deleted.
      if (kind === '' || path === ACCESS_CONFIG) this.#read()
      else if (kind === 'token' || (kind === 'credential' && !kv)) this.#changed()
    })
  }

  get store(): StoreReader {
    return this.#options.member.store
  }

  /** The lines of the access file; undefined if there is none. */
  get lines(): readonly AccessLine[] | undefined {
    return this.#lines
  }

  get isEnforced(): boolean {
    return this.#options.closed || this.#lines !== undefined
  }

  onChange(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  /** Call every `accessCheckMs`. Detects expiries and new revocation lists. Throws for a bad revocation list. */
  refresh(): void {
    if (++this.#refreshCount % Math.ceil(1_000 / limits.accessCheckMs) === 0) this.#wrongTokens.clear()
    if (this.#options.clock.wall() >= this.#nextExpiryMs) this.#changed()
    if (this.#options.revocations?.refresh()) this.#changed()
  }

  isReserved(name: string): boolean {
    return this.#isReserved(name)
  }

  refused(principal: string, error: KeeperError): void {
    this.#options.onRefused?.(principal, error)
  }

  rightsOf(principals: readonly string[], lines?: readonly AccessLine[]): Rights {
    const isInit = (): boolean =>
      principals[0]?.startsWith('token:init-') === true &&
      readRecords(this.store, DEFAULT_NAMESPACE, 'token').some(
        ({ record }) => record.init && `token:${record.name}` === principals[0],
      )
    const grants = (): Grants => (lines ? new Grants(lines, principals) : this.#grantsOf(principals))
    return new ClientRights(principals, this, () => (isInit() ? everything : grants()))
  }

  identify(proof: Proof): Promise<Rights> {
    const from = proof.socket.remoteAddress
    return this.#identify(proof).catch((error: KeeperError) => {
      if (error.code !== 'E_UNAVAILABLE') this.refused(`address ${from}`, error)
      throw error
    })
  }

  async knowsToken(hash: string): Promise<boolean> {
    const find = (): object | undefined => this.#tokenOf(hash) ?? this.#holderOf(hash)
    // This call needs no authentication, so all look-ups of unknown tokens share one rate limit.
    return (find() ?? (await this.#afterCatchUp(ANONYMOUS, find))) !== undefined
  }

  async #identify({ socket, mutual, token, atPort = [] }: Proof): Promise<Rights> {
    // Read the certificate and the address before any `await`, because the socket may close meanwhile.
    const presented = mutual ? this.#certificateOf(socket) : undefined
    const from = token === undefined ? undefined : socket.remoteAddress
    const isPrivate = (socket as TLSSocket).encrypted === true || isLoopback(from ?? '')
    if (!this.#hasCaughtUp && !this.isEnforced) await this.#catchUpAfterStart()
    // A string is the reason why the certificate was rejected. With access control, a client may present none.
    if (typeof presented === 'string' && !(presented === NONE_SHOWN && this.isEnforced))
      throw certificateRefusal(presented)
    const certificate = typeof presented === 'object' ? presented : undefined
    const refusal = this.#refusalOf(certificate)
    if (refusal) throw refusal
    if (token === undefined) return this.#withoutToken(certificate, socket, atPort)
    const hash = tokenHash(token)
    const client = isPrivate ? this.#byToken(hash, certificate, atPort) : undefined
    const known = this.isEnforced && isPrivate ? this.#tokenOf(hash) : undefined
    if (known && (!client || (client.token?.warnFromMs ?? Number.POSITIVE_INFINITY) <= this.#options.clock.wall()))
      this.tokenUses.note(hash, { token: known, isRefused: !client, address: from ?? 'an unknown address' })
    if (client) return client
    // A token never becomes valid again.
    if (known) throw this.#invalid(hash)
    // An HTTP proxy may add a token of its own, so an unknown token is ignored while access control is off.
    if (!this.isEnforced) return this.#withoutToken(certificate, socket, atPort)
    if (!isPrivate)
      throw unauthenticated('a token counts only over TLS or loopback; others could read this one: revoke it')
    const newer = await this.#afterCatchUp(from, () => this.#byToken(hash, certificate, atPort))
    if (!newer) throw unauthenticated(NOT_VALID)
    return newer
  }

  /**
   * Catches up with the leader and looks for the token again, because it may be newer than this member's state.
   * Each catch-up is a round trip to the leader, so their rate is limited for each client address.
   */
  async #afterCatchUp<Found>(from: string | undefined, find: () => Found | undefined): Promise<Found | undefined> {
    const wrong = (this.#wrongTokens.get(from) ?? 0) + 1
    this.#wrongTokens.set(from, wrong)
    if (wrong > limits.wrongTokensPerSecond)
      throw new KeeperError(
        'E_TOO_MANY',
        `more than ${limits.wrongTokensPerSecond} wrong tokens a second from this address`,
      )
    const isCurrent = await this.#catchUp()
    const found = find()
    if (found || isCurrent) return found
    throw new KeeperError('E_UNAVAILABLE', 'this keeper does not know the token, and has no quorum to ask')
  }

  /** Catches up once after startup, because a lagging member may lack the access file. Rejects with E_UNAVAILABLE. */
  async #catchUpAfterStart(): Promise<void> {
    const isEmpty = this.store.clusterVersion() === 0
    // Without a leader a member answers from its local state, so that `keeper status` can report the fault.
    // A `leader` of 0 means that no leader is known.
    if (!isEmpty && this.#options.member.status().leader === 0) return
    if (!(await this.#catchUp()) && isEmpty)
      throw new KeeperError(
        'E_UNAVAILABLE',
        oldDataReason(this.store) ?? 'this keeper has not received the state of its cluster yet',
      )
  }

  async #catchUp(): Promise<boolean> {
    try {
      await this.#options.member.linearizableRead({ signal: AbortSignal.timeout(limits.accessCatchUpMs) })
      this.#hasCaughtUp = true
      return true
    } catch {
      return false
    }
  }

  #certificateOf(socket: Socket): ClientCertificate | string {
    const presented =
      this.#certificates.get(socket) ??
      certificateRejection(socket as TLSSocket) ??
      this.#reader.of(socket as TLSSocket)
    this.#certificates.set(socket, presented)
    return presented
  }

  #refusalOf(certificate: ClientCertificate | undefined): KeeperError | undefined {
    if (!certificate) return undefined
    if (this.#options.revocations?.revokes(certificate)) return certificateRefusal('CERT_REVOKED')
    return this.isEnforced && this.#hasExpired(certificate) ? certificateRefusal('CERT_HAS_EXPIRED') : undefined
  }

  /** Returns the client for a request without a token. `atPort` has the principals proved at the ZooKeeper port. */
  #withoutToken(certificate: ClientCertificate | undefined, socket: Socket, atPort: readonly string[]): ClientRights {
    if (!certificate)
      return atPort.length === 0 ? this.#anonymous : new ClientRights(atPort, this, () => this.#grantsOf(atPort))
    const principals = [...certificate.principals, ...atPort]
    const grants = this.#grantsOf(principals)
    // An administrator has every permission, including `agent`, but its certificate is not tracked as a host's.
    if (grants.hasSome('agent') && !grants.isAdmin) this.#noteHost(certificate, socket)
    return new ClientRights(principals, this, () => this.#refusalOf(certificate) ?? this.#grantsOf(principals))
  }

  /**
   * Tracks an agent's certificate for expiry warnings. An unexpired one is dropped when the agent disconnects, because
   * the agent may present a renewed certificate to another keeper.
   */
  #noteHost(certificate: ClientCertificate, socket: Socket): void {
    const all = this.hostCertificates
    if (all.has(certificate) || socket.destroyed) return
    const hasExpired = ({ endsMs }: ClientCertificate): boolean => endsMs <= this.#options.clock.wall()
    for (const one of all) if (hasExpired(one) && one.principals[0] === certificate.principals[0]) all.delete(one)
    all.add(certificate)
    socket.once('close', () => hasExpired(certificate) || all.delete(certificate))
  }

  /** Returns the client that owns the token with this hash; undefined if the token is not valid. */
  #byToken(
    hash: string,
    certificate: ClientCertificate | undefined,
    atPort: readonly string[],
  ): ClientRights | undefined {
    const principal = this.#holderOf(hash)?.principal
    if (principal === undefined) return undefined
    const currentGrants = (): Grants | KeeperError =>
      this.#refusalOf(certificate) ??
      this.#holderOf(hash, atPort)?.grants ??
      (this.isEnforced ? this.#invalid(hash) : everything)
    const token = this.#tokenOf(hash)
    // The token of `keeper access init` is meant to end soon.
    const end =
      token && !token.init && this.isEnforced ? { endsMs: token.endsMs, warnFromMs: warnFromMs(token) } : undefined
    return new ClientRights([principal, ...atPort], this, currentGrants, end)
  }

  #tokenOf(hash: string): TokenRecord | undefined {
    return readRecord(this.store, DEFAULT_NAMESPACE, 'token', hash)?.record
  }

  /** The error for a token that is not valid. It names a known token, because the client has presented that token. */
  #invalid(hash: string): KeeperError {
    const token = this.#tokenOf(hash)
    return unauthenticated(token ? `the token is not valid: ${whyInvalid(token)}` : NOT_VALID)
  }

  /** Finds the hash among the credentials of processes, then among the tokens. A process may always join as itself. */
  #holderOf(hash: string, atPort: readonly string[] = []): { principal: string; grants: Grants } | undefined {
    const process = readRecord(this.store, DEFAULT_NAMESPACE, 'credential', hash)?.record.process
    if (process !== undefined) {
      const principal = `role:${process.split('/', 2).join('/')}`
      return { principal, grants: this.#grantsOf([principal, ...atPort], [joinsAs(process)]) }
    }
    const token = this.#tokenOf(hash)
    if (!token || token.revokedMs !== undefined || this.#hasExpired(token)) return undefined
    const principal = `token:${token.name}`
    return { principal, grants: token.init ? everything : this.#grantsOf([principal, ...atPort]) }
  }

  /** Whether a token or certificate has expired. If not, it records the expiry in `#nextExpiryMs`. */
  #hasExpired({ endsMs }: { readonly endsMs: number }): boolean {
    if (endsMs <= this.#options.clock.wall()) return true
    this.#nextExpiryMs = Math.min(this.#nextExpiryMs, endsMs)
    return false
  }

  #grantsOf(principals: readonly string[], implied: readonly AccessLine[] = []): Grants {
    if (!this.isEnforced) return everything
    const key = JSON.stringify([principals, implied])
    if (this.#grants.size >= limits.principalsCachedMax) this.#grants.clear()
    return getOrInsert(this.#grants, key, () => new Grants([...(this.#lines ?? []), ...implied], principals))
  }

  #read(): void {
    const record = readRecord(this.store, DEFAULT_NAMESPACE, 'config', ACCESS_CONFIG)?.record
    this.#lines = record && !record.removed ? linesOf(this.store.blob(record.variants[0]?.hash ?? '')) : undefined
    this.#isReserved = reservedBy(this.#lines ?? [])
    this.fileWarnings = accessWarningsOf(this.#lines ?? []).map(
      ({ line, message }) => `line ${line + 1} of the list: ${message}`,
    )
    this.#grants.clear()
    this.#changed()
  }

  #changed(): void {
    const generation = ++this.generation
    this.#nextExpiryMs = Number.POSITIVE_INFINITY
    // Notify the listeners once for all changes of a log entry, and only after the entry is applied.
    queueMicrotask(() => generation === this.generation && this.#listeners.call())
  }
}
