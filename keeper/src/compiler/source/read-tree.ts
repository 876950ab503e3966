import { type BigIntStats, constants } from 'node:fs'
import { lstat, readdir, realpath } from 'node:fs/promises'
import { dirname, join, sep } from 'node:path'
import { limits } from '../../base/limits.js'
import { allocateShared } from '../../base/shared-bytes.js'
import { compareText } from '../overlays/overlays.js'
import type { Finding } from '../text/finding.js'
import { fileTooLarge } from '../text/text.js'
import type { Diagnostic, SourceFile, SourceTree } from '../types.js'
import { blocking, type FileAccess, inBackground, type OpenFile } from './file-access.js'
import { ignoredNotes, shownPath } from './group.js'
import { formatsIn, type NamedFormats, noFormats } from './named-formats.js'
import { badPath, keeperFolder, looksLikeConfig, nameOf, settingsPath, whyIgnored } from './naming.js'

/**
 * Reads a directory as a tree of config files. Other files get a note and are not read. Symlinks are followed while
 * they stay inside the directory, as in Kubernetes mounts. An unreadable file becomes a problem of the tree. Rejects
 * only when `dir` itself is not a readable directory. It blocks the event loop, so a keeper uses a TreeReader.
 * `onProgress` gets the number of files read so far, every 200 files.
 */
export async function readTree(dir: string, onProgress?: (files: number) => void): Promise<SourceTree> {
  const walk = new TreeWalk(await realpath(dir), new Map(), { access: blocking, onProgress })
  await walk.folder('', [walk.root])
  return walk.tree()
}

/** The rule of the error for a directory that exceeds the limits and is read only in part. */
export const tooLargeRule = 'limit/tree'
const splitHint =
  'keep several directories, each below a first folder of its own, and apply each as a source (keeper apply DIR --source NAME)'

export interface DirectoryReading {
  readonly tree: SourceTree
  /** Identity of the directory: changes when another one takes its place. */
  readonly root: string
  /** How many files were read from disk rather than from the cache. */
  readonly filesRead: number
}

interface CachedFile {
  readonly stamp: string
  readonly file: SourceFile
}

/** Is notified of each folder before the folder is read. */
export interface FolderFollower {
  /**
   * `path` is relative to the root. `id` changes when the folder is replaced. Resolves once the folder is watched.
   * The reader waits for that, so every change is either in what it reads or reported by an event.
   */
  follow(path: string, real: string, id: string): Promise<void>
  /** Called after a full read: `follow` was called for every folder since the previous `done`. */
  done(): void
}

/** Reads the same directory again and again, and opens only the files whose size, inode or times changed. */
export class DirectoryReader {
  readonly #dir: string
  readonly #follower: FolderFollower | undefined
  #known = new Map<string, CachedFile>()
  #last: DirectoryReading | undefined
  #hasLinks = false
  /** The newest read of the whole directory, finished or not. */
  #newest: Pick<TreeWalk, 'formats'> = { formats: noFormats }

  constructor(dir: string, follower?: FolderFollower) {
    this.#dir = dir
    this.#follower = follower
  }

  /** The formats in the settings. A read knows them before it lists any folder of configs. */
  get formats(): NamedFormats {
    return this.#newest.formats
  }

