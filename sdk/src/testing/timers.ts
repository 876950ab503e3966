import { performance } from 'node:perf_hooks'
import { clearTimeout, setTimeout } from '../edge/timers.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'

/** Longer timers never keep Node alive, so a test that forgets `close` exits at most this much later. */
const awaitedMsMax = 35_000

/** The test keeper's clock. It uses real time, even if a test fakes its timers. */
export class Timers {
  readonly nowMs: () => number = now
  readonly #pending = new Set<CancelTimer>()

  /** Sets a timer. With `isAwaited` it keeps Node alive, because no socket does while a test waits for its effect. */
  set(delayMs: number, fire: () => void, isAwaited = true): CancelTimer {
    const cancel = (): void => {
      clearTimeout(timer)
      this.#pending.delete(cancel)
    }
    const run = (): void => {
      cancel()
      fire()
    }
    // Node may fire a timer up to 1 ms early.
    const timer = setTimeout(run, Math.min(Math.max(0, Math.ceil(delayMs)) + 1, limits.timerMsMax))
    if (!isAwaited || delayMs > awaitedMsMax) timer.unref()
    this.#pending.add(cancel)
    return cancel
  }

  clear(): void {
    for (const cancel of this.#pending) cancel()
  }
}

const now = performance.now.bind(performance)
