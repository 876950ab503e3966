import { isUtf8 } from 'node:buffer'
import type { Clock } from '../../base/clock.js'
import { decodeText, encodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Random } from '../../base/random.js'
import type { SealingKeys } from '../../base/sealing.js'
import { readConfigs, readRecord, readRecords, type Stored } from '../../model/read.js'
import { type Answered, answerOf, type ClientRequest } from '../../model/records/request.js'
import { isSecretName, type SecretPlain, type SecretRecord, secretContext } from '../../model/records/secret.js'
import { recordKey, recordRange } from '../../model/records.js'
import { stagedOf } from '../../model/rollout/record.js'
import { Writes } from '../../model/writes.js'
import type { Member } from '../../node/types.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { StoreReader } from '../../store/types.js'

export interface SecretsOptions {
  readonly member: Member
  readonly clock: Clock
  /** Must be fit for secrets. */
  readonly random: Random
  /** Absent: secrets can be listed and removed only. */
  readonly keys?: SealingKeys
  /** Throws E_SECRET_KEY when a member could not open what is sealed here. */
  readonly requireOpenable?: () => void
}

/** Who does it, and why. */
export interface By {
  readonly namespace: string
  readonly principal: string
  readonly author: string
  readonly reason: string
  /** Repeated, it gets the first answer and changes nothing. */
  readonly request?: ClientRequest
}

export interface SecretView {
  readonly name: string
  readonly record: SecretRecord
  readonly revision: number
  /** This keeper has the key that seals it. */
  readonly opens: boolean
  readonly usedBy: readonly string[]
}

/**
 * Secrets in the store, sealed before they are proposed: neither the log nor a snapshot ever has their bytes. What is
 * put reaches every process whose config names it, by the push room of the member it is attached to.
 */
export class Secrets {
  readonly #options: SecretsOptions

  constructor(options: SecretsOptions) {
    this.#options = options
  }

  /** Id of the key that seals; undefined where there is none. */
  get sealsWith(): string | undefined {
    return this.#options.keys?.sealsWith
  }

