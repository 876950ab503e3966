/** Copies a file or folder of this host. Each is opened as the role's user, so the kernel decides what may be read. */

import { createHash } from 'node:crypto'
import { closeSync, constants, fstatSync, openSync, readdirSync, readlinkSync, readSync } from 'node:fs'
import { resolve } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { fileNameOf } from '../artefacts/wanted.js'
import { codeOf } from '../errors.js'
import { pathFrom, pathOf, type User, whyOutOfReach } from '../permissions/allow-list.js'
import { isBelow } from '../permissions/bindings.js'
import type { Copied, InstallJob } from './job.js'
import { specialFile, type UnpackFolder } from './tree.js'

type Ids = Pick<User, 'uid' | 'gid'>

const READ = constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOCTTY
const nobody: Ids = { uid: 65_534, gid: 65_534 }

/** Runs `work` as a user. It must be synchronous, with no I/O in flight, because the user changes for all threads. */
function asUser<Result>({ uid, gid }: Ids, work: () => Result): Result {
  if (uid === process.getuid?.()) return work()
  process.setgroups?.([])
  process.setegid?.(gid)
  process.seteuid?.(uid)
  try {
    return work()
  } finally {
    process.seteuid?.(0)
    process.setegid?.(0)
  }
}

/** Copies a local artefact into `to`. The installer's working folder must be the first of `job.folders`. */
export async function copyLocal(job: InstallJob, to: UnpackFolder): Promise<Copied> {
  const { artefact, folders, dataDir, user } = job
  const path = resolve(folders[0], artefact.from)
  const source = new Source(user, to)
  const fd = source.open([{ from: pathFrom(folders[0], path), path }], READ)[0]?.fd ?? -1
  try {
    const real = readlinkSync(pathOf({ fd }))
    const refusal = whyOutOfReach(job, dataDir, real)
    if (refusal) throw new Error(`${path} ${refusal}`)
    if (isBelow(real, dataDir)) throw new Error(`${path} holds the agent's --data-dir`)
    if (job.closed.some((one) => isBelow(real, one))) throw new Error(`${path} holds an --allow-dir of other roles`)
    const found = fstatSync(fd)
    if (!found.isFile() && !found.isDirectory()) throw new Error('it is neither a file nor a folder')
    const sum = found.isFile() ? await source.copyFile(fd, fileNameOf(artefact), 0o755) : await source.copyFolder(fd)
    return { sum, isFolder: found.isDirectory(), isPublic: source.isPublic }
  } finally {
    closeSync(fd)
  }
}

/** Entries are opened in batches, because each change of user stops all threads. */
const BATCH_ENTRIES = 32
const chunk = Buffer.allocUnsafe(1024 * 1024)

function* chunksOf(fd: number): Generator<Buffer> {
  for (let bytes = readSync(fd, chunk); bytes > 0; bytes = readSync(fd, chunk)) yield chunk.subarray(0, bytes)
}

/** `from` is the path to open, and `path` is the name for messages and for the copy. */
interface SourcePath {
  readonly from: string
  readonly path: string
}

class Source {
  /** True while every user could read all files so far. It is tracked only for a role that runs as root. */
  isPublic: boolean
  readonly #user: User
  readonly #to: UnpackFolder
  readonly #sums: { readonly path: Buffer; readonly sum: string }[] = []

  constructor(user: User, to: UnpackFolder) {
    this.#user = user
    this.#to = to
    this.isPublic = user.uid === 0
  }

  /** Opens files as the user. A failure leaks descriptors, which is harmless because the installer then exits. */
  open(items: readonly SourcePath[], flags: number): { readonly fd: number; readonly path: string }[] {
    try {
      // The source is public as long as the user `nobody` can open each file too.
      if (this.isPublic) asUser(nobody, () => items.map(({ from }) => closeSync(openSync(from, flags))))
    } catch {
      this.isPublic = false
    }
    return this.#asUser(items, ({ from, path }) => ({ fd: openSync(from, flags), path }))
  }

  /** Copies a file, and resolves with its SHA-256. `withMode` has permission bits to add to the source's. */
  copyFile(fd: number, path: string, withMode = 0): Promise<string> {
    const { mode, mtime, size } = fstatSync(fd)
    this.#to.budget.expect(size, 1)
    return this.#to.save(path, { mode: mode | withMode, mtime }, chunksOf(fd))
  }

  /** Copies a folder. Its checksum is the SHA-256 of the `sha256sum` lines of its files, sorted bytewise by path. */
  async copyFolder(fd: number): Promise<string> {
    await this.#walk(fd, '.')
    const lines = this.#sums.sort((a, b) => a.path.compare(b.path)).map(({ path, sum }) => `${sum}  ${path}\n`)
    return createHash('sha256').update(lines.join('')).digest('hex')
  }

  /** Opens each entry through its folder's descriptor, so that a link that is swapped in is never followed. */
  async #walk(folderFd: number, folder: string): Promise<void> {
    this.#to.folder(folder)
    const [links, others]: [SourcePath[], SourcePath[]] = [[], []]
    for (const entry of readdirSync(pathOf({ fd: folderFd }), { withFileTypes: true })) {
      const item = { from: `${pathOf({ fd: folderFd })}/${entry.name}`, path: `${folder}/${entry.name}` }
      if (entry.isSymbolicLink()) links.push(item)
      else if (entry.isFile() || entry.isDirectory()) others.push(item)
      else throw specialFile(item.path)
    }
    for (const { path, target } of this.#asUser(links, ({ from, path }) => ({ path, target: readlinkSync(from) })))
      this.#to.link(path, target)
    for (let at = 0; at < others.length; at += BATCH_ENTRIES) {
      // Yields to the event loop, so that the installer notices when its agent exits.
      await nextTurn()
      for (const { fd, path } of this.open(others.slice(at, at + BATCH_ENTRIES), READ | constants.O_NOFOLLOW)) {
        const found = fstatSync(fd)
        if (found.isDirectory()) await this.#walk(fd, path)
        else if (found.isFile()) this.#sums.push({ path: Buffer.from(path), sum: await this.copyFile(fd, path) })
        else throw specialFile(path)
        closeSync(fd)
      }
    }
  }

  #asUser<Result>(items: readonly SourcePath[], read: (item: SourcePath) => Result): Result[] {
    const explained = (item: SourcePath): Result => {
      try {
        return read(item)
      } catch (cause) {
        const code = codeOf(cause)
        if (code === 'ENOENT' || code === 'ENOTDIR') throw new Error(`${item.path} does not exist`, { cause })
        throw code === 'EACCES' ? new Error(`user ${this.#user.name} may not read ${item.path}`, { cause }) : cause
      }
    }
    return items.length === 0 ? [] : asUser(this.#user, () => items.map(explained))
  }
}
