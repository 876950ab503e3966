/** Runs the command that checks a config file. Agents and `keeper exec` share it. */

import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync } from 'node:fs'
import type { FedConfigs } from '@keeper/sdk'
import { codeOf, reasonOf } from './errors.js'
import { limits } from './limits.js'
import { openPipe } from './pipe.js'
import { identify, signal as sendSignal } from './proc.js'
import { Tree } from './tree.js'

export interface Check {
  /** `{file}` stands for the file to check. No shell reads it. */
  readonly command: readonly string[]
  readonly cwd?: string
  readonly env: NodeJS.ProcessEnv
  readonly user?: { readonly uid: number; readonly gid: number } | undefined
  /** Its KEEPER_PROCESS, by which its descendants are found. */
  readonly marker: string
}

/** `how` it failed, and what it printed. The output may hold secrets. */
export interface Refusal {
  readonly how: string
  readonly output: readonly string[]
}

/** Resolves when the command and all that it started are gone; with undefined if it accepts the file. */
export async function runCheck(check: Check, file: string, signal: AbortSignal): Promise<Refusal | undefined> {
  signal.throwIfAborted()
  const { cwd, env, user, marker } = check
  const [command = '', ...args] = check.command.map((word) => word.split('{file}').join(file))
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
      const room = limits.checkKeptChars - printed.head.length
      printed.head += text.slice(0, room)
      printed.tail = (printed.tail + text.slice(room)).slice(-limits.checkKeptChars)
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
    // The group reaches its children where there is no /proc.
    if (!sendSignal(-id.pid, 'SIGKILL')) child.kill('SIGKILL')
    await new Tree(id, marker).end()
    // A child that escaped may keep the pipes open.
    const timer = setTimeout(() => {
      for (const stream of streams) stream?.destroy()
    }, limits.lookMs)
    await closed.finally(() => clearTimeout(timer))
  }
  signal.throwIfAborted()
  const { head, tail, chars } = printed
  const output = chars > head.length + tail.length ? [head, tail] : [head + tail]
  return how === undefined ? undefined : { how: `${command} ${how}`, output }
}

const textsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : Object.values(value instanceof Object ? value : {}).flatMap(textsIn)

/**
 * The reason for people. Only the keepers know which part of a value is a secret, and a command may quote any part of a file.
 * So it hides all that the output shares with a text of a config that holds secrets, as it is and as JSON, URLs and base64 write it.
 */
export function reasonFor({ how, output }: Refusal, configs: FedConfigs): string {
  const texts = Object.values(configs)
    .flatMap(({ value, isSecret }) => (isSecret ? textsIn(value) : []))
    .flatMap((text) => [text, JSON.stringify(text).slice(1, -1), urlForm(text), Buffer.from(text).toString('base64')])
  const [head = '', tail] = output.map((part) => masked(part, texts))
  // What a cut leaves of a secret may be too short to be found.
  const margin = limits.secretPieceChars - 1
  const shown = tail === undefined ? head : `${head.slice(0, -margin)} … ${tail.slice(margin)}`
  return [how, shown.replace(/[\s\p{Cc}]+/gu, ' ').trim()].filter(Boolean).join(': ')
}

/** A lone surrogate has no form in a URL, so the text goes through UTF-8. */
const urlForm = (text: string): string => encodeURIComponent(Buffer.from(text).toString())

function masked(output: string, texts: readonly string[]): string {
  const size = limits.secretPieceChars
  const hidden = new Array<boolean>(output.length).fill(false)
  const places = new Map<string, number[]>()
  for (let at = 0; at + size <= output.length; at++) {
    const piece = output.slice(at, at + size)
    places.set(piece, [...(places.get(piece) ?? []), at])
  }
  for (const text of texts) {
    for (let from = 0; from + size <= text.length; from++) {
      const piece = text.slice(from, from + size)
      for (const at of places.get(piece) ?? []) hidden.fill(true, at, at + size)
      places.delete(piece)
    }
    if (text === '' || text.length >= size) continue
    for (let at = output.indexOf(text); at >= 0; at = output.indexOf(text, at + 1))
      if (!/\w/.test(output.charAt(at - 1) + output.charAt(at + text.length))) hidden.fill(true, at, at + text.length)
  }
  return hidden.map((isHidden, at) => (isHidden ? (hidden[at - 1] ? '' : '***') : output[at])).join('')
}
