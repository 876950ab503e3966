import { once } from 'node:events'
import { createWriteStream, type WriteStream, writeFileSync } from 'node:fs'
import { readdir, rmdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { makeFolder } from '../../base/make-folder.js'
import { formats } from '../../compiler/formats/parse.js'
import { printValue } from '../../compiler/formats/print.js'
import { foldedName, prefixesOf } from '../../compiler/source/group.js'
import { badPath, keeperFolder, looksLikeConfig, settingsPath, whyIgnored } from '../../compiler/source/naming.js'
import { type Json, keyProblem } from '../../compiler/text/json.js'
import { type Content, contentOf, extensionOf } from './content.js'
import type { Item, Skipped } from './item.js'
import { Notes } from './notes.js'
import { ImportSettings } from './settings.js'

export interface ImportCounts {
  items: number
  /** Scalar values. They are collected in one file for each folder. */
  plain: number
  files: number
  skipped: number
}

/** The plain values of one folder. A plain value is a scalar: a string, a number or a boolean. */
interface PlainValues {
  readonly values: Map<string, Json>
  bytes: number
}

/** The limits of a config directory: its number of files and folders, and its total bytes. */
export type ImportBounds = Readonly<Record<'treeFilesMax' | 'treeBytesMax', number>>

/** The list of skipped values. The compiler ignores its folder. */
export const skippedFile = '_import/skipped.jsonl'

/**
 * Writes imported values as a config directory. Plain values are written last, because their files take the names that
 * remain free.
 */
export class ConfigWriter {
  readonly counts: ImportCounts = { items: 0, plain: 0, files: 0, skipped: 0 }
  /** The first few skipped values. */
  readonly examples: Skipped[] = []
  readonly notes = new Notes()
  readonly #out: string
  readonly #cluster: string
  readonly #isNew: boolean
  /** By the path of their folder. */
  readonly #plain = new Map<string, PlainValues>()
  #plainBytes = 0
  /** Case-folded name → name, for the configs and folders that were written. */
  readonly #spellings = new Map<string, string>()
  readonly #configs = new Set<string>()
  readonly #folders = new Set<string>()
  readonly #settings = new ImportSettings()
  readonly #bounds: ImportBounds
  #skippedStream: WriteStream | undefined
  /** Files and folders so far; the list of left-out values counts as one file. */
  #entries = 1
  #bytes = 0

  private constructor(out: string, cluster: string, bounds: ImportBounds, isNew: boolean) {
    this.#isNew = isNew
    this.#bounds = bounds
    this.#out = out
    this.#cluster = cluster
  }

  /**
   * Creates a writer for `out`. Top-level values go into the folder `cluster`. Rejects with E_DATA_EXISTS unless `out`
   * is empty or missing.
   */
  static async open(out: string, cluster: string, bounds: ImportBounds = limits): Promise<ConfigWriter> {
    const there = await readdir(out).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return []
      throw new KeeperError('E_INVALID_ARGUMENT', `--out ${out}: ${error.message}`, { out }, { cause: error })
    })
    if (there.length > 0) throw new KeeperError('E_DATA_EXISTS', `${out} is not empty`, { out })
    const isNew = (await makeFolder(out)) !== undefined
    return new ConfigWriter(out, cluster, bounds, isNew)
  }

  /** Writes one value to a file, or lists it as skipped with the reason. */
  async add(given: Item): Promise<void> {
    this.counts.items++
    const item = given.path.length === 1 ? { ...given, path: [this.#cluster, ...given.path] } : given
    const { path, bytes, extension = '' } = item
    const declared = formats.has(extension) ? extension : extensionOf(path.at(-1) ?? '')
    const content = item.content ?? contentOf(bytes, declared)
    const reason = await this.#addContent(item, content)
    if (reason !== undefined) await this.skip({ path: path.join('/'), reason })
    else if (!item.content) this.#noteGuesses(path, content, declared)
  }

  async skip(skipped: Skipped): Promise<void> {
    this.counts.skipped++
    if (this.examples.length < examplesMax) this.examples.push(skipped)
    if (!this.#skippedStream) {
      await makeFolder(join(this.#out, dirname(skippedFile)))
      this.#skippedStream = createWriteStream(join(this.#out, skippedFile))
    }
    if (!this.#skippedStream.write(`${JSON.stringify(skipped)}\n`)) await once(this.#skippedStream, 'drain')
  }

  /** Called last after a failure: removes the directory when the writer created it and it is empty. */
  async removeIfEmpty(): Promise<void> {
    if (this.#isNew) await rmdir(this.#out).catch(() => {})
  }

  /** Writes the collected scalar values and the settings. Call it after the last value. */
  async finish(): Promise<void> {
    for (const [folder, { values }] of this.#plain) await this.#writePlain(folder, values)
    if (!this.#settings.isEmpty) {
      await makeFolder(join(this.#out, keeperFolder))
      await writeFile(join(this.#out, settingsPath), this.#settings.print())
    }
    if (!this.#skippedStream) return
    this.#skippedStream.end()
    await once(this.#skippedStream, 'close')
  }

  #noteGuesses(path: readonly string[], content: Content, declared: string): void {
    if (content.kind === 'plain' && typeof content.value !== 'string') this.notes.add('guessedTypes')
    // A guess of JSON gets no note, because a text that parses as JSON is almost surely meant as JSON.
    if (content.kind === 'file' && declared === '' && content.extension !== 'json')
      this.notes.add('guessedFormat', path.join('/'))
    const profile = path.findIndex((segment) => /^[\w.-]+,[\w.-]+$/.test(segment))
    if (profile >= 0) this.notes.add('springProfiles', path.slice(0, profile + 1).join('/'))
  }

  /** Adds a classified value. Like the methods below, it returns the reason if the value is skipped. */
  async #addContent(item: Item, content: Content): Promise<string | undefined> {
    const { path, bytes, isOverlay = false, audience } = item
    if (content.kind === 'unfit') return content.reason
    if (content.kind === 'plain')
      return isOverlay ? 'a plain text cannot be an overlay' : this.#addPlain(path, content.value, bytes.length)
    const whole = path.join('/')
    const name = item.content || extensionOf(path.at(-1) ?? '') === '' ? whole : whole.slice(0, whole.lastIndexOf('.'))
    const config = name.replace(/@.*/, '')
    if (isOverlay && !this.#configs.has(config)) return `${config}, which it overlays, was left out`
    // The first setting adds two entries: the settings file and its folder.
    if ((content.isFlat || content.isText || audience) && this.#settings.isEmpty) this.#entries += 2
    const reason = pathProblem(path, isOverlay) ?? (await this.#write(name, content.extension, bytes))
    if (reason === undefined) this.#settings.add(config, content, audience)
    return reason
  }

  /** Collects a scalar value for its folder's file. Its name becomes a key, so it need not be a valid file name. */
  #addPlain(path: readonly string[], value: Json, valueBytes: number): string | undefined {
    const [above, key = ''] = [path.slice(0, -1), path.at(-1)]
    const reason = pathProblem([...above, 'values']) ?? keyProblem(key)
    if (reason !== undefined) return reason
    if (key === '$delete') return reservedName
    const folder = this.#plain.get(above.join('/')) ?? { values: new Map<string, Json>(), bytes: 0 }
    const bytes = valueBytes + key.length
    if (folder.values.has(key)) return 'another value has this name'
    if (folder.bytes + bytes > limits.fileBytesMax / 2 || folder.values.size >= limits.importPlainMax)
      return 'its folder has too many plain values for one file'
    if (this.#plainBytes + bytes > this.#bounds.treeBytesMax) return full(`${this.#bounds.treeBytesMax} bytes`)
    this.#plainBytes += bytes
    folder.bytes += bytes
    folder.values.set(key, value)
    this.#plain.set(above.join('/'), folder)
    return undefined
  }

  /**
   * Writes a folder's plain values as a config named after the folder, or `common` for a cluster's folder. If that name
   * is taken, `/values` is appended.
   */
  async #writePlain(folder: string, values: ReadonlyMap<string, Json>): Promise<void> {
    let name = folder.includes('/') ? folder : `${folder}/common`
    // A name is also taken if it is another folder with plain values, whose own file needs that name.
    const isTaken = (): boolean => this.#configs.has(name) || (name !== folder && this.#plain.has(name))
    while (isTaken() || pathProblem(name.split('/')) === reservedName) name += '/values'
    const reason = await this.#write(name, 'yaml', Buffer.from(printValue('yaml', Object.fromEntries(values))))
    if (reason === undefined) this.counts.plain += values.size
    else for (const key of values.keys()) await this.skip({ path: `${folder}/${key}`, reason })
  }

  async #write(name: string, extension: string, bytes: Uint8Array): Promise<string | undefined> {
    const { treeFilesMax, treeBytesMax } = this.#bounds
    const path = `${name}.${extension}`
    const prefixes = prefixesOf(name)
    const fresh = prefixes.slice(0, -1).filter((folder) => !this.#folders.has(folder))
    const caseCollision = prefixes.find((prefix) => (this.#spellings.get(foldedName(prefix)) ?? prefix) !== prefix)
    if (caseCollision !== undefined) return `${caseCollision} differs from another name only by case`
    if (this.#configs.has(name)) return 'another config has this name'
    if (this.#entries + fresh.length + 1 > treeFilesMax) return full(`${treeFilesMax} files and folders`)
    if (this.#bytes + bytes.length > treeBytesMax) return full(`${treeBytesMax} bytes`)
    const bad = badPath(path)
    if (bad !== undefined) return bad
    if (fresh.length > 0) await makeFolder(dirname(join(this.#out, path)))
    // It blocks, because three trips to the thread pool cost more than a small file.
    writeFileSync(join(this.#out, path), bytes, { flag: 'wx', mode: PRIVATE })
    for (const prefix of prefixes) this.#spellings.set(foldedName(prefix), prefix)
    for (const folder of fresh) this.#folders.add(folder)
    this.#configs.add(name)
    this.#entries += fresh.length + 1
    this.#bytes += bytes.length
    this.counts.files++
    return undefined
  }
}

/** Any imported value may be a password. */
const PRIVATE = 0o600
const examplesMax = 10
const reservedName = 'a name that is reserved here'

const full = (most: string): string =>
  `a directory has at most ${most}: import a part of it, into a directory of its own`

/** The reason why a path cannot be a config; undefined if it can. */
function pathProblem(path: readonly string[], isOverlay = false): string | undefined {
  const bad = badPath(path.join('/'), path)
  if (bad !== undefined) return bad
  for (const [at, segment] of path.entries()) {
    if (segment === '.') return 'a name that is not a valid file name'
    if (at === 0 && segment === keeperFolder) return reservedName
    const why = whyIgnored(segment, at === 0)
    if (why !== undefined) return why
    if (/[@\\:]/.test(segment) && !isOverlay) return 'a name with @, \\ or :'
    if (at < path.length - 1 && looksLikeConfig(segment)) return 'a folder that is named like a config file'
  }
  return /\.(?:schema|overlays)(?:\.[^.]*)?$/i.test(path.at(-1) ?? '') ? reservedName : undefined
}
