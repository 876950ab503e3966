import { setImmediate } from '../edge/timers.js'

/** More turns of the event loop than a request and its answer take. */
const quietTurns = 10
/** A test that never stops asking counts as idle after so many turns. */
const turnsMax = 1_000

/** Tells when a test has stopped talking to its keeper. It counts turns, not time, so that a slow machine changes nothing. */
export class Idle {
  readonly #work = new Set<Promise<unknown>>()
  #quietFor = 0

  /** A frame has come. */
  interrupt(): void {
    this.#quietFor = 0
  }

  /** The test is not idle until `work` is settled. */
  during<Result>(work: Promise<Result>): Promise<Result> {
    this.#work.add(work)
    return work.finally(() => this.#work.delete(work))
  }

  /** For one caller at a time. */
  async reached(): Promise<void> {
    this.interrupt()
    for (let turn = 0; turn < turnsMax && this.#quietFor++ < quietTurns; turn++) {
      await new Promise((resolve) => setImmediate(resolve))
      if (this.#work.size === 0) continue
      await Promise.allSettled(this.#work)
      this.interrupt()
    }
  }
}
