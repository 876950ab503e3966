/** Creates, lists and revokes tokens. A keeper learns only their hashes here: the client makes the token. */

import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readRecord, readRecords } from '../../model/read.js'
import type { TokenRecord } from '../../model/records/access.js'
import { answerOf, type ClientRequest } from '../../model/records/request.js'
import { DEFAULT_NAMESPACE, recordKey, recordRange } from '../../model/records.js'
import { Writes } from '../../model/writes.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Platform } from '../feature.js'

const namespace = DEFAULT_NAMESPACE

export interface NewToken extends Pick<TokenRecord, 'name' | 'author' | 'init'> {
  readonly hash: string
  readonly ttlMs: number
}

export class Tokens {
  readonly #platform: Pick<Platform, 'member' | 'clock'>

  constructor(platform: Pick<Platform, 'member' | 'clock'>) {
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

  /** The same hash again gives the same token. Rejects E_INVALID_ARGUMENT, E_TOO_MANY, E_CONFLICT for a name in use. */
  async create({ hash, ttlMs, ...token }: NewToken): Promise<TokenRecord> {
    const { name, author, init } = token
    if (!/^[\p{L}\p{N}][\p{L}\p{N}_.@-]{0,127}$/u.test(name))
      throw invalid('name: expected up to 128 letters, digits, "_", ".", "@" or "-", as in oncall-li')
    if (!/^[0-9a-f]{64}$/.test(hash)) throw invalid('hash: expected the SHA-256 of the token, in hex')
    if (ttlMs > limits.tokenTtlMsMax)
      throw invalid(`a token is valid for at most ${limits.tokenTtlMsMax / 86_400_000} days`)
    return this.#write((writes, wallMs) => {
      const known = readRecord(this.#platform.member.store, namespace, 'token', hash)
      if (known) return known.record
      const valid = this.valid()
      if (valid.some((one) => one.name === name))
        throw new KeeperError(
          'E_CONFLICT',
          `there is a token ${name}: choose another name, or \`keeper token revoke ${name}\``,
        )
      if (valid.length >= limits.tokensMax && !init)
        throw new KeeperError('E_TOO_MANY', `there are ${limits.tokensMax} tokens already`)
      const record: TokenRecord = { v: 1, ...token, wallMs, endsMs: wallMs + ttlMs }
      writes.put(recordKey(namespace, 'token', hash), 'token', record)
      // Two for each new one keep the list bounded, and a wrong clock cannot empty it.
      const old = this.all().filter(
        (one) => (one.record.revokedMs ?? one.record.endsMs) < wallMs - limits.endedTokenKeptMs,
      )
      for (const { path } of old.slice(0, 2)) writes.delete(recordKey(namespace, 'token', path))
      const text = `token ${name}${init ? ', which may do all,' : ''} is created by ${author}`
      writes.tell(namespace, wallMs, { kind: 'token', text, author, names: [name] })
      return record
    })
  }

  /** Rejects E_NOT_FOUND. */
  revoke(name: string, author: string, request: ClientRequest | undefined): Promise<TokenRecord> {
    return this.#write((writes, wallMs) => {
      const answered = answerOf<TokenRecord>(this.#platform.member.store, namespace, request)
      if (answered) return answered.answer
      const found = this.all().find(({ record }) => record.name === name && this.stateOf(record) === 'valid')
      if (!found) throw new KeeperError('E_NOT_FOUND', `no valid token ${name}: \`keeper token list\` shows them`)
      const record = { ...found.record, revokedMs: wallMs }
      writes.put(recordKey(namespace, 'token', found.path), 'token', record)
      writes.tell(namespace, wallMs, {
        kind: 'token',
        text: `token ${name} is revoked by ${author}`,
        author,
        names: [name],
      })
      if (request) writes.answer(namespace, wallMs, request, { answer: record })
      return record
    })
  }

  /** Makes `hash` the only credential of a process that the keeper itself starts. */
  admit(process: string, hash: string): Promise<void> {
    return this.#write((writes) => {
      for (const { kv, path, record } of readRecords(this.#platform.member.store, namespace, 'credential'))
        if (record.process === process && path !== hash) writes.delete(kv.key)
      writes.put(recordKey(namespace, 'credential', hash), 'credential', { v: 1, process })
    })
  }

  /** Plans again while other tokens change. */
  async #write<Result>(plan: (writes: Writes, wallMs: number) => Result): Promise<Result> {
    const { member, clock } = this.#platform
    for (;;) {
      await member.linearizableRead()
      const writes = new Writes()
      const result = plan(writes, clock.wall())
      if (writes.puts.length === 0) return result
      writes.expectUnwritten(recordRange(namespace, 'token'), member.store.revision('system'))
      const txn = { compares: writes.compares, success: [...writes.puts, ...writes.deletes], failure: [] }
      if ((await proposeBody(member, 'system', { kind: 'txn', keyspace: 'system', txn })).succeeded) return result
    }
  }
}

const invalid = (message: string): KeeperError => new KeeperError('E_INVALID_ARGUMENT', message)
