import { checkWait, invalidArgument, shown } from './arguments.js'
import type { Lock } from './control/types.js'
import type { ClientUse } from './core/client-use.js'

/** Serves `Keeper.lock`. The wait and the lock end when that `Keeper` leaves, even if others share its session. */
export async function acquireLock(
  use: ClientUse,
  name: string,
  options: { readonly signal?: AbortSignal },
): Promise<Lock> {
  use.check()
  checkWait(options)
  if (typeof name !== 'string' || name === '') throw invalidArgument(`a lock's name is ${shown(name)}, not text`)
  return await use.abortable(options.signal, async (signal) => {
    const lock = await use.client.control.locks.acquire(name, signal)
    const forget = use.untilEnd((reason) => reason && void lock.release())
    lock.signal.addEventListener('abort', forget)
    return lock
  })
}
