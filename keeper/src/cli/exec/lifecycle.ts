import type { Keeper } from '@keeper/sdk'
import { limits } from '../../base/limits.js'
import type { Supervisor } from './supervisor.js'

/**
 * Starts and stops the command when the keepers say so. Resolves at the first start, which in a role with slots waits
 * for a slot. The process is discoverable while the command runs. Rejects with the signal's reason, or E_FENCED.
 */
export function runLifecycle(keeper: Keeper, signal: AbortSignal | undefined, supervisor: Supervisor): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true })
    if (keeper.status.state === 'fenced') throw keeper.status.error
    keeper.onConnection(({ state, error }) => {
      if (state !== 'fenced') return
      supervisor.stopping()
      reject(error)
    })
    /** The signal of the newest `start`. Its reason says why the command stops. */
    let run: AbortSignal | undefined
    keeper.run({
      async start(task) {
        run = task.signal
        const activated = supervisor.activate(task.slot !== undefined)
        resolve()
        await Promise.all([activated, supervisor.started])
        await supervisor.awaitUp(task.signal, (fault) => keeper.program.probed(fault))
      },
      async stop({ signal: overdue, progress }) {
        // Made-up progress reports keep the slot until the command has exited. --kill-after bounds that time.
        let ticks = 1
        const timer = setInterval(() => progress(1 - 1 / ticks++), limits.childProgressMs)
        // Only a stop for a change in the number of slots (`resized`) is followed by a new start of the command.
        await supervisor.stop(run?.reason?.details?.resized === true, overdue).finally(() => clearInterval(timer))
      },
    })
  })
}
