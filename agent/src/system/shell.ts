/** Starts the scripts that outlive an agent: a program's parent shell, its log writer, and its slot's watchdog. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { AgentError } from '../errors.js'
import { identify, isAlive, NO_START_TICKS, type ProcessId, signal } from './proc.js'

export const toolsPath = `/usr/bin:/bin:${process.env.PATH ?? ''}`

/** Returns the absolute path of a command. Throws E_UNSUPPORTED if it is not installed. */
export function toolOf(name: string): string {
  const found = toolsPath
    .split(':')
    .map((folder) => join(folder, name))
    .find((file) => file.startsWith('/') && existsSync(file))
  if (found) return found
  throw new AgentError(
    'E_UNSUPPORTED',
    `the agent needs the command ${name}: install coreutils, grep and util-linux, or BusyBox`,
  )
}

/** Throws E_UNSUPPORTED when a command of the scripts is missing. */
export function requireTools(): void {
  for (const name of ['sh', 'setsid', 'mkfifo', 'dd', 'stat', 'mv', 'rm', 'timeout', 'sleep', 'cat', 'grep', 'tr'])
    toolOf(name)
}

export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`

export interface Script {
  /** What `ps` shows for it. */
  readonly name: string
  readonly text: string
  readonly args: readonly (string | number)[]
  readonly cwd: string
  readonly input?: number
}

/** Starts a script as the agent's user, in a session of its own. Only SIGKILL ends it early. */
export async function startScript({ name, text, args, cwd, input }: Script): Promise<ProcessId> {
  const child = spawn(toolOf('sh'), ['-c', /* sh */ `eval "$KEEPER_SCRIPT"`, name, ...args.map(String)], {
    cwd,
    env: { PATH: toolsPath, LC_ALL: 'C', KEEPER_SCRIPT: /* sh */ `trap '' HUP INT QUIT TERM USR1 USR2\n${text}` },
    detached: true,
    stdio: [input ?? 'ignore', 'ignore', 'ignore'],
  })
  await once(child, 'spawn')
  return identify(child.pid ?? 0)
}

/** Kills a script's process group. That is safe after its leader has exited, because a group's id is not reused. */
export function killScript(id: ProcessId): void {
  const now = identify(id.pid)
  // `startTicks` is -1 if no process has the pid. If another process has it, nothing is killed.
  if (id.pid > 1 && (isAlive(id) || (now.bootId === id.bootId && now.startTicks === NO_START_TICKS)))
    signal(-id.pid, 'SIGKILL')
}
