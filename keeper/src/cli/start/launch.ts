/** Starts the command line, and first restarts Node with the flags of KEEPER_NODE_FLAGS if that is set. */

import { createRequire } from 'node:module'
import { join } from 'node:path'
import { bundleFolder } from '../../base/bundle-folder.js'
import { followParent } from '../follow-parent.js'
import { loadProgram } from './bundle.js'
import { commandNameOf } from './command-name.js'
import { tuneHeap } from './heap.js'

/** A command that goes on, such as `serve`, has run its start-up code after this time. */
const STARTED_AFTER_MS = 5_000

/** This module has a bundle of its own, because few starts need it. */
const loadRelaunch = (): typeof import('./relaunch.js') =>
  createRequire(import.meta.url)(join(bundleFolder, 'relaunch.cjs'))

/** Runs the command line, and returns its exit code. */
export async function launch(args: readonly string[]): Promise<number> {
  const flags = process.env.KEEPER_NODE_FLAGS?.match(/\S+/g)
  const launcher = Number(process.env.KEEPER_LAUNCHER_PID)
  delete process.env.KEEPER_LAUNCHER_PID
  // `relaunch` sets the launcher's pid, so the pid is missing only before the restart. `execve` keeps the same pid.
  if (flags && !launcher) return loadRelaunch().relaunch(flags)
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
