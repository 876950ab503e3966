import { KeeperClientError, messageOf } from '../errors.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import type { Task } from './types.js'

/** How a callback ended. `late`: it did not end in its time, and may still run. */
export type Outcome =
  | { readonly kind: 'done'; readonly result: unknown }
  | { readonly kind: 'failed'; readonly reason: string; readonly code?: string }
  | { readonly kind: 'late'; readonly reason: string }

export interface TaskOptions {
  /** Time without progress; Infinity: no limit. */
  readonly limitMs: number
  /** Aborted when the time is over. */
  readonly controller: AbortController
  /** Stops waiting for the callback when `controller` is aborted. */
  readonly endsOnAbort?: boolean
  readonly onProgress?: (share: number, text: string) => void
}

/** Runs a callback within a time limit that each step of progress begins anew. Never rejects. */
export function runTask(
  runtime: Runtime,
  run: (task: Task) => unknown,
  { limitMs, controller, endsOnAbort, onProgress }: TaskOptions,
): Promise<Outcome> {
  return new Promise((resolve) => {
    let cancel: CancelTimer = () => {}
    let best = -1
    const finish = (outcome: Outcome) => {
      cancel()
      // Later progress must not start the time limit again.
      best = 1
      resolve(outcome)
    }
    const arm = () => {
      cancel()
      if (limitMs === Number.POSITIVE_INFINITY) return
      cancel = runtime.setTimer(limitMs, () => {
        const reason = `no progress for ${limitMs} ms`
        finish({ kind: 'late', reason })
        controller.abort(new KeeperClientError('E_TIMEOUT', reason))
      })
    }
    const progress = (share: number, text = '') => {
      if (!(share >= 0 && share <= 1))
        throw new KeeperClientError(
          'E_INVALID_ARGUMENT',
          `progress: expected a share from 0 to 1, got ${String(share)}`,
        )
      if (share <= best) return
      best = share
      arm()
      onProgress?.(share, String(text))
    }
    arm()
    const { signal } = controller
    if (endsOnAbort) signal.addEventListener('abort', () => finish({ kind: 'late', reason: messageOf(signal.reason) }))
    const task: Task = { signal, progress }
    // A callback that throws at once fails as one that rejects.
    Promise.resolve()
      .then(() => run(task))
      .then(
        (result) => finish({ kind: 'done', result }),
        (error: unknown) =>
          finish({
            kind: 'failed',
            reason: messageOf(error),
            ...(error instanceof KeeperClientError && { code: error.code }),
          }),
      )
  })
}
