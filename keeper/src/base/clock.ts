/** Milliseconds of a clock that never goes back; its zero means nothing. */
export type MonotonicMs = number & { readonly __clock: 'monotonic' }
/** Milliseconds since the Unix epoch; may jump either way. */
export type WallMs = number & { readonly __clock: 'wall' }

/** Stops a timer; calling it again, or after the timer fired, does nothing. */
export type CancelTimer = () => void

/** The source of time. The simulator injects its own. */
export interface Clock {
  monotonic(): MonotonicMs
  wall(): WallMs
  /** Calls `fire` once, `delayMs` from now. The timer does not keep a process alive. */
  setTimer(delayMs: number, fire: () => void): CancelTimer
}

export const systemClock: Clock = {
  monotonic: () => performance.now() as MonotonicMs,
  wall: () => Date.now() as WallMs,
  setTimer(delayMs, fire) {
    const timer = setTimeout(fire, delayMs)
    timer.unref()
    return () => clearTimeout(timer)
  },
}

/** A timer may fire this much early. */
const EARLY_MS = 5

/** The time until the next multiple of `periodMs`. Periodic tasks that use it run together, so the process wakes only once for them. */
export const untilNext = (clock: Pick<Clock, 'monotonic'>, periodMs: number): number =>
  Math.ceil(periodMs + EARLY_MS - ((clock.monotonic() + EARLY_MS) % periodMs))

/** Resolves `delayMs` from now on `clock`; rejects with the signal's reason when `signal` aborts first. */
export function delay(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason)
    const cancel = clock.setTimer(delayMs, () => {
      signal?.removeEventListener('abort', onAbort)
      resolve()
    })
    const onAbort = () => {
      cancel()
      reject(signal?.reason)
    }
    signal?.addEventListener('abort', onAbort, { once: true })
  })
}
