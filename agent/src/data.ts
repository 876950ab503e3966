/** The lasting folders of names with `deploy.data`: `data/<cluster>,<role>,<name>`. Only `keeper data delete` removes one. */

import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { chmod, chown, mkdir, readdir, realpath, rename, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { User } from './allow-list.js'
import { removeTree } from './as-user.js'
import { codeOf, reasonOf } from './errors.js'
import { syncFolder } from './platform.js'
import { folderNameOf } from './state-file.js'

const run = promisify(execFile)

/** No cluster of a deployed role begins with `_`. */
const DELETED = '_deleted-'

export class DataFolders {
  readonly #parent: string

  constructor(parent: string) {
    this.#parent = parent
  }

  /** The names that have a folder here, as `cluster/role/name`. */
  async list(): Promise<string[]> {
    const names = await readdir(this.#parent).catch((error: unknown) => {
      if (codeOf(error) === 'ENOENT') return []
      throw error
    })
    return names
      .filter((name) => /^[^,]+,[^,]+,[^,]+$/.test(name))
      .map((name) => name.replaceAll(',', '/').replace(/%2C|%25/g, decodeURIComponent))
      .sort()
  }

  /** Gives the folder of a name to its user, and makes it if it is missing. No process of the name may run. */
  async open(path: string, { uid, gid }: User): Promise<string> {
    const folder = join(this.#parent, folderNameOf(path))
    try {
      await mkdir(this.#parent, { recursive: true, mode: 0o711 })
      if ((await mkdir(folder, { recursive: true, mode: 0o700 })) !== undefined) {
        await chown(folder, uid, gid)
        await syncFolder(this.#parent)
      }
      const before = await stat(folder)
      // It follows no link, and takes only the files of the former user. The folder itself comes last, so the next start goes on
      // where a crash interrupted it. The dot lets an operator put a link to another disk in the folder's place.
      if (before.uid !== uid) await run('chown', ['-RPh', `--from=+${before.uid}`, `+${uid}:+${gid}`, `${folder}/.`])
      if (before.mode & 0o077) await chmod(folder, 0o700)
      return await realpath(folder)
    } catch (cause) {
      throw new Error(`cannot prepare the data folder ${folder}: ${reasonOf(cause)}`, { cause })
    }
  }

  /** The folder is gone at once. Its files go in the background, which takes long for a large one. */
  async remove(path: string): Promise<void> {
    const folder = join(this.#parent, folderNameOf(path))
    if (!(await this.list()).includes(path)) return
    await rename(folder, join(this.#parent, `${DELETED}${randomUUID()}`))
    await syncFolder(this.#parent)
    void this.sweep()
  }

  /** Removes the files of deleted folders. Never rejects. */
  async sweep(): Promise<void> {
    for (const name of await readdir(this.#parent).catch(() => []))
      if (name.startsWith(DELETED)) await removeTree(join(this.#parent, name)).catch(() => {})
  }
}
