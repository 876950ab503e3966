/**
 * Remembers whether `deploy.init` has filled a data folder. The mark is stored beside the folder, because `initdb` needs an empty one. Nothing in a data folder
 * is deleted: the files of a failed `init` are moved next to the mark.
 */

import { execFile } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { lstat, mkdir, open, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { codeOf } from '../errors.js'
import { limits } from '../limits.js'
import { idOf } from '../logs/log-reader.js'
import { removeTree } from '../permissions/as-user.js'
import { ignoring, walkFolder } from '../permissions/folder-walk.js'
import { syncFile, syncFolder } from '../platform.js'
import { bootId, uptimeMs } from '../system/proc.js'

/** The file `mark.json`. Later releases read it, so its keys must not change. Without it, nothing is known. */
type Mark =
  /** `init` may have written to the folder, and has not succeeded. */
  | { readonly state: 'begun'; readonly bootId: string; readonly wallMs: number }
  /** The folder has the files of an unfinished `init`, and others. Only a person can tell them apart. */
  | { readonly state: 'mixed' }
  /** The folder with this identity needs no `init`. */
  | { readonly state: 'done'; readonly folderId: string }

type Begun = Extract<Mark, { state: 'begun' }>

/** The prefix of a folder with the files of a failed `init`. */
const LEFTOVER = 'failed-'

export class InitMark {
  readonly #data: string
  readonly #folder: string
  readonly #file: string

  /** `folder` holds the mark and the leftovers of the data folder `data`. */
  constructor(data: string, folder: string) {
    this.#data = data
    this.#folder = folder
    this.#file = join(folder, 'mark.json')
  }

  /**
   * Whether the folder has neither had its `init` nor any data. Call `settle` first. The files in `rendered` are no
   * data, because the agent writes them again before each start.
   */
  async isDue(rendered: readonly string[]): Promise<boolean> {
    const [mark, folderId] = [await this.#read(), await this.#folderId()]
    if (mark?.state === 'done' && mark.folderId === folderId) return false
    if ((await this.#entries()).every((name) => rendered.includes(name))) return true
    await this.#write({ state: 'done', folderId })
    return false
  }

  /** Empties a folder that `isDue`, and notes durably that `init` may write to it. */
  async begin(rendered: readonly string[]): Promise<void> {
    const names = (await readdir(this.#folder).catch(ignoring('ENOENT'))) ?? []
    if (names.filter((name) => name.startsWith(LEFTOVER)).length >= limits.initLeftoversMax)
      throw new Error(
        `init has failed with ${limits.initLeftoversMax} different leftovers: delete ${join(this.#folder, LEFTOVER)}*`,
      )
    for (const name of await this.#entries()) if (rendered.includes(name)) await rm(join(this.#data, name))
    await this.#write({ state: 'begun', bootId, wallMs: Date.now() })
  }

  /** Makes the files of an `init` that exited with 0 durable, then the mark. False if a reboot may have lost some. */
  async succeed(): Promise<boolean> {
    const mark = await this.#read()
    if (mark?.state !== 'begun' || mark.bootId !== bootId) return mark?.state === 'done'
    await syncTree(this.#data)
    await this.#write({ state: 'done', folderId: await this.#folderId() })
    return true
  }

  /**
   * Clears the folder after an `init` that did not succeed; no process of it may be left. Returns where its files are,
   * if it had any. Rejects while they are mixed with others. `unwatched` is given if no agent saw the end, so that an
   * operator may have filled the folder since.
   */
  async settle(unwatched?: { readonly endedWallMs?: number | undefined }): Promise<string | undefined> {
    const mark = await this.#read()
    if (!mark || mark.state === 'done') return undefined
    const names = await this.#entries()
    const isMixed = mark.state === 'mixed'
    const others = !isMixed && unwatched ? await this.#notOfInit(names, mark, unwatched.endedWallMs) : []
    const isAllInits = !isMixed && others.length === 0
    if (others.length < names.length && !isAllInits) {
      if (!isMixed) await this.#write({ state: 'mixed' })
      throw new Error(
        `${this.#data} has files of an init that did not finish, and others: empty it, or delete ${this.#file} to start on it`,
      )
    }
    const leftover = isAllInits && names.length > 0 ? await this.#moveAside(names) : undefined
    await this.forget()
    return leftover
  }

  /** Removes the mark, durably. */
  async forget(): Promise<void> {
    await rm(this.#file, { force: true })
    await syncFolder(this.#folder).catch(ignoring('ENOENT'))
  }

  /** The entries that changed while `init` did not run. A copy can keep a file's mtime, but not its ctime. */
  async #notOfInit(names: readonly string[], mark: Begun, endedWallMs: number | undefined): Promise<string[]> {
    const bootWallMs = mark.bootId === bootId ? undefined : Date.now() - uptimeMs()
    // An end time before the start belongs to another attempt, or the clock has stepped.
    const untilMs = [endedWallMs, bootWallMs].find((ms) => ms !== undefined && ms >= mark.wallMs) ?? Infinity
    const others: string[] = []
    for (const name of names) {
      const { ctimeMs } = await lstat(join(this.#data, name))
      if (Math.max(mark.wallMs - ctimeMs, ctimeMs - untilMs) > limits.fileTimeSlackMs) others.push(name)
    }
    return others
  }

  /** A leftover replaces an earlier one with the same names and sizes, so that retries do not fill the disk. */
  async #moveAside(names: readonly string[]): Promise<string> {
    const moved = join(this.#folder, `${LEFTOVER}${randomUUID()}`)
    await mkdir(moved, 0o700)
    for (const name of names) await move(join(this.#data, name), join(moved, name))
    const listing = createHash('sha256')
    for await (const { name, stats } of walkFolder(moved)) listing.update(`${name}\0${stats.isFile() && stats.size}\0`)
    const leftover = join(this.#folder, `${LEFTOVER}${listing.digest('hex').slice(0, 12)}`)
    await removeTree(leftover)
    await rename(moved, leftover)
    for (const folder of [leftover, this.#data]) await syncFolder(folder)
    return leftover
  }

  /** A folder that is a disk of its own has `lost+found`. */
  async #entries(): Promise<string[]> {
    return (await readdir(this.#data)).filter((name) => name !== 'lost+found')
  }

  async #folderId(): Promise<string> {
    return idOf(await stat(this.#data, { bigint: true }))
  }

  async #read(): Promise<Mark | undefined> {
    const text = await readFile(this.#file, 'utf8').catch(ignoring('ENOENT'))
    try {
      return text === undefined ? undefined : JSON.parse(text)
    } catch (cause) {
      throw new Error(`${this.#file} is damaged: delete it, and empty ${this.#data} if init has not finished`, {
        cause,
      })
    }
  }

  async #write(mark: Mark): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 })
    await writeFile(`${this.#file}.new`, JSON.stringify(mark), { mode: 0o600, flush: true })
    await rename(`${this.#file}.new`, this.#file)
    for (const folder of [this.#folder, dirname(this.#folder), dirname(this.#data)]) await syncFolder(folder)
  }
}

/** A data folder may be a link to another disk, and only `mv` moves files from there. */
async function move(from: string, to: string): Promise<void> {
  try {
    await rename(from, to)
  } catch (error) {
    // An agent that is not root cannot move a folder that `init` made read-only.
    if (codeOf(error) === 'EACCES') await promisify(execFile)('chmod', ['u+w', from])
    else if (codeOf(error) !== 'EXDEV') throw error
    await promisify(execFile)('mv', [from, to])
  }
}

async function syncTree(folder: string): Promise<void> {
  for await (const { path, stats } of walkFolder(folder)) {
    const handle = stats.isFile() || stats.isDirectory() ? await open(path).catch(ignoring('EACCES')) : undefined
    if (handle) await syncFile(handle).finally(() => handle.close())
  }
}
