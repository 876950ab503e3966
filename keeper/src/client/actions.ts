import type { ActionView__Output, SetStoppedResponse__Output, StoppingProcess__Output } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { untilFinished } from './placements.js'
import type { ClientContext, Unfinished } from './types.js'

export interface ActionWait {
  readonly timeoutMs: number | undefined
  /** How long the keepers may fail to answer. Default: no limit. */
  readonly silentMs?: number | undefined
  /** What the progress line shows once all processes are up, and only the watch remains. */
  readonly watched: Unfinished
}

export interface ActionEnd {
  /** The last answer. Its verdict is still `pending` after an interrupt, or with a `timeout`. */
  readonly view: ActionView__Output | undefined
  readonly timeout?: KeeperError
}

export async function awaitAction(
  context: ClientContext,
  revision: string,
  { timeoutMs, silentMs, watched }: ActionWait,
): Promise<ActionEnd> {
  const { client, namespace } = context
  let view: ActionView__Output | undefined
  const unfinished = async (): Promise<readonly Unfinished[]> => {
    view = await client.call('deploy', 'Action', { namespace, revision })
    if (view.verdict?.state !== 'pending') return []
    const left = [...view.unfinished, ...view.sick]
    return left.length > 0 ? left : [watched]
  }
  const end = await untilFinished(context, unfinished, timeoutMs, silentMs).catch(asKeeperError)
  if (!(end instanceof KeeperError)) return { view }
  if (end.code !== 'E_TIMEOUT') throw end
  return { view, timeout: end }
}

/** True if the keepers will never see this process end: its host is lost, or it was started again. */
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
