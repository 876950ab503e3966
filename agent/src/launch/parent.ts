/** Each program has a shell as its parent. The shell records the exit code in a file, even while no agent runs. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, constants, openSync, readFileSync, statSync, watch, writeSync } from 'node:fs'
import { constants as system } from 'node:os'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { reasonOf } from '../errors.js'
import type { ProgramLog } from '../logs/log.js'
import type { AgentOptions } from '../options.js'
import { idsOf } from '../permissions/as-user.js'
import type { Launch, Started } from '../state/saved-state.js'
import { exists, identify, isAlive } from '../system/proc.js'
import { quoted, toolOf } from '../system/shell.js'
import { whyNotRunnable } from './command.js'
import { environmentOf, expand } from './launch.js'

/** A program that this agent has started. */
export interface Child extends Pick<Started, 'id' | 'parent' | 'relay'> {
  /** Resolves when its parent has ended, with the program's exit code unless the parent was killed. */
  readonly exited: Promise<number | null>
}

/** How a program ended: with a code, or by a signal. */
export interface Ending {
  readonly code?: number
  readonly signal?: string
  readonly wallMs?: number
}

const exitFileOf = (folder: string): string => join(folder, 'exit')

/** Preallocates the exit file before the program starts, so that the exit code can be written on a full disk. */
const blanks = Buffer.alloc(4_096, '\n')

/**
 * The parent's script. It prints the pid, the shell's own message if a signal ended the program, and the exit code.
 * Descriptor 3 is the program's output. On descriptor 4 it sends the pid and waits for the agent's go-ahead. The shell
 * reads the script from stdin, so that `pkill -f` matches only the program. `marker` is the folder of the process; as
 * KEEPER_PROCESS it also identifies the program's descendants. The shell sets `openFiles`, because Node cannot.
 */
const scriptOf = (marker: string, argv: readonly string[], openFiles: number | undefined): string => /* sh */ `{
trap : HUP INT QUIT TERM USR1 USR2
(
  read -r KEEPER_PID _ </proc/self/stat
  echo "$KEEPER_PID"
  echo "$KEEPER_PID" >&4
  read -r _ <&4 || exit
  KEEPER_FILES=${quoted(String(openFiles ?? ''))}
  # shellcheck disable=SC3045 # dash, bash and BusyBox have it.
  if [ "$KEEPER_FILES" ] && ! ulimit -n "$KEEPER_FILES"; then
    echo "keeper: limits.openFiles is $KEEPER_FILES, but the agent may open only $(ulimit -Hn) files" >&3
    exit 1
  fi 2>/dev/null
  export KEEPER_PROCESS=${quoted(marker)}
  exec ${[toolOf('setsid'), ...argv].map(quoted).join(' ')} </dev/null >&3 2>&3 3>&- 4>&-
)
KEEPER_CODE=$?
echo "code $KEEPER_CODE"
exit "$KEEPER_CODE"
}
`

/** Starts the program as the leader of a session, so that it outlives the agent. Rejects with a reason for people. */
export async function spawnProgram(host: AgentOptions, launch: Launch, log: ProgramLog): Promise<Child> {
  const { order, user, cwd, marker } = launch
  const { command, logs, limits: { openFiles } = {} } = order.program
  const argv = command.map((arg) => expand(arg, launch))
  // The script sets KEEPER_PROCESS for the program alone, so the parent shell is not killed with the program's tree.
  const { KEEPER_PROCESS: _, ...env } = environmentOf(host, launch)
  const fault = await whyNotRunnable(argv[0] ?? '', { cwd, path: env.PATH, user })
  if (fault) throw new Error(`cannot start ${argv[0]}: ${fault}`)
  const { output, relay } = await log.open(user.uid, logs)
  const exitFile = openExitFile(marker)
  try {
    const stdio = ['pipe', exitFile, exitFile, output, 'pipe'] as const
    const parent = spawn(toolOf('sh'), ['-s', 'keeper-parent'], {
      cwd,
      env,
      detached: true,
      stdio: [...stdio],
      ...idsOf(user),
    })
    const exited = new Promise<number | null>((resolve) => parent.once('exit', resolve))
    await once(parent, 'spawn')
    parent.stdin?.on('error', () => {}).end(scriptOf(marker, argv, openFiles))
    const controlPipe = (parent.stdio[4] as Duplex).on('error', () => {})
    const pidLine = await Promise.race([once(controlPipe, 'data'), exited.then(() => [])])
    const [id, parentId] = [identify(Number(String(pidLine[0]))), identify(parent.pid ?? 0)]
    // `identify` gives -1 for a pid that does not exist.
    if (id.startTicks < 0) throw new Error('its parent shell ended at once')
    log.begin(`started pid ${id.pid}`)
    // Sends the go-ahead, then waits until `setsid` has made the program a session leader, as `isAlive` requires.
    controlPipe.end('\n').resume()
    while (exists(id.pid) && !isAlive(id)) await sleep(1)
    return { id, parent: parentId, relay, exited }
  } catch (cause) {
    throw new Error(`cannot start ${argv[0]} in ${cwd}: ${reasonOf(cause)}`, { cause })
  } finally {
    for (const descriptor of [output, exitFile]) closeSync(descriptor)
  }
}

/** Opens the exit file, or /dev/null on a full disk. Then only the agent that started the program learns its code. */
function openExitFile(folder: string): number {
  let descriptor: number | undefined
  try {
    descriptor = openSync(exitFileOf(folder), constants.O_WRONLY | constants.O_CREAT, 0o600)
    writeSync(descriptor, blanks, 0, blanks.length, 0)
  } catch {
    // The disk is full.
  }
  return descriptor ?? openSync('/dev/null', 'w')
}

/** Reads the exit file. Undefined if the parent was killed. */
export function readEnding({ id, launch }: Started): Ending | undefined {
  const file = exitFileOf(launch.marker)
  try {
    const [, pid, signalMessage, text] = /^(\d+)\n(.*?)code (\d+)\n/s.exec(readFileSync(file, 'utf8')) ?? []
    // The file is incomplete, or belongs to an earlier process.
    if (Number(pid) !== id.pid) return undefined
    const [code, wallMs] = [Number(text), statSync(file).mtimeMs]
    // A shell gives 128 + n both for signal n and for that exit code. It prints a message only for a signal.
    const signal = signalMessage && Object.entries(system.signals).find(([, number]) => number === code - 128)?.[0]
    return signal ? { signal, wallMs } : { code, wallMs }
  } catch {
    return undefined
  }
}

/** Watches the exit file. Returns a function that stops watching. If the watch fails, polling finds the exit. */
export function watchEnding({ launch }: Started, onChange: () => void): () => void {
  try {
    const watcher = watch(exitFileOf(launch.marker), onChange).on('error', () => {})
    return () => watcher.close()
  } catch {
    return () => {}
  }
}
