/** Waits for the processes that `keeper restart` restarts. */

import type { PlacementView__Output, ProcessHealth__Output, ProcessList__Output } from '@keeper/proto'
import { ExitCode } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import type { Context } from './context.js'
import { untilFinished } from './placements.js'
import { listProcesses } from './processes.js'

/** An instance that an agent runs. */
export interface Deployed {
  readonly placed: PlacementView__Output
  readonly health: ProcessHealth__Output
}

export const deployedIn = ({ processes }: ProcessList__Output): Deployed[] =>
  processes.flatMap(({ placement: placed, health }) => (placed && health ? { placed, health } : []))

/** The processes of a target that have these paths. */
export const deployedOf = async (context: Context, target: string, paths: ReadonlySet<string>): Promise<Deployed[]> =>
  deployedIn(await listProcesses(context, { target })).filter(({ placed }) =>
    paths.has(`${placed.role}/${placed.name}`),
  )

/** Gives a process whose start fails the time to come up with its earlier values. */
export class Recovery {
  #failingAt: number | undefined

  /** Takes a look at the process. `now` is by the monotonic clock. */
  isOver(seen: Deployed, now: number): boolean {
    if (faultOf(seen) === undefined) return false
    this.#failingAt ??= now
    // A process that has got the earlier values counts as crashing for a while.
    const isTrying = seen.health.cause === 'crashing' && seen.placed.state === 'running'
    return now - this.#failingAt >= limits.waitRecoveryMs && !isTrying
  }
}

/** Waits until the processes with these paths have restarted and are healthy. Resolves with the exit code. */
export async function untilRestarted(
  context: Context,
  target: string,
  paths: ReadonlySet<string>,
  timeoutMs: number | undefined,
  silentMs?: number,
): Promise<number> {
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
  const code = await untilFinished(context, unfinished, timeoutMs, silentMs)
  if (!broken) return code === ExitCode.done ? exitCodeOfJobs(context, target, ended) : code
  const { name } = broken.placed
  context.output.error(
    oneLine(
      `${name} does not come up, and its agent keeps trying: ${faultOf(broken)} · keeper logs ${name}${context.output.siteOption}`,
    ),
  )
  if (isQueued) context.output.error('the other restarts stay queued, and follow when it is up')
  return ExitCode.failed
}

/** Returns the exit code for restarted jobs: failed if the last run of one in `ended` did not succeed. */
async function exitCodeOfJobs(
  { client, namespace, output }: Context,
  target: string,
  ended: ReadonlySet<string>,
): Promise<number> {
  if (ended.size === 0) return ExitCode.done
  const request = { namespace, target, limit: limits.jobRunsListedMax }
  const { runs } = await client.call('deploy', 'Runs', request)
  const failed = [...ended]
    .map((path) => runs.find(({ role, name, result }) => `${role}/${name}` === path && result !== 'skipped'))
    .find((run) => run && ['failed', 'timed-out', 'unknown'].includes(run.result))
  if (!failed) return ExitCode.done
  output.error(
    oneLine(
      `the run of ${failed.name} did not succeed: ${failed.reason} · keeper logs ${failed.name}${output.siteOption}`,
    ),
  )
  return ExitCode.failed
}

/** True if it is up and healthy, or is a job between runs. */
export const isBack = ({ placed, health }: Deployed): boolean =>
  placed.state === 'scheduled' || (placed.up && health.state === 'healthy')

/** Why it is unhealthy; undefined if it is not. */
export const faultOf = ({ health }: Deployed): string | undefined =>
  health.state === 'unhealthy' ? health.reason : undefined
