import { KeeperError } from '../../base/errors.js'
import { readTree } from '../../features/config/compile/source/read-tree.js'
import type { SourceTree } from '../../features/config/compile/types.js'
import { withCommittedLineEnds } from '../git/working-tree.js'
import type { Output } from '../output/output.js'

/** Reads a config directory. Throws E_INVALID_ARGUMENT if it cannot be read. */
export async function readDirectory(dir: string, output?: Pick<Output, 'progress'>): Promise<SourceTree> {
  try {
    return await withCommittedLineEnds(
      dir,
      await readTree(dir, (files) => output?.progress(`reading · ${files} files`)),
    )
  } catch (cause) {
    const code = (cause as NodeJS.ErrnoException).code
    const why =
      code === 'ENOENT' ? 'there is no such directory' : code === 'ENOTDIR' ? 'it is not a directory' : String(cause)
    throw new KeeperError('E_INVALID_ARGUMENT', `cannot read ${dir}: ${why}`, { dir }, { cause })
  }
}
