/** The persistent folders for `deploy.data`: `data/<cluster>,<role>,<instance>`. `keeper data remove` deletes one. */

import { randomUUID } from 'node:crypto'
import { chmod, chown, lstat, mkdir, readdir, realpath, rename, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { reasonOf } from '../errors.js'
import { InitMark } from '../launch/init-mark.js'
import type { User } from '../permissions/allow-list.js'
import { removeTree } from '../permissions/as-user.js'
import { ignoring, walkFolder } from '../permissions/folder-walk.js'
import { syncFolder } from '../platform.js'
import { folderNameOf } from './state-file.js'

/** The prefix of deleted folders. It cannot collide, because no deployed role's cluster begins with `_`. */
const DELETED = '_deleted-'

/** Holds a folder for each data folder on which `deploy.init` was checked or run. */
const MARKS = '_init'

export class DataFolders {
  readonly #parent: string

  constructor(parent: string) {
    this.#parent = parent
  }

  /** Lists the instances that have a folder here, as `cluster/role/instance`. */
  async list(): Promise<string[]> {
    const names = (await readdir(this.#parent).catch(ignoring('ENOENT'))) ?? []
    return names
      .filter((name) => /^[^,]+,[^,]+,[^,]+$/.test(name))
      .map((name) => name.replaceAll(',', '/').replace(/%2C|%25/g, decodeURIComponent))
      .sort()
  }

  /** Creates an instance's folder if needed, and makes its user the owner. The instance must not be running. */
  async open(path: string, { uid, gid }: User): Promise<string> {
    const folder = join(this.#parent, folderNameOf(path))
    try {
      await mkdir(this.#parent, { recursive: true, mode: 0o711 })
      if (!(await lstat(folder).catch(ignoring('ENOENT')))) {
        await this.markOf(path).forget()
        await mkdir(folder, { recursive: true, mode: 0o700 })
        await chown(folder, uid, gid)
        await syncFolder(this.#parent)
      }
      const before = await stat(folder)
      // Only the former user's files change. The folder itself comes last, so after a crash the next start repeats it.
      if (before.uid !== uid)
        for await (const entry of walkFolder(folder))
          if (entry.stats.uid === before.uid) await chown(entry.path, uid, gid)
      if (before.mode & 0o077) await chmod(folder, 0o700)
      return await realpath(folder)
    } catch (cause) {
      throw new Error(`cannot prepare the data folder ${folder}: ${reasonOf(cause)}`, { cause })
    }
  }

  markOf(path: string): InitMark {
    return new InitMark(join(this.#parent, folderNameOf(path)), join(this.#parent, MARKS, folderNameOf(path)))
  }

  /** Renames the folder away at once, and deletes its files in the background, because that can be slow. */
  async remove(path: string): Promise<void> {
    if (!(await this.list()).includes(path)) return
    for (const parent of [this.#parent, join(this.#parent, MARKS)])
      await rename(join(parent, folderNameOf(path)), join(this.#parent, `${DELETED}${randomUUID()}`)).catch(
        ignoring('ENOENT'),
      )
    await syncFolder(this.#parent)
    void this.sweep()
  }

  /** Removes the files of deleted folders. Never rejects. */
  async sweep(): Promise<void> {
    for (const name of await readdir(this.#parent).catch(() => []))
      if (name.startsWith(DELETED)) await removeTree(join(this.#parent, name)).catch(() => {})
  }
}
