/** Writes the files of an artefact. Symbolic links are made last, so nothing is ever written through one. */

import { createHash } from 'node:crypto'
import {
  closeSync,
  futimesSync,
  linkSync,
  mkdirSync,
  openSync,
  statfsSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { limits } from '../limits.js'
import { syncFile } from '../platform.js'

/** Linux's limit on symbolic links in one path. */
const HOPS_MAX = 40

/** Counts the bytes and files of an artefact. Its methods throw above the limits, or if the disk would fill up. */
export class DiskBudget {
  readonly #folder: string
  readonly #blockBytes: number
  #bytes = 0
  #files = 0
  /** Free space is checked again at this byte count, because other programs write to the disk too. */
  #recheckAtBytes = 0

  constructor(folder: string) {
    this.#folder = folder
    this.#blockBytes = statfsSync(folder).bsize
  }

  /** Throws unless this many more bytes and files would fit. */
  expect(bytes: number, files: number): void {
    const more = this.#withinLimits(bytes, files)
    const { bavail, bsize, ffree, files: inodes } = statfsSync(this.#folder)
    // Some file systems have no fixed number of inodes, and say 0.
    if (more > bavail * bsize - limits.freeBytesMin || (inodes > 0 && files > ffree - limits.freeFilesMin))
      throw new Error('the disk is too full for it')
  }

  /** Adds bytes and files to the count. Throws if they do not fit. */
  take(bytes: number, files: number): void {
    const more = this.#withinLimits(bytes, files)
    if (this.#bytes + more > this.#recheckAtBytes) {
      this.expect(bytes, files)
      this.#recheckAtBytes = this.#bytes + more + limits.diskCheckBytes
    }
    this.#bytes += more
    this.#files += files
  }

  /** Returns the disk space for these bytes and files, at one extra block per file. Throws above the limits. */
  #withinLimits(bytes: number, files: number): number {
    const more = bytes + files * this.#blockBytes
    if (this.#files + files > limits.artefactFilesMax)
      throw new Error(`it has more than ${limits.artefactFilesMax} files`)
    if (this.#bytes + more > limits.artefactBytesMax)
      throw new Error(`it takes more than ${limits.artefactBytesMax} bytes`)
    return more
  }
}

export interface FileWriter {
  write(chunk: Uint8Array): void
  end(): void
}

export interface FileFacts {
  readonly mode: number
  readonly mtime?: Date | undefined
}

type Entry = 'folder' | 'file' | { readonly target: string }

/** The folder that an artefact is written to. Its methods take untrusted archive paths, and throw for unsafe ones. */
export class UnpackFolder {
  readonly root: string
  readonly budget: DiskBudget
  /** By the path without `.` and empty parts. The root is `.`. */
  readonly #entries = new Map<string, Entry>([['.', 'folder']])

  constructor(root: string, budget: DiskBudget) {
    this.root = root
    this.budget = budget
    mkdirSync(root, 0o755)
  }

  has(path: string): boolean {
    return this.#entries.has(safePath(path))
  }

  folder(given: string): void {
    const path = safePath(given)
    const before = this.#entries.get(path)
    if (before === 'folder') return
    if (before) throw clash(path, before)
    mkdirSync(this.#add(path, 'folder'), 0o755)
  }

  /** Creates a file. It is never setuid, and only the agent may write it. The root's mode decides who may read. */
  file(path: string, { mode, mtime }: FileFacts): FileWriter {
    const descriptor = openSync(this.#add(safePath(path), 'file'), 'wx', mode & 0o111 ? 0o755 : 0o644)
    return {
      write: (chunk) => {
        this.budget.take(chunk.length, 0)
        writeFileSync(descriptor, chunk)
      },
      end() {
        // Python compares the times of its compiled files, and web servers send them.
        if (mtime && mtime.getTime() > 0) futimesSync(descriptor, mtime, mtime)
        closeSync(descriptor)
      },
    }
  }

  /** Writes a file from a stream, and resolves with its SHA-256. */
  async save(
    path: string,
    facts: FileFacts,
    source: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  ): Promise<string> {
    const [file, hash] = [this.file(path, facts), createHash('sha256')]
    try {
      for await (const chunk of source) {
        hash.update(chunk)
        file.write(chunk)
      }
    } finally {
      file.end()
    }
    return hash.digest('hex')
  }

  link(path: string, target: string): void {
    if (target === '' || target.length > limits.linkCharsMax) throw new Error(`the link ${path} has no valid target`)
    this.#add(safePath(path), { target })
  }

  /** Creates a hard link. `to` is the path of an earlier entry. */
  hardLink(path: string, to: string): void {
    if (escapesRoot(to)) throw new Error(`the hard link ${path} leads out of the artefact, to ${to}`)
    const found = this.#entries.get(safePath(to))
    if (!found || found === 'folder')
      throw new Error(`the hard link ${path} names ${to}, which is not an earlier file of the archive`)
    // tar writes a file that is listed twice as a link to itself.
    if (safePath(path) === safePath(to)) return
    const at = this.#add(safePath(path), found)
    if (found === 'file') linkSync(join(this.root, safePath(to)), at)
  }

  /** Checks and creates the symbolic links, then fsyncs all files, so that a power failure leaves none empty. */
  async finish(): Promise<void> {
    const paths: string[] = []
    for (const [path, entry] of this.#entries)
      if (typeof entry === 'string') paths.push(path)
      else this.#requireInside(path)
    for (const [path, entry] of this.#entries)
      if (typeof entry !== 'string') symlinkSync(entry.target, join(this.root, path))
    const syncing = async (): Promise<void> => {
      for (let path = paths.pop(); path !== undefined; path = paths.pop()) {
        // Only the fsync leaves this thread, because a trip to the pool costs more than an open or a close.
        const fd = openSync(join(this.root, path), 'r')
        await syncFile({ fd }).finally(() => closeSync(fd))
      }
    }
    // Four workers take their paths from the same list.
    await Promise.all([syncing(), syncing(), syncing(), syncing()])
  }

  /** Registers an entry, and returns its path on disk. A later entry of an archive replaces an earlier one. */
  #add(path: string, entry: Entry): string {
    const before = this.#entries.get(path)
    if (before === 'folder') throw clash(path, entry)
    if (path.length > limits.linkCharsMax) throw new Error(`the path ${path.slice(0, 100)}… is too long`)
    this.folder(dirname(path))
    this.budget.take(0, 1)
    if (before === 'file') unlinkSync(join(this.root, path))
    this.#entries.set(path, entry)
    return join(this.root, path)
  }

  /** Throws if a link leaves the tree. It resolves the link as the kernel will, through other links. */
  #requireInside(link: string): void {
    // `at` is the path resolved so far. `ahead` is a stack of the path parts that remain.
    const [at, ahead] = [[] as string[], link.split('/').reverse()]
    const through: string[] = []
    for (let part = ahead.pop(); part !== undefined; part = ahead.pop()) {
      if (part === '..' && at.pop() === undefined) throw leadsOut(link, through)
      if (part === '..' || part === '.' || part === '') continue
      const entry = this.#entries.get([...at, part].join('/'))
      if (typeof entry !== 'object') at.push(part)
      else {
        if (through.push(entry.target) > HOPS_MAX) throw new Error(`the link ${link} forms a loop`)
        if (entry.target.startsWith('/')) throw leadsOut(link, through)
        ahead.push(...entry.target.split('/').reverse())
      }
    }
  }
}

const escapesRoot = (path: string): boolean => path.startsWith('/') || path.split('/').includes('..')

function safePath(path: string): string {
  if (escapesRoot(path)) throw new Error(`${path} leaves the artefact's folder`)
  return join(path, '.')
}

function leadsOut(link: string, through: readonly string[]): Error {
  const hint = /(?:^|\/)bin\/python[\d.]*$/.test(link)
    ? 'make the venv with python3 -m venv --copies'
    : 'pack the file itself, or a relative link to a file inside'
  const chain = through.length > 3 ? [through[0], '…', through.at(-1)] : through
  return new Error(`the link ${link} leads out of the artefact (${chain.join(' → ')}): ${hint}`)
}

const clash = (path: string, other: Entry): Error =>
  new Error(
    typeof other === 'string'
      ? `${path} is both a file and a folder`
      : `${path} is a link to ${other.target}, and the archive has files below it`,
  )

export const specialFile = (path: string): Error =>
  new Error(`${path} is a device, a socket or a pipe: leave it out of the artefact`)
