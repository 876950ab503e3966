/**
 * Turns compiled configs into the entries of a ResultCache, and back. An entry is encrypted with a hash of the config's
 * files, the keeper's labels and the compiler's code. So only a compile of the same input can read it, and a damaged or
 * foreign entry is a miss.
 */

import { hash, randomBytes } from 'node:crypto'
import { deserialize, serialize } from 'node:v8'
import { attempt } from '../../base/attempt.js'
import { limits } from '../../base/limits.js'
import { getOrInsert } from '../../base/maps.js'
import { decrypt, encrypt, nonceBytes } from '../../base/sealing.js'
import { joinShared } from '../../base/shared-bytes.js'
import type { SavedUnits } from '../config/compiler.js'
import type { SavedUnit } from '../config/unit.js'
import { type ConfigGroup, filesOf } from '../source/group.js'
import { hashOf } from '../text/canonical.js'
import type { Entries } from './result-cache.js'

interface Address {
  /** The name of the entry. */
  readonly slot: string
  readonly key: Uint8Array
}

/** The entries of one compile. */
export class SealedUnits implements SavedUnits {
  /** The entries that the cache has returned for `slotsOf`. */
  found: Entries = new Map()
  /** The new entries, which go into the cache after the compile. */
  readonly made = new Map<string, Uint8Array>()
  readonly #salt: string
  readonly #addresses = new Map<ConfigGroup, Address>()

  /** `salt` differs for compilers that may give other results for the same files. */
  constructor(salt: string) {
    this.#salt = salt
  }

  slotsOf(groups: readonly ConfigGroup[]): string[] {
    return groups.map((group) => this.#addressOf(group).slot)
  }

  get(group: ConfigGroup): SavedUnit | undefined {
    const { slot, key } = this.#addressOf(group)
    const entry = this.found.get(slot)
    if (!entry) return undefined
    return attempt(() => {
      const unit: SavedUnit = deserialize(decrypt(key, entry.subarray(0, nonceBytes), entry.subarray(nonceBytes)))
      // As a view, each blob would take its whole buffer to the other thread.
      const blobs = new Map(Array.from(unit.result.blobs, ([name, view]) => [name, new Uint8Array(view)]))
      return { ...unit, result: { ...unit.result, blobs } }
    })
  }

  set(group: ConfigGroup, unit: SavedUnit): void {
    const bytes = [...unit.result.blobs.values()].reduce((sum, { length }) => sum + length, 0)
    if (bytes > limits.compileCacheBytes * entryShareMax) return
    const { slot, key } = this.#addressOf(group)
    const nonce = randomBytes(nonceBytes)
    this.made.set(slot, joinShared([nonce, encrypt(key, nonce, serialize(unit))]))
  }

  #addressOf(group: ConfigGroup): Address {
    return getOrInsert(this.#addresses, group, () => {
      const files = filesOf(group)
      const input = JSON.stringify(files.map(({ file, format }) => [file.path, format, hashOf(file.bytes)]))
      // The versions of a large config share a slot, so that its edits do not displace all other configs.
      const isLarge = files.some(({ file }) => file.bytes.length >= limits.largeValueBytesMin)
      return {
        slot: hash('sha256', `slot ${this.#salt} ${isLarge ? group.name : input}`, 'hex'),
        key: hash('sha256', `key ${this.#salt} ${input}`, 'buffer'),
      }
    })
  }
}

/** One config may take this share of the cache. */
const entryShareMax = 1 / 4