  /**
   * A new secret, or another value of one; `mustExist`: of one only. Rejects E_SECRET_KEY, E_BAD_NAME, E_TOO_LARGE,
   * E_INVALID_ARGUMENT (empty, not UTF-8), E_SECRET_UNKNOWN, E_TOO_MANY, E_CONFLICT.
   */
  async put(
    name: string,
    value: Uint8Array,
    by: By,
    mustExist = false,
  ): Promise<{ revision: number; version: number; usedBy: readonly string[] }> {
    checkName(name)
    const text = checkValue(value)
    const { member } = this.#options
    await member.linearizableRead()
    const usedBy = () => secretUses(member.store, by.namespace).get(name) ?? []
    const answered = this.#answerOf<{ version: number }>(by)
    if (answered) return { revision: answered.revision, version: answered.answer.version, usedBy: usedBy() }
    const keys = this.#keys()
    const before = readRecord(member.store, by.namespace, 'secret', name)
    if (!before && mustExist) throw new KeeperError('E_SECRET_UNKNOWN', `there is no secret ${name}`)
    if (!before) this.#checkRoom(by.namespace)
    const version = (before?.record.version ?? 0) + 1
    const record = { ...this.#by(by), sealed: this.#seal(keys, by.namespace, name, text), version }
    const writes = new Writes()
    replace(writes, by.namespace, name, before, record)
    const { revision, answer } = await this.#propose(by, writes, { version })
    return { revision, version: answer.version, usedBy: usedBy() }
  }

  /** Everything but their bytes. */
  async list(namespace: string): Promise<SecretView[]> {
    const { member, keys } = this.#options
    await member.linearizableRead()
    const uses = secretUses(member.store, namespace)
    return readRecords(member.store, namespace, 'secret').map(({ path: name, record, kv }) => ({
      name,
      record,
      revision: kv.modRevision,
      usedBy: uses.get(name) ?? [],
      opens: keys !== undefined && opens(keys, record, secretContext(namespace, name)),
    }))
  }

  /** Rejects E_SECRET_UNKNOWN, and E_SECRET_IN_USE while a live config names it. */
  async remove(name: string, by: Asking): Promise<number> {
    const { member } = this.#options
    const { namespace } = by
    await member.linearizableRead()
    const answered = this.#answerOf(by)
    if (answered) return answered.revision
    const revision = member.store.revision('system')
    const before = readRecord(member.store, namespace, 'secret', name)
    if (!before) throw new KeeperError('E_SECRET_UNKNOWN', `there is no secret ${name}`)
    const usedBy = secretUses(member.store, namespace).get(name) ?? []
    if (usedBy.length > 0) throw new KeeperError('E_SECRET_IN_USE', `${usedBy.join(', ')} names ${name}`, { usedBy })
    const key = recordKey(namespace, 'secret', name)
    const writes = new Writes()
    writes.expect(key, before)
    // No config was written meanwhile, and so none that names it.
    writes.expectUnwritten(recordRange(namespace, 'config'), revision)
    writes.delete(key)
    return (await this.#propose(by, writes, null)).revision
  }

  /** Seals with the newest key what another one sealed. Rejects E_SECRET_KEY when an older key is missing. */
  async reseal(by: Asking): Promise<{ resealed: number; already: number }> {
    const { member } = this.#options
    const { namespace } = by
    await member.linearizableRead()
    const answered = this.#answerOf<{ resealed: number; already: number }>(by)
    if (answered) return answered.answer
    const keys = this.#keys()
    const all = readRecords(member.store, namespace, 'secret')
    const old = all.filter(({ record }) => record.sealed.key !== keys.sealsWith)
    const result = { resealed: old.length, already: all.length - old.length }
    if (old.length === 0) return result
    const writes = new Writes()
    for (const { path: name, record, kv } of old) {
      const context = secretContext(namespace, name)
      const sealed = keys.seal(keys.open(record.sealed, context), context)
      replace(writes, namespace, name, { record, modRevision: kv.modRevision }, { ...record, sealed })
    }
    return (await this.#propose(by, writes, result)).answer
  }

  /** Throws E_SECRET_KEY where there is none, or one that not all members have. */
  #keys(): SealingKeys {
    const { keys } = this.#options
    if (!keys) throw new KeeperError('E_SECRET_KEY', 'this keeper has no key to seal secrets with')
    this.#options.requireOpenable?.()
    return keys
  }

  #checkRoom(namespace: string): void {
    const count = readRecords(this.#options.member.store, namespace, 'secret').length
    if (count >= limits.secretsMax) throw new KeeperError('E_TOO_MANY', `there may be ${limits.secretsMax} secrets`)
  }

  #seal(keys: SealingKeys, namespace: string, name: string, text: string) {
    const plain: SecretPlain = { salt: Buffer.from(this.#options.random.bytes(16)).toString('base64'), text }
    return keys.seal(encodeText(JSON.stringify(plain)), secretContext(namespace, name))
  }

  #by({ author, reason, principal }: By) {
    return { v: 1, author: author || principal, reason, wallMs: this.#options.clock.wall() } as const
  }

  #answerOf<Answer>({ namespace, request }: Asking): Answered<Answer> | undefined {
    return answerOf<Answer>(this.#options.member.store, namespace, request)
  }

  /** Only if all is as it was read. Gives the first answer when the same request was carried out meanwhile. */
  async #propose<Answer>(by: Asking, writes: Writes, answer: Answer): Promise<Answered<Answer>> {
    const { member, clock } = this.#options
    if (by.request) writes.answer(by.namespace, clock.wall(), by.request, { answer })
    const txn = { compares: writes.compares, success: [...writes.puts, ...writes.deletes], failure: [] }
    const result = await proposeBody(member, by.principal, { kind: 'txn', keyspace: 'system', txn })
    if (result.succeeded) return { answer, revision: result.revision }
    const answered = this.#answerOf<Answer>(by)
    if (answered) return answered
    throw new KeeperError('E_CONFLICT', 'somebody else changed the secret, or a config, meanwhile')
  }
}

type Asking = Pick<By, 'namespace' | 'principal' | 'request'>

function replace(
  writes: Writes,
  namespace: string,
  name: string,
  before: Stored<SecretRecord> | undefined,
  record: SecretRecord,
): void {
  const key = recordKey(namespace, 'secret', name)
  writes.expect(key, before)
  writes.put(key, 'secret', record)
}

function opens(keys: SealingKeys, { sealed }: SecretRecord, context: string): boolean {
  try {
    keys.open(sealed, context)
    return true
  } catch {
    return false
  }
}

function checkName(name: string): void {
  if (isSecretName(name)) return
  const shown = JSON.stringify(name.slice(0, limits.secretNameChars))
  throw new KeeperError('E_BAD_NAME', `secret ${shown}: expected letters, digits, and . _ - / between them`)
}

function checkValue(value: Uint8Array): string {
  if (value.length === 0) throw new KeeperError('E_INVALID_ARGUMENT', 'the secret is empty')
  if (value.length > limits.secretBytesMax)
    throw new KeeperError('E_TOO_LARGE', `a secret has at most ${limits.secretBytesMax} bytes, not ${value.length}`)
  if (!isUtf8(value))
    throw new KeeperError('E_INVALID_ARGUMENT', 'the secret is not UTF-8: encode it, in base64 for one')
  return decodeText(value)
}

/** Secret → the live configs that name it, sorted. */
function secretUses(store: StoreReader, namespace: string): ReadonlyMap<string, readonly string[]> {
  const uses = new Map<string, string[]>()
  for (const { record } of readConfigs(store, namespace)) {
    // Until its rollout ends, the revision before is live, too.
    const staged = stagedOf(store, namespace, record)
    const before = staged?.rollout.record.ended ? undefined : staged?.before?.record
    const names = [...(record.secrets ?? []), ...(before?.secrets ?? [])].map(({ name }) => name)
    for (const name of new Set(names)) uses.set(name, [...(uses.get(name) ?? []), record.name].sort())
  }
  return uses
}
