import { types } from 'node:util'
import { cutReason, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import { type Ending, runTask } from './task.js'
import type { HealthFunction, LifeState } from './types.js'

export interface HealthCheckDeps {
  readonly runtime: Runtime
  readonly log: Logger
  /** Called when `probes`, `fault` or `hang` has changed, except by a call of `follow`. */
  changed(): void
}

/** The results of one period of work. It lasts until the process stands by. */
interface Period {
  /** As `Life.probes`. It begins at 1, so that a rollout waits for a check that passed, and not for a heartbeat. */
  probes: number
  /** Consecutive checks that failed. */
  failures: number
  /** Why the process is unhealthy; empty if it is not. */
  fault: string
  cancelTimer: CancelTimer
}

/** A call of the function that has not returned. */
interface PendingCall {
  readonly period: Period
  /** Resolves within the timeout with the reason why the call failed, or undefined. */
  readonly failure: Promise<string | undefined>
  isOverdue: boolean
}

const OVERDUE = `the health function did not return within ${limits.healthTimeoutMs / 1_000} s`

/** Calls a health function at a fixed interval while the process works. At most one call is pending. */
export class HealthCheck {
  readonly #deps: HealthCheckDeps
  readonly #function: HealthFunction
  #period: Period | undefined
  #pending: PendingCall | undefined

  constructor(deps: HealthCheckDeps, healthFunction: HealthFunction) {
    this.#deps = deps
    this.#function = healthFunction
  }

  /** As `Life.probes`. */
  get probes(): number {
    return this.#period?.probes ?? 0
  }

  /** As `Life.probe_fault`. */
  get fault(): string {
    return this.hang ?? this.#period?.fault ?? ''
  }

  /** The fault of a call that has timed out, and still runs after its period has ended. The process is probably deadlocked. */
  get hang(): string | undefined {
    const pending = this.#pending
    return pending?.isOverdue && pending.period !== this.#period ? OVERDUE : undefined
  }

  /** Follows the lifecycle. A fault lasts while the process drains and stops, and ends on standby. */
  follow(state: LifeState): void {
    if (state === 'active' || state === 'joined') this.#period ??= this.#beginPeriod()
    else if (state === 'draining' || state === 'stopping') this.#period?.cancelTimer()
    else this.stop()
  }

  stop(): void {
    this.#period?.cancelTimer()
    this.#period = undefined
  }

  /** Checks now, until the function passes or the process is unhealthy. Resolves with `fault`. For the test keeper. */
  async checkNow(): Promise<string> {
    const period = this.#period
    if (!period) return this.fault
    do await this.#check(period)
    while (period === this.#period && period.failures > 0 && period.fault === '')
    return period.fault
  }

  #beginPeriod(): Period {
    const period: Period = { probes: 1, failures: 0, fault: '', cancelTimer: () => {} }
    const schedule = (): void => {
      period.cancelTimer = this.#deps.runtime.setTimer(limits.healthEveryMs, () => {
        schedule()
        void this.#check(period)
      })
    }
    schedule()
    return period
  }

  async #check(period: Period): Promise<void> {
    // A call that hangs fails each further check too.
    this.#pending ??= { period, failure: this.#call(), isOverdue: false }
    const failure = await this.#pending.failure
    if (period !== this.#period) return
    const before = period.fault
    if (failure === undefined) Object.assign(period, { probes: period.probes + 1, failures: 0, fault: '' })
    // The first reason stays, because the keepers write each new one to their log.
    else if (++period.failures === limits.healthFailures) period.fault = cutReason(failure)
    else return
    this.#deps.changed()
    const { log } = this.#deps
    if (period.fault !== '') log.warn({ reason: period.fault }, `keeper: this process is unhealthy: ${period.fault}`)
    else if (before !== '') log.info({}, 'keeper: this process is healthy again')
  }

  /** Calls the function, and clears `#pending` when it has returned. */
  async #call(): Promise<string | undefined> {
    const { runtime } = this.#deps
    const deadlineMs = runtime.monotonicMs() + limits.healthTimeoutMs
    const options = { limitMs: limits.healthTimeoutMs, controller: new AbortController() }
    const outcome = await runTask(runtime, ({ signal }) => this.#function({ signal }), options)
    if (outcome.kind !== 'late') {
      this.#pending = undefined
      // A function that blocks the event loop returns before its timer can fire.
      return runtime.monotonicMs() > deadlineMs ? OVERDUE : failureOf(outcome)
    }
    if (this.#pending) this.#pending.isOverdue = true
    if (this.hang) this.#deps.changed()
    void outcome.ended.then(() => {
      const { hang } = this
      this.#pending = undefined
      if (hang) this.#deps.changed()
    })
    return OVERDUE
  }
}

function failureOf(ending: Ending): string | undefined {
  if (ending.kind === 'failed') return `the health function failed: ${ending.reason}`
  const { result } = ending
  if (result === false) return 'the health function returned false'
  // A DOMException is no native error, and an error of another realm is no instance of this `Error`.
  const isError = result instanceof Error || types.isNativeError(result)
  return isError ? `the health function failed: ${messageOf(result)}` : undefined
}
