/** The lock that lets a host restart its keeper. One host holds it at a time, and restarts only if the other keepers keep a quorum. */

import { existsSync, rmSync } from 'node:fs'
import type { TlsFiles } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { KeeperClient } from '../../client/client.js'
import { isKeeperFailure } from '../../client/retry.js'
import { findForUpgrade, type UpgradeFindings } from '../../client/upgrade-findings.js'
import { initFile, newToken, writeInitFile } from '../../features/access/init-file.js'
import { tokenHash } from '../../model/records/access.js'
import { judgeRestart } from './quorum.js'
import { type Operator, type Poll, refusalOfOldKeepers, waitFor } from './service.js'

export interface LocalKeeper {
  readonly name: string
  readonly dataDir: string
  readonly endpoint: string
  readonly tls: TlsFiles | undefined
}

/** The lock is a key in the user keyspace, because every release with an install.sh supports that. */
const KEY = Buffer.from('_keeper/install/turn')
const RENEWALS_PER_TTL = 4

const refusal = (why: string): KeeperError =>
  new KeeperError('E_QUORUM_AT_RISK', `the keeper is not restarted: ${why}. \`install.sh --force\` restarts it anyway`)

export class Turn {
  readonly #keeper: LocalKeeper
  readonly #operator: Operator
  /** An admin token like that of `keeper access init`, so the check needs no line in the access file. Only this process knows it. */
  readonly #token = newToken()
  readonly #client: KeeperClient
  #hasToken = false
  #lease: { readonly id: string; readonly renewal: NodeJS.Timeout } | undefined

  constructor(keeper: LocalKeeper, operator: Operator) {
    this.#keeper = keeper
    this.#operator = operator
    this.#client = new KeeperClient([keeper.endpoint], { tls: keeper.tls, token: this.#token, takesAnyRelease: true })
  }

  /** Rejects with E_INSTALL if the keepers are too old. */
  async findings(): Promise<UpgradeFindings> {
    if (!this.#hasToken) await this.#getToken()
    const { endpoint, tls } = this.#keeper
    using client = new KeeperClient([endpoint], { tls, token: this.#token })
    this.#operator.tell('reading the releases of the connected SDKs and agents')
    const look = async (): Promise<Poll<UpgradeFindings>> => ({
      result: await findForUpgrade(client, this.#operator.signal),
    })
    return await this.#waitFor(limits.installCheckMs, look)
  }

  /** Takes the turn, or keeps it, and checks the quorum anew. Rejects with E_QUORUM_AT_RISK. */
  async take(): Promise<void> {
    if (!this.#hasToken) await this.#getToken()
    await this.#waitFor(limits.installTurnMs, async () => this.#lock(this.#lease?.id ?? (await this.#getLease())))
    let index: number | undefined
    const look = async (): Promise<Poll<readonly string[]>> => {
      const { members } = await this.#client.call('members', 'List', {})
      // The lock was just written, so the newest entry is at least that one.
      index ??= Math.max(...members.map(({ match }) => Number(match)))
      const safety = judgeRestart(members, this.#keeper.name, index)
      if (safety.kind === 'safe') return { result: safety.staying }
      if (safety.kind === 'at-risk')
        return { pending: `the quorum needs this keeper, because no write reaches ${safety.missing.join(', ')}` }
      throw refusal(`a cluster of ${safety.voters} has no quorum without it, so writes pause and slot holders may stop`)
    }
    const staying = await this.#waitFor(limits.installCheckMs, look)
    this.#operator.tell(`${staying.join(', ')} keep the quorum`)
  }

  /** Ends the turn and the token. Never rejects, because both also end by themselves. */
  async close(): Promise<void> {
    clearInterval(this.#lease?.renewal)
    const name = `init-${tokenHash(this.#token).slice(0, 8)}`
    try {
      if (this.#lease) await this.#client.call('kv', 'LeaseRevoke', { id: this.#lease.id })
      if (this.#hasToken) await this.#client.call('access', 'RevokeToken', { name, author: 'install.sh' })
    } catch (error) {
      this.#operator.tell(`the turn and the token ${name} are left to expire: ${(error as Error).message}`)
    }
    this.#client.close()
  }

  /** A call may fail for a moment, when the host before this one restarts the leader. */
  #waitFor<Result>(waitMs: number, look: () => Promise<Poll<Result>>): Promise<Result> {
    const orPending = (thrown: unknown): Poll<Result> => {
      const error = asKeeperError(thrown)
      if (isKeeperFailure(error)) return { pending: `the cluster does not answer: ${error.message}` }
      if (error.code === 'E_QUORUM_AT_RISK') throw error
      throw refusalOfOldKeepers(error) ?? refusal(`the check of the quorum failed: ${error.message}`)
    }
    return waitFor(this.#operator, waitMs, () => look().catch(orPending), refusal)
  }

  async #getToken(): Promise<void> {
    const file = initFile(this.#keeper.dataDir)
    writeInitFile(this.#keeper.dataDir, tokenHash(this.#token))
    // The keeper deletes the file once the cluster has stored the token.
    const look = async (): Promise<Poll<true>> =>
      existsSync(file) ? { pending: 'the check of the quorum needs a write by the cluster' } : { result: true }
    try {
      this.#hasToken = await this.#waitFor(limits.installCheckMs, look)
    } finally {
      rmSync(file, { force: true })
    }
  }

  /** A renewal fails while this keeper restarts. If the turn ends then, the next host finds this keeper missing. */
  async #getLease(): Promise<string> {
    const { id } = await this.#client.call('kv', 'LeaseGrant', { ttlSeconds: limits.installTurnTtlSeconds })
    const renew = (): void => void this.#client.call('kv', 'LeaseKeepAlive', { id }).catch(() => {})
    this.#lease = { id, renewal: setInterval(renew, (limits.installTurnTtlSeconds * 1000) / RENEWALS_PER_TTL) }
    return id
  }

  async #lock(lease: string): Promise<Poll<true>> {
    const { name } = this.#keeper
    const [held] = (await this.#client.call('kv', 'Range', { key: KEY })).kvs
    const holder = held ? Buffer.from(held.value).toString() : name
    if (holder !== name) return { pending: `it is the turn of ${holder} to restart` }
    const { txn } = await this.#client.call('kv', 'Txn', {
      txn: {
        compares: [{ key: KEY, target: 'MOD', comparison: 'EQUAL', number: held?.modRevision ?? 0 }],
        success: [{ put: { key: KEY, value: Buffer.from(name), lease } }],
      },
    })
    return txn?.succeeded ? { result: true } : { pending: 'another host has taken the turn to restart' }
  }
}
