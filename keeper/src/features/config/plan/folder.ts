/** Compares a compiled folder with the earlier revisions of its configs, file by file. */

import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import type { CompiledConfig, CompileOutput } from '../../../compiler/types.js'
import {
  editOf,
  type Fate,
  type FileEdit,
  fateOf,
  linesBroughtBack,
  onePieceOf,
  type Pieces,
  piecesOf,
} from '../../../model/file-edits.js'
import type { ConfigFile, HistoryRecord, PublishedTree, SourceRecord } from '../../../model/records/config.js'
import { isFromFiles } from '../../../model/sources.js'
import { valuesOf } from '../records/digest.js'
import { essencesOf } from '../records/respelling.js'
import type { PublishView } from '../types.js'

export interface PastRevision {
  readonly revision: number
  readonly entry: HistoryRecord
  /** True if the files of a source had this content: they published it, or copied it from an intervention. */
  readonly wasInFiles: boolean
  /** The publish whose files had it, if the source still remembers that. */
  readonly tree: PublishedTree | undefined
}

/** An earlier edit of a file, and what the folder does to it. */
export interface JudgedEdit extends FileEdit {
  readonly path: string
  readonly fate: Fate
}

type WithFiles = { readonly files: readonly ConfigFile[] } | undefined

type WithValues = Pick<CompiledConfig, 'overlays' | 'variants'> | undefined

const asFiles = (config: WithValues): WithFiles =>
  config && {
    files: config.variants.map(({ overlays, hash }) => ({
      path: overlays.map((at) => config.overlays[at]?.file).join(),
      hash,
    })),
  }

export const hashAt = (config: WithFiles, path: string): string | undefined =>
  config?.files.find((file) => file.path === path)?.hash

/** It caches the pieces of files, so it serves one plan. */
export class Folder {
  /** The source's remembered publishes, newest first. */
  readonly trees: readonly PublishedTree[]
  readonly configs: ReadonlyMap<string, CompiledConfig>
  readonly #view: PublishView
  readonly #blobs: CompileOutput['blobs']
  readonly #pieces = new Map<string | undefined, Pieces>()
  #comparedBytes = 0

  constructor(view: PublishView, { configs, blobs }: CompileOutput, source: SourceRecord | undefined) {
    this.trees = source?.trees ?? []
    this.configs = new Map(configs.map((config) => [config.name, config]))
    this.#view = view
    this.#blobs = blobs
  }

  /** The newest revisions of a config, oldest first. */
  pastOf(name: string): PastRevision[] {
    const revisions = this.#view.historyRevisions(name).slice(-limits.staleRevisionsMax)
    return revisions.flatMap((revision) => {
      const entry = this.#view.historyAt(name, revision)
      if (!entry) return []
      const adopter = this.trees.findLast(({ adopted = {} }) => adopted[name] === revision)
      const tree = isFromFiles(entry) ? this.trees.find((one) => hasPublished(one, entry)) : adopter
      return { revision, entry, wasInFiles: isFromFiles(entry) || adopter !== undefined, tree }
    })
  }

  /**
   * Identifies what processes get from a revision of a held config. Order and spelling count only if the files have
   * differed from the live config by nothing else.
   */
  meaningOf(name: string): (config: Parameters<typeof valuesOf>[0]) => string {
    const published = this.pastOf(name).findLast(({ wasInFiles }) => wasInFiles)?.entry.config
    if (!published?.keepsSource || valuesOf(published) !== valuesOf(this.#view.config(name)?.record)) return valuesOf
    return (config) => valuesOf(config) + essencesOf(config, (hash) => this.#blobs.get(hash) ?? this.#view.blob(hash))
  }

  /** Judges the edits from `before` to `after` that last in `newest`. `undefined` stands for no config. */
  judge(name: string, before: WithFiles, after: WithFiles, newest: WithFiles): JudgedEdit[] {
    return this.#judge(before, after, newest, this.configs.get(name))
  }

  /** As `judge`, for the compiled values. Each combination of overlays counts as a file. */
  judgeValues(name: string, before: WithValues, after: WithValues, newest: WithValues): JudgedEdit[] {
    return this.#judge(asFiles(before), asFiles(after), asFiles(newest), asFiles(this.configs.get(name)))
  }

  /** The paths at which the folder's files of a config differ from `other`. */
  differingPaths(name: string, other: WithFiles): string[] {
    const own = this.configs.get(name)
    const paths = [own, other].flatMap((config) => config?.files.map(({ path }) => path) ?? [])
    return paths.filter((path) => hashAt(own, path) !== hashAt(other, path))
  }

  /** Where the files of a config bring back what an edit removed, as `FILE:LINE`. */
  linesAgainst(name: string, edit: JudgedEdit): string[] {
    const hash = hashAt(this.configs.get(name), edit.path)
    // A file beyond the limit was not compared by lines.
    if (edit.fate !== 'taken-back' || hash === undefined || !this.#pieces.has(hash)) return []
    return linesBroughtBack(edit, this.#blobs.get(hash) ?? this.#view.blob(hash)).map((line) => `${edit.path}:${line}`)
  }

  #judge(before: WithFiles, after: WithFiles, newest: WithFiles, own: WithFiles): JudgedEdit[] {
    const paths = new Set([before, after].flatMap((config) => config?.files.map(({ path }) => path) ?? []))
    return [...paths].flatMap((path): JudgedEdit[] => {
      const hashes = [before, after, newest, own].map((config) => hashAt(config, path))
      const [beforeHash, afterHash, newestHash, ownHash] = hashes
      if (beforeHash === afterHash) return []
      if (ownHash === newestHash) return [{ path, fate: 'kept', lines: [], parts: [] }]
      const piecesAt = this.#reader(hashes)
      const edit = editOf(piecesAt(beforeHash), piecesAt(afterHash), piecesAt(newestHash))
      return [{ ...edit, path, fate: fateOf(edit, piecesAt(ownHash)) }]
    })
  }

  /** Reads these files by lines while the limit allows it, because that blocks the event loop. */
  #reader(hashes: readonly (string | undefined)[]): (hash: string | undefined) => Pieces {
    const bytesOf = (hash: string | undefined): Uint8Array | undefined =>
      hash === undefined ? undefined : (this.#blobs.get(hash) ?? this.#view.blob(hash))
    for (const hash of new Set(hashes)) if (!this.#pieces.has(hash)) this.#comparedBytes += bytesOf(hash)?.length ?? 0
    if (this.#comparedBytes > limits.comparedFileBytesMax) return (hash) => onePieceOf(bytesOf(hash))
    return (hash) => getOrInsert(this.#pieces, hash, () => piecesOf(bytesOf(hash)))
  }
}

const hasPublished = ({ changeSet, wallMs }: PublishedTree, entry: HistoryRecord): boolean =>
  changeSet === undefined ? wallMs === entry.wallMs : changeSet === entry.config.changeSet
