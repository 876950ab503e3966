import { readdir, stat } from 'node:fs/promises'
import { basename, join, relative } from 'node:path'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { withSlashes } from '../../base/platform.js'
import { readInput } from '../../base/read-input.js'
import { type ArchivedFile, readZip } from './zip.js'

/**
 * Returns the sorted files of an export, which is a ZIP archive, an unpacked folder or a single file. Rejects with
 * E_INVALID_ARGUMENT or E_TOO_LARGE.
 */
export async function openArchive(from: string): Promise<ArchivedFile[]> {
  const stats = await stat(from).catch((cause) => {
    throw new KeeperError('E_INVALID_ARGUMENT', `cannot read ${from}: there is no such file`, { from }, { cause })
  })
  if (stats.isDirectory()) return folderFiles(from)
  if (stats.size > limits.importFileBytesMax)
    throw new KeeperError(
      'E_TOO_LARGE',
      `${from} has more than ${limits.importFileBytesMax} bytes: unpack it, and name the folder`,
      { from },
    )
  const bytes = await readInput(from, limits.importFileBytesMax)
  if (bytes.subarray(0, 2).toString('latin1') !== 'PK') return [{ path: basename(from), read: async () => bytes }]
  return (await readZip(bytes, limits.fileBytesMax)).sort(byPath)
}

async function folderFiles(folder: string): Promise<ArchivedFile[]> {
  const all = await readdir(folder, { recursive: true, withFileTypes: true })
  return all
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map(
      (file): ArchivedFile => ({
        path: withSlashes(relative(folder, file)),
        read: () => readInput(file, limits.fileBytesMax),
      }),
    )
    .sort(byPath)
}

const byPath = (a: ArchivedFile, b: ArchivedFile): number => (a.path < b.path ? -1 : a.path > b.path ? 1 : 0)
