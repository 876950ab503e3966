/** What the chores share: their figures, and the time of a whole command. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { readCpu } from '../../harness/cpu-time.js'
import type { Deployment } from '../../harness/deployment.js'

export interface Times {
  readonly wallMs: number
  readonly cpuMs: number
}

export interface Figure extends Times {
  /** Its key in the JSON. */
  readonly name: string
  /** The work and its size, for the table. */
  readonly what: string
  /** Plain tools that do the same work, or Keeper without the feature. */
  readonly floor?: Times
}

export type Size = 'small' | 'large'

/** Measures one size on a fresh keeper that has a key for secrets. */
export type Chore = (site: Deployment, size: Size) => Promise<Figure[]>

const bin = join(import.meta.dirname, '../../../keeper/bin/keeper.js')

/** The CPU time of these processes, with that of their children that have ended. */
export const cpuMsOf = (pids: readonly number[]): number =>
  pids.map(readCpu).reduce((sum, { own, children }) => sum + (own + children) * 1_000, 0)

/** Runs a program in the folder of the site, and drops its output. Rejects if it fails. */
async function timed(site: Deployment, program: string, args: readonly string[]): Promise<Times> {
  const env = { ...process.env, ...site.env, KEEPER_STATE_DIR: join(site.folder, 'state') }
  const beganSeconds = readCpu(process.pid).children
  const beganMs = performance.now()
  const child = spawn(program, args, { cwd: site.folder, env, stdio: ['ignore', 'ignore', 'pipe'] })
  const [[code], stderr] = await Promise.all([once(child, 'close'), text(child.stderr)])
  if (code !== 0) throw new Error(`${args.join(' ')} ended with ${code}: ${stderr}`)
  return { wallMs: performance.now() - beganMs, cpuMs: (readCpu(process.pid).children - beganSeconds) * 1_000 }
}

export const timedKeeper = (site: Deployment, ...args: string[]): Promise<Times> =>
  timed(site, process.execPath, [bin, ...args])

export const timedShell = (site: Deployment, script: string): Promise<Times> => timed(site, 'sh', ['-ec', script])

/** Publishes the role files and the folder `config` of the site. Rejects if the keeper refuses them. */
export async function publish(site: Deployment, roles: Readonly<Record<string, object>> = {}): Promise<void> {
  const { code, stdout, stderr } = await site.apply(roles)
  if (code !== 0) throw new Error(`keeper apply ended with ${code}: ${stdout}${stderr}`)
}

/** Starts an agent, and resolves with its pid once the scheduler places processes on it without delay. */
export async function settledAgent(site: Deployment, env: Record<string, string> = {}): Promise<number> {
  await site.startAgent('h1', [], env)
  await publish(site, { idle: { deploy: { command: ['sleep', 600] } } })
  await site.until('shop/idle')
  return site.agents.get('h1')?.pid ?? 0
}

/** A YAML config with five values for each service. */
export const servicesYaml = (services: number): string =>
  Array.from(
    { length: services },
    (_, at) =>
      `service${at}:\n  host: db-${at}.example\n  port: ${1_024 + at}\n  share: 0.5\n  tls: true\n  timeout: ${at % 60}s\n`,
  ).join('')
