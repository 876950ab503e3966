import { KeeperClientError, messageOf } from '../errors.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import type { Task } from './types.js'

export type Ending =
  | { readonly kind: 'done'; readonly result: unknown }
  | { readonly kind: 'failed'; readonly reason: string; readonly code?: string }

/** `late`: the callback timed out, but it runs until `ended` resolves. */
export type TaskOutcome = Ending | { readonly kind: 'late'; readonly reason: string; readonly ended: Promise<Ending> }

export interface TaskOptions {
  /** The limit on time without progress; Infinity: none. */
  readonly limitMs: number
  /** Aborted at the timeout. */
  readonly controller: AbortController
  /** Stops waiting for the callback when `controller` is aborted. */
  readonly endsOnAbort?: boolean
  readonly onProgress?: (share: number, text: string) => void
}

/** Runs a callback with a timeout that restarts at each increase of its progress. Never rejects. */
export function runTask(
  runtime: Runtime,
  run: (task: Task) => unknown,
  { limitMs, controller, endsOnAbort, onProgress }: TaskOptions,
): Promise<TaskOutcome> {
  return new Promise((resolve) => {
    let cancel: CancelTimer = () => {}
    // The greatest share so far. It starts below 0, so that a first report of 0 counts as progress.
    let best = -1
    const finish = (outcome: TaskOutcome) => {
      cancel()
      // No share exceeds 1, so later progress cannot restart the timeout.
      best = 1
      resolve(outcome)
    }
    const arm = () => {
      cancel()
      if (limitMs === Number.POSITIVE_INFINITY) return
      cancel = runtime.setTimer(limitMs, () => {
        const reason = `no progress for ${limitMs} ms`
        finish({ kind: 'late', reason, ended })
        controller.abort(new KeeperClientError('E_TIMEOUT', reason))
      })
    }
    const progress = (given: number, text = '') => {
      // A share such as `1 - open / first` may leave its range, or be NaN.
      const share = Math.min(1, Math.max(0, given))
      if (!(share > best)) return
      best = share
      arm()
      onProgress?.(share, String(text))
    }
    arm()
    const { signal } = controller
    if (endsOnAbort)
      signal.addEventListener('abort', () => finish({ kind: 'late', reason: messageOf(signal.reason), ended }))
    const task: Task = { signal, progress }
    // A synchronous throw counts as a rejection.
    const ended = Promise.resolve()
      .then(() => run(task))
      .then(
        (result): Ending => ({ kind: 'done', result }),
        (error: unknown): Ending => ({
          kind: 'failed',
          reason: messageOf(error),
          ...(error instanceof KeeperClientError && { code: error.code }),
        }),
      )
    void ended.then(finish)
  })
}

/** The value of `promise`, or undefined when it takes longer than `waitMs`. */
export function within<Value>(runtime: Runtime, waitMs: number, promise: Promise<Value>): Promise<Value | undefined> {
  return new Promise((resolve, reject) => {
    const cancel = runtime.setTimer(waitMs, () => resolve(undefined))
    void promise.finally(cancel).then(resolve, reject)
  })
}
