import { createCipheriv, createDecipheriv, createHash } from 'node:crypto'
import { KeeperError } from './errors.js'
import type { Random } from './random.js'

/** Bytes that only a holder of the key can read. All but `key` is base64. */
export interface Sealed {
  /** Id of the key, 16 hex digits. */
  readonly key: string
  readonly nonce: string
  /** The ciphertext, followed by the authentication tag. */
  readonly bytes: string
}

interface SealingKey {
  readonly id: string
  readonly bytes: Uint8Array
}

const keyBytes = 32
export const nonceBytes = 12
const tagBytes = 16
const cipher = 'aes-256-gcm'

/** Returns the ciphertext, followed by the authentication tag. `context` is associated data. */
export function encrypt(key: Uint8Array, nonce: Uint8Array, plain: Uint8Array, context = ''): Buffer {
  const sealing = createCipheriv(cipher, key, nonce).setAAD(Buffer.from(context))
  return Buffer.concat([sealing.update(plain), sealing.final(), sealing.getAuthTag()])
}

/** Throws unless `encrypt` has made `bytes` with the same key, nonce and context. */
export function decrypt(key: Uint8Array, nonce: Uint8Array, bytes: Uint8Array, context = ''): Buffer {
  const opening = createDecipheriv(cipher, key, nonce, { authTagLength: tagBytes })
  opening.setAAD(Buffer.from(context)).setAuthTag(bytes.subarray(-tagBytes))
  return Buffer.concat([opening.update(bytes.subarray(0, -tagBytes)), opening.final()])
}

/**
 * Keys for encryption at rest (AES-256-GCM, a random nonce each time). The first key encrypts; all keys decrypt. To
 * rotate: put a new key first, and encrypt everything again. Earlier snapshots still need the old key.
 */
export class SealingKeys {
  readonly #keys: readonly SealingKey[]
  readonly #random: Random

  /** Throws E_SECRET_KEY unless each of `keys` has 32 bytes and there is one at least. */
  constructor(keys: readonly Uint8Array[], random: Random) {
    if (keys.length === 0) throw new KeeperError('E_SECRET_KEY', 'there is no key')
    if (keys.some((key) => key.length !== keyBytes))
      throw new KeeperError('E_SECRET_KEY', `a key has ${keyBytes} bytes, in base64`)
    this.#keys = keys.map((bytes) => ({ id: idOf(bytes), bytes }))
    this.#random = random
  }

  /** The ids of all keys, the encrypting one first. Ids are not secret. */
  get ids(): string[] {
    return this.#keys.map(({ id }) => id)
  }

  get sealsWith(): string {
    return (this.#keys[0] as SealingKey).id
  }

  /** Encrypts `plain`. `context` is associated data: `open` needs the same value. */
  seal(plain: Uint8Array, context: string): Sealed {
    const key = this.#keys[0] as SealingKey
    const nonce = this.#random.bytes(nonceBytes)
    const bytes = encrypt(key.bytes, nonce, plain, `${key.id} ${context}`)
    return { key: key.id, nonce: Buffer.from(nonce).toString('base64'), bytes: bytes.toString('base64') }
  }

  /** Decrypts. Throws E_SECRET_KEY if the key is unknown, and E_CORRUPT if authentication fails. */
  open(sealed: Sealed, context: string): Uint8Array {
    const key = this.#keys.find(({ id }) => id === sealed.key)
    if (!key) throw new KeeperError('E_SECRET_KEY', `sealed with key ${sealed.key}, which is not here`)
    try {
      const nonce = Buffer.from(sealed.nonce, 'base64')
      return decrypt(key.bytes, nonce, Buffer.from(sealed.bytes, 'base64'), `${key.id} ${context}`)
    } catch (cause) {
      throw new KeeperError('E_CORRUPT', `${context} cannot be decrypted: its bytes were changed`, {}, { cause })
    }
  }
}

/** Derives a key's public id. It is a hash, which reveals nothing about a random key. */
const idOf = (key: Uint8Array): string =>
  createHash('sha256').update('keeper key ').update(key).digest('hex').slice(0, 16)

/** Parses a key file: base64 keys, separated by line breaks or commas. `#` begins a comment. Throws E_SECRET_KEY. */
export function readSealingKeys(text: string, random: Random): SealingKeys {
  const lines = text
    .split(/[\n,]/)
    .map((line) => line.replace(/#.*/, '').trim())
    .filter(Boolean)
  return new SealingKeys(
    lines.map((line) => Buffer.from(line, 'base64')),
    random,
  )
}

/** A new key, as a line of a file. */
export const newSealingKey = (random: Random): string => Buffer.from(random.bytes(keyBytes)).toString('base64')
