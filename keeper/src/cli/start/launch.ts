/** Starts the command line, and first restarts Node with the flags of KEEPER_NODE_FLAGS if that is set. */

import { platform } from '../../base/platform.js'
import { followParent, followShell } from '../follow-parent.js'
import { loadProgram } from './bundle.js'
import { commandNameOf } from './command-name.js'
import { tuneHeap } from './heap.js'

/** A command that goes on, such as `serve`, has run its start-up code after this time. */
const STARTED_AFTER_MS = 5_000

/** Runs the command line, and returns its exit code. */
export async function launch(args: readonly string[]): Promise<number> {
  const flags = process.env.KEEPER_NODE_FLAGS?.match(/\S+/g)
  const launcher = Number(process.env.KEEPER_LAUNCHER_PID)
  delete process.env.KEEPER_LAUNCHER_PID
  // `relaunch` sets the launcher's pid, so the pid is missing only before the restart. `execve` keeps the same pid.
  if (flags && !launcher) return relaunch(flags)
  // This process is a child of the launcher. The launcher cannot forward a SIGKILL, so exit when the launcher dies.
  if (launcher && launcher !== process.pid) followParent(launcher, () => process.kill(process.pid, 'SIGKILL'))
  return runBundle(args)
}

async function runBundle(args: readonly string[]): Promise<number> {
  const command = commandNameOf(args)
  // V8 refuses cached code after a flag has changed, so the flags come first.
  tuneHeap(command)
  const { run, saveCode } = loadProgram(command)
  const timer = setTimeout(saveCode, STARTED_AFTER_MS).unref()
  const code = await run(args)
  clearTimeout(timer)
  // A command that failed may have run too little of its code.
  if (code === 0) saveCode()
  return code
}

/**
 * Restarts Node with `flags`, because Node reads most flags only at startup. The new Node replaces this process if it
 * can, and otherwise runs as a child.
 */
async function relaunch(flags: readonly string[]): Promise<number> {
  const argv = [process.execPath, ...process.execArgv, ...flags, ...process.argv.slice(1)]
  const env = { ...process.env, KEEPER_LAUNCHER_PID: String(process.pid) }
  if (platform.hasExec) process.execve?.(process.execPath, argv, env)
  const { Child } = await import('../exec/child.js')
  const child = await Child.start(argv, { env, log: console.error })
  followShell(() => child.signal('SIGTERM'))
  return child.ended
}
