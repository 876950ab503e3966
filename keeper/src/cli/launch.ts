/** Starts the command line, and first restarts Node with the flags of KEEPER_NODE_FLAGS if that is set. */

import { platform } from '../base/platform.js'
import { followParent, followShell } from './follow-parent.js'

/** Node has `execve` from version 22.15. */
const { execve } = process as { execve?: (file: string, argv: readonly string[], env: NodeJS.ProcessEnv) => never }

/** Runs the command line, and returns its exit code. */
export async function launch(args: readonly string[]): Promise<number> {
  const flags = process.env.KEEPER_NODE_FLAGS?.match(/\S+/g)
  const launcher = Number(process.env.KEEPER_LAUNCHER_PID)
  delete process.env.KEEPER_LAUNCHER_PID
  // `relaunch` sets the launcher's pid, so the pid is missing only before the restart. `execve` keeps the same pid.
  if (flags && !launcher) return relaunch(flags)
  // This process is a child of the launcher. The launcher cannot forward a SIGKILL, so exit when the launcher dies.
  if (launcher && launcher !== process.pid) followParent(launcher, () => process.kill(process.pid, 'SIGKILL'))
  const { run } = await import('./program.js')
  return run(args)
}

/**
 * Restarts Node with `flags`, because Node reads most flags only at startup. The new Node replaces this process if it
 * can, and otherwise runs as a child.
 */
async function relaunch(flags: readonly string[]): Promise<number> {
  const argv = [process.execPath, ...process.execArgv, ...flags, ...process.argv.slice(1)]
  const env = { ...process.env, KEEPER_LAUNCHER_PID: String(process.pid) }
  if (platform.hasExec) execve?.(process.execPath, argv, env)
  const { Child } = await import('./exec/child.js')
  const child = await Child.start(argv, { env, log: console.error })
  followShell(() => child.signal('SIGTERM'))
  return child.ended
}
