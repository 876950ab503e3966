/** Asks the kernel what the user of a role may do, by a child process of that user. The agent never changes its own user. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { User } from './allow-list.js'

/** The options of `spawn` for a user. Undefined for the agent's own user. */
export const idsOf = ({ uid, gid }: User): Pick<User, 'uid' | 'gid'> | undefined =>
  uid === process.getuid?.() ? undefined : { uid, gid }

/** May the user execute this file, or enter this folder? A relative path begins at `cwd`, as it does for a program there. */
export async function mayExecute(user: User, cwd: string, path: string): Promise<boolean> {
  const child = spawn('/bin/sh', ['-c', 'test -x "$1"', 'sh', path], { cwd, env: {}, stdio: 'ignore', ...idsOf(user) })
  const [code] = await once(child, 'exit')
  return code === 0
}
