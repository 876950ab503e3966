/** The folder in which a process keeps files between its runs. */

import { access, constants, lstat, mkdir } from 'node:fs/promises'
import { homedir, tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { codeOf, KeeperClientError } from '../errors.js'

/**
 * The default state folder: below systemd's STATE_DIRECTORY, XDG_STATE_HOME, or the home folder. If that is not
 * writable, it is a folder below the temporary folder. Throws if another user owns that one, which may be an attack.
 */
export async function defaultStateDir(env: NodeJS.ProcessEnv, homeFolder: () => string = homedir): Promise<string> {
  const state = unlessHomeless(() => usualStateDir(env, homeFolder))
  return state !== undefined && (await canWriteTo(state)) ? state : await privateTempDir()
}

/** This user's folder below the temporary folder. Throws as `refuseForeign`. */
export async function privateTempDir(): Promise<string> {
  const folder = join(tmpdir(), `keeper-${process.getuid?.() ?? 'state'}`)
  await mkdir(folder, { mode: 0o700 }).catch(ignoreExisting)
  await refuseForeign(folder)
  return folder
}

/** The state folder without the fallback. Throws if it needs the home folder, and the user has none. */
export const usualStateDir = (env: NodeJS.ProcessEnv, homeFolder: () => string = homedir): string =>
  join(
    env.STATE_DIRECTORY?.split(delimiter)[0] || env.XDG_STATE_HOME || join(homeFolder(), '.local', 'state'),
    'keeper',
  )

/** Undefined if the user has no home folder, as in some containers. */
function unlessHomeless(folder: () => string): string | undefined {
  try {
    return folder()
  } catch {
    return undefined
  }
}

/** Creates the folder and checks access, because it may already exist and belong to another user. */
async function canWriteTo(folder: string): Promise<boolean> {
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 })
    await access(folder, constants.W_OK | constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** Throws E_PERMISSION unless `folder` is a folder of this user that no other may write to. */
export async function refuseForeign(folder: string): Promise<void> {
  const info = await lstat(folder)
  const uid = process.getuid?.()
  // Windows has no user ids, so nothing can be checked there.
  if (uid === undefined) return
  if (!info.isDirectory() || info.uid !== uid || (info.mode & 0o022) !== 0) {
    throw new KeeperClientError('E_PERMISSION', `${folder} is not a private folder of this user: set KEEPER_STATE_DIR`)
  }
}

function ignoreExisting(error: unknown): void {
  if (codeOf(error) !== 'EEXIST') throw error
}
