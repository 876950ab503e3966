import {
  ALL_KEYS,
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
  type Reported,
  type SavedVersion,
  withoutEarlier,
} from './config-version.js'
import { Validators } from './validators.js'

export interface Waiter {
  resolve(): void
  reject(error: KeeperClientError): void
}

/** What the process reports of a value that it does not start with. */
export interface Refusal {
  readonly state: Exclude<Reported, 'applied'>
  readonly reason: string
}

/** Says that the process starts with an earlier value, in place of the newest one. */
export interface TakenBack extends Refusal {
  readonly newest: ConfigVersion
  readonly started: ConfigVersion
}

/** One validated change of a subscribed config. `held` is the new value, or undefined if the config was removed. */
export interface Prepared {
  readonly entry: Entry
  readonly held: ConfigVersion | undefined
  /** The change came with an earlier push, and was withheld or taken back until this one. */
  readonly late: boolean
  /** Absent if no push has brought the newest value. */
  readonly change?: ConfigChange__Output | undefined
  readonly takenBack?: TakenBack | undefined
  /** As in `Entry.noteStartOnly`. */
  readonly needsRestart?: boolean
}

/** Stands for no value in `HeldConfig.running_hash`. */
const noValue = { revision: 0, hash: '-' } as const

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
  /** The change that brought `newest`; undefined for a last good value. */
  change: ConfigChange__Output | undefined
  takenBack: TakenBack | undefined
  /** The value for a start without keepers: the last one whose callbacks completed. See `Trials`. */
  good: ConfigVersion | undefined
  /** As `SavedVersion.ran`. */
  ran: ConfigVersion | undefined
  /** As `SavedVersion.started`. */
  started: ConfigVersion | undefined
  /** The process has begun with a value that it has never run, and is not up yet. */
  isUntried = false
  /** The callbacks of `held` have completed, so it is applied when the process is up. */
  awaitsStart = false
  /** A callback has failed for every value since the start. */
  isLacking = false
  /** The first values of `held` and `newest` in this process. */
  opening: { readonly held: ConfigVersion; readonly newest: ConfigVersion } | undefined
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
  /** The program runs with `#first` in all keys, because it has read that value in place of a newer one. */
  #isBehind = false
  /** The keys that differed at a `start`. The program may have read either value, so none is known to be in use. */
  #uncertain: readonly string[] = []
  /** The value that becomes `started` when the process serves. */
  #startsWith: ConfigVersion | undefined
  /** What an earlier run has left. */
  #saved: SavedVersion | undefined

  constructor(name: string, saved: SavedVersion | undefined) {
    this.name = name
    this.restore(saved)
  }

  /** The content of the last-good file. */
  get saved(): SavedVersion | undefined {
    const { good, ran, started } = this
    if (!good || this.onFed) return good
    return {
      ...good,
      ...(ran && ran.hash !== good.hash && { ran }),
      ...(started && started.hash !== ran?.hash && { started }),
    }
  }

  /** Takes the values of an earlier run. */
  restore(saved: SavedVersion | undefined): void {
    this.#saved = saved
    this.#startsWith = undefined
    this.good = saved && withoutEarlier(saved)
    this.ran = saved?.ran ?? this.good
    this.started = saved?.started ?? this.ran
  }

  /** Records the value whose callbacks have completed last. */
  setGood(good: ConfigVersion | undefined): void {
    this.good = this.takenBack ? this.ran : good
    if (!this.good || (!this.isUntried && this.restartFor.length === 0)) this.ran = this.good
    this.started = this.ran && (this.started ?? this.ran)
  }

  /** The values that a start can use in place of `value`, newest first. */
  earlierThan(value: ConfigVersion): ConfigVersion[] {
    const { ran, started } = this
    if (!ran || !started || this.onFed) return []
    return (ran.hash === started.hash ? [ran] : [ran, started]).filter(({ hash }) => hash !== value.hash)
  }

  /** The process starts with `held`. */
  beginStart(): void {
    const { held, newest } = this
    this.opening ??= held && newest && { held, newest }
    this.#startsWith = held
    this.noteUntried()
  }

  /** True if code that has read the first value has missed a change. */
  get hasChanged(): boolean {
    const { opening, held, newest } = this
    return opening !== undefined && (opening.held.hash !== held?.hash || opening.newest.hash !== newest?.hash)
  }

  /** If the process began with an earlier value in place of `held`, all keys that differ need a restart. Returns true then. */
  noteMissed(): boolean {
    const { opening, held } = this
    if (!opening || !held || held.hash !== opening.newest.hash || held.hash === opening.held.hash) return false
    this.#first = opening.held
    this.noteStartOnly(held, [], true)
    return true
  }

  noteUntried(): void {
    this.isUntried = this.#isNew(this.newest)
  }

  /** Call it when `held` has changed. Parts of the start may have read either value, so it proves neither. */
  noteSwap(): void {
    if (this.#startsWith?.hash !== this.held?.hash) this.#startsWith = undefined
    this.awaitsStart = false
  }

  /** The process is up. `isProven` is false on probation, and for a standby, which has not called `start`. */
  endStart(isProven: boolean): void {
    if (isProven && !this.isLacking) this.started = this.#startsWith ?? this.started
    if (isProven) this.#startsWith = undefined
    this.isUntried = false
    this.awaitsStart = false
    if (this.good?.hash === this.held?.hash) this.setGood(this.good)
  }

  /** Undoes `endStart`, unless a push has come since. */
  resumeStart(): void {
    const { good, held } = this
    if (!this.#saved || (this.#startsWith ?? this.started)?.hash !== held?.hash) return
    this.restore(this.#saved)
    this.good = good
    this.beginStart()
  }

  #isNew(value: ConfigVersion | undefined): boolean {
    return this.ran !== undefined && this.ran.hash !== value?.hash
  }

  /** The value that the keepers know the process to have, from which the order of pushes and their deltas count. */
  get newest(): ConfigVersion | undefined {
    return this.takenBack?.newest ?? this.held
  }

  /** Throws E_REJECTED when a validator refuses `value`. */
  validate(value: unknown): void {
    this.validators.run(this.name, value)
  }

  /** The last good value, if all current validators accept it. */
  acceptableGood(): ConfigVersion | undefined {
    return this.good && this.accepts(this.good) ? this.good : undefined
  }

  accepts({ value }: ConfigVersion): boolean {
    try {
      this.validate(value)
      return true
    } catch {
      return false
    }
  }

  /**
   * Updates `restartFor` for a value that is about to replace the current one. `given` are the rules that came with it.
   * With `needsRestart` all keys are start-only, until a value equals the one that the program has read.
   */
  noteStartOnly(next: ConfigVersion, given: readonly string[], needsRestart = false): void {
    const isBehind = needsRestart || this.#isBehind
    const rules = isBehind ? ALL_KEYS : given
    if (rules.length > 0) this.#first ??= this.held
    const keys = this.#first ? startOnlyChanges(this.#first.value, next.value, rules) : []
    const own = this.parts ? keysWithin(keys, this.parts) : keys
    this.restartFor = rules.length > 0 ? [...new Set([...this.#uncertain, ...own])].slice(0, RESTART_KEYS_MAX) : []
    this.#isBehind = isBehind && this.restartFor.length > 0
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
    if (this.newest) return isOfThisCluster(this.newest) ? this.asHeld() : undefined
    const good = this.acceptableGood()
    // Another program has not applied a value that a `Feed` has yet to deliver, nor this one a value that is new to its start.
    const state = this.onFed || this.#isNew(good) ? 'received' : 'applied'
    this.claimed = state
    return good && isOfThisCluster(good) ? heldConfig(this.name, good, state, '', nowMs) : undefined
  }

  asHeld(): HeldConfig {
    const held = heldConfig(this.name, this.newest, this.reported, this.reason, this.reportedAtMs)
    const { taken, restartFor } = this
    const read = this.#isBehind && this.reported === 'applied' ? this.#first : this.running
    const running = this.isLacking ? noValue : (this.takenBack?.started ?? read)
    return {
      ...held,
      ...(running && { runningRevision: running.revision, runningHash: running.hash }),
      ...(taken !== '' && { taken }),
      ...(restartFor.length > 0 && !this.takenBack && { restartFor: [...restartFor] }),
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
