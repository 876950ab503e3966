/** The time that a step should take, with its round trip. A process with a call in flight leaves a keeper after 600 ms of silence. */
const STEP_MS = 400

export interface PaceOptions {
  readonly bytesMin: number
  readonly bytesMax: number
  /** Once a step has taken less than this time, distance does not matter, and all further steps have `bytesMin`. */
  readonly nearMs?: number
}

/**
 * Sizes the steps of a transfer in which each step waits for the answer to the one before. Steps grow on a fast link,
 * so that they cost few round trips. They stay small on a slow one, where other messages wait behind them.
 */
export class Pace {
  readonly #options: PaceOptions
  #bytes: number
  #isNear = false

  constructor(options: PaceOptions) {
    this.#options = options
    this.#bytes = options.bytesMin
  }

  /** The size of the next step. */
  get bytes(): number {
    return this.#bytes
  }

  /** Reports that a step of `bytes` was answered after `ms`. */
  took(bytes: number, ms: number): void {
    const { bytesMin, bytesMax, nearMs = 0 } = this.#options
    this.#isNear ||= ms < nearMs
    const fitting = Math.floor((bytes * STEP_MS) / Math.max(ms, 1))
    this.#bytes = this.#isNear ? bytesMin : Math.min(bytesMax, Math.max(bytesMin, fitting))
  }
}
