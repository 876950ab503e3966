import { isUtf8 } from 'node:buffer'
import { timingSafeEqual } from 'node:crypto'
import { attempt } from '../../base/attempt.js'
import type { Clock } from '../../base/clock.js'
import { decodeText, encodeText } from '../../base/codec.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Random } from '../../base/random.js'
import type { Sealed, SealingKeys } from '../../base/sealing.js'
import { hasRoom } from '../../base/shares.js'
import { changeSetAt, newChangeSetId, surplusChangeSets, writeChangeSet } from '../../model/history.js'
import { countRecords, readConfigs, readPaths, readRecord, readRecords } from '../../model/read.js'
import { isBy } from '../../model/records/access.js'
import { namesSecret } from '../../model/records/config.js'
import type { ClientRequest } from '../../model/records/request.js'
import {
  isSecretName,
  SECRET_ACTION,
  type SecretPlain,
  type SecretRecord,
  secretContext,
} from '../../model/records/secret.js'
import { recordRange } from '../../model/records.js'
import { writeOvertaken } from '../../model/rollout/writes.js'
import { secretUses } from '../../model/secret-uses.js'
import { runningRolloutOf, secretsViewOf, writeSecret } from '../../model/secret-writes.js'
import { storesVerdicts, untried, writeWatch } from '../../model/verdict/stored.js'
import { isWaveId, requireAsChecked, type Wave } from '../../model/waves.js'
import type { Member } from '../../node/types.js'
import { type Actor, commit, type Tx, transact } from '../../runtime/transact.js'

export interface SecretsOptions {
  readonly member: Member
  readonly clock: Clock
  /** Must be cryptographically secure. */
  readonly random: Random
  /** The encryption keys. Without them, secrets can only be listed and removed. */
  readonly keys?: SealingKeys
  /** Throws E_SECRET_KEY if another member could not decrypt what this one seals. */
  readonly requireOpenable?: () => void
}

export interface ChangeOrigin {
  readonly namespace: string
  readonly principal: string
  readonly author: string
  readonly reason: string
  /** The request id. A retry gets the first result and changes nothing. */
  readonly request?: ClientRequest
  readonly wave?: Wave
  /** Runs in the transaction that replaces a value, and throws to refuse it. */
  readonly check?: (() => void) | undefined
}

export interface SecretView {
  readonly name: string
  readonly record: SecretRecord
  readonly revision: number
  readonly opens: boolean
  readonly usedBy: readonly string[]
}

/**
 * Stores secrets. Each is sealed (encrypted) before it is proposed, so no log or snapshot has its plaintext. The config
 * push delivers a new value to every process whose config names the secret.
 */
export class Secrets {
  readonly #options: SecretsOptions

  constructor(options: SecretsOptions) {
    this.#options = options
  }

  /** The id of the key that encrypts new values; undefined if there is no key. */
  get sealsWith(): string | undefined {
    return this.#options.keys?.sealsWith
  }

