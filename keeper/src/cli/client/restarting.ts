/** How `keeper restart` waits. */

import type { PlacementView__Output, ProcessHealth__Output } from '@keeper/proto'
import { ExitCode } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import type { Context } from './context.js'
import { untilFinished } from './placements.js'
import { listProcesses } from './processes.js'

interface Restarting {
  readonly placed: PlacementView__Output
  /** An older keeper sends none. */
  readonly health: ProcessHealth__Output | null
}

/** Waits until the processes with these paths have restarted and are healthy. Resolves with the exit code. */
export async function untilRestarted(
  context: Context,
  target: string,
  paths: ReadonlySet<string>,
  timeoutMs: number | undefined,
): Promise<number> {
  let broken: Restarting | undefined
  const unfinished = async (): Promise<PlacementView__Output[]> => {
    const left = (await listProcesses(context, { target })).processes
      .flatMap(({ role, name, placement: placed, health }) =>
        placed && paths.has(`${role}/${name}`) ? [{ placed, health }] : [],
      )
      .filter((one) => one.placed.restartDue || !isBack(one))
    broken = left.find((one) => !one.placed.restartDue && faultOf(one) !== undefined)
    return broken ? [] : left.map(({ placed }) => placed)
  }
  const code = await untilFinished(context, unfinished, timeoutMs)
  if (!broken) return code
  const { name } = broken.placed
  context.output.error(
    oneLine(`${name} does not come up, and its agent tries on: ${faultOf(broken)} · keeper logs ${name}`),
  )
  if (paths.size > 1) context.output.error('the other restarts stay ordered, and follow when it is up')
  return ExitCode.failed
}

const isBack = ({ placed, health }: Restarting): boolean =>
  placed.state === 'scheduled' || (placed.up && (health?.state ?? 'healthy') === 'healthy')

function faultOf({ placed: { state, reason, restarts, exits }, health }: Restarting): string | undefined {
  if (health?.state === 'unhealthy') return health.reason
  if (state === 'failed') return reason
  return restarts >= 2 ? exits.at(-1)?.reason : undefined
}
