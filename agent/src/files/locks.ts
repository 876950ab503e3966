/** Keeps an agent and `keeper exec`, or two of either, from rendering one file. They share no state but the host's locks. */

import { hash } from 'node:crypto'
import { stat } from 'node:fs/promises'
import { basename, dirname } from 'node:path'
import { type HostLock, takeHostLock } from '@keeper/sdk/host-lock'
import type { Saved } from '../state/saved-state.js'

export const RENDERED_BY_OTHERS = 'another agent or `keeper exec` renders it: give each a file of its own'

/** Resolves with undefined if another holds the file. */
export async function lockFile(path: string): Promise<HostLock | undefined> {
  // Containers of one network have equal paths in different folders.
  const { dev, ino } = await stat(dirname(path))
  return takeHostLock(`keeper-file-${hash('sha256', `${dev} ${ino} ${basename(path)}`).slice(0, 32)}`)
}

/** The write reports a folder that cannot be opened. */
const noLock = (): HostLock => ({ close() {} })

export class FileLocks {
  readonly #held = new Map<string, Promise<HostLock | undefined>>()
  #isClosed = false

  /** Holds these files and no others. Resolves with those that another holds. */
  async hold(own: Saved['ownFiles'] = {}): Promise<string[]> {
    const files = this.#isClosed ? [] : Object.keys(own)
    const dropped = [...this.#held].filter(([file]) => !files.includes(file))
    for (const [file] of dropped) this.#held.delete(file)
    for (const file of files) if (!this.#held.has(file)) this.#held.set(file, lockFile(file).catch(noLock))
    const locks = await Promise.all(files.map((file) => this.#held.get(file)))
    for (const [, lock] of dropped) (await lock)?.close()
    const taken = files.filter((_, at) => !locks[at])
    for (const file of taken) this.#held.delete(file)
    return taken
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.hold()
  }
}