  /**
   * Creates or updates a secret; with `mustExist` it only updates. Rejects with E_SECRET_KEY, E_BAD_NAME, E_TOO_LARGE,
   * E_INVALID_ARGUMENT (empty or not UTF-8), E_SECRET_UNKNOWN, E_TOO_MANY or E_CONFLICT.
   */
  async put(
    name: string,
    value: Uint8Array,
    by: ChangeOrigin,
    mustExist = false,
  ): Promise<{ revision: number; version: number; usedBy: readonly string[] }> {
    checkName(name)
    const text = checkValue(value)
    const { revision, answer } = await commit(this.#options, by, (tx) => {
      const keys = this.#keys()
      const before = tx.get('secret', name)
      if (!before && mustExist) throw new KeeperError('E_SECRET_UNKNOWN', `there is no secret ${name}`)
      if (before) by.check?.()
      // The check reads the configs, so none may be written meanwhile.
      if (before && by.check) tx.expectUnwritten(recordRange(by.namespace, 'config'), tx.store.revision('system'))
      if (by.wave) requireAsChecked(tx.store, by.namespace, by.wave, { kind: 'secret', name })
      const own = (): number =>
        readRecords(tx.store, by.namespace, 'secret').filter(({ record }) => isBy(record.author, by.principal)).length
      // Only a new name counts against the limit. Above it, a reserve is left for clients that have few secrets.
      if (!before && !hasRoom(limits.secretsMax, countRecords(tx.store, by.namespace, 'secret'), own))
        throw new KeeperError('E_TOO_MANY', `there may be ${limits.secretsMax} secrets`)
      const repeats = this.repeated(by.namespace, name, value, tx.wallMs)
      return { version: this.#write(tx, name, this.#seal(keys, by.namespace, name, text), by, repeats) }
    })
    const usedBy = secretUses(this.#options.member.store, by.namespace).get(name) ?? []
    return { revision, version: answer.version, usedBy }
  }

  /** Checks and encrypts a value, and stores nothing. Throws E_BAD_NAME, E_TOO_LARGE, E_INVALID_ARGUMENT, E_SECRET_KEY. */
  sealed(namespace: string, name: string, value: Uint8Array): Sealed {
    checkName(name)
    const text = checkValue(value)
    return this.#seal(this.#keys(), namespace, name, text)
  }

  /**
   * Reads the state that a change in waves needs before it begins. `isLive` says that an earlier run has stored this value. The change's id cannot include a
   * hash of the value, because every reader of the history could test guesses against it.
   */
  async plan(
    namespace: string,
    name: string,
    value: Uint8Array,
  ): Promise<{ revision: number; exists: boolean; isLive: boolean; usedBy: readonly string[] }> {
    const { store } = this.#options.member
    await this.#options.member.linearizableRead()
    const live = readRecord(store, namespace, 'secret', name)?.record
    return {
      revision: store.revision('system'),
      exists: live !== undefined,
      isLive:
        live !== undefined &&
        isWaveId(live.origin ?? '') &&
        holds(this.#keys(), live, secretContext(namespace, name), value),
      usedBy: secretUses(store, namespace).get(name) ?? [],
    }
  }

  /** Lists the secrets without their plaintext. */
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

  /** Removes a secret. Rejects with E_SECRET_UNKNOWN, or with E_SECRET_IN_USE while a live config references it. */
  async remove(name: string, by: Requester, mayRead: (config: string) => boolean = () => true): Promise<number> {
    const { revision } = await commit(this.#options, by, (tx) => {
      if (!tx.get('secret', name)) throw new KeeperError('E_SECRET_UNKNOWN', `there is no secret ${name}`)
      const users = secretUses(tx.store, by.namespace).get(name)
      // A config that the client may not read blocks the removal too, but the error does not name it.
      const usedBy = users?.filter(mayRead) ?? []
      if (users)
        throw new KeeperError('E_SECRET_IN_USE', `${usedBy.join(', ') || 'a hidden config'} names ${name}`, { usedBy })
      // Fail if a config is written meanwhile, because it might name the secret.
      tx.expectUnwritten(recordRange(by.namespace, 'config'), tx.store.revision('system'))
      this.#write(tx, name, undefined, { author: '', reason: '', ...by })
      return null
    })
    return revision
  }

  /** Re-encrypts all secrets with the newest key. Rejects with E_SECRET_KEY if an older key is missing. */
  async reseal(by: Requester): Promise<{ resealed: number; already: number }> {
    await resealRetired(this.#options, by.namespace, this.#keys())
    return transact(this.#options, by, (tx) => {
      const keys = this.#keys()
      const all = tx.list('secret')
      const old = all.filter(({ record }) => record.sealed.key !== keys.sealsWith)
      for (const { path: name, record } of old) {
        const context = secretContext(by.namespace, name)
        tx.set('secret', name, { ...record, sealed: keys.seal(keys.open(record.sealed, context), context) })
      }
      return { resealed: old.length, already: all.length - old.length }
    })
  }

  /** The revision of a recent rotation to this value, if that is live. */
  repeated(namespace: string, name: string, value: Uint8Array, wallMs: number): number | undefined {
    const { store } = this.#options.member
    const live = readRecord(store, namespace, 'secret', name)
    if (!live) return undefined
    const revision = changeSetAt(store, live.modRevision, namespace)?.secret?.repeats ?? live.modRevision
    const first = changeSetAt(store, revision, namespace)
    if (!first || first.undoes || first.secret?.isNew || wallMs - first.wallMs > limits.verdictRerunMs) return undefined
    const [keys, context] = [this.#keys(), secretContext(namespace, name)]
    return opens(keys, live.record, context) && holds(keys, live.record, context, value) ? revision : undefined
  }

  /** Writes the change set that stores or removes a secret for all processes at once. Returns the new version. */
  #write(
    tx: Tx,
    name: string,
    sealed: Sealed | undefined,
    { author, principal, reason, wave }: ChangeOrigin,
    repeats?: number,
  ): number {
    const { store, namespace, wallMs } = tx
    const view = secretsViewOf(store, namespace)
    const id = wave?.changeSet ?? newChangeSetId(this.#options.random)
    const by = { author: author || principal, reason, wallMs }
    const rollout = runningRolloutOf(view, name)
    if (rollout) writeOvertaken(tx, rollout, { ...by, reason: `a newer value of ${name} went to all processes` })
    const secret = writeSecret(
      tx,
      view,
      { name, value: sealed && { sealed, origin: id, valueId: sealed.nonce }, repeats },
      { ...by, changeSet: id },
    )
    const what = { source: SECRET_ACTION, action: SECRET_ACTION, names: [], removed: [], secret }
    writeChangeSet(tx, namespace, { v: 1, id, ...by, ...what }, surplusChangeSets(store, namespace))
    if (storesVerdicts(store, namespace) && !repeats) {
      const isUsed = readConfigs(store, namespace).some(({ record }) => namesSecret(record, name))
      const watch = {
        wallMs,
        watchMs: wave?.watchMs ?? limits.changeWatchMs,
        ...(!isUsed && { result: untried(wallMs) }),
      }
      writeWatch(tx, { ...watch, subject: { kind: 'change', goesBack: false } })
    }
    return secret.version
  }

  /** Returns the encryption keys. Throws E_SECRET_KEY if this keeper has none, or another member lacks the key. */
  #keys(): SealingKeys {
    const { keys } = this.#options
    if (!keys) throw new KeeperError('E_SECRET_KEY', 'this keeper has no key to seal secrets with')
    this.#options.requireOpenable?.()
    return keys
  }

  #seal(keys: SealingKeys, namespace: string, name: string, text: string) {
    const plain: SecretPlain = { salt: Buffer.from(this.#options.random.bytes(16)).toString('base64'), text }
    return keys.seal(encodeText(JSON.stringify(plain)), secretContext(namespace, name))
  }
}

type Requester = Pick<ChangeOrigin, 'namespace' | 'principal' | 'request'>

const opens = (keys: SealingKeys, { sealed }: SecretRecord, context: string): boolean =>
  attempt(() => keys.open(sealed, context)) !== undefined

function holds(keys: SealingKeys, { sealed }: SecretRecord, context: string, value: Uint8Array): boolean {
  const stored = encodeText((JSON.parse(decodeText(keys.open(sealed, context))) as SecretPlain).text)
  return stored.length === value.length && timingSafeEqual(stored, value)
}

function checkName(name: string): void {
  if (isSecretName(name)) return
  const shown = JSON.stringify(name.slice(0, limits.secretNameChars))
  if (name.length > limits.secretNameChars)
    throw new KeeperError(
      'E_BAD_NAME',
      `secret ${shown}…: the name has ${name.length} characters, at most ${limits.secretNameChars}`,
    )
  throw new KeeperError('E_BAD_NAME', `secret ${shown}: expected letters, digits, and . _ - / between them`)
}

function checkValue(value: Uint8Array): string {
  if (value.length === 0) throw invalidArgument('the secret is empty')
  if (value.length > limits.secretBytesMax)
    throw new KeeperError('E_TOO_LARGE', `a secret has at most ${limits.secretBytesMax} bytes, not ${value.length}`)
  if (!isUtf8(value)) throw invalidArgument('the secret is not UTF-8: encode it, for example in base64')
  return decodeText(value)
}

/** Re-encrypts the former values, which are kept for masks, undos and rollouts, with the newest key. A value whose key is gone is dropped. */
async function resealRetired(actor: Actor, namespace: string, keys: SealingKeys): Promise<void> {
  for (const name of readPaths(actor.member.store, namespace, 'retired'))
    await transact(actor, { principal: 'system', namespace }, (tx) => {
      const stored = tx.get('retired', name)?.values ?? []
      if (stored.every(({ sealed }) => sealed.key === keys.sealsWith)) return
      const context = secretContext(namespace, name)
      const values = stored
        .filter(({ sealed }) => keys.ids.includes(sealed.key))
        .map((one) => ({ ...one, sealed: keys.seal(keys.open(one.sealed, context), context) }))
      tx.set('retired', name, { v: 1, values })
    })
}
