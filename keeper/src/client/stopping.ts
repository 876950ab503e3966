import type { SetStoppedResponse__Output, StoppingProcess__Output } from '@keeper/proto'
import { untilFinished } from './placements.js'
import type { ClientContext } from './types.js'

/** True if waiting will not show the end of the process. */
const isHopeless = ({ state }: StoppingProcess__Output): boolean => state === 'lost' || state === 'started'

/** Waits until the keepers have seen the end of each process. Returns those that may still run. Rejects with E_TIMEOUT. */
export async function untilEnded(
  context: ClientContext,
  { processes, revision }: SetStoppedResponse__Output,
  timeoutMs: number,
): Promise<readonly StoppingProcess__Output[] | 'interrupted'> {
  const { client, namespace } = context
  let left: readonly StoppingProcess__Output[] = []
  const unfinished = async (): Promise<StoppingProcess__Output[]> => {
    left = (await client.call('operations', 'Stopping', { namespace, processes, revision })).processes
    return left.filter((one) => !isHopeless(one))
  }
  return (await untilFinished(context, unfinished, timeoutMs)) === 'done' ? left : 'interrupted'
}
