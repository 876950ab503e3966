import {
  type ConfigChange__Output,
  type HeldConfig,
  keysWithin,
  RESTART_KEYS_MAX,
  startOnlyChanges,
} from '@keeper/proto/wire'
import type { KeeperClientError } from '../errors.js'
import {
  type ConfigVersion,
  heldConfig,
  type Position,
  type RefusedWith,
  type Reported,
  type SavedVersion,
} from './config-version.js'
import { Validators } from './validators.js'

/** One validated change of a subscribed config. `held` is the new value, or undefined if the config was removed. */
export interface Prepared {
  readonly entry: Entry
  readonly held: ConfigVersion | undefined
  /** The change came with an earlier push, and was withheld until this one. */
  readonly late: boolean
  readonly change?: ConfigChange__Output
}

/** Stands for no value in `HeldConfig.running_hash`. */
const noValue = { revision: 0, hash: '-' } as const

let nextSubscription = 1

export class Entry {
  readonly name: string
  readonly validators = new Validators()
  // The type is written out, because the types of a service may lack `PromiseWithResolvers`.
  readonly waiters = new Set<{ promise: Promise<void>; resolve(): void; reject(error: unknown): void }>()
  /** The reference count. At 0 the config is unsubscribed. */
  wanted = 0
  /** Identifies the current subscription. A new number makes the client subscribe again. */
  subscription = nextSubscription++
  refusal: KeeperClientError | undefined
  /** The value that the process runs with. */
  held: ConfigVersion | undefined
  /** The newest value that a push has brought, whether or not the process has taken it. */
  offered: { readonly hash: string; readonly pushRevision: number } | undefined
  /** Only workers use the config. No validator of this process has seen its values, so none is saved. */
  isForWorkers = false
  /** A push has brought `held`. */
  isPushed = false
  /** The value for a start without keepers: the last one whose callbacks completed. See `Probations`. */
  good: SavedVersion | undefined
  /** Set until the config gets its next value, in this run or a later one. */
  refusedWith: RefusedWith | undefined
  /** The process has begun with a value that it has never run, and is not up yet. */
  isUntried = false
  /** A callback has failed for every value since the start. */
  isLacking = false
  /** The state in the last hello or subscription. */
  claimed: Reported | undefined
  from: 'live' | 'last-good' = 'last-good'
  /** The config no longer exists, and `held` is its last value. */
  removed = false
  /** The keeper reported that there is no such config. */
  absent = false
  /** The state that the process last acked for this config. `reason` and `reportedAtMs` belong to it. */
  reported: Reported = 'received'
  reason = ''
  reportedAtMs = 0
  /** `written`, `signalled` or `unread` if an agent delivered the value without a confirmation; otherwise empty. */
  taken = ''
  /** The value that the program runs, if its files were put back after `held` had failed, or are `unread`. */
  running: { readonly revision: number; readonly hash: string } | undefined
  /** Set while a `Feed` delivers this config to another program and acks for it. Called for each new value. */
  onFed: ((push?: Position) => void) | undefined
  /** The start-only keys whose value differs from the one that the program has read. */
  restartFor: readonly string[] = []
  /** The parts of the config that a `Feed` delivers, as JSON Pointers; undefined if the program gets all of it. */
  parts: readonly string[] | undefined
  /** The value from before the first change that came with start-only rules. */
  #first: ConfigVersion | undefined
  /** The keys that differed at a `start`. The program may have read either value, so they stay in `restartFor`. */
  #uncertain: readonly string[] = []

  constructor(name: string, saved: SavedVersion | undefined) {
    this.name = name
    this.good = saved
    this.refusedWith = saved?.refusedWith
  }

  /** The content of the last-good file. */
  get saved(): SavedVersion | undefined {
    const { good, held, refusedWith } = this
    if (this.isForWorkers) return undefined
    if (!good || this.onFed) return good
    const isUntried = held ? this.isUntried || this.restartFor.length > 0 : good.isUntried
    return { ...good, isUntried: isUntried || undefined, refusedWith }
  }

  /** True if the instance has run before, but has not been up with this value. */
  isNew(value: ConfigVersion | undefined): boolean {
    return this.good !== undefined && (this.good.isUntried === true || this.good.hash !== value?.hash)
  }

  /** The last good value, if all current validators accept it. */
  acceptableGood(): ConfigVersion | undefined {
    try {
      if (this.good) this.validators.run(this.name, this.good.value)
      return this.good
    } catch {
      return undefined
    }
  }

  /** Updates `restartFor` for a value that is about to replace the current one. `rules` came with it. */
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
    this.claimed = this.reported
    if (this.held) return isOfThisCluster(this.held) ? this.asHeld() : undefined
    const good = this.acceptableGood()
    // The value is not applied yet if a `Feed` must still deliver it, or if the instance has never been up with it.
    const state = this.onFed || this.isNew(good) ? 'received' : 'applied'
    this.claimed = state
    return good && isOfThisCluster(good) ? heldConfig(this.name, good, state, '', nowMs) : undefined
  }

  asHeld(): HeldConfig {
    const held = heldConfig(this.name, this.held, this.reported, this.reason, this.reportedAtMs)
    const { taken, restartFor } = this
    const running = this.isLacking ? noValue : this.running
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
