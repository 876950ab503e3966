/** Runs the command that checks a config file. Agents and `keeper exec` share it. */

import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync } from 'node:fs'
import { codeOf, reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { openPipe } from '../system/pipe.js'
import { identify, signal as sendSignal } from '../system/proc.js'
import { Tree } from '../system/tree.js'

export interface Check {
  /** `{file}` is replaced by the file to check. The command runs without a shell. */
  readonly command: readonly string[]
  readonly cwd?: string
  readonly env: NodeJS.ProcessEnv
  readonly user?: { readonly uid: number; readonly gid: number } | undefined
  /** The check's value of the environment variable KEEPER_PROCESS, by which its descendants are found. */
  readonly marker: string
}

/** A failed check: how it ended, and what it printed. The output may contain secrets. */
export interface Refusal {
  readonly how: string
  /** The whole output as one part, or its head and tail as two parts if the middle was dropped. */
  readonly output: readonly string[]
}

/** Runs a check. Resolves with undefined if it accepts the file. It waits until all its descendants are gone. */
export async function runCheck(check: Check, file: string, signal: AbortSignal): Promise<Refusal | undefined> {
  signal.throwIfAborted()
  const { cwd, env, user, marker } = check
  const [command = '', ...args] = check.command.map((arg) => arg.split('{file}').join(file))
  const pipe = await openPipe(user)
  let child: ChildProcess
  try {
    signal.throwIfAborted()
    child = spawn(command, args, {
      cwd,
      env: { ...env, KEEPER_PROCESS: marker },
      detached: true,
      windowsHide: true,
      stdio: ['ignore', pipe?.writer ?? 'pipe', pipe?.writer ?? 'pipe'],
      ...user,
    })
  } finally {
    // The reader closes itself after the last writer.
    if (pipe) closeSync(pipe.writer)
  }
  const streams = pipe ? [pipe.reader] : [child.stdout, child.stderr]
  const id = child.pid === undefined ? undefined : identify(child.pid)
  const closed = Promise.all([child, pipe?.reader].map((one) => one && new Promise((end) => one.once('close', end))))
  const printed = { head: '', tail: '', chars: 0 }
  const timeout = AbortSignal.timeout(limits.checkMs)
  let onAbort = (): void => {}
  const how = await new Promise<string | undefined>((resolve) => {
    onAbort = () => resolve(`did not end within ${limits.checkMs / 1_000} s`)
    for (const one of [signal, timeout]) one.addEventListener('abort', onAbort)
    const take = (text: string): void => {
      const room = limits.checkReadChars - printed.head.length
      printed.head += text.slice(0, room)
      printed.tail = (printed.tail + text.slice(room)).slice(-limits.checkReadChars)
      printed.chars += text.length
      if (printed.chars > limits.checkCharsMax) resolve(`printed more than ${limits.checkCharsMax} characters`)
    }
    for (const stream of streams) stream?.setEncoding('utf8').on('data', take)
    child.on('error', (error) =>
      resolve(`cannot start: ${codeOf(error) === 'ENOENT' ? 'there is no such command' : reasonOf(error)}`),
    )
    child.once('exit', (code, name) =>
      resolve(code === 0 ? undefined : code === null ? `was killed by ${name}` : `ended with exit code ${code}`),
    )
  })
  for (const one of [signal, timeout]) one.removeEventListener('abort', onAbort)
  if (id) {
    // Killing the process group reaches the children on systems without /proc.
    if (!sendSignal(-id.pid, 'SIGKILL')) child.kill('SIGKILL')
    await new Tree(id, marker).end()
    // A child that escaped may keep the pipes open.
    const timer = setTimeout(() => {
      for (const stream of streams) stream?.destroy()
    }, limits.pollMs)
    await closed.finally(() => clearTimeout(timer))
  }
  signal.throwIfAborted()
  const { head, tail, chars } = printed
  const output = chars > head.length + tail.length ? [head, tail] : [head + tail]
  return how === undefined ? undefined : { how: `${command} ${how}`, output }
}
