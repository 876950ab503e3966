/** The pushes that the program has refused on this stream. Each is withheld whole, and offered again with a backoff. */

import { type ConfigChange__Output, toSafe } from '@keeper/proto/wire'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import { retryDelayMs } from './backoff.js'
import type { Position } from './config-version.js'
import type { FeedDeps } from './feed.js'

type Changes = readonly ConfigChange__Output[]

export interface RefusedSet {
  /** The position of the refused push. */
  readonly position: Position
  readonly changes: Changes
}

export class Withheld {
  readonly #deps: Pick<FeedDeps, 'runtime' | 'configs'>
  readonly #offer: (set: RefusedSet) => void
  /** Each set with the timer of its next offer. */
  readonly #sets = new Map<RefusedSet, CancelTimer>()
  readonly #opensUntilMs: number

  /** `offer` is called for a set until it is dropped, because a validator may have refused it for an outage. */
  constructor(deps: Pick<FeedDeps, 'runtime' | 'configs'>, offer: (set: RefusedSet) => void) {
    this.#deps = deps
    this.#offer = offer
    this.#opensUntilMs = deps.runtime.monotonicMs() + limits.openingMs
  }

  get sets(): RefusedSet[] {
    return [...this.#sets.keys()]
  }

  add(set: RefusedSet, refusals = 0): void {
    const cancel = this.#deps.runtime.setTimer(retryDelayMs(refusals), () => {
      this.add(set, refusals + 1)
      this.#offer(set)
    })
    this.#sets.set(set, cancel)
  }

  drop(passes: (changes: Changes) => boolean): RefusedSet[] {
    const dropped = this.sets.filter(({ changes }) => passes(changes))
    for (const set of dropped) {
      this.#sets.get(set)?.()
      this.#sets.delete(set)
    }
    return dropped
  }

  /**
   * Returns `fresh` plus the withheld sets that belong to it, and drops those sets. A set belongs if it shares a config or a change set with `fresh`. A start
   * requests its configs one by one, so it gets one change set in several pushes.
   */
  takeWith(fresh: Changes): ConfigChange__Output[] {
    if (this.#sets.size === 0) return [...fresh]
    const names = new Set(fresh.map(({ name }) => name))
    const tied = this.#canWait(fresh) ? fresh : []
    const revisions = new Set(tied.map(({ revision }) => revision))
    const culprits = new Set(tied.map((change) => this.#culpritOf(change)))
    const belongs = (change: ConfigChange__Output): boolean =>
      names.has(change.name) ||
      revisions.has(change.revision) ||
      culprits.has(change.name) ||
      (tied.length > 0 && names.has(this.#culpritOf(change) ?? ''))
    const earlier = this.drop((changes) => changes.some(belongs)).flatMap(({ changes }) => changes)
    return [...new Map([...earlier, ...fresh].map((change) => [change.name, change])).values()]
  }

  /** Returns a config because of which an earlier run refused some of these changes, if this start may still request it. */
  awaitedBy(changes: Changes): string | undefined {
    const { runtime, configs } = this.#deps
    const isMissing = (name: string | undefined): boolean =>
      name !== undefined && !configs.entry(name)?.held && !changes.some((change) => change.name === name)
    const awaited = changes.map((change) => this.#culpritOf(change)).find(isMissing)
    return awaited && runtime.monotonicMs() < this.#opensUntilMs && this.#canWait(changes) ? awaited : undefined
  }

  #culpritOf({ name, revision }: ConfigChange__Output): string | undefined {
    const refused = this.#deps.configs.entry(name)?.refusedWith
    return refused && refused.revision === toSafe(revision) ? refused.culprit : undefined
  }

  /** False if the process has no value to run in place of one of these. */
  #canWait(changes: Changes): boolean {
    return changes.every(({ name }) => {
      const entry = this.#deps.configs.entry(name)
      return !entry || entry.held || entry.acceptableGood()
    })
  }
}
