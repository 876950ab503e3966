/** Waits for the processes that `keeper restart` restarts. */

import type { JobRun__Output, PlacementView__Output, ProcessHealth__Output, ProcessList__Output } from '@keeper/proto'
import { limits } from '../base/limits.js'
import { untilFinished } from './placements.js'
import { listProcesses } from './processes.js'
import type { ClientContext } from './types.js'

/** An instance that an agent runs. */
export interface Deployed {
  readonly placed: PlacementView__Output
  readonly health: ProcessHealth__Output
}

export const deployedIn = ({ processes }: ProcessList__Output): Deployed[] =>
  processes.flatMap(({ placement: placed, health }) => (placed && health ? { placed, health } : []))

/** The processes of a target that have these paths. */
export const deployedOf = async (
  context: ClientContext,
  target: string,
  paths: ReadonlySet<string>,
): Promise<Deployed[]> =>
  deployedIn(await listProcesses(context, { target })).filter(({ placed }) =>
    paths.has(`${placed.role}/${placed.name}`),
  )

/** Gives a process whose start fails the time for further attempts. */
export class Recovery {
  #failingAt: number | undefined

  /** Takes a look at the process. `now` is by the monotonic clock. */
  isOver(seen: Deployed, now: number): boolean {
    if (faultOf(seen) === undefined) return false
    this.#failingAt ??= now
    // A process that has come up counts as crashing for a while.
    const isTrying = seen.health.cause === 'crashing' && seen.placed.state === 'running'
    return now - this.#failingAt >= limits.waitRecoveryMs && !isTrying
  }
}

export type Restarted =
  | { readonly state: 'done' | 'interrupted' }
  /** With `isQueued`, other restarts wait for this process. */
  | { readonly state: 'broken'; readonly process: Deployed; readonly isQueued: boolean }
  | { readonly state: 'run-failed'; readonly run: JobRun__Output }

/** Waits until the processes with these paths have restarted and are healthy. Rejects with E_TIMEOUT. */
export async function untilRestarted(
  context: ClientContext,
  target: string,
  paths: ReadonlySet<string>,
  timeoutMs: number | undefined,
  silentMs?: number,
): Promise<Restarted> {
  let broken: Deployed | undefined
  let isQueued = false
  // The jobs whose run has ended, so that they wait for their next scheduled run.
  const ended = new Set<string>()
  const recoveries = new Map(Array.from(paths, (path) => [path, new Recovery()]))
  const isBroken = (one: Deployed): boolean =>
    recoveries.get(`${one.placed.role}/${one.placed.name}`)?.isOver(one, performance.now()) === true
  const unfinished = async (): Promise<PlacementView__Output[]> => {
    const all = await deployedOf(context, target, paths)
    for (const { placed } of all) if (placed.state === 'scheduled') ended.add(`${placed.role}/${placed.name}`)
    const left = all.filter((one) => one.placed.restartDue || !isBack(one))
    broken = left.find((one) => !one.placed.restartDue && isBroken(one))
    isQueued = left.some(({ placed }) => placed.restartDue)
    // An empty list ends the wait as soon as one restarted process is broken.
    return broken ? [] : left.map(({ placed }) => placed)
  }
  const state = await untilFinished(context, unfinished, timeoutMs, silentMs)
  if (broken) return { state: 'broken', process: broken, isQueued }
  const run = state === 'done' && ended.size > 0 && (await failedRun(context, target, ended))
  return run ? { state: 'run-failed', run } : { state }
}

/** The last run of a job in `ended` that did not succeed. */
async function failedRun(
  { client, namespace }: ClientContext,
  target: string,
  ended: ReadonlySet<string>,
): Promise<JobRun__Output | undefined> {
  const request = { namespace, target, limit: limits.jobRunsListedMax }
  const { runs } = await client.call('deploy', 'Runs', request)
  return [...ended]
    .map((path) => runs.find(({ role, name, result }) => `${role}/${name}` === path && result !== 'skipped'))
    .find((run) => run && ['failed', 'timed-out', 'unknown'].includes(run.result))
}

/** True if it is up and healthy, or is a job between runs. */
export const isBack = ({ placed, health }: Deployed): boolean =>
  placed.state === 'scheduled' || (placed.up && health.state === 'healthy')

/** Why it is unhealthy; undefined if it is not. */
export const faultOf = ({ health }: Deployed): string | undefined =>
  health.state === 'unhealthy' ? health.reason : undefined
