/** Puts secrets into values, for the processes and agents that may have them. Secrets are opened nowhere else. */

import { createHash } from 'node:crypto'
import { decodeText, encodeText } from '../../../base/codec.js'
import { asKeeperError, KeeperError } from '../../../base/errors.js'
import type { Sealed, SealingKeys } from '../../../base/sealing.js'
import { type SecretPlain, secretContext, secretPlaceholder } from '../../../model/records/secret.js'
import { decodeRecord, recordKey } from '../../../model/records.js'
import type { StoreReader } from '../../../store/types.js'

/** A value as a process gets it, or why there is none now. */
export interface Filled {
  /** The newest revision of its secrets. */
  readonly revision: number
  /** JSON that ends with blanks made of the secrets' salts: nobody can guess a secret by the hash of the value. */
  readonly bytes: Uint8Array
  /** SHA-256 of `bytes`, hex. */
  readonly hash: string
  readonly error?: KeeperError
}

interface Opened extends SecretPlain {
  readonly revision: number
}

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }

const mark = Buffer.from('${secret:')

export class SecretValues {
  readonly #store: StoreReader
  readonly #keys: SealingKeys | undefined

  constructor(store: StoreReader, keys: SealingKeys | undefined) {
    this.#store = store
    this.#keys = keys
  }

  /** The value of a blob with its secrets; undefined when it names none. */
  fill(namespace: string, blobHash: string): Filled | undefined {
    const blob = this.#store.blob(blobHash)
    if (!blob || !Buffer.from(blob.buffer, blob.byteOffset, blob.length).includes(mark)) return undefined
    const value: Json = JSON.parse(decodeText(blob))
    const names = [...namesIn(value)].sort()
    if (names.length === 0) return undefined
    const nothing = { revision: 0, bytes: new Uint8Array(), hash: '' }
    try {
      const secrets = new Map(names.map((name) => [name, this.#open(namespace, name)]))
      return {
        ...filled(value, secrets),
        revision: Math.max(...[...secrets.values()].map(({ revision }) => revision)),
      }
    } catch (thrown) {
      return { ...nothing, error: asKeeperError(thrown) }
    }
  }

  /** Throws E_SECRET_UNKNOWN, E_SECRET_KEY, E_CORRUPT. */
  fillText(namespace: string, text: string): string {
    return text.replace(secretPlaceholder, (_all, name: string) => this.#open(namespace, name).text)
  }

  /** Throws E_SECRET_KEY, E_CORRUPT. No message quotes the secret. */
  unseal(namespace: string, name: string, sealed: Sealed): SecretPlain {
    if (!this.#keys) throw new KeeperError('E_SECRET_KEY', `this keeper has no key to open the secret ${name}`)
    return JSON.parse(decodeText(this.#keys.open(sealed, secretContext(namespace, name))))
  }

  /** Throws E_SECRET_UNKNOWN, and as `unseal`. */
  #open(namespace: string, name: string): Opened {
    const kv = this.#store.get('system', recordKey(namespace, 'secret', name))
    if (!kv) throw new KeeperError('E_SECRET_UNKNOWN', `there is no secret ${name}`)
    return { ...this.unseal(namespace, name, decodeRecord('secret', kv.value).sealed), revision: kv.modRevision }
  }
}

function namesIn(value: Json, found = new Set<string>()): ReadonlySet<string> {
  if (typeof value === 'string') for (const [, name = ''] of value.matchAll(secretPlaceholder)) found.add(name)
  else if (typeof value === 'object' && value !== null) for (const part of Object.values(value)) namesIn(part, found)
  return found
}

/** Bytes that end in blanks. Placeholders within the text of a secret are not replaced. */
function filled(value: Json, secrets: ReadonlyMap<string, Opened>): Pick<Filled, 'bytes' | 'hash'> {
  // Every reader of JSON takes the escape for `$`. By it an agent knows that a secret asks nothing of its process.
  const jsonOf = (name: string): string =>
    JSON.stringify(secrets.get(name)?.text ?? '')
      .slice(1, -1)
      .replace(/\$(?=\{ref:process)/g, '\\u0024')
  // A mark that no value has keeps the place of each secret while the rest is written.
  const place = `<${createHash('sha256').update(JSON.stringify(value)).digest('hex')}>`
  const text = JSON.stringify(value, (_key, part: Json) =>
    typeof part === 'string' ? part.replace(secretPlaceholder, `${place}$1${place}`) : part,
  )
    .split(place)
    .map((piece, at) => (at % 2 === 0 ? piece : jsonOf(piece)))
    .join('')
  const salts = [...secrets.values()].map(({ salt }) => salt).join()
  const bytes = encodeText(text + blanksOf(createHash('sha256').update(salts).digest()))
  return { bytes, hash: createHash('sha256').update(bytes).digest('hex') }
}

const blanks = ' \t\n\r'

/** Bytes as blanks, which mean nothing in JSON: two bits each. */
const blanksOf = (bytes: Uint8Array): string =>
  [...bytes].map((byte) => [6, 4, 2, 0].map((shift) => blanks[(byte >> shift) & 3]).join('')).join('')
