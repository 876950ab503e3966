import type { CancelTimer, Runtime } from '../runtime.js'

/** Timeouts that do not count time in which the process was blocked or queued. */

const slices = 4
/** The wait ends in any case after this multiple of `waitMs`, plus one slice in which to read the sockets. */
const stretchMax = 4
/** A last short delay lets the event loop read its sockets, because it runs timers first. */
const readSocketsMs = 1

/**
 * Calls `fire` after `waitMs` in which the event loop was responsive. The wait is cut into slices, and a slice that
 * ends late does not count. After such a slice a response may lie unread in a socket, and a blocked process must not
 * mistake its keeper for dead.
 */
export function waitWhileResponsive(runtime: Runtime, waitMs: number, fire: () => void): CancelTimer {
  const sliceMs = waitMs / slices
  const endMs = runtime.monotonicMs() + waitMs * stretchMax
  let left = slices
  let isLast = false
  let cancel: CancelTimer = () => {}
  const arm = () => {
    const dueMs = runtime.monotonicMs() + sliceMs
    cancel = runtime.setTimer(sliceMs, () => {
      const lateMs = runtime.monotonicMs() - dueMs
      if (lateMs < sliceMs / 2) left--
      if (left === 0) return fire()
      if (isLast) cancel = runtime.setTimer(readSocketsMs, fire)
      else arm()
      isLast = runtime.monotonicMs() >= endMs
    })
  }
  arm()
  return () => cancel()
}

/** Calls `fire` after `waitMs`, counted from the last time that the process was waiting in a keeper's queue. */
export function waitOutsideQueue(
  runtime: Runtime,
  session: { readonly inQueueAtMs: number },
  waitMs: number,
  fire: () => void,
): CancelTimer {
  const check = (): void => {
    const leftMs = session.inQueueAtMs + waitMs - runtime.monotonicMs()
    if (leftMs > 0) cancel = runtime.setDeadline(leftMs, check)
    else fire()
  }
  let cancel = runtime.setDeadline(waitMs, check)
  return () => cancel()
}

/** Waits for `promise`. Rejects with the signal's reason if the signal aborts first. */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (!signal) return promise
  return new Promise((resolve, reject) => {
    if (signal.aborted) return reject(signal.reason)
    const onAbort = () => reject(signal.reason)
    signal.addEventListener('abort', onAbort, { once: true })
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort))
  })
}
