import { limits } from '../limits.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import type { Reading } from '../telemetry/metrics.js'

/** The number of steps between 0 and 1 in the wire encoding of each value. */
const steps = { load: 20, errors: 10_000 } as const

export type ShareName = keyof typeof steps

/** Polls `keeper.load` and `keeper.errors` once a second. Each is a share: a number from 0 to 1. */
export class Shares {
  readonly #runtime: Runtime
  readonly #changed: () => void
  readonly #readers = new Map<ShareName, () => number>()
  readonly #values = new Map<ShareName, number>()
  #cancel: CancelTimer = () => {}

  constructor(runtime: Runtime, changed: () => void) {
    this.#runtime = runtime
    this.#changed = changed
  }

  /** The last polled values, as metrics. It does not poll again, because a callback may reset its counters. */
  get readings(): Record<string, Reading> {
    return Object.fromEntries([...this.#values].map(([name, value]) => [name, { value }]))
  }

  /** The wire encoding of a share: 1 + its number of steps, or 0 if there is no value. */
  stepOf(name: ShareName): number {
    const value = this.#values.get(name)
    return value === undefined ? 0 : 1 + Math.round(value * steps[name])
  }

  /** Polls `read` from now on. Returns a function that ends this, unless another reader has replaced it. */
  measure(name: ShareName, read: () => number): () => void {
    this.#readers.set(name, read)
    this.stop()
    this.#readAll()
    return () => {
      if (this.#readers.get(name) !== read) return
      this.#readers.delete(name)
      if (this.#values.delete(name)) this.#changed()
      if (this.#readers.size === 0) this.stop()
    }
  }

  stop(): void {
    this.#cancel()
  }

  #readAll(): void {
    for (const [name, read] of this.#readers) {
      const before = this.stepOf(name)
      const value = shareOf(read)
      if (Number.isNaN(value)) this.#values.delete(name)
      else this.#values.set(name, value)
      if (this.stepOf(name) !== before) this.#changed()
    }
    this.#cancel = this.#runtime.setTimer(limits.loadEveryMs, () => this.#readAll())
  }
}

/** Clamps a reading to the range from 0 to 1. Returns NaN if `read` throws or gives no number. */
function shareOf(read: () => number): number {
  try {
    return Math.min(1, Math.max(0, Number(read())))
  } catch {
    return Number.NaN
  }
}
