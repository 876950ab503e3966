import type { ActionView__Output } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { untilFinished } from './placements.js'
import type { ClientContext, Unfinished } from './types.js'

export interface ActionWait {
  readonly timeoutMs: number | undefined
  /** For how long the keepers may be silent. Default: for ever. */
  readonly silentMs?: number | undefined
  /** What the progress names once only the watch is left. */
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
