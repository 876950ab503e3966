/** Delays the report `applied` for a value that an instance has never run, until the process is up with it. */

import { limits } from '../limits.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import type { Entry } from './entry.js'

/** `joined`: it has not called `run`. `retrying`: its `start` has failed, and is called again without a wait for a slot. */
export type Stage = 'joined' | 'starting' | 'retrying' | 'running'

export interface ReadinessDeps {
  readonly runtime: Runtime
  /** The role's time limit for a start. */
  startMs(): number
  isBusy(entry: Entry): boolean
  /** As `Acks.values`. */
  report(entries: readonly Entry[]): void
  goodChanged(): void
}

/** It only delays a report. The keepers detect a failed start by the health and the exits of the process. */
export class Readiness {
  readonly #deps: ReadinessDeps
  readonly #untried = new Set<Entry>()
  #stage: Stage = 'joined'
  /** When the oldest of `#untried` came. */
  #sinceMs = 0
  #cancelTimer: CancelTimer | undefined

  constructor(deps: ReadinessDeps) {
    this.#deps = deps
  }

  /** Call it when a config has got its first value. */
  opened(entry: Entry): void {
    entry.isUntried = entry.isNew(entry.held)
    if (!entry.isUntried) return
    if (this.#untried.size === 0) this.#sinceMs = this.#deps.runtime.monotonicMs()
    this.#untried.add(entry)
    this.#wait()
  }

  /** Call it when the callbacks for these configs have ended. */
  calledBack(entries: readonly Entry[]): void {
    if (entries.some(({ isUntried }) => isUntried)) this.#wait()
  }

  follow(stage: Stage): void {
    if (stage === this.#stage || (stage === 'starting' && this.#stage === 'retrying')) return
    this.#stage = stage
    this.#wait()
  }

  close(): void {
    this.#cancelTimer?.()
    this.#untried.clear()
  }

  #wait(): void {
    this.#cancelTimer?.()
    if (this.#untried.size === 0 || this.#stage === 'retrying') return
    const { runtime, startMs } = this.#deps
    // A start that makes progress may exceed its role's limit. The report must not, or the rollout is reverted.
    const overdueInMs = this.#sinceMs + startMs() * limits.reportWithinStartShare - runtime.monotonicMs()
    const delaysMs = {
      joined: limits.upWithoutRunMs,
      starting: Math.max(0, overdueInMs),
      running: limits.upAfterStartMs,
    }
    this.#cancelTimer = runtime.setTimer(delaysMs[this.#stage], () => this.#becomeUp())
  }

  #becomeUp(): void {
    const { runtime, isBusy, report, goodChanged } = this.#deps
    const untried = [...this.#untried]
    if (untried.some(isBusy)) return
    this.#untried.clear()
    for (const entry of untried) entry.isUntried = false
    const waiting = untried.filter(({ wanted, reported }) => wanted > 0 && reported === 'received')
    for (const entry of waiting) entry.report('applied', '', runtime.wallMs())
    report(waiting)
    goodChanged()
  }
}
