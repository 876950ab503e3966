/** Walks a folder that a program's user can write to. It follows no link, not even one that is swapped in meanwhile. */

import { constants, type Stats } from 'node:fs'
import { open, readdir } from 'node:fs/promises'
import { codeOf } from '../errors.js'
import { pathOf } from './allow-list.js'

/** Linux's flag that opens a file's identity and not its content. Node has no name for it. */
const O_PATH = 0o10000000

export interface FolderEntry {
  /** A path through a descriptor, which is valid until the next entry. It names a link itself, not its target. */
  readonly path: string
  /** Its path below the folder, as `/a/b`; empty for the folder. */
  readonly name: string
  readonly stats: Stats
}

/** Yields all below a folder in the order of the names, each folder after its content. `folder` may be a link. */
export const walkFolder = (folder: string): AsyncGenerator<FolderEntry> => walk(Buffer.from(`${folder}/.`), '')

/** File names stay bytes, because they need not be UTF-8. */
async function* walk(file: Buffer, name: string): AsyncGenerator<FolderEntry> {
  const handle = await open(file, O_PATH | constants.O_NOFOLLOW).catch(ignoring('ENOENT'))
  if (!handle) return
  try {
    const [path, stats] = [pathOf(handle), await handle.stat()]
    // An agent that is not root cannot look into a folder that its program has closed.
    const children = stats.isDirectory() ? await readdir(path, 'buffer').catch(ignoring('EACCES')) : undefined
    for (const child of children?.sort(Buffer.compare) ?? [])
      yield* walk(Buffer.concat([Buffer.from(`${path}/`), child]), `${name}/${child}`)
    yield { path, name, stats }
  } finally {
    await handle.close()
  }
}

/** A handler for `catch` that turns one error code into undefined. */
export const ignoring =
  (code: string) =>
  (error: unknown): undefined => {
    if (codeOf(error) !== code) throw error
  }
