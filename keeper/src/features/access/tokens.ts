/** Creates, lists and revokes tokens. A keeper learns only their hashes here: the client makes the token. */

import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readRecords } from '../../model/read.js'
import type { TokenRecord } from '../../model/records/access.js'
import type { ClientRequest } from '../../model/records/request.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Actor } from '../../runtime/transact.js'
import { bySystem, transact } from '../../runtime/transact.js'

const namespace = DEFAULT_NAMESPACE

export interface NewToken extends Pick<TokenRecord, 'name' | 'author' | 'init'> {
  readonly hash: string
  readonly ttlMs: number
}

export class Tokens {
  readonly #platform: Actor

  constructor(platform: Actor) {
    this.#platform = platform
  }

  all(): { path: string; record: TokenRecord }[] {
    return readRecords(this.#platform.member.store, namespace, 'token')
  }

  valid(): TokenRecord[] {
    return this.all().flatMap(({ record }) => (this.stateOf(record) === 'valid' ? [record] : []))
  }

  stateOf({ revokedMs, endsMs }: TokenRecord): 'valid' | 'revoked' | 'ended' {
    if (revokedMs !== undefined) return 'revoked'
    return endsMs > this.#platform.clock.wall() ? 'valid' : 'ended'
  }

  /**
   * Stores a token. A retry with the same hash returns the existing record.
   * Rejects with E_INVALID_ARGUMENT, with E_TOO_MANY, or with E_CONFLICT if the name is in use.
   */
  async create({ hash, ttlMs, ...token }: NewToken): Promise<TokenRecord> {
    const { name, author, init } = token
    if (!/^[\p{L}\p{N}][\p{L}\p{N}_.@-]{0,127}$/u.test(name))
      throw invalidArgument('name: expected up to 128 letters, digits, "_", ".", "@" or "-", as in oncall-li')
    if (!/^[0-9a-f]{64}$/.test(hash)) throw invalidArgument('hash: expected the SHA-256 of the token, in hex')
    if (ttlMs > limits.tokenTtlMsMax)
      throw invalidArgument(`a token is valid for at most ${limits.tokenTtlMsMax / 86_400_000} days`)
    return transact(this.#platform, bySystem, (tx) => {
      const known = tx.list('token').find(({ path }) => path === hash)
      if (known) return known.record
      const valid = this.valid()
      if (valid.some((one) => one.name === name))
        throw new KeeperError(
          'E_CONFLICT',
          `there is a token ${name}: choose another name, or \`keeper token revoke ${name}\``,
        )
      // The token of `keeper access init` is exempt from the limit, so that an operator can always regain access.
      if (valid.length >= limits.tokensMax && !init)
        throw new KeeperError('E_TOO_MANY', `there are ${limits.tokensMax} tokens already`)
      const record: TokenRecord = { v: 1, ...token, wallMs: tx.wallMs, endsMs: tx.wallMs + ttlMs }
      tx.set('token', hash, record)
      const text = `token ${name}${init ? ', which has every permission,' : ''} is created by ${author}`
      tx.note({ kind: 'token', text, author, names: [name] })
      return record
    })
  }

  /** Revokes the valid tokens with these names at once, so that the client's own may be among them. Rejects with E_NOT_FOUND. */
  revoke(
    [first, ...others]: readonly [string, ...string[]],
    author: string,
    request: ClientRequest | undefined,
  ): Promise<TokenRecord> {
    return transact(this.#platform, { ...bySystem, request }, (tx) => {
      const valid = this.all().filter(({ record }) => this.stateOf(record) === 'valid')
      const revoke = (name: string): TokenRecord => {
        const found = valid.find(({ record }) => record.name === name)
        if (!found) throw new KeeperError('E_NOT_FOUND', `no valid token ${name}: \`keeper token list\` shows them`)
        const record = { ...found.record, revokedMs: tx.wallMs }
        tx.set('token', found.path, record)
        tx.note({ kind: 'token', text: `token ${name} is revoked by ${author}`, author, names: [name] })
        return record
      }
      const answer = revoke(first)
      for (const name of new Set(others)) if (name !== first) revoke(name)
      return answer
    })
  }

  /** Makes `hash` the only credential of a process that the keeper itself starts. */
  admit(process: string, hash: string): Promise<void> {
    return transact(this.#platform, bySystem, (tx) => {
      for (const { path, record } of readRecords(tx.store, namespace, 'credential'))
        if (record.process === process && path !== hash) tx.set('credential', path, undefined)
      tx.set('credential', hash, { v: 1, process })
    })
  }
}
