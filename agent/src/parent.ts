/** Each program has a shell as its parent. It waits for the program and writes the exit code down, so no agent has to be there. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, constants, openSync, readFileSync, statSync, watch, writeSync } from 'node:fs'
import { constants as system } from 'node:os'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { idsOf } from './as-user.js'
import { whyNotRunnable } from './command.js'
import { reasonOf } from './errors.js'
import type { Host } from './host.js'
import { environmentOf, expand, type Launch } from './launch.js'
import type { Child, ProgramLog } from './machine.js'
import { exists, identify, isAlive } from './proc.js'
import type { Started } from './running.js'
import { quoted, toolOf } from './shell.js'

/** How a program ended: with a code, or by a signal. */
export interface Ending {
  readonly code?: number
  readonly signal?: string
  readonly wallMs?: number
}

const exitFileOf = (folder: string): string => join(folder, 'exit')

/** Written before the program starts, so that its exit code needs no new block of a full disk. */
const blanks = Buffer.alloc(4_096, '\n')

/**
 * The shell prints the pid, its own remark if a signal ended the program, and the code. Descriptor 3 is the program's output.
 * On 4 it tells the pid and waits for the agent's answer. It reads the script from its input, so `pkill -f` finds only the program.
 */
const scriptOf = (marker: string, words: readonly string[]): string => `{
trap : HUP INT QUIT TERM USR1 USR2
(
  read -r KEEPER_PID KEEPER_REST </proc/self/stat
  echo "$KEEPER_PID"
  echo "$KEEPER_PID" >&4
  read -r KEEPER_REST <&4 || exit
  export KEEPER_PROCESS=${quoted(marker)}
  exec ${[toolOf('setsid'), ...words].map(quoted).join(' ')} </dev/null >&3 2>&3 3>&- 4>&-
)
KEEPER_CODE=$?
echo "code $KEEPER_CODE"
exit "$KEEPER_CODE"
}
`

/** Starts the program as the leader of a session, so that it outlives the agent. Rejects with a reason for people. */
export async function spawnProgram(host: Host, launch: Launch, log: ProgramLog): Promise<Child> {
  const { order, user, cwd, marker } = launch
  const { command, logs, limits: { openFiles } = {} } = order.program
  const words = command.map((word) => expand(word, launch))
  const { KEEPER_PROCESS: _, ...env } = environmentOf(host, launch)
  const fault = await whyNotRunnable(words[0] ?? '', { cwd, path: env.PATH, user })
  if (fault) throw new Error(`cannot start ${words[0]}: ${fault}`)
  // Node cannot set a resource limit. prlimit sets it and becomes the program.
  const limited = openFiles === undefined ? [] : [toolOf('prlimit'), `--nofile=${openFiles}`, '--']
  const { output, relay } = await log.open(user.uid, logs)
  const record = openExitFile(marker)
  try {
    const stdio = ['pipe', record, record, output, 'pipe'] as const
    const parent = spawn(toolOf('sh'), ['-s', 'keeper-parent'], {
      cwd,
      env,
      detached: true,
      stdio: [...stdio],
      ...idsOf(user),
    })
    const exited = new Promise<number | null>((resolve) => parent.once('exit', resolve))
    await once(parent, 'spawn')
    parent.stdin?.on('error', () => {}).end(scriptOf(marker, [...limited, ...words]))
    const line = (parent.stdio[4] as Duplex).on('error', () => {})
    const told = await Promise.race([once(line, 'data'), exited.then(() => [])])
    const [id, parentId] = [identify(Number(String(told[0]))), identify(parent.pid ?? 0)]
    if (id.startTicks < 0) throw new Error('its parent shell ended at once')
    log.begin(`started pid ${id.pid}`)
    line.end('\n').resume()
    while (exists(id.pid) && !isAlive(id)) await sleep(1)
    return { id, parent: parentId, relay, exited }
  } catch (cause) {
    throw new Error(`cannot start ${words[0]} in ${cwd}: ${reasonOf(cause)}`, { cause })
  } finally {
    for (const descriptor of [output, record]) closeSync(descriptor)
  }
}

/** On a disk that is full before the first start, only the agent that started a program learns its exit code. */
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

/** What the parent has written. Undefined if it was killed, or if an earlier agent started the program without one. */
export function readEnding({ id, launch }: Started): Ending | undefined {
  const file = exitFileOf(launch.marker)
  try {
    const [, pid, remark, text] = /^(\d+)\n(.*?)code (\d+)\n/s.exec(readFileSync(file, 'utf8')) ?? []
    if (Number(pid) !== id.pid) return undefined
    const [code, wallMs] = [Number(text), statSync(file).mtimeMs]
    // A shell gives 128 + n for signal n, and also for that exit code. It remarks on a signal only.
    const signal = remark && Object.entries(system.signals).find(([, number]) => number === code - 128)?.[0]
    return signal ? { signal, wallMs } : { code, wallMs }
  } catch {
    return undefined
  }
}

/** Calls `onChange` when the parent may have written. Returns how to end that. Where the kernel refuses, the agent only looks. */
export function watchEnding({ launch, parent }: Started, onChange: () => void): () => void {
  try {
    const watcher = parent && watch(exitFileOf(launch.marker), onChange).on('error', () => {})
    return () => watcher?.close()
  } catch {
    return () => {}
  }
}
