import {
  type ConfigChange__Output,
  type HeldConfig,
  keysWithin,
  RESTART_KEYS_MAX,
  startOnlyChanges,
} from '@keeper/proto/wire'
import type { KeeperClientError } from '../errors.js'
import { type ConfigVersion, heldConfig, type Position, type Reported } from './config-version.js'
import { Validators } from './validators.js'

export interface Waiter {
  resolve(): void
  reject(error: KeeperClientError): void
}

/** The failure of a callback at a start. The values that were taken back together share one. */
export interface StartFailure {
  readonly reason: string
}

/** A value that a start has replaced by the last good one. No file has it, so the next start tries it again. */
interface TakenBack {
  readonly version: ConfigVersion
  readonly change: ConfigChange__Output
  readonly failure: StartFailure
}

let nextSubscription = 1

/** The state of one subscribed config. */
export class Entry {
  readonly name: string
  readonly validators = new Validators()
  readonly waiters = new Set<Waiter>()
  /** The reference count. At 0 the config is unsubscribed. */
  wanted = 0
  /** Identifies the current subscription. A new number makes the client subscribe again. */
  subscription = nextSubscription++
  /** The error with which a keeper refused the subscription. */
  refusal: KeeperClientError | undefined
  /** The value that the process runs with. */
  held: ConfigVersion | undefined
  /** The change that brought `held`; undefined for a last good value. */
  change: ConfigChange__Output | undefined
  takenBack: TakenBack | undefined
  /** A callback has failed for its first value. Its further failures are those of later pushes. */
  hasFailedAtStart = false
  /** The value for the last-good file: the last one whose callbacks completed. See `Trials`. */
  good: ConfigVersion | undefined
  /** The hash of the last good value that an earlier run has left. See `Attempts`. */
  readonly goodHashAtStart: string | undefined
  from: 'live' | 'last-good' = 'last-good'
  /** The config no longer exists, and `held` is its last value. */
  removed = false
  /** The keeper reported that there is no such config. */
  absent = false
  /** The state that the process last acked for this config. `reason` and `reportedAtMs` belong to it. */
  reported: Reported = 'received'
  reason = ''
  reportedAtMs = 0
  /** `written` or `signalled` if an agent delivered the value without a confirmation; otherwise empty. */
  taken = ''
  /** The value in the program's files, if they were put back after `held` had failed. */
  running: { readonly revision: number; readonly hash: string } | undefined
  /** Set while a `Feed` delivers this config to another program and acks for it. Called for each new value. */
  onFed: ((push?: Position) => void) | undefined
  /** The start-only keys whose value differs from the one that the program has read. */
  restartFor: readonly string[] = []
  /** The parts of the config that a `Feed` delivers, as JSON Pointers; undefined if the program gets all of it. */
  parts: readonly string[] | undefined
  /** The value from before the first change that came with start-only rules. */
  #first: ConfigVersion | undefined
  /** The keys that differed at a `start`. The program may have read either value, so none is known to be in use. */
  #uncertain: readonly string[] = []

  constructor(name: string, good: ConfigVersion | undefined) {
    this.name = name
    this.good = good
    this.goodHashAtStart = good?.hash
  }

  /** The value that the keepers know the process to have, from which the order of pushes and their deltas count. */
  get newest(): ConfigVersion | undefined {
    return this.takenBack?.version ?? this.held
  }

  /** Throws E_REJECTED when a validator refuses `value`. */
  validate(value: unknown): void {
    this.validators.run(this.name, value)
  }

  /** The last good value, if all current validators accept it. */
  acceptableGood(): ConfigVersion | undefined {
    if (!this.good) return undefined
    try {
      this.validate(this.good.value)
      return this.good
    } catch {
      return undefined
    }
  }

  /** Updates `restartFor` for a value that is about to replace the current one. `rules` came with that value. */
  noteStartOnly(next: ConfigVersion, rules: readonly string[]): void {
    if (rules.length > 0) this.#first ??= this.held
    const keys = this.#first ? startOnlyChanges(this.#first.value, next.value, rules) : []
    const own = this.parts ? keysWithin(keys, this.parts) : keys
    this.restartFor = rules.length > 0 ? [...new Set([...this.#uncertain, ...own])].slice(0, RESTART_KEYS_MAX) : []
  }

  /** Call it when the lifecycle calls `start`, which may read the start-only keys again. */
  noteStart(): void {
    this.#uncertain = this.restartFor
  }

  /** Clears a refusal, and makes the client subscribe again. */
  askAgain(): void {
    this.refusal = undefined
    this.subscription = nextSubscription++
  }

  report(state: Reported, reason: string, atMs: number, taken = ''): void {
    this.taken = taken
    this.reported = state
    this.reason = reason
    this.reportedAtMs = atMs
  }

  /**
   * Returns the version to report in a hello: the current value, or else an acceptable last good value. A value from
   * another keeper cluster is not reported, because its revision means nothing to these keepers.
   */
  claim(nowMs: number, isOfThisCluster: (held: ConfigVersion) => boolean): HeldConfig | undefined {
    if (this.newest) return isOfThisCluster(this.newest) ? this.asHeld() : undefined
    const good = this.acceptableGood()
    // Another program has not applied a value that a `Feed` has yet to deliver.
    const state = this.onFed ? 'received' : 'applied'
    return good && isOfThisCluster(good) ? heldConfig(this.name, good, state, '', nowMs) : undefined
  }

  asHeld(): HeldConfig {
    const held = heldConfig(this.name, this.newest, this.reported, this.reason, this.reportedAtMs)
    const { taken, restartFor } = this
    const running = this.takenBack ? this.held : this.running
    return {
      ...held,
      ...(running && { runningRevision: running.revision, runningHash: running.hash }),
      ...(taken !== '' && { taken }),
      ...(restartFor.length > 0 && { restartFor: [...restartFor] }),
    }
  }

  /** Resolves the calls that wait for a first value. */
  wake(): void {
    for (const waiter of [...this.waiters]) waiter.resolve()
    this.waiters.clear()
  }

  fail(error: KeeperClientError): void {
    for (const waiter of [...this.waiters]) waiter.reject(error)
    this.waiters.clear()
  }
}