  async read(): Promise<DirectoryReading> {
    const walk = new TreeWalk(await realpath(this.#dir), this.#known, { follower: this.#follower })
    walk.formats = this.formats
    this.#newest = walk
    await walk.folder('', [walk.root])
    this.#follower?.done()
    this.#newest = { formats: walk.formats }
    this.#hasLinks = walk.hasLinks
    this.#known = walk.found
    this.#last = { tree: walk.tree(), root: await identityOf(this.#dir), filesRead: walk.filesRead }
    return this.#last
  }

  /** Reads the whole directory without replacing `#last`, so it may run concurrently with `read` and `update`. */
  async scan(): Promise<SourceTree> {
    const walk = new TreeWalk(await realpath(this.#dir), this.#known)
    await walk.folder('', [walk.root])
    for (const [path, cached] of walk.found) if (this.#known.has(path)) this.#known.set(path, cached)
    return walk.tree()
  }

  /**
   * Reads only `paths`, if each is a known regular file that still exists, the tree has no symlinks, and the
   * settings name the same formats. Otherwise reads the whole directory.
   */
  async update(paths: ReadonlySet<string>): Promise<DirectoryReading> {
    if (this.#hasLinks || [...paths].some((path) => !this.#known.has(path))) return this.read()
    const walk = new TreeWalk(await realpath(this.#dir), this.#known)
    walk.formats = this.formats
    for (const path of paths) await walk.entry(path, [join(walk.root, dirname(path))])
    const last = this.#last
    if (!last || walk.hasLinks || walk.problems.length > 0 || walk.found.size !== paths.size) return this.read()
    const settings = walk.found.get(settingsPath)?.file.bytes
    if (settings && formatsIn(settings).key !== this.formats.key) return this.read()
    for (const [path, cached] of walk.found) this.#known.set(path, cached)
    const files = last.tree.files.map((file) => walk.found.get(file.path)?.file ?? file)
    this.#last = { ...last, tree: { ...last.tree, files }, filesRead: walk.filesRead }
    return this.#last
  }
}

/** Device and inode of a directory, and its real path: what changes when it is replaced. Rejects when it is gone. */
export async function identityOf(dir: string): Promise<string> {
  const real = await realpath(dir)
  return `${idOf(await lstat(real, { bigint: true }))}:${real}`
}

const idOf = ({ dev, ino, birthtimeNs }: BigIntStats): string => `${dev}:${ino}:${birthtimeNs}`

const foldersAtOnce = 16
const progressEvery = 200

interface WalkOptions {
  readonly access?: FileAccess
  readonly onProgress?: ((files: number) => void) | undefined
  readonly follower?: FolderFollower | undefined
}

class TreeWalk {
  readonly root: string
  readonly found = new Map<string, CachedFile>()
  readonly problems: Diagnostic[] = []
  readonly #known: ReadonlyMap<string, CachedFile>
  readonly #access: FileAccess
  readonly #onProgress: (files: number) => void
  readonly #follower: FolderFollower | undefined
  formats = noFormats
  hasLinks = false
  filesRead = 0
  #entries = 0
  #bytes = 0
  #isOverLimit = false

  constructor(
    root: string,
    known: ReadonlyMap<string, CachedFile>,
    { access = inBackground, onProgress = () => {}, follower }: WalkOptions = {},
  ) {
    this.#access = access
    this.root = root
    this.#known = known
    this.#onProgress = onProgress
    this.#follower = follower
  }

  tree(): SourceTree {
    const files = [...this.found.values()].map(({ file }) => file).sort((a, b) => compareText(a.path, b.path))
    const problems = this.problems.toSorted((a, b) => compareText(a.file, b.file) || compareText(a.rule, b.rule))
    return { files, problems }
  }

  /** `folders` are the real paths from the root down to this folder. A repeated one means a symlink loop. */
  async folder(path: string, folders: readonly string[], id = ''): Promise<void> {
    await this.#follower?.follow(path, folders.at(-1) ?? this.root, id)
    let names: Buffer[]
    try {
      names = await readdir(folders.at(-1) ?? this.root, { encoding: 'buffer' })
    } catch (thrown) {
      if (path === '') throw thrown
      this.#problem(path, 'read/folder', `cannot read the folder: ${codeOf(thrown)}`)
      return
    }
    const all = names.flatMap((name) => this.#nameOf(path, name)).sort()
    const entries = path === '' ? await this.#afterSettings(all, folders) : all
    for (let at = 0; at < entries.length && !this.#isOverLimit; at += foldersAtOnce)
      await Promise.all(entries.slice(at, at + foldersAtOnce).map((entry) => this.entry(entry, folders)))
  }

  /** Reads Keeper's own folder first, because the settings say which other files are configs. Returns the rest. */
  async #afterSettings(entries: readonly string[], folders: readonly string[]): Promise<string[]> {
    if (entries.includes(keeperFolder)) await this.entry(keeperFolder, folders)
    this.formats = formatsIn(this.found.get(settingsPath)?.file.bytes)
    return entries.filter((entry) => entry !== keeperFolder)
  }

  /** One file or folder; `folders` as above. */
  async entry(path: string, folders: readonly string[]): Promise<void> {
    if (this.#isOverLimit || this.#isOver(++this.#entries, limits.treeFilesMax, 'files and folders')) return
    const segments = path.split('/')
    const name = segments.at(-1) ?? ''
    const bad = badPath(path, segments)
    if (bad) return this.#problem(path, 'name/path', bad)
    const why = whyIgnored(name, segments.length === 1)
    if (why) return this.#ignore(path, name, why)
    try {
      await this.#visit(path, name, join(folders.at(-1) ?? this.root, name), folders)
    } catch (thrown) {
      // ENOENT means that the entry was deleted after its folder was listed.
      if (codeOf(thrown) !== 'ENOENT') this.#problem(path, 'read/file', `cannot be read: ${reasonOf(thrown)}`)
    }
  }

  async #visit(path: string, name: string, real: string, folders: readonly string[]): Promise<void> {
    let target = real
    let stats = await this.#access.lstat(target)
    if (stats.isSymbolicLink()) {
      this.hasLinks = true
      target = await this.#follow(path, real)
      if (target === '') return
      stats = await this.#access.lstat(target)
    }
    const naming = nameOf(path, this.formats)
    if (naming.kind === 'other') return
    if (stats.isDirectory()) {
      if (looksLikeConfig(name))
        return this.#problem(path, 'name/directory', `${name} is a directory, not a file: rename it`)
      if (folders.includes(target)) return this.#problem(path, 'read/symlink', 'a symlink that forms a loop')
      return this.folder(path, [...folders, target], idOf(stats))
    }
    if (naming.kind === 'ignored') return this.#ignore(path, name, naming.why)
    if (!stats.isFile()) return this.#problem(path, 'read/kind', 'no regular file')
    await this.#file(path, target, stats)
  }

  /** The real path that a symlink leads to, or '' when it may not be followed. */
  async #follow(path: string, link: string): Promise<string> {
    try {
      const target = await realpath(link)
      if (target === this.root || target.startsWith(this.root + sep)) return target
      this.#problem(path, 'read/symlink', 'a symlink that leads out of the directory')
    } catch (thrown) {
      const isLoop = codeOf(thrown) === 'ELOOP'
      this.#problem(path, 'read/symlink', isLoop ? 'a symlink that forms a loop' : 'a symlink that leads nowhere')
    }
    return ''
  }

  async #file(path: string, target: string, stats: BigIntStats): Promise<void> {
    if (stats.size > limits.fileBytesMax) return this.#problem(path, 'limit/file-size', fileTooLarge(stats.size))
    this.#bytes += Number(stats.size)
    if (this.#isOver(this.#bytes, limits.treeBytesMax, 'bytes')) return
    const known = this.#known.get(path)
    if (known?.stamp === stampOf(stats)) return void this.found.set(path, known)
    const read = await readStable(path, await this.#access.open(target, openFlags))
    if ('problem' in read) return this.#problem(path, 'read/file', read.problem)
    this.filesRead++
    if (this.filesRead % progressEvery === 0) this.#onProgress(this.filesRead)
    this.found.set(path, read)
  }

  #nameOf(folder: string, raw: Buffer): string[] {
    const name = raw.toString('utf8')
    const path = folder === '' ? name : `${folder}/${name}`
    if (Buffer.from(name).equals(raw)) return [path]
    this.#problem(path, 'name/path', 'a name that is not UTF-8')
    return []
  }

  #ignore(path: string, name: string, why: string): void {
    // Hidden files of git, editors and Kubernetes (..data, ..2024_…) are expected, and get no note.
    const isHidden = name.startsWith('..') || (name.startsWith('.') && !looksLikeConfig(name))
    for (const note of isHidden ? [] : ignoredNotes(path, why)) this.#report(note)
  }

  #isOver(count: number, most: number, what: string): boolean {
    if (count <= most) return false
    if (!this.#isOverLimit) this.#problem('', tooLargeRule, `more than ${most} ${what} in the directory: ${splitHint}`)
    this.#isOverLimit = true
    return true
  }

  #problem(file: string, rule: string, message: string): void {
    this.#report({ severity: 'error', rule, file, message })
  }

  #report({ severity, rule, file, message }: Finding): void {
    if (this.problems.length >= limits.diagnosticsMax && rule !== tooLargeRule) return
    this.problems.push({ severity, rule, file: shownPath(file), message })
  }
}

const codeOf = (thrown: unknown): string => (thrown as NodeJS.ErrnoException).code ?? String(thrown)

const reasons: Readonly<Record<string, string>> = {
  EACCES: 'permission denied (EACCES)',
  EPERM: 'permission denied (EPERM)',
  EISDIR: 'it is a directory (EISDIR)',
  ELOOP: 'a symlink loop (ELOOP)',
}
const reasonOf = (thrown: unknown): string => reasons[codeOf(thrown)] ?? codeOf(thrown)

const readTries = 5

type Read = CachedFile | { readonly problem: string }

/** A fingerprint of the file's metadata, which changes whenever the content does. */
const stampOf = ({ dev, ino, size, mtimeNs, ctimeNs }: BigIntStats): string =>
  `${dev}:${ino}:${size}:${mtimeNs}:${ctimeNs}`

/** O_NONBLOCK: a pipe that took the file's place must not block. O_NOFOLLOW: the path has no symlink left in it. */
const openFlags = constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOFOLLOW

/** A file's bytes as they were at one moment: read again when it changed meanwhile, and never more than the limit. Closes it. */
async function readStable(path: string, handle: OpenFile): Promise<Read> {
  try {
    for (let tries = 0; tries < readTries; tries++) {
      const before = await handle.stat()
      if (!before.isFile()) return { problem: 'no regular file' }
      if (before.size > limits.fileBytesMax) return { problem: `larger than ${limits.fileBytesMax} bytes` }
      const bytes = await readAll(handle, Number(before.size))
      const after = await handle.stat()
      if (bytes.length === Number(after.size) && stampOf(before) === stampOf(after))
        return { stamp: stampOf(after), file: { path, bytes } }
    }
    return { problem: 'it changes while it is read' }
  } finally {
    await handle.close()
  }
}

async function readAll(handle: OpenFile, size: number): Promise<Uint8Array> {
  const bytes = allocateShared(size)
  let length = 0
  while (length < size) {
    const bytesRead = await handle.read(bytes, length)
    if (bytesRead === 0) break
    length += bytesRead
  }
  return length === size ? bytes : bytes.slice(0, length)
}
