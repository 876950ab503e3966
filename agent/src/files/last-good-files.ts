/** Stores the newest set of files with which a program was up or has reloaded, and the reloads that it has refused since. */

import type { ProgramMemory } from '@keeper/sdk'
import { reasonOf } from '../errors.js'
import { type FileSet, hashesOf, hasTexts } from './file-set.js'

/** The `source` of a refused set → the reason. */
type Refused = Readonly<Record<string, string>>

/** Other releases read this, so its keys must not change. */
interface Stored {
  readonly proven?: Pick<FileSet, 'files' | 'source' | 'place'> | undefined
  readonly refused?: Refused
  /** 0.14.0 needs this key. Its entries are not read, because they also blame files for crashes. */
  readonly refusals: readonly never[]
}

/** 0.14.0 has stored the configs of a second set under names with this prefix. */
const SECOND_SET = 'spare:'

export interface LastGoodOptions {
  /** Where the set is kept. Without it, nothing outlasts this object. */
  readonly memory: ProgramMemory | undefined
  tell(line: string): void
}

export class LastGoodFiles {
  /** Resolves when the memory of earlier runs is read. */
  readonly loaded: Promise<void>
  readonly #options: LastGoodOptions
  #set: FileSet | undefined
  /** Two entries at most: one for new configs, and one for new lists in the configs of `#set`. */
  #refused: Refused = {}
  #saved: Promise<void> = Promise.resolve()
  /** Why the last save has failed. The same reason is not repeated. */
  #saveFault: string | undefined

  constructor(options: LastGoodOptions) {
    this.#options = options
    this.loaded = this.#load()
  }

  get set(): FileSet | undefined {
    return this.#set
  }

  /** Resolves when all changes are on disk, or have failed to get there. */
  get saved(): Promise<void> {
    return this.#saved
  }

  /** Why a reload has refused the configs of `set`, with whatever lists. Undefined if none has. */
  refusalOf(set: FileSet): string | undefined {
    return hasTexts(this.#set?.hashes, set) ? undefined : this.#refused[set.source]
  }

  /** The program is up with `set`, or has reloaded it. */
  keep(set: FileSet): void {
    const before = this.#set
    if (before?.source === set.source && hasTexts(before.hashes, set)) return
    // A refusal of newer configs stays if only the lists or settings of the current configs have changed.
    const hasMovedOn =
      before && Object.entries(set.configs).some(([name, { hash }]) => before.configs[name]?.hash !== hash)
    const staying = Object.entries(this.#refused).filter(
      ([source]) => source !== set.source && source !== before?.source,
    )
    this.#refused = hasMovedOn ? {} : Object.fromEntries(staying)
    this.#set = set
    this.#save()
  }

  /** A reload with `set` has left the program on its old files. */
  refuse(set: FileSet, reason: string): void {
    if (this.#refused[set.source] === reason) return
    const own = this.#set?.source
    const staying = Object.entries(this.#refused).filter(([source]) => source === own || set.source === own)
    this.#refused = { ...Object.fromEntries(staying), [set.source]: reason }
    this.#save()
  }

  async #load(): Promise<void> {
    const found = await this.#options.memory?.load()
    if (!found) return
    const { proven, refused = {} } = JSON.parse(found.text) as Stored
    const configs = Object.fromEntries(Object.entries(found.configs).filter(([name]) => !name.startsWith(SECOND_SET)))
    this.#set = proven && { ...proven, hashes: hashesOf(proven.files), configs }
    this.#refused = refused
  }

  #save(): void {
    const { memory, tell } = this.#options
    const set = this.#set
    const proven = set && { files: set.files, source: set.source, place: set.place }
    const text = JSON.stringify({ proven, refused: this.#refused, refusals: [] } satisfies Stored)
    this.#saved = this.#saved
      .then(() => memory?.save({ configs: set?.configs ?? {}, text }))
      .then(() => undefined, reasonOf)
      .then((fault) => {
        if (fault && fault !== this.#saveFault) tell(`its last good files are not saved: ${fault}`)
        this.#saveFault = fault
      })
  }
}
