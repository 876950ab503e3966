/** Remembers the metrics of `expect` from before the change, so that a miss with another cause takes nothing back. */

import { groupBy } from '../../base/lists.js'
import type { Measure } from '../samples.js'
import { type Baseline, meets } from '../status/expect.js'
import { hasChange, type ProcessFacts } from './types.js'

interface Value {
  readonly metric: string
  readonly measure: Measure
  readonly isMet: boolean
}

const none: Baseline = new Map()

export class Baselines {
  /** By path: its newest values without the change. */
  readonly #own = new Map<string, readonly Value[]>()
  /** The metrics that most processes without the change miss, each with a typical value. */
  #common: Baseline = none

  learn(all: readonly Pick<ProcessFacts, 'path' | 'arrival' | 'expected'>[]): void {
    const unchanged: Value[] = []
    for (const process of all) {
      const isChanged = hasChange(process)
      if (process.expected.length === 0 || (isChanged && this.#own.has(process.path))) continue
      const values = process.expected.flatMap((one) => {
        const measure = one.values.findLast(({ isSinceChange }) => !isChanged || !isSinceChange)
        return measure ? { metric: one.metric, measure, isMet: meets(one, measure) } : []
      })
      this.#own.set(process.path, values)
      if (!isChanged) unchanged.push(...values)
    }
    this.#common = new Map(
      [...groupBy(unchanged, ({ metric }) => metric)].flatMap(([metric, all]) => {
        const missed = all.filter(({ isMet }) => !isMet).map(({ measure }) => measure)
        const median = missed.sort((a, b) => (a.max ?? Infinity) - (b.max ?? Infinity))[missed.length >> 1]
        return median && missed.length > all.length / 2 ? [[metric, median] as const] : []
      }),
    )
  }

  /** The process's own values, except where it met an expectation that most of the others miss by now. */
  of(path: string): Baseline {
    const own = this.#own.get(path)
    if (!own) return this.#common
    const entries = (isMet: boolean): [string, Measure][] =>
      own.flatMap((value) => (value.isMet === isMet ? [[value.metric, value.measure]] : []))
    return new Map([...entries(true), ...this.#common, ...entries(false)])
  }
}
