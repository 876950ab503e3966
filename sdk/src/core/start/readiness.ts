/** Finds out when a service is up. It cannot say what it has yet to do, so its last start stands in for that. */

import type { LifeState } from '../../control/types.js'
import { limits } from '../../limits.js'
import type { Runtime } from '../../runtime.js'
import type { Routine, StartNotes } from './notes.js'

/** `retrying`: `start` has failed, and is called again without a wait for a slot. */
export type Stage = LifeState | 'retrying'

export class Readiness {
  /** As `StartNotes.crashedAfterMs`. */
  readonly crashedAfterMs: number | undefined
  readonly #runtime: Runtime
  readonly #expected: Routine | undefined
  readonly #joinedAtMs: number
  readonly #calls = new Set<string>()
  #stage: Stage = 'joined'
  #runs = false
  #tookMs = 0

  constructor(runtime: Runtime, { routine, crashedAfterMs }: StartNotes) {
    this.#runtime = runtime
    this.#expected = routine
    this.crashedAfterMs = crashedAfterMs
    this.#joinedAtMs = runtime.monotonicMs()
  }

  get stage(): Stage {
    return this.#stage
  }

  /** What this run has done. */
  get routine(): Routine {
    return { runs: this.#runs, calls: [...this.#calls], tookMs: this.#tookMs }
  }

  /** True once this run has begun all that the last start did. */
  get isComplete(): boolean {
    const { runs = false, calls = [] } = this.#expected ?? {}
    return (this.#runs || !runs) && calls.every((name) => this.#calls.has(name))
  }

  /** How long the process must live on to be up, if no first callback runs. Undefined while `start` decides. */
  get upInMs(): number | undefined {
    if (this.#stage === 'starting' || this.#stage === 'retrying') return undefined
    // The program may have changed under the same version, so the wait has an end.
    const patienceMs = this.isComplete ? 0 : limits.routineSlackMs + 2 * (this.#expected?.tookMs ?? 0) - this.ageMs
    const outliveMs = Math.max(0, limits.outliveFactor * (this.crashedAfterMs ?? 0) - this.ageMs)
    return Math.max(patienceMs, this.#runs ? limits.upAfterStartMs : limits.upWithoutRunMs + outliveMs)
  }

  enter(stage: Stage): void {
    this.#stage = stage
    if (this.#runs || stage === 'joined') return
    this.#runs = true
    this.#tookMs = Math.min(this.ageMs, limits.openingMs)
  }

  /** A callback gets the first value of this config. */
  called(name: string): void {
    if (this.#calls.has(name) || this.#calls.size >= limits.subscriptionsMax) return
    this.#calls.add(name)
    this.#tookMs = this.ageMs
  }

  get ageMs(): number {
    return Math.round(this.#runtime.monotonicMs() - this.#joinedAtMs)
  }
}
