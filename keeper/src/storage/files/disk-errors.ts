import { KeeperError } from '../../base/errors.js'

/**
 * Maps file system and LevelDB errors to codes: full → E_NO_SPACE, damaged → E_CORRUPT, in use → E_DATA_LOCKED,
 * anything else → E_DISK. It matches on messages, because LevelDB gives the operating system's reason only as text.
 */
export function asDiskError(thrown: unknown, doing: string): KeeperError {
  if (thrown instanceof KeeperError) return thrown
  const cause = thrown instanceof Error ? thrown : new Error(String(thrown))
  const root = innermost(cause)
  const { code } = root
  const message = `${doing}: ${root.message}`
  if (code === 'LEVEL_LOCKED') return new KeeperError('E_DATA_LOCKED', message, {}, { cause })
  if (code === 'LEVEL_CORRUPTION' || (code === 'LEVEL_IO_ERROR' && lostFile.test(root.message)))
    return new KeeperError('E_CORRUPT', message, {}, { cause })
  if (code === 'ENOSPC' || code === 'EDQUOT' || fullDisk.test(root.message))
    return new KeeperError('E_NO_SPACE', message, {}, { cause })
  return new KeeperError('E_DISK', message, {}, { cause })
}

/** A file of the database is missing or truncated. LevelDB calls that an IO error, but the disk itself works. */
const lostFile = /No such file or directory|Invalid argument|cannot find the (?:file|path)|File not found/
const fullDisk = /No space left on device|Disk quota exceeded|not enough space on the disk/

/** abstract-level wraps the reason why a database did not open. */
const innermost = (error: Error): NodeJS.ErrnoException =>
  error.cause instanceof Error ? innermost(error.cause) : error

/** Runs `work`, and converts its error to a KeeperError whose message begins with `doing`. */
export async function guarded<T>(doing: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (thrown) {
    throw asDiskError(thrown, doing)
  }
}
