/** The user's cache folder. A cache is optional, so every error of the file system is ignored. */

import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'
import { attempt } from '../../base/attempt.js'

/** An older file is removed when another is written, so that those of earlier versions do not pile up. */
const KEEP_MS = 30 * 24 * 3_600_000

/** The folder may not exist yet. Undefined if another user could put files there, as when `sudo` keeps the caller's HOME. */
export function userCacheFolder(
  { XDG_CACHE_HOME: given = '', HOME }: NodeJS.ProcessEnv,
  name: string,
): string | undefined {
  // The XDG specification says to ignore a relative path.
  const XDG_CACHE_HOME = isAbsolute(given) ? given : ''
  // A pipeline names its cache folder before the first run has made it.
  if (XDG_CACHE_HOME) attempt(() => mkdirSync(XDG_CACHE_HOME, { recursive: true, mode: 0o700 }))
  const base = XDG_CACHE_HOME || HOME || attempt(homedir)
  if (base === undefined || !isOwn(base)) return undefined
  return join(base, XDG_CACHE_HOME ? '' : '.cache', 'keeper', name)
}

/** Removes the old files of a folder, and all but the newest `filesMax`. Never throws. */
export function removeOldFiles(folder: string, filesMax = Number.POSITIVE_INFINITY): void {
  const files = (attempt(() => readdirSync(folder)) ?? [])
    .map((name) => join(folder, name))
    .map((file) => ({ file, ageMs: Date.now() - (attempt(() => statSync(file).mtimeMs) ?? 0) }))
    .sort((a, b) => a.ageMs - b.ageMs)
  for (const [rank, { file, ageMs }] of files.entries())
    if (rank >= filesMax || ageMs > KEEP_MS) attempt(() => rmSync(file))
}

const WRITABLE_BY_OTHERS = 0o002

/** Whether this user owns the folder and others cannot write into it. Windows has no such owners. */
export function isOwn(folder: string): boolean {
  const stats = attempt(() => statSync(folder))
  if (!stats || !process.geteuid) return stats !== undefined
  return stats.uid === process.geteuid() && (stats.mode & WRITABLE_BY_OTHERS) === 0
}
