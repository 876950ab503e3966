import { limits } from '../../base/limits.js'

/** A disk is slow if this many writes in a row are slow. */
const writesInARow = 3

/** Measures the synced writes of the log, which come one at a time. */
export class DiskWatch {
  readonly #now: () => number
  /** The durations of the newest writes, oldest first. */
  #durations: number[] = Array.from({ length: writesInARow }, () => 0)
  #beganAt: number | undefined
  #endedAt: number

  /** `now` leaves out the time in which this process could not notice the end of a write. */
  constructor(now: () => number) {
    this.#now = now
    this.#endedAt = now()
  }

  began(): void {
    this.#beganAt = this.#now()
  }

  ended(): void {
    this.#durations = [...this.#durations.slice(1), this.waitedMs]
    this.#beganAt = undefined
    this.#endedAt = this.#now()
  }

  get isWriting(): boolean {
    return this.#beganAt !== undefined
  }

  /** How long the write in flight has taken so far; 0 if there is none. */
  get waitedMs(): number {
    return this.#beganAt === undefined ? 0 : this.#now() - this.#beganAt
  }

  /** The time since the last write; 0 during one. */
  get idleMs(): number {
    return this.#beganAt === undefined ? this.#now() - this.#endedAt : 0
  }

  /** The time of the last write, or of the one in flight if that is longer. */
  get newestMs(): number {
    return Math.max(this.#durations.at(-1) ?? 0, this.waitedMs)
  }

  /** The time that a write takes. A single slow one counts only if it is very slow. */
  get usualMs(): number {
    return this.newestMs >= limits.diskStallMs ? this.newestMs : Math.min(...this.#durations)
  }
}
