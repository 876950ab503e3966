import { KeeperError } from '../../base/errors.js'
import { withCommittedLineEnds } from '../../client/git/working-tree.js'
import { readTree } from '../../compiler/source/read-tree.js'
import type { SourceTree } from '../../compiler/types.js'
import { type ProgressOutput, whileSlow } from '../output/while-slow.js'

/** Reads a config directory. Throws E_INVALID_ARGUMENT if it cannot be read. */
export async function readDirectory(dir: string, output?: ProgressOutput): Promise<SourceTree> {
  let filesRead = 0
  const read = (refresh: () => void): Promise<SourceTree> =>
    readTree(dir, (files) => {
      filesRead = files
      refresh()
    })
  try {
    return await withCommittedLineEnds(dir, await whileSlow(output, () => `reading · ${filesRead} files`, read))
  } catch (cause) {
    const code = (cause as NodeJS.ErrnoException).code
    const why =
      code === 'ENOENT' ? 'there is no such directory' : code === 'ENOTDIR' ? 'it is not a directory' : String(cause)
    throw new KeeperError('E_INVALID_ARGUMENT', `cannot read ${dir}: ${why}`, { dir }, { cause })
  }
}
