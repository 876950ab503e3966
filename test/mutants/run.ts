import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { readCpu } from '../harness/cpu-time.js'
import { largeYoungGeneration } from '../harness/node-flags.js'
import type { SeedLine } from './child-line.js'

export interface Outcome {
  /** Seeds that were run, the failing one too. */
  readonly seeds: number
  readonly cpuSeconds: number
  /** The first seed that failed. */
  readonly failed?: SeedLine
}

/** A seed that takes so much CPU goes round without end. Wall time would also count the wait for a busy machine. */
const seedCpuSecondsMax = 300
const watchEveryMs = 10_000

/** Runs a bundle over `count` seeds from `from` on, until one fails, in a process of its own that yields to others. */
export function run(path: string, from: number, count: number): Promise<Outcome> {
  const command = ['-n', '10', process.execPath, ...largeYoungGeneration, path, String(from), String(count)]
  const child = spawn('nice', command, { stdio: ['ignore', 'pipe', 'inherit'] })
  let seeds = 0
  let failed: SeedLine | undefined
  let cpuSeconds = 0
  const watchdog = setInterval(() => {
    if (child.pid === undefined || readCpu(child.pid).own - cpuSeconds < seedCpuSecondsMax) return
    failed ??= {
      seed: from + seeds,
      ok: false,
      cpuSeconds,
      checker: 'crash',
      message: `no end within ${seedCpuSecondsMax} s of CPU`,
    }
    child.kill('SIGKILL')
  }, watchEveryMs)
  child.on('exit', () => clearInterval(watchdog))
  createInterface({ input: child.stdout }).on('line', (text) => {
    const line = JSON.parse(text) as SeedLine
    seeds++
    cpuSeconds = line.cpuSeconds
    if (!line.ok) failed ??= line
  })
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code) => {
      clearInterval(watchdog)
      if (!failed && (code !== 0 || seeds < count))
        failed = { seed: from + seeds, ok: false, cpuSeconds, checker: 'crash', message: `ended with code ${code}` }
      resolve({ seeds, cpuSeconds, ...(failed && { failed }) })
    })
  })
}
