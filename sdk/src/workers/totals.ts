/** Adds up the totals of a role's `errors` over the processes of one instance. */

import type { MetricReading } from '@keeper/proto/wire'

export class Totals {
  /** By selector, the sum of all increases since each process's first total. It keeps those of ended workers, because a total must not fall. */
  readonly #sums = new Map<string, number>()
  /** By pid and selector, the last total. */
  readonly #last = new Map<number, Map<string, number>>()

  get isEmpty(): boolean {
    return this.#sums.size === 0
  }

  /** Returns the totals of the instance. The fault of a process that never had a value is ignored if others have one, because a primary serves no requests. */
  add(pid: number, totals: readonly MetricReading[]): MetricReading[] {
    const last = this.#last.get(pid) ?? new Map<string, number>()
    this.#last.set(pid, last)
    return totals.map((reading) => {
      const { name = '', value } = reading
      if (typeof value === 'number' && Number.isFinite(value)) {
        this.#sums.set(name, (this.#sums.get(name) ?? 0) + value - (last.get(name) ?? value))
        last.set(name, value)
      } else if (last.has(name)) return reading
      return this.#sums.has(name) ? { name, value: this.#sums.get(name) ?? 0 } : reading
    })
  }

  /** Call it when the selectors change, because a process's total goes on while nobody reads it. */
  restart(): void {
    this.#last.clear()
  }

  forget(pid: number): void {
    this.#last.delete(pid)
  }
}
