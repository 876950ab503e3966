/**
 * Decides which addresses get a site's token. Any server can claim a cluster id, and claim to know a token. So a token
 * that was accepted once goes only to the same addresses, under the same CA and server name.
 */

import { createHash, X509Certificate } from 'node:crypto'
import type { TlsFiles } from '@keeper/proto'
import { readCredentialFile } from '@keeper/proto/wire'
import { attempt } from '../../base/attempt.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { tokenHash } from '../../model/records/access.js'
import type { EndpointQuestions } from '../client.js'
import type { ConnectionSettings } from '../connection.js'
import type { Site } from './file.js'
import type { Acceptance, TokenMemory } from './token-memory.js'

/** A CA counts by its key, which `keeper init renew --ca` keeps. A block that is no certificate counts by its text. */
const keyOf = (block: string): string | Buffer =>
  attempt(() => new X509Certificate(block).publicKey.export({ type: 'spki', format: 'der' })) ?? block

/** The ways in which a server can prove its name under these settings: one for each CA. */
function proofsOf(tls: TlsFiles | undefined): string[] {
  if (!tls) return ['no TLS']
  const name = tls.serverName === undefined ? '' : ` for ${tls.serverName}`
  if (tls.ca === undefined) return [`the system's CAs${name}`]
  const text = readCredentialFile(tls.ca).toString('latin1')
  const blocks = text.match(/-----BEGIN .*?(?=-----BEGIN |$)/gs) ?? [text]
  return blocks.map((block) => `CA ${createHash('sha256').update(keyOf(block)).digest('hex')}${name}`)
}

/** Callers test for this class, because a server could forge any error code and details. */
export class UnconfirmedChange extends KeeperError {
  readonly change: string

  constructor(site: string, target: string) {
    const change = `this machine has not sent the token of ${site} to ${target}`
    super('E_WRONG_SITE', `${change}. If you expect that change, run: keeper sites --site ${site} --trust`)
    this.change = change
  }
}

export class TokenGuard {
  readonly #name: string
  readonly #token: string
  readonly #memory: TokenMemory
  /** A new cluster id at the same addresses needs no confirmation. */
  readonly #followsRestore: boolean
  readonly #proofs: readonly string[]
  /** All addresses of the site's entry. A first use or a confirmation covers them, also those that are down. */
  readonly #listed: readonly string[]

  constructor(
    site: Site,
    { endpoints, tls }: ConnectionSettings,
    token: string,
    memory: TokenMemory,
    followsRestore: boolean,
  ) {
    this.#followsRestore = followsRestore
    this.#name = site.name
    this.#token = token
    this.#memory = memory
    this.#proofs = proofsOf(tls)
    this.#listed = [...endpoints, ...site.http]
  }

  /** The refusal of an address that the token must not reach, whatever answers there. */
  refusalOf(address: string): KeeperError | undefined {
    const known = this.#memory.read(this.#token)
    return known && !this.#allowed(known).includes(address) ? this.#refusal(known, known.clusterId) : undefined
  }

  /** True if this cluster has accepted the token at this endpoint. A keeper at a known address may vouch for a new address. */
  async recognizes(endpoint: string, clusterId: string, ask: EndpointQuestions): Promise<boolean> {
    const known = this.#memory.read(this.#token)
    if (!known) return false
    const allowed = this.#allowed(known)
    const vouch = async (voucher: string): Promise<void> => {
      const named = await ask.identity(voucher, tokenHash(this.#token), limits.siteVouchMs)
      if (!named.endpoints.includes(endpoint)) throw new Error(`${voucher} does not name ${endpoint}`)
      this.#remember(this.#memory.read(this.#token)?.clusterId, [endpoint])
    }
    const isSameCluster = this.#followsRestore || clusterId === known.clusterId
    if (isSameCluster && !allowed.includes(endpoint)) await Promise.any(allowed.map(vouch)).catch(() => {})
    return clusterId === known.clusterId && !this.refusalOf(endpoint)
  }

  /** Remembers a first use or a confirmed change. Throws E_WRONG_SITE for any other change. */
  accept(endpoint: string, clusterId: string): void {
    const known = this.#memory.read(this.#token)
    if (known && !this.#memory.confirmed.delete(this.#name)) {
      const isSame = (this.#followsRestore || clusterId === known.clusterId) && !this.refusalOf(endpoint)
      if (isSame) return
      throw this.#refusal(known, clusterId)
    }
    const change = known && this.#changeOf(known, clusterId)
    if (!known || change) this.#remember(clusterId, this.#listed)
    if (change) this.#memory.notify({ kind: 'token-redirected', site: this.#name, change })
  }

  #allowed({ addresses }: Acceptance): readonly string[] {
    const lists = this.#proofs.map((proof) => addresses[proof] ?? [])
    return lists.reduce((all, list) => all.filter((address) => list.includes(address)))
  }

  /** If the cluster id has changed, the addresses of the previous cluster are dropped. */
  #remember(clusterId: string | undefined, added: readonly string[]): void {
    const known = this.#memory.read(this.#token)
    const addresses = { ...(known?.clusterId === clusterId && known?.addresses) }
    for (const proof of this.#proofs) addresses[proof] = [...new Set([...(addresses[proof] ?? []), ...added])]
    this.#memory.write(this.#token, { clusterId, addresses })
  }

  /** Describes everything that a confirmation would allow. Empty if nothing is new. */
  #changeOf(known: Acceptance, clusterId: string | undefined): string {
    if (known.clusterId === undefined) return `${this.#listed.join(', ')} (this machine’s record of it is damaged)`
    const added = this.#listed.filter((address) => !this.#allowed(known).includes(address))
    const hasNewProof = this.#proofs.some((proof) => !known.addresses[proof])
    return [
      clusterId !== known.clusterId && `the cluster ${clusterId} in place of ${known.clusterId}`,
      added.length > 0 && `${added.join(', ')}${hasNewProof ? ' with another cacert, tls or tlsServerName' : ''}`,
    ]
      .filter(Boolean)
      .join(', at ')
  }

  #refusal(known: Acceptance, clusterId: string | undefined): UnconfirmedChange {
    return new UnconfirmedChange(this.#name, this.#changeOf(known, clusterId))
  }
}
