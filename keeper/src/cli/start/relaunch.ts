import { platform } from '../../base/platform.js'
import { Child } from '../exec/child.js'
import { followShell } from '../follow-parent.js'

/**
 * Restarts Node with `flags`, because Node reads most flags only at startup. The new Node replaces this process if it
 * can, and otherwise runs as a child.
 */
export async function relaunch(flags: readonly string[]): Promise<number> {
  const argv = [process.execPath, ...process.execArgv, ...flags, ...process.argv.slice(1)]
  const env = { ...process.env, KEEPER_LAUNCHER_PID: String(process.pid) }
  if (platform.hasExec) process.execve?.(process.execPath, argv, env)
  const child = await Child.start(argv, { env, log: console.error })
  followShell(() => child.signal('SIGTERM'))
  return child.ended
}
