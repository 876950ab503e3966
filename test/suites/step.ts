/** Runs one shell command of `.ci/run`, passes its output on, and reads its result. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { removeLeftovers } from './leftovers.js'

export interface Step {
  readonly command: string
  /** Shown in place of a long command. */
  readonly title?: string
  readonly env: NodeJS.ProcessEnv
}

export interface StepResult {
  readonly passed: number
  /** At least 1 if the command has failed, whatever it has counted. */
  readonly failed: number
  readonly failedFiles: readonly string[]
}

export interface StepContext {
  readonly cwd: string
  readonly print: (line: string) => void
  readonly interrupted: AbortSignal
  /** A step that takes longer is stopped, so that the later ones run. */
  readonly hangsAfterMs: number
}

/** How long the processes of a step get to end, and to close their output. */
const graceMs = 10_000
const sharedByAllUsers = 0o1777
const closingLine = /(\d+) passed, (\d+) failed(?:, \d+ skipped)?$/

/** A command without a closing line counts as one test. */
export async function runStep({ command, env }: Step, context: StepContext): Promise<StepResult> {
  // The name is short, because the path of a Unix socket has at most 107 bytes.
  const folder = mkdtempSync(join(tmpdir(), 'k'))
  chmodSync(folder, sharedByAllUsers)
  const report = join(folder, 'failed.json')
  let counts: readonly number[] | undefined
  const print = (line: string): void => {
    counts = closingLine.exec(line)?.slice(1).map(Number) ?? counts
    context.print(line)
  }
  try {
    const step = { command, env: { ...env, TMPDIR: folder, KEEPER_FAILED_FILES: report } }
    const isGreen = await succeeds(step, { ...context, print })
    const [passed = Number(isGreen), failed = 0] = counts ?? []
    const failedFiles = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : []
    return { passed, failed: Math.max(failed, Number(!isGreen)), failedFiles }
  } finally {
    await removeLeftovers(folder).catch((error: Error) => context.print(`${folder} stays: ${error.message}`))
  }
}

async function succeeds(
  { command, env }: Step,
  { cwd, print, interrupted, hangsAfterMs }: StepContext,
): Promise<boolean> {
  const script = `exec 2>&1; TIMEFORMAT='-- wall %0R s, CPU %0U s user and %0S s system'; time (${command})`
  // In a process group of its own, one signal reaches all that the step has started.
  const child = spawn('bash', ['-c', script], { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(createInterface(child.stdout).on('line', print), 'close')
  const signal = (name: NodeJS.Signals): void => {
    try {
      if (child.pid) process.kill(-child.pid, name)
    } catch {
      // The group has ended.
    }
  }
  const stop = (): void => signal('SIGTERM')
  const timer = setTimeout(() => {
    print(`The step has not ended after ${hangsAfterMs / 1000} s, and is stopped.`)
    stop()
  }, hangsAfterMs)
  interrupted.addEventListener('abort', stop)
  const [code] = await once(child, 'exit')
  clearTimeout(timer)
  interrupted.removeEventListener('abort', stop)
  await Promise.race([closed, sleep(graceMs, undefined, { ref: false })])
  signal('SIGKILL')
  child.stdout.destroy()
  return code === 0
}
