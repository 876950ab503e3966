/** Caches the parts of directories that clients have sent to this member. On a miss, a client sends the part again. */

import { LRUCache } from 'lru-cache'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { hashOfPart } from '../../../compiler/source/tree-parts.js'
import type { SourceFile } from '../../../compiler/types.js'

type Part = readonly SourceFile[]

/** The memory of a file beside its path and bytes. */
const OVERHEAD_BYTES = 300

const sizeOf = (part: Part): number =>
  part.reduce((sum, { path, bytes }) => sum + path.length + bytes.length + OVERHEAD_BYTES, OVERHEAD_BYTES)

/** One request's use of the known parts. */
export interface PartsOffer {
  /** The files that the client need not send. */
  readonly known: Part
  /** The numbers of the other parts. */
  readonly lacking: number[]
  add(part: number, file: SourceFile): void
  /** Remembers the parts that have come. Throws E_INVALID_ARGUMENT unless they are the announced ones. */
  end(): void
}

export class KnownParts {
  readonly #parts = new LRUCache<string, Part>({ maxSize: limits.treePartsBytes, sizeCalculation: sizeOf })

  /** A client finds only what its own principal has sent, so a hash shows nothing about the files of others. */
  offer(principal: string, hashes: readonly Uint8Array[]): PartsOffer {
    if (hashes.length > limits.treeFilesMax)
      throw new KeeperError('E_TOO_LARGE', `the directory has more than ${limits.treeFilesMax} files`)
    const keyOf = (hash: Uint8Array): string => `${Buffer.from(hash).toString('base64')} ${principal}`
    const keys = hashes.map(keyOf)
    const found = keys.map((key) => this.#parts.get(key))
    const lacking = found.flatMap((part, at) => (part ? [] : at))
    const sent = new Map<number, SourceFile[]>()
    return {
      known: found.flatMap((part) => part ?? []),
      lacking,
      add: (part, file) => void getOrInsert(sent, part, () => []).push(file),
      end: () => {
        const isAnnounced = (at: number): boolean => keyOf(hashOfPart(sent.get(at) ?? [])) === keys[at]
        if (sent.size !== lacking.length || !lacking.every(isAnnounced))
          throw invalidArgument('the files are not those of the parts that the keeper has asked for')
        for (const [at, part] of sent) this.#parts.set(keys[at] as string, part)
      },
    }
  }
}
