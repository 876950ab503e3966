/** Decides when a value becomes a last good value: once its callbacks have completed. */

import { limits } from '../limits.js'
import type { ConfigVersion } from './config-version.js'
import type { Entry } from './entry.js'
import type { FeedDeps } from './feed.js'

export type CallbacksEnd = 'completed' | 'failed' | 'given up'

/** Configs that arrived together, and so become last good values together. Pushes that share a config share a probation. */
interface Probation {
  readonly entries: Set<Entry>
  /** The entries whose own push has completed. */
  readonly passed: Set<Entry>
  /** The pushes and `initial` callbacks that have not ended. */
  readonly runs: Set<Run>
}

interface Run {
  probation: Probation
}

/** The time after a config's first value in which the service registers its callbacks, and the good value from before it. */
interface Opening {
  readonly good: ConfigVersion | undefined
  readonly endsAtMs: number
}

/** True if one change set has brought the values of `entry` and of one of `others`. */
const isOfSet = ({ held }: Entry, others: readonly Entry[]): boolean =>
  others.some((other) => other.held?.revision === held?.revision)

/** Sets `Entry.good` for the configs that this process uses itself. A `Feed` does so for its own. */
export class Probations {
  readonly #deps: Pick<FeedDeps, 'runtime' | 'configs' | 'goodChanged'>
  readonly #probations = new WeakMap<Entry, Probation>()
  readonly #openings = new WeakMap<Entry, Opening>()

  constructor(deps: Pick<FeedDeps, 'runtime' | 'configs' | 'goodChanged'>) {
    this.#deps = deps
  }

  /** Call it before callbacks run for the current values of `entries`. Call the result when all have ended. */
  begin(entries: readonly Entry[]): (ending: CallbacksEnd) => void {
    const own = entries.filter(({ onFed }) => !onFed)
    const values = new Map(own.map((entry) => [entry, entry.held]))
    const first = own.filter((entry) => !this.#openings.has(entry))
    const endsAtMs = this.#deps.runtime.monotonicMs() + limits.openingMs
    // A start replaces the values of the last run as one set, though they arrive one by one.
    const waits = (entry: Entry): boolean =>
      this.isRunning(entry) || (this.#probations.has(entry) && isOfSet(entry, first))
    const waiting = first.some(({ good }) => good) ? this.#replaced().filter(waits) : []
    for (const entry of first) this.#openings.set(entry, { good: entry.good, endsAtMs })
    const run: Run = { probation: this.#merge([...own, ...waiting]) }
    run.probation.runs.add(run)
    for (const entry of own) run.probation.passed.delete(entry)
    return (ending) => {
      const { probation } = run
      probation.runs.delete(run)
      for (const [entry, held] of values) {
        if (entry.held !== held) continue
        if (ending === 'completed') probation.passed.add(entry)
        if (ending === 'given up') probation.entries.delete(entry)
      }
      if (probation.runs.size === 0) this.#conclude(probation, ending)
    }
  }

  /**
   * Call it after `begin` for an `initial` callback. Values that became good before the service registered that callback are put on probation again, with the
   * rest of their change set. Returns the names of those configs.
   */
  reopen(entries: readonly Entry[]): string[] {
    const own = entries.filter((entry) => this.#openingOf(entry))
    const isNew = own.some((entry) => entry.held?.hash !== this.#openingOf(entry)?.good?.hash)
    if (!isNew) return []
    const others = this.#replaced().filter((entry) => !own.includes(entry) && entry.good === entry.held)
    const probation = this.#merge([...own, ...others])
    for (const entry of others) probation.passed.add(entry)
    for (const entry of [...own, ...others]) this.#setGood(entry, this.#openingOf(entry)?.good)
    return [...probation.entries].map(({ name }) => name)
  }

  /** True while a first callback for the config belongs to the start of the service. */
  isOpening(entry: Entry): boolean {
    return this.#openingOf(entry) !== undefined
  }

  /** True while callbacks run for the config, or for the rest of its set. */
  isRunning(entry: Entry): boolean {
    return (this.#probations.get(entry)?.runs.size ?? 0) > 0
  }

  #openingOf(entry: Entry): Opening | undefined {
    const opening = entry.onFed ? undefined : this.#openings.get(entry)
    return opening && this.#deps.runtime.monotonicMs() < opening.endsAtMs ? opening : undefined
  }

  #replaced(): Entry[] {
    return this.#deps.configs.entries().filter((entry) => this.#replaces(entry))
  }

  /** True for a config that is in its `Opening`, and had another value in the last run. */
  #replaces(entry: Entry): boolean {
    const before = this.#openingOf(entry)?.good
    return before !== undefined && before.hash !== entry.held?.hash
  }

  /** Returns one probation with `entries` and all that share a probation with them. */
  #merge(entries: readonly Entry[]): Probation {
    const merged: Probation = { entries: new Set(entries), passed: new Set(), runs: new Set() }
    for (const probation of new Set(entries.flatMap((entry) => this.#probations.get(entry) ?? []))) {
      for (const entry of probation.entries) if (entry.wanted > 0) merged.entries.add(entry)
      for (const entry of probation.passed) merged.passed.add(entry)
      for (const run of probation.runs) merged.runs.add(run)
    }
    for (const run of merged.runs) run.probation = merged
    for (const entry of merged.entries) this.#probations.set(entry, merged)
    return merged
  }

  /** The configs of a failed push stay on probation, so that they become good together with the push that fixes it. */
  #conclude(probation: Probation, last: CallbacksEnd): void {
    const entries = [...probation.entries]
    const owed = entries.filter(({ name }) => this.#deps.configs.isOwed(name))
    const isWhole = last === 'completed' && owed.length === 0
    for (const entry of entries) {
      if (
        !isWhole &&
        (owed.includes(entry) || (this.#replaces(entry) && isOfSet(entry, owed)) || !probation.passed.has(entry))
      )
        continue
      probation.entries.delete(entry)
      this.#probations.delete(entry)
      if (entry.held && !entry.onFed) this.#setGood(entry, entry.held)
    }
    probation.passed.clear()
  }

  #setGood(entry: Entry, good: ConfigVersion | undefined): void {
    if (entry.good === good) return
    entry.good = good
    this.#deps.goodChanged()
  }
}
