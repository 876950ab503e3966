/** Waits for the processes that `keeper stop` stops. */

import type { SetStoppedResponse__Output, StoppingProcess__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { ExitCode } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import type { Context } from './context.js'
import { untilFinished } from './placements.js'

/** True if waiting will not show the end of the process. */
const isHopeless = ({ state }: StoppingProcess__Output): boolean => state === 'lost' || state === 'started'

/** Waits until the keepers have seen the end of each process. Resolves with the exit code. Rejects with E_TIMEOUT. */
export async function untilStopped(
  context: Context,
  { processes, revision }: SetStoppedResponse__Output,
  timeoutMs: number,
): Promise<number> {
  const { client, namespace, output } = context
  let left: readonly StoppingProcess__Output[] = []
  const unfinished = async (): Promise<StoppingProcess__Output[]> => {
    left = (await client.call('operations', 'Stopping', { namespace, processes, revision })).processes
    return left.filter((one) => !isHopeless(one))
  }
  const code = await untilFinished(context, unfinished, timeoutMs)
  if (code !== ExitCode.done || left.length === 0) return code
  for (const [reason, all] of groupBy(left, (one) => one.reason))
    output.error(`${briefList(all.map(({ name }) => name))} may still run: ${reason}`)
  return ExitCode.failed
}
