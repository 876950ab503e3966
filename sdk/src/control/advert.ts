import { isDeepStrictEqual } from 'node:util'
import { checkObject, invalidArgument, shown } from '../arguments.js'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import type { Instance, Labels } from './types.js'

/** The data that a process shows its callers, and may change while it runs. A part that it has not set is absent. */
export type Advert = Pick<Instance, 'metadata' | 'weight'>

/** The advert of a message. Empty metadata is left out, because the wire encodes it as no metadata. */
export const advertOf = ({ metadata = {}, weight }: { [Key in keyof Advert]?: Advert[Key] | undefined }): Advert => ({
  ...(Object.keys(metadata).length > 0 && { metadata }),
  ...(weight !== undefined && { weight }),
})

type AdvertDeps = { readonly runtime: Runtime; isLive(): boolean; report(): void }

/** This process's own advert. Changes in quick succession merge into one report. */
export class OwnAdvert {
  readonly #deps: AdvertDeps
  #value: Advert = {}
  /** Set while further reports must wait. */
  #cancelPause: CancelTimer | undefined
  #isUnreported = false

  constructor(deps: AdvertDeps) {
    this.#deps = deps
  }

  get value(): Advert {
    return this.#value
  }

  /** As `Keeper.setMetadata`. */
  setMetadata(metadata: Labels): void {
    checkMetadata(metadata)
    this.#set(advertOf({ ...this.#value, metadata: { ...metadata } }))
  }

  /** As `Keeper.setWeight`. */
  setWeight(weight: number): void {
    if (!Number.isInteger(weight) || weight < 0 || weight > limits.weightMax)
      throw invalidArgument(`weight: expected a whole number from 0 to ${limits.weightMax}, got ${shown(weight)}`)
    this.#set({ ...this.#value, weight })
  }

  /** Ends the pause too, because the first report of the next stream has the newest advert. */
  disconnected(): void {
    this.#cancelPause?.()
    this.#cancelPause = undefined
  }

  #set(value: Advert): void {
    if (isDeepStrictEqual(value, this.#value)) return
    this.#value = value
    this.#isUnreported = true
    if (this.#deps.isLive() && !this.#cancelPause) this.#report()
  }

  #report(): void {
    this.#cancelPause = undefined
    if (!this.#isUnreported) return
    this.#isUnreported = false
    this.#deps.report()
    this.#cancelPause = this.#deps.runtime.setTimer(limits.advertEveryMs, () => this.#report())
  }
}

const isText = (text: unknown): boolean =>
  typeof text === 'string' &&
  Buffer.byteLength(text) <= limits.metadataTextBytesMax &&
  !/[\p{Cc}\p{Cs}\u2028\u2029]/u.test(text)

function checkMetadata(metadata: unknown): void {
  checkObject('metadata', metadata)
  // A Map or a list would pass as empty, or with numbers as its keys.
  if (Symbol.iterator in metadata) throw invalidArgument("metadata: expected a plain object, such as { shard: '7' }")
  const entries = Object.entries(metadata)
  if (entries.length > limits.metadataKeysMax)
    throw new KeeperClientError(
      'E_TOO_MANY',
      `metadata has ${entries.length} keys; the limit is ${limits.metadataKeysMax}`,
    )
  const rule = `strings of up to ${limits.metadataTextBytesMax} bytes, without control characters`
  for (const [key, value] of entries)
    if (key === '' || !isText(key) || !isText(value))
      throw invalidArgument(`metadata ${shown(key)} is ${shown(value)}: expected a key and a value that are ${rule}`)
  const bytes = Buffer.byteLength(entries.flat().join(''))
  if (bytes > limits.metadataBytesMax)
    throw new KeeperClientError('E_TOO_LARGE', `metadata has ${bytes} bytes; the limit is ${limits.metadataBytesMax}`)
}
