/** Checks a user's permissions by running a child process as that user. The agent never changes its own user. */

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { promisify } from 'node:util'
import { limits } from '../limits.js'
import type { User } from './allow-list.js'

/** Returns the `spawn` options that run a child as the user; undefined for the agent's own user. */
export const idsOf = ({ uid, gid }: User): Pick<User, 'uid' | 'gid'> | undefined =>
  uid === process.getuid?.() ? undefined : { uid, gid }

/** Runs a fixed shell script as `user`, with `path` as `$1` and `descriptor` as fd 3. Returns the failure, if any. */
export async function runAs(
  user: User,
  cwd: string,
  script: string,
  { path = '', descriptor }: { readonly path?: string; readonly descriptor?: number },
): Promise<string | undefined> {
  const child = spawn('/bin/sh', ['-c', script, 'sh', path], {
    cwd,
    env: { PATH: process.env.PATH },
    stdio: ['ignore', 'ignore', 'pipe', descriptor ?? 'ignore'],
    ...idsOf(user),
  })
  let stderr = ''
  child.stderr?.on('data', (chunk: Buffer) => {
    stderr = (stderr + chunk).slice(0, limits.reasonChars)
  })
  const [code, signal] = await once(child, 'close')
  return code === 0 ? undefined : stderr.split('\n')[0] || `it ended with ${signal ?? `exit code ${code}`}`
}

/** May the user execute this file? A relative path begins at `cwd`, as it does for a program there. */
export const mayExecute = async (user: User, cwd: string, path: string): Promise<boolean> =>
  (await runAs(user, cwd, /* sh */ `test -x "$1"`, { path })) === undefined

const sameFolderScript = /* sh */ `# shellcheck disable=SC3013 # dash, bash and BusyBox have it.
test "$1/." -ef /proc/self/fd/3`

/** Whether the user can enter `path` and it is the folder `descriptor`. One command checks both, to avoid a race. */
export const mayEnter = async (user: User, cwd: string, path: string, descriptor: number): Promise<boolean> =>
  (await runAs(user, cwd, sameFolderScript, { path, descriptor })) === undefined

/** Removes a folder that a program's user can write to. Unlike Node's rm, this follows no link that is swapped in. */
export async function removeTree(folder: string): Promise<void> {
  const remove = (): Promise<unknown> => promisify(execFile)('rm', ['-rf', '--', folder])
  // An agent that is not root cannot empty a folder that a program made read-only.
  if (process.getuid?.() === 0) await remove()
  else await remove().catch(() => promisify(execFile)('chmod', ['-R', 'u+rwX', '--', folder]).then(remove))
}
