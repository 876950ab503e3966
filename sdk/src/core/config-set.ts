import type { HeldConfig, SubscribeFailure__Output } from '@keeper/proto/wire'
import { errorOfStatus, KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import { type ConfigVersion, type SavedVersion, withinFrame } from './config-version.js'
import { Entry } from './entry.js'
import type { Done, Listener, Round } from './listener.js'
import type { Fill } from './process-values.js'
import { runValidate, type Validate } from './validators.js'

export interface SubscribeOutcome {
  readonly refused: readonly SubscribeFailure__Output[]
  readonly absent: readonly string[]
  readonly current: readonly string[]
}

export interface ConfigSetDeps {
  readonly runtime: Runtime
  /** The values from the last-good file, as read when the process started. */
  readonly good: ReadonlyMap<string, SavedVersion>
  readonly log: Logger
  /** Fills in the values of the process. Default: every value stays as it is. */
  readonly fill?: Fill | undefined
  /** As `MaskingLogger.shown`. Default: the error itself. */
  readonly shown?: ((error: KeeperClientError) => KeeperClientError) | undefined
  /** False for a value of another keeper cluster. */
  isOwn(version: ConfigVersion): boolean
  subscriptionsChanged(): void
  goodChanged(): void
}

export interface Swapping {
  /** As `Readiness.opened`. */
  opened(entry: Entry): void
  /** Call it before a callback gets current values, so that `ready` waits. The result reports a failure. */
  track(entries: readonly Entry[]): Done
}

export class ConfigSet {
  readonly #deps: ConfigSetDeps
  readonly #entries = new Map<string, Entry>()
  readonly #listeners = new Set<Listener>()
  readonly #good: Map<string, SavedVersion>
  #swapping: Swapping | undefined
  #isDisconnected = false
  #awaitsKeepers = false

  constructor(deps: ConfigSetDeps) {
    this.#deps = deps
    this.#good = new Map(deps.good)
  }

  connect(swapping: Swapping): void {
    this.#swapping = swapping
  }

  /** A version as the program gets it. Throws E_REJECTED if it names a value that the process lacks. */
  fill(version: ConfigVersion): ConfigVersion {
    return this.#deps.fill?.(version) ?? version
  }

  /** The error of a validator as the program gets it, which is without secrets. */
  shown(error: KeeperClientError): KeeperClientError {
    return this.#deps.shown?.(error) ?? error
  }

  /** As `Entry.noteStart`. */
  noteStart(): void {
    for (const entry of this.#entries.values()) entry.noteStart()
  }

  entries(): Entry[] {
    return [...this.#entries.values()]
  }

  entry(name: string): Entry | undefined {
    return this.#entries.get(name)
  }

  /**
   * Adds a reference to a config, and subscribes at the first one. Without a keeper it adopts the last good value.
   * Throws E_REJECTED if `validate` refuses the current value, and E_TOO_MANY above the limit, without adding one.
   */
  want(name: string, validate?: Validate, user: object = this): Entry {
    if (this.#entries.get(name)?.isForWorkers) this.#entries.delete(name)
    const before = this.#entries.get(name)
    try {
      if (validate && before?.held) runValidate(name, validate, before.held.value)
    } catch (error) {
      throw error instanceof KeeperClientError ? this.shown(error) : error
    }
    const entry = before ?? this.#newEntry(name)
    const isRefused = entry.refusal !== undefined && !entry.held
    // A keeper refused this config earlier. A new request subscribes again, because the cause may be gone.
    if (isRefused) entry.askAgain()
    if (validate) entry.validators.add(validate, user)
    const isFirstReference = entry.wanted++ === 0
    if (isFirstReference || isRefused) this.#deps.subscriptionsChanged()
    if (this.#isDisconnected) this.adoptGood(entry)
    return entry
  }

  /** Drops a reference to a config, and unsubscribes at the last one. */
  unsubscribe(entry: Entry): void {
    if (--entry.wanted > 0 || this.#entries.get(entry.name) !== entry) return
    const { saved } = entry
    if (saved && this.#deps.isOwn(saved)) this.#keepUnwanted(saved)
    this.#entries.delete(entry.name)
    this.#deps.subscriptionsChanged()
  }

  /** Subscribes to the configs of the workers too, so that this process can report on them. */
  followForWorkers(names: ReadonlySet<string>): void {
    const stale = this.entries().filter(({ name, isForWorkers }) => isForWorkers && !names.has(name))
    const fresh = [...names].filter((name) => !this.#entries.has(name))
    for (const { name } of stale) this.#entries.delete(name)
    // With no `parts`, no start-only key concerns this process.
    for (const name of fresh)
      this.#entries.set(name, Object.assign(new Entry(name, undefined), { isForWorkers: true, parts: [] }))
    if (stale.length + fresh.length > 0) this.#deps.subscriptionsChanged()
  }

  /** Subscribes to a config again, which reports its current state to the keeper. */
  resubscribe(entry: Entry): void {
    entry.askAgain()
    this.#deps.subscriptionsChanged()
  }

  listen(listener: Listener): (reason?: KeeperClientError) => void {
    this.#listeners.add(listener)
    return (reason) => {
      this.#listeners.delete(listener)
      listener.close(reason)
    }
  }

  /** Whether any callback has yet to complete a call for the current value of a config. */
  isOwed(name: string): boolean {
    for (const listener of this.#listeners) if (listener.owes(name)) return true
    return false
  }

  /** Whether any callback has completed no call for a config, as `Listener.lacks`. */
  isLacking(name: string): boolean {
    return [...this.#listeners].some((listener) => listener.lacks(name))
  }

  /** Aborts and removes all listeners, and fails the calls that wait for a value. */
  close(reason: KeeperClientError): void {
    for (const listener of this.#listeners) listener.close(reason)
    this.#listeners.clear()
    this.failWaiting(reason)
  }

  /** Fails the calls that wait for a first value. */
  failWaiting(reason: KeeperClientError): void {
    for (const entry of this.#entries.values()) entry.fail(reason)
  }

  waiting(): Entry[] {
    return [...this.#entries.values()].filter((entry) => entry.waiters.size > 0)
  }

  /** The names of the configs to subscribe to, each with its `Entry.subscription`. */
  subscriptions(): Map<string, number> {
    return new Map([...this.#entries].map(([name, { subscription }]) => [name, subscription]))
  }

  /**
   * Returns the versions that the process already has, for the `held` list of a hello or subscribe. A value from
   * another keeper cluster is listed only if its store epoch is below `restoredEpoch`. That lets a process under an
   * agent keep values from before a restore, which fit its program.
   */
  claims(names: Iterable<string>, clusterId: string, restoredEpoch = 0): HeldConfig[] {
    const counts = (held: ConfigVersion): boolean => held.clusterId === clusterId || held.storeEpoch < restoredEpoch
    const nowMs = this.#deps.runtime.wallMs()
    return withinFrame([...names].flatMap((name) => this.#entries.get(name)?.claim(nowMs, counts) ?? []))
  }

  /** The values for the last-good file. It keeps the configs of earlier runs that this run has not requested. */
  goodValues(): SavedVersion[] {
    const values = new Map(this.#good)
    for (const { name, saved } of this.#entries.values()) if (saved) values.set(name, saved)
    return [...values.values()].filter(this.#deps.isOwn).slice(-limits.subscriptionsMax)
  }

  /** Drops the last good values, because they are of another keeper cluster. Values in use stay until a push. */
  forgetGood(): void {
    this.#good.clear()
    for (const entry of this.#entries.values()) {
      entry.good = entry.held && entry.good
      entry.refusedWith = undefined
    }
  }

  /** The newest revision the process runs with, or would start with; undefined when there is none. */
  newestRevision(): number | undefined {
    const held = [...this.#entries.values()].flatMap((entry) => entry.held ?? [])
    const revisions = (held.length > 0 ? held : [...this.#good.values()]).map((value) => value.revision)
    return revisions.length > 0 ? Math.max(...revisions) : undefined
  }

  live(): void {
    this.#isDisconnected = false
  }

  /** Gives the last good values to the calls that wait for a first value, because no keeper answers. */
  disconnected(): void {
    if (this.#awaitsKeepers) return
    this.#isDisconnected = true
    for (const entry of this.#entries.values()) this.adoptGood(entry)
  }

  /** After this call, no config gets its last good value during an outage of the keepers. */
  awaitKeepers(): void {
    this.#awaitsKeepers = true
    this.#isDisconnected = false
  }

  answered({ refused, absent, current }: SubscribeOutcome): void {
    for (const { name, status } of refused) this.#refused(name, status ? errorOfStatus(status) : undefined)
    for (const name of absent) this.#with(name, (entry) => this.#markAbsent(entry))
    for (const name of current) this.#with(name, (entry) => this.#markCurrent(entry))
  }

  /** Gives `entry` its last good value if it has no value yet. Returns true if it has a value afterwards. */
  adoptGood(entry: Entry): boolean {
    const good = entry.held ? undefined : entry.acceptableGood()
    if (!good) return entry.held !== undefined
    entry.held = good
    entry.from = 'last-good'
    if (!entry.onFed) this.#swapping?.opened(entry)
    entry.report(entry.isUntried ? 'received' : 'applied', '', this.#deps.runtime.wallMs())
    entry.onFed?.()
    entry.wake()
    this.deliver(initialRound([entry]), () => this.#swapping?.track([entry]) ?? this.#warn)
    return true
  }

  /** Passes each listener its part of `round`. `add` supplies the completion callback for each listener that runs. */
  deliver(round: Round, add: () => Done = () => this.#warn): void {
    for (const listener of [...this.#listeners]) {
      const part = listener.concerns(round)
      if (part) listener.offer(part, add())
    }
  }

  /** The completion callback for listeners whose outcome no ack reports. */
  readonly #warn: Done = (failure) => {
    if (typeof failure === 'string') this.#deps.log.warn({ failure }, `a config callback failed: ${failure}`)
  }

  /** Keeps an unsubscribed value for the last-good file. If the file is full, the value that was unsubscribed first is dropped. */
  #keepUnwanted(good: SavedVersion): void {
    this.#good.delete(good.name)
    this.#good.set(good.name, good)
    const [oldest] = this.#good.keys()
    if (oldest !== undefined && this.#good.size > limits.subscriptionsMax) this.#good.delete(oldest)
  }

  #newEntry(name: string): Entry {
    if (this.#entries.size >= limits.subscriptionsMax) {
      throw new KeeperClientError('E_TOO_MANY', `a process may want ${limits.subscriptionsMax} configs`)
    }
    const entry = new Entry(name, this.#filledGood(name))
    this.#entries.set(name, entry)
    return entry
  }

  #filledGood(name: string): SavedVersion | undefined {
    const saved = this.#good.get(name)
    try {
      return saved && this.fill(saved)
    } catch {
      return undefined
    }
  }

  #with(name: string, act: (entry: Entry) => void): void {
    const entry = this.#entries.get(name)
    if (entry) act(entry)
  }

  #refused(name: string, error = new KeeperClientError('E_INTERNAL', 'refused without a reason')): void {
    const entry = this.#entries.get(name)
    if (!entry) return
    const { code } = error
    this.#deps.log.warn({ config: name, code }, `keeper refuses config ${name}: ${error.message}`)
    // If the keeper cannot decrypt or find a secret, the process uses its last good value, as without a keeper.
    if (secretErrorCodes.has(code) && this.adoptGood(entry)) return
    entry.refusal = error
    entry.fail(error)
  }

  #markAbsent(entry: Entry): void {
    entry.absent = true
    this.adoptGood(entry)
    if (!entry.held || entry.removed) return
    entry.removed = true
    this.#deps.goodChanged()
    const { held } = entry
    this.deliver({ revision: held.revision, changes: new Map([[entry.name, flagOnly(held, true)]]) })
  }

  /** Handles a keeper's confirmation that the version which the process reported is the live one. */
  #markCurrent(entry: Entry): void {
    this.adoptGood(entry)
    if (!entry.held) return
    entry.from = 'live'
    entry.absent = false
    if (!entry.removed) return
    entry.removed = false
    const { held } = entry
    this.deliver({ revision: held.revision, changes: new Map([[entry.name, flagOnly(held, false)]]) })
  }
}

const secretErrorCodes: ReadonlySet<string> = new Set(['E_SECRET_KEY', 'E_SECRET_UNKNOWN'])

/** Builds the changes for an `initial` callback: every current value appears as new. */
export function initialRound(entries: readonly Entry[]): Round {
  const held = entries.flatMap((entry) => entry.held ?? [])
  const changes = new Map(held.map((value) => [value.name, firstValue(value)]))
  return { revision: Math.max(0, ...held.map((value) => value.revision)), changes }
}

const firstValue = (held: ConfigVersion) => ({
  next: held.value,
  previous: undefined,
  revision: held.revision,
  removed: false,
  valueChanged: true,
})

/** Builds a change that sets only the `removed` flag, and keeps the value. */
export const flagOnly = (held: ConfigVersion, removed: boolean) => ({
  next: held.value,
  previous: held.value,
  revision: held.revision,
  removed,
  valueChanged: false,
})
