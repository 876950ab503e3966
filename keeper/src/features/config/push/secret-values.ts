/** Fills secrets into values, for the processes and agents that may have them. Secrets are decrypted nowhere else. */

import { createHash } from 'node:crypto'
import { shortSecretsOf } from '@keeper/agent/mask'
import { exactJson, parseExact } from '@keeper/proto/wire'
import { asBuffer, decodeText, encodeText } from '../../../base/codec.js'
import { asKeeperError, KeeperError } from '../../../base/errors.js'
import type { Sealed, SealingKeys } from '../../../base/sealing.js'
import { secretsOf } from '../../../compiler/refs/placeholders.js'
import type { Json } from '../../../compiler/text/json.js'
import { readRecord } from '../../../model/read.js'
import {
  type RetiredValue,
  type SecretPlain,
  secretContext,
  secretPlaceholder,
  urlEncoded,
} from '../../../model/records/secret.js'
import type { StoreReader } from '../../../store/types.js'

/** A value as a process gets it, or why there is none now. */
export interface Filled {
  /** The newest revision of its secrets. */
  readonly revision: number
  /** The JSON, followed by white space that encodes the secrets' salts, so that its hash cannot confirm a guess. */
  readonly bytes: Uint8Array
  /** SHA-256 of `bytes`, hex. */
  readonly hash: string
  /** As `ConfigChange.short_secrets`. */
  readonly shortSecrets: readonly string[]
  readonly error?: KeeperError
}

interface Decrypted extends SecretPlain {
  readonly revision: number
}

export const secretMark = Buffer.from('${secret:')

export class SecretValues {
  readonly #store: StoreReader
  readonly #keys: SealingKeys | undefined

  constructor(store: StoreReader, keys: SealingKeys | undefined) {
    this.#store = store
    this.#keys = keys
  }

  /**
   * The value of a blob with its secrets; undefined when it names none. `awaited` is a rollout that has not reached the
   * process. A secret that this rollout changes has its former value.
   */
  fill(namespace: string, blobHash: string, awaited?: string): Filled | undefined {
    const blob = this.#store.blob(blobHash)
    if (!blob || !asBuffer(blob).includes(secretMark)) return undefined
    const value: Json = parseExact(decodeText(blob))
    const names = secretsOf([value]).map(({ name }) => name)
    if (names.length === 0) return undefined
    const nothing = { revision: 0, bytes: new Uint8Array(), hash: '', shortSecrets: [] }
    try {
      const secrets = new Map(names.map((name) => [name, this.#decrypt(namespace, name, awaited)]))
      return {
        ...filled(value, secrets),
        shortSecrets: shortSecretsOf([...secrets.values()].flatMap(({ text }) => formsOf(text))),
        revision: Math.max(...[...secrets.values()].map(({ revision }) => revision)),
      }
    } catch (thrown) {
      return { ...nothing, error: asKeeperError(thrown) }
    }
  }

  /** `awaited` is as in `fill`. Throws E_SECRET_UNKNOWN, E_SECRET_KEY, E_CORRUPT. */
  fillText(namespace: string, text: string, awaited?: string): string {
    return text.replace(secretPlaceholder, (_all, name: string, filter?: string) =>
      filtered(this.#decrypt(namespace, name, awaited).text, filter),
    )
  }

  /** Decrypts a secret. Throws E_SECRET_KEY or E_CORRUPT, and no message quotes the secret. */
  unseal(namespace: string, name: string, sealed: Sealed): SecretPlain {
    if (!this.#keys) throw new KeeperError('E_SECRET_KEY', `this keeper has no key to open the secret ${name}`)
    return JSON.parse(decodeText(this.#keys.open(sealed, secretContext(namespace, name))))
  }

  /** Throws E_SECRET_UNKNOWN, and as `unseal`. */
  #decrypt(namespace: string, name: string, awaited?: string): Decrypted {
    const live = readRecord(this.#store, namespace, 'secret', name)
    if (!live) throw new KeeperError('E_SECRET_UNKNOWN', `there is no secret ${name}`)
    const former =
      awaited !== undefined && live.record.changeSet === awaited ? this.#endedBy(namespace, name, awaited) : undefined
    const plain = this.unseal(namespace, name, (former ?? live.record).sealed)
    return { ...plain, revision: former?.revisions?.[0] ?? live.modRevision }
  }

  /** The value of a secret that a change set has replaced. Throws E_SECRET_UNKNOWN if it is gone. */
  #endedBy(namespace: string, name: string, changeSet: string): RetiredValue {
    const values = readRecord(this.#store, namespace, 'retired', name)?.record.values
    const former = values?.find(({ endedBy }) => endedBy === changeSet)
    if (former?.revisions) return former
    throw new KeeperError('E_SECRET_UNKNOWN', `the former value of the secret ${name} is gone`)
  }
}

const filtered = (text: string, filter: string | undefined): string => (filter ? urlEncoded(text) : text)

/** The texts that a mask needs for a secret. A mask derives the form of `encodeURIComponent` by itself. */
export const formsOf = (text: string): string[] =>
  urlEncoded(text) === encodeURIComponent(text) ? [text] : [text, urlEncoded(text)]

/** Fills in the secrets and appends the salt. Placeholders within the text of a secret are not replaced. */
function filled(value: Json, secrets: ReadonlyMap<string, Decrypted>): Pick<Filled, 'bytes' | 'hash'> {
  // Escape `$` and `{`, so that an agent takes no text inside a secret for a process placeholder or a tag of a list.
  const jsonOf = ([name = '', filter]: readonly string[]): string =>
    JSON.stringify(filtered(secrets.get(name)?.text ?? '', filter))
      .slice(1, -1)
      .replace(/\$(?=\{ref:process)/g, '\\u0024')
      .replace(/\{(?=\{)/g, '\\u007b')
  // A unique marker delimits each secret's name while the value is serialized.
  const marker = `<${createHash('sha256').update(exactJson(value)).digest('hex')}>`
  const text = exactJson(value, (_key, part) =>
    typeof part === 'string' ? part.replace(secretPlaceholder, `${marker}$1$2${marker}`) : part,
  )
    .split(marker)
    // After the split, the pieces at odd indices are the names of secrets, each with its filter.
    .map((piece, at) => (at % 2 === 0 ? piece : jsonOf(piece.split('|'))))
    .join('')
  const salts = [...secrets.values()].map(({ salt }) => salt).join()
  const bytes = encodeText(text + asWhitespace(createHash('sha256').update(salts).digest()))
  return { bytes, hash: createHash('sha256').update(bytes).digest('hex') }
}

const whitespace = ' \t\n\r'

/** Encodes bytes as white space, which JSON ignores: two bits for each character. */
export const asWhitespace = (bytes: Uint8Array): string =>
  [...bytes].map((byte) => [6, 4, 2, 0].map((shift) => whitespace[(byte >> shift) & 3]).join('')).join('')
