/** Tracks the files with secrets that the agent has written for an instance, and removes them with their `render`. */

import { constants, lstatSync, type Stats, unlinkSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { codeOf, reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { pathOf } from '../permissions/allow-list.js'
import { openFile } from '../platform.js'
import type { Saved } from '../state/saved-state.js'
import type { Rendering } from './file-set.js'

/** Identifies one write. The text would not, because `keeper exec` may have taken the file over with the same one. */
const stampOf = ({ ino, mtimeMs }: Stats): string => `${ino}:${mtimeMs}`

/** Records a file that has just been written, and has these `stats`. Returns true if `saved` has changed. */
export function noteWritten(saved: Saved, { file, isSecret }: Rendering, stats: Stats): boolean {
  const { [file]: before, ...others } = saved.secretFiles ?? {}
  if (!isSecret && before === undefined) return false
  const entries = [...Object.entries(others), ...(isSecret ? [[file, stampOf(stats)]] : [])]
  saved.secretFiles = Object.fromEntries(entries.slice(-limits.secretFilesMax))
  return true
}

/** Removes the files with secrets that the instance owns no more. Returns a line for each. */
export function removeSecretFiles(saved: Saved, all: readonly Saved[]): string[] {
  const gone = Object.entries(saved.secretFiles ?? {}).filter(([file]) => !saved.ownFiles?.[file])
  return gone.flatMap(([file, stamp]) => {
    const { [file]: _, ...others } = saved.secretFiles ?? {}
    saved.secretFiles = others
    const heir = all.find(({ ownFiles }) => ownFiles?.[file])
    try {
      // The path goes through a descriptor, because a program may swap the folder for a link between two calls.
      using folder = openFile(dirname(file), constants.O_RDONLY | constants.O_DIRECTORY)
      const path = join(pathOf(folder), basename(file))
      const isOwn = stampOf(lstatSync(path)) === stamp
      if (heir && isOwn) heir.secretFiles = { ...heir.secretFiles, [file]: stamp }
      if (heir) return []
      if (!isOwn) return `${file} stays, because it was changed by others. It may hold secrets`
      unlinkSync(path)
      return `removed ${file}, because it holds secrets`
    } catch (error) {
      return codeOf(error) === 'ENOENT' ? [] : `${file} holds secrets, and cannot be removed: ${reasonOf(error)}`
    }
  })
}
