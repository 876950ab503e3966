import { setImmediate } from '../edge/timers.js'

/** More event-loop iterations than a request and its answer take. */
const quietIterations = 10
/** A test that never stops sending counts as idle after this many iterations. */
const iterationsMax = 1_000

/** Detects when a test has stopped sending frames. It counts event-loop iterations, so a slow machine is harmless. */
export class Idle {
  readonly #work = new Set<Promise<unknown>>()
  #quietFor = 0

  /** Restarts the count of quiet iterations. Call it for each frame. */
  interrupt(): void {
    this.#quietFor = 0
  }

  /** The test is not idle until `work` is settled. */
  during<Result>(work: Promise<Result>): Promise<Result> {
    this.#work.add(work)
    return work.finally(() => this.#work.delete(work))
  }

  /** Resolves when the test is idle. Only one caller may wait at a time. */
  async reached(): Promise<void> {
    this.interrupt()
    for (let turn = 0; turn < iterationsMax && this.#quietFor < quietIterations; turn++) {
      this.#quietFor++
      await new Promise((resolve) => setImmediate(resolve))
      if (this.#work.size === 0) continue
      await Promise.allSettled(this.#work)
      this.interrupt()
    }
  }
}
