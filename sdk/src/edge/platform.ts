/** The differences between operating systems. No other file of the SDK reads `process.platform`. */

import { fsync } from 'node:fs'
import type { FileHandle } from 'node:fs/promises'
import { promisify } from 'node:util'

export interface Platform {
  /** The kind of a local socket. Only a `file` outlives its process. */
  readonly sockets: 'abstract' | 'pipe' | 'file'
  /** File modes control who may read a file. */
  readonly hasFileModes: boolean
  readonly syncsFolders: boolean
}

export function platformOf(name: NodeJS.Platform): Platform {
  if (name === 'win32') return { sockets: 'pipe', hasFileModes: false, syncsFolders: false }
  return { sockets: name === 'linux' ? 'abstract' : 'file', hasFileModes: true, syncsFolders: true }
}

export const platform: Platform = platformOf(process.platform)

/** Makes an open file durable. `handle.sync()` would throw under Yarn's Plug'n'Play. */
export const syncFile = ({ fd }: FileHandle): Promise<void> => promisify(fsync)(fd)
