/** The differences between operating systems. No other file of this package reads `process.platform`. */

import { fsync, readFileSync } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { promisify } from 'node:util'
import { attempt } from './attempt.js'

export interface OperatingSystem {
  readonly hasProc: boolean
  /** A process can signal another. Windows can only end it, and sends Ctrl-C to every process of the console. */
  readonly hasSignals: boolean
  /** A process can replace its program and keep its pid. */
  readonly hasExec: boolean
  /** A file's mode says who may read it. */
  readonly hasFileModes: boolean
  /** Any user may make a symbolic link. */
  readonly hasSymlinks: boolean
  readonly syncsFolders: boolean
  /** O_DSYNC makes a write durable. macOS leaves it in the drive's cache, which Node's `fdatasync` flushes. */
  readonly syncsOnWrite: boolean
  readonly separator: '/' | '\\'
  readonly defaultEditor: string
}

export function platformOf(name: NodeJS.Platform): OperatingSystem {
  const isPosix = name !== 'win32'
  return {
    hasProc: name === 'linux',
    hasSignals: isPosix,
    hasExec: isPosix,
    hasFileModes: isPosix,
    hasSymlinks: isPosix,
    syncsFolders: isPosix,
    syncsOnWrite: name === 'linux',
    separator: isPosix ? '/' : '\\',
    defaultEditor: isPosix ? 'vi' : 'notepad',
  }
}

export const platform: OperatingSystem = platformOf(process.platform)

/** Makes an open file durable. `handle.sync()` would throw under Yarn's Plug'n'Play. */
export const syncFile = ({ fd }: FileHandle): Promise<void> => promisify(fsync)(fd)

/** Makes the names in a folder durable. Does nothing on Windows, which refuses the call. */
export async function syncFolder(folder: string, on: OperatingSystem = platform): Promise<void> {
  if (!on.syncsFolders) return
  const handle = await open(folder, 'r')
  await syncFile(handle).finally(() => handle.close())
}

/** A file's path with `/` between its parts, as the names of configs have it. */
export const withSlashes = (path: string, on: OperatingSystem = platform): string => path.replaceAll(on.separator, '/')

/** The text of a file below /proc; undefined if the system has no such file. */
export function readProc(path: string, on: OperatingSystem = platform): string | undefined {
  return on.hasProc ? attempt(() => readFileSync(`/proc/${path}`, 'utf8')) : undefined
}
