/** Copies a file or folder of this host. Each is opened as the role's user, so the kernel decides what may be read. */

import { createHash } from 'node:crypto'
import { closeSync, constants, fstatSync, openSync, readdirSync, readlinkSync, readSync } from 'node:fs'
import { resolve } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { pathFrom, pathOf, type User, whyOutOfReach } from '../allow-list.js'
import { isBelow } from '../bindings.js'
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

/** A change of user stops all threads, so one change opens so many entries. */
const BATCH_ENTRIES = 32
const chunk = Buffer.allocUnsafe(1024 * 1024)

function* chunksOf(fd: number): Generator<Buffer> {
  for (let bytes = readSync(fd, chunk); bytes > 0; bytes = readSync(fd, chunk)) yield chunk.subarray(0, bytes)
}

/** Where a file is opened, and how a reason names it. */
interface Place {
  readonly from: string
  readonly path: string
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

  /** After a failure the installer ends, which closes what is open. */
  open(places: readonly Place[], flags: number): { readonly fd: number; readonly path: string }[] {
    try {
      if (this.isPublic) asUser(nobody, () => places.map(({ from }) => closeSync(openSync(from, flags))))
    } catch {
      this.isPublic = false
    }
    return this.#asUser(places, ({ from, path }) => ({ fd: openSync(from, flags), path }))
  }

  copyFile(fd: number, path: string, withMode = 0): Promise<string> {
    const { mode, mtime, size } = fstatSync(fd)
    this.#to.room.expect(size, 1)
    return this.#to.save(path, { mode: mode | withMode, mtime }, chunksOf(fd))
  }

  /** The sum of a folder is that of `sha256sum`'s lines for its files, in the order of their paths' bytes. */
  async copyFolder(fd: number): Promise<string> {
    await this.#walk(fd, '.')
    const lines = this.#sums.sort((a, b) => a.path.compare(b.path)).map(({ path, sum }) => `${sum}  ${path}\n`)
    return createHash('sha256').update(lines.join('')).digest('hex')
  }

  /** Each entry is opened from the descriptor of its folder, so a link that appears meanwhile leads nowhere. */
  async #walk(folderFd: number, folder: string): Promise<void> {
    this.#to.folder(folder)
    const [links, others]: [Place[], Place[]] = [[], []]
    for (const entry of readdirSync(pathOf({ fd: folderFd }), { withFileTypes: true })) {
      const place = { from: `${pathOf({ fd: folderFd })}/${entry.name}`, path: `${folder}/${entry.name}` }
      if (entry.isSymbolicLink()) links.push(place)
      else if (entry.isFile() || entry.isDirectory()) others.push(place)
      else throw specialFile(place.path)
    }
    for (const { path, target } of this.#asUser(links, ({ from, path }) => ({ path, target: readlinkSync(from) })))
      this.#to.link(path, target)
    for (let at = 0; at < others.length; at += BATCH_ENTRIES) {
      // The installer must notice the end of its agent.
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

  #asUser<Result>(places: readonly Place[], read: (place: Place) => Result): Result[] {
    const explained = (place: Place): Result => {
      try {
        return read(place)
      } catch (cause) {
        const code = codeOf(cause)
        if (code === 'ENOENT' || code === 'ENOTDIR') throw new Error(`${place.path} does not exist`, { cause })
        throw code === 'EACCES' ? new Error(`user ${this.#user.name} may not read ${place.path}`, { cause }) : cause
      }
    }
    return places.length === 0 ? [] : asUser(this.#user, () => places.map(explained))
  }
}
