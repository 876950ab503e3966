/** Reads the series that the role file selects, from the program's Prometheus metrics. No others leave the process. */

import type { Assignment__Output, MetricSelector__Output } from '@keeper/proto/wire'
import { cutReason, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { FAMILY_SUFFIX } from './exposition.js'
import { type Reading, withDeadline } from './metrics.js'
import { type MetricsByName, metricsIn, Selection, type Use } from './selection.js'

/** Gives a text in Prometheus's format that has at least the families of these names, if the program has them. */
export type MetricsText = (names: readonly string[]) => string | Promise<string>

export class Selections {
  readonly #runtime: Runtime
  #source: MetricsText | undefined
  #names: readonly string[] = []
  #all: Record<Use, readonly Selection[]> = { sampled: [], counted: [] }
  /** A sample and the totals that are due together share one text. */
  #pending: Promise<MetricsByName> | undefined

  constructor(runtime: Runtime) {
    this.#runtime = runtime
  }

  /** Returns a function that removes the source, unless another has replaced it. */
  readFrom(source: MetricsText): () => void {
    this.#source = source
    return () => {
      if (this.#source === source) this.#source = undefined
    }
  }

  assigned({ sampled, counted }: Pick<Assignment__Output, Use>): void {
    const kept = (use: Use, selectors: readonly MetricSelector__Output[]): Selection[] =>
      selectors.map((one) => this.#all[use].find(({ text }) => text === one.text) ?? new Selection(one))
    this.#all = { sampled: kept('sampled', sampled), counted: kept('counted', counted) }
    const names = [...sampled, ...counted].flatMap(({ metric }) => [metric.replace(FAMILY_SUFFIX, ''), metric])
    this.#names = [...new Set(names)]
  }

  /** By the selector's text, without those that `isHidden`. Never rejects: a selector without a value has a fault. */
  async read(use: Use, isHidden?: (text: string) => boolean): Promise<Record<string, Reading>> {
    const source = this.#source
    const due = this.#all[use].filter(({ text }) => !isHidden?.(text))
    if (!source || due.length === 0) return {}
    this.#pending ??= withDeadline(this.#runtime, limits.metricsTextMs, Promise.try(source, this.#names))
      .then((text) => metricsIn(String(text)))
      .finally(() => (this.#pending = undefined))
    const pending = this.#pending
    const readings: Record<string, Reading> = {}
    for (const one of due)
      try {
        const reading = one[use === 'counted' ? 'total' : 'reading'](await pending, this.#runtime.monotonicMs())
        if (reading) readings[one.text] = reading
      } catch (error) {
        readings[one.text] = { fault: cutReason(messageOf(error)) }
      }
    return readings
  }
}
