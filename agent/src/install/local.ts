/** Copies a file or folder of this host. Each is opened as the role's user, so the kernel decides what may be read. */

import { createHash } from 'node:crypto'
import { closeSync, constants, createReadStream, fstatSync, openSync, readdirSync, readlinkSync } from 'node:fs'
import { resolve } from 'node:path'
import { isBelow, pathFrom, pathOf, type User, whyOutOfReach } from '../allow-list.js'
import { codeOf } from '../errors.js'
import { fileNameOf } from '../wanted.js'
import type { Copied } from './install.js'
import type { Job } from './job.js'
import { specialFile, type Tree } from './tree.js'

type Ids = Pick<User, 'uid' | 'gid'>

const READ = constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOCTTY
const nobody: Ids = { uid: 65_534, gid: 65_534 }

/** `work` must be synchronous, and no other work may be in flight: the effective user is that of all threads. */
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

/** The working folder of the process must be the first of `job.folders`. */
export async function copyLocal(job: Job, to: Tree): Promise<Copied> {
  const { artefact, folders, dataDir, user } = job
  const path = resolve(folders[0], artefact.from)
  const source = new Source(user, to)
  const fd = source.open(pathFrom(folders[0], path), path, READ)
  try {
    const real = readlinkSync(pathOf({ fd }))
    const refusal = whyOutOfReach(folders, dataDir, real)
    if (refusal) throw new Error(`${path} ${refusal}`)
    if (isBelow(real, dataDir)) throw new Error(`${path} holds the agent's --data-dir`)
    const found = fstatSync(fd)
    if (!found.isFile() && !found.isDirectory()) throw new Error('it is neither a file nor a folder')
    const sum = found.isFile() ? await source.copyFile(fd, fileNameOf(artefact), 0o755) : await source.copyFolder(fd)
    return { sum, isFolder: found.isDirectory(), isPublic: source.isPublic }
  } finally {
    closeSync(fd)
  }
}

class Source {
  /** Any user could open all that was opened. Only a role that runs as root asks. */
  isPublic: boolean
  readonly #user: User
  readonly #to: Tree
  readonly #sums: { readonly path: Buffer; readonly sum: string }[] = []

  constructor(user: User, to: Tree) {
    this.#user = user
    this.#to = to
    this.isPublic = user.uid === 0
  }

  open(path: string, shown: string, flags: number): number {
    try {
      if (this.isPublic) closeSync(asUser(nobody, () => openSync(path, flags)))
    } catch {
      this.isPublic = false
    }
    return this.#asUser(shown, () => openSync(path, flags))
  }

  copyFile(fd: number, path: string, withMode = 0): Promise<string> {
    const { mode, mtime, size } = fstatSync(fd)
    this.#to.room.expect(size, 1)
    return this.#to.save(path, { mode: mode | withMode, mtime }, createReadStream('', { fd, autoClose: false }))
  }

  /** The sum of a folder is that of `sha256sum`'s lines for its files, in the order of their paths' bytes. */
  async copyFolder(fd: number): Promise<string> {
    await this.#walk(fd, '.')
    const lines = this.#sums.sort((a, b) => a.path.compare(b.path)).map(({ path, sum }) => `${sum}  ${path}\n`)
    return createHash('sha256').update(lines.join('')).digest('hex')
  }

  /** Each entry is opened from the descriptor of its folder, so a link that appears meanwhile leads nowhere. */
  async #walk(fd: number, folder: string): Promise<void> {
    this.#to.folder(folder)
    for (const entry of readdirSync(pathOf({ fd }), { withFileTypes: true })) {
      const [from, path] = [`${pathOf({ fd })}/${entry.name}`, `${folder}/${entry.name}`]
      if (entry.isSymbolicLink()) {
        const target = this.#asUser(path, () => readlinkSync(from))
        this.#to.link(path, target)
        continue
      }
      if (!entry.isFile() && !entry.isDirectory()) throw specialFile(path)
      const inner = this.open(from, path, READ | constants.O_NOFOLLOW)
      try {
        const found = fstatSync(inner)
        if (found.isDirectory()) await this.#walk(inner, path)
        else if (found.isFile()) this.#sums.push({ path: Buffer.from(path), sum: await this.copyFile(inner, path) })
        else throw specialFile(path)
      } finally {
        closeSync(inner)
      }
    }
  }

  #asUser<Result>(shown: string, work: () => Result): Result {
    try {
      return asUser(this.#user, work)
    } catch (cause) {
      const code = codeOf(cause)
      if (code === 'ENOENT' || code === 'ENOTDIR') throw new Error(`${shown} does not exist`, { cause })
      throw code === 'EACCES' ? new Error(`user ${this.#user.name} may not read ${shown}`, { cause }) : cause
    }
  }
}
