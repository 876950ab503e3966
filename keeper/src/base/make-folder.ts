import { mkdir } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'

/**
 * Like `mkdir -p`; returns the first folder that it created. On a read-only disk, Node's recursive `mkdir` reports
 * ENOENT. Retrying without recursion yields the real error.
 */
export async function makeFolder(folder: string, mode = 0o777): Promise<string | undefined> {
  try {
    return await mkdir(folder, { recursive: true, mode })
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code !== 'ENOENT') throw thrown
    const above = dirname(resolve(folder))
    if (above !== resolve(folder)) await makeFolder(above, mode)
    await mkdir(folder, { mode })
    return folder
  }
}
