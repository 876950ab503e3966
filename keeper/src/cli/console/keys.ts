import { createHash, randomBytes } from 'node:crypto'

const newSecret = (): string => randomBytes(32).toString('base64url')

/** Secrets are compared by hash, so that the time of a comparison reveals nothing. */
const hashOf = (secret: string): string => createHash('sha256').update(secret).digest('hex')

/**
 * Admits browsers. The key in the printed address works once, because addresses end up in histories and terminals. A
 * browser gets a token for it, which ends with the command.
 */
export class BrowserKeys {
  #key = ''
  readonly #tokens = new Set<string>()

  /** Creates a new key, which invalidates the previous one. */
  next(): string {
    const key = newSecret()
    this.#key = hashOf(key)
    return key
  }

  /** The token for a key; undefined for a wrong or used one. */
  redeem(key: string): string | undefined {
    if (hashOf(key) !== this.#key) return undefined
    this.#key = ''
    const token = newSecret()
    this.#tokens.add(hashOf(token))
    return token
  }

  admits(token: string | undefined): boolean {
    return token !== undefined && this.#tokens.has(hashOf(token))
  }
}
