/** Feeds configs to a child program, as an agent does. Checking and applying them are asynchronous. */

import type { Ack } from '@keeper/proto/wire'
import { codeOf, cutReason, KeeperClientError, messageOf } from '../errors.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import type { ConfigSet } from './config-set.js'
import { type ConfigVersion, type Position, type Reported, wireState, withinFrame } from './config-version.js'
import type { Entry } from './entry.js'

export interface FedConfig {
  readonly value: unknown
  readonly isSecret: boolean
  /** As `ConfigChange.short_secrets`. */
  readonly shortSecrets?: readonly string[] | undefined
  /** The JSON of the value, as the keeper wrote it. */
  readonly bytes?: Uint8Array | undefined
  readonly revision?: number
  readonly hash?: string
  /** As `ConfigChange.syntax`. */
  readonly syntax?: string | undefined
}

export type FedConfigs = Readonly<Record<string, FedConfig>>

export const fedOf = ({ value, bytes, secret, shortSecrets, revision, hash, syntax }: ConfigVersion): FedConfig => ({
  value,
  bytes,
  isSecret: secret === true,
  shortSecrets,
  revision,
  hash,
  syntax,
})

export interface FeedContext {
  readonly revision: number
  readonly signal: AbortSignal
  /** The values that the program took last, possibly in an earlier run. */
  readonly good?: FedConfigs | undefined
}

/**
 * How the program got its values: it confirmed them (`applied`), its files were `written`, or it was also `signalled`. Keepers count all three as applied, and
 * show which it was. The other two states do not make the values last good ones. `standby` means that no process runs, and counts as applied too. `unread`
 * means that the process needs a restart.
 */
export type Taken = 'applied' | 'written' | 'signalled' | 'standby' | 'unread'

/** Both callbacks get all configs of the feed, and only when each has a value. */
export interface ConfigReader {
  /** The parts of the configs that the program gets. Default: the whole of each. */
  readonly parts?: readonly { readonly name: string; readonly pointer: string }[]
  /** True if the program runs already. It then gets no last good values while no keeper answers: its own may be newer. */
  readonly isRunning?: boolean
  /** Rejects to refuse values before they become live. */
  readonly check?: (configs: FedConfigs, signal: AbortSignal) => Promise<void>
  /**
   * Delivers the live values to the program. They are pending until it resolves. A rejection reports them as failed,
   * or with E_REJECTED as rejected. `signal` aborts when the next call begins, and the result is then ignored.
   */
  apply(configs: FedConfigs, context: FeedContext): Promise<Taken>
  /** After `apply` has failed: the values that the program runs instead, if it has got others. */
  readonly runs?: () => FedConfigs | undefined
  /** After the outcome `unread`: the configs whose files the program has not read. */
  readonly unread?: () => readonly string[]
}

export interface FeedDeps {
  readonly runtime: Runtime
  readonly configs: ConfigSet
  readonly log: Logger
  /** The role's time limit for a start. */
  startMs(): number
  ack(ack: Ack): void
  /** Called before the values of a push are tried. */
  readonly offered?: ((names: readonly string[]) => void) | undefined
  goodChanged(): void
}

export class Feed {
  readonly #deps: FeedDeps
  #entries: readonly Entry[] = []
  #reader: ConfigReader | undefined
  /** The entries whose value the program has not applied. */
  readonly #unapplied = new Set<Entry>()
  /** For each value, the push on this stream that brought it. */
  #pushes = new WeakMap<ConfigVersion, Position>()
  #applying = new AbortController()
  #checking: AbortController | undefined
  /** Pushes that came during a check. */
  #queue: { readonly names: readonly string[]; take(): void }[] = []
  #failure: unknown

  constructor(deps: FeedDeps) {
    this.#deps = deps
  }

  /** The error that keeps the program from getting its configs; undefined while they may still come. */
  get trouble(): unknown {
    for (const { name, held, refusal, absent, reported, reason } of this.#entries) {
      if (held) continue
      if (refusal) return refusal
      if (reported === 'rejected') return new KeeperClientError('E_REJECTED', reason)
      if (absent) return new KeeperClientError('E_NOT_FOUND', `there is no config ${name}`)
    }
    return this.#failure
  }

  /** Subscribes to `names` and delivers their values to `reader`. Replaces the names and reader of an earlier call. */
  follow(names: readonly string[], reader: ConfigReader): void {
    const { configs } = this.#deps
    const before = this.#entries
    if (reader.isRunning) configs.awaitKeepers()
    this.#entries = [...new Set(names)].map((name) => configs.want(name))
    this.#reader = reader
    this.#unapplied.clear()
    for (const entry of before) {
      entry.onFed = undefined
      configs.unsubscribe(entry)
    }
    for (const entry of this.#entries) {
      entry.parts = reader.parts?.filter(({ name }) => name === entry.name).map(({ pointer }) => pointer)
      entry.onFed = (push) => this.#changed(entry, push)
      if (entry.held && entry.reported !== 'rejected') this.#changed(entry)
    }
    this.#applySoon()
  }

  /**
   * Runs `take`, which processes a push of `names`, now or after the check in progress. Queued pushes are dropped if
   * this one supersedes all their configs.
   */
  enqueue(names: readonly string[], take: () => void): void {
    this.#queue = [...this.#queue.filter((one) => !one.names.every((name) => names.includes(name))), { names, take }]
    this.#takeQueued()
  }

  /** Calls `then` with the reason why the program refuses these values, or with undefined if it accepts them. */
  check(next: ReadonlyMap<Entry, ConfigVersion | undefined>, then: (refusal: string | undefined) => void): void {
    const check = this.#reader?.check
    // A push needs a check only if it brings a value for one of the feed's configs.
    const isConcerned = this.#entries.some((entry) => next.get(entry))
    const configs = check && isConcerned && this.#configs((entry) => next.get(entry) ?? entry.held ?? entry.good)
    if (!check || !configs) {
      then(undefined)
      return
    }
    const checking = new AbortController()
    this.#checking = checking
    void check(configs, checking.signal)
      .then(() => undefined, messageOf)
      .then((refusal) => {
        if (checking.signal.aborted) return
        this.#checking = undefined
        then(refusal)
        this.#takeQueued()
      })
      .catch((error: unknown) => this.#deps.log.warn({ error }, `a push is dropped: ${messageOf(error)}`))
  }

  /** As `ProgramLink.fared`. It skips a config that has a newer value, or has refused one. */
  fared(configs: FedConfigs, outcome: Taken | Error): void {
    const isCurrent = ({ name, held }: Entry): boolean => held?.hash === configs[name]?.hash
    // The program has now applied values that had failed before.
    if (this.#failure && !(outcome instanceof Error) && this.#entries.every(isCurrent)) {
      this.#failure = undefined
      this.#succeeded(outcome)
    }
    // A second attempt may fail for another reason.
    else if (this.#failure && this.#entries.every(isCurrent)) this.#failed(outcome)
    for (const entry of this.#entries) {
      if (!isCurrent(entry) || this.#unapplied.has(entry) || entry.reported === 'rejected') continue
      if (outcome instanceof Error) entry.report('failed', cutReason(outcome.message), this.#deps.runtime.wallMs())
      else this.#report(entry, outcome)
      this.#deps.configs.resubscribe(entry)
    }
    if (!(outcome instanceof Error) && this.#unapplied.size === 0 && this.#entries.every(isCurrent))
      this.#keepIfGood(outcome)
  }

  /** True if the feed delivers this config, and checks its values. */
  checks(name: string): boolean {
    return this.#reader?.check !== undefined && this.#entries.some((entry) => entry.name === name)
  }

  /** Notes that a newer value was rejected, so that the outcome of the previous value does not overwrite that ack. */
  rejected(entry: Entry): void {
    this.#unapplied.delete(entry)
  }

  /** Records the push of a value that the program has not applied yet, so that its ack can name that push. */
  repeated({ held }: Entry, push: Position): void {
    if (held) this.#pushes.set(held, push)
  }

  /** Drops pending pushes after a lost stream. The next keeper sends them again. */
  forgetPushes(): void {
    this.#checking?.abort()
    this.#checking = undefined
    this.#queue = []
    this.#pushes = new WeakMap()
  }

  close(): void {
    this.forgetPushes()
    this.#applying.abort()
    this.#reader = undefined
  }

  #takeQueued(): void {
    while (!this.#checking && this.#queue.length > 0) this.#queue.shift()?.take()
  }

  /** Collects the value of each config of the feed. Returns undefined if one has none. */
  #configs(heldOf: (entry: Entry) => ConfigVersion | undefined): FedConfigs | undefined {
    const all = this.#entries.flatMap((entry) => heldOf(entry) ?? [])
    if (all.length < this.#entries.length) return undefined
    return Object.fromEntries(all.map((version) => [version.name, fedOf(version)]))
  }

  #changed(entry: Entry, push?: Position): void {
    if (push) this.repeated(entry, push)
    entry.report('received', '', this.#deps.runtime.wallMs())
    this.#unapplied.add(entry)
    this.#applySoon()
  }

  /** Batches the changes of one tick into one call of `apply`. */
  #applySoon(): void {
    this.#applying.abort()
    this.#applying = new AbortController()
    this.#failure = undefined
    const { signal } = this.#applying
    this.#deps.runtime.defer(() => void this.#apply(signal))
  }

  async #apply(signal: AbortSignal): Promise<void> {
    const configs = this.#configs(({ held }) => held)
    if (signal.aborted || !configs || !this.#reader) return
    const firsts = this.#entries.filter((entry) => !entry.good)
    // A first value is saved at once, because there is no better one for a start without keepers.
    if (firsts.length > 0) this.#deps.goodChanged()
    for (const entry of firsts) entry.good = entry.held
    // A config without an earlier value contributes its first one to the good set.
    const good = firsts.length < this.#entries.length ? this.#configs((entry) => entry.good) : undefined
    try {
      const taken = await this.#reader.apply(configs, { revision: this.#revision, signal, good })
      if (!signal.aborted) this.#succeeded(taken)
    } catch (error) {
      if (!signal.aborted) this.#failed(error)
    }
  }

  get #revision(): number {
    return Math.max(0, ...this.#entries.map(({ held }) => held?.revision ?? 0))
  }

  #succeeded(taken: Taken): void {
    for (const entry of this.#unapplied) this.#report(entry, taken)
    this.#answer('applied', '')
    this.#keepIfGood(taken)
    this.#unapplied.clear()
  }

  #report(entry: Entry, taken: Taken): void {
    const { name, good, held } = entry
    const isUnread = taken === 'unread' && this.#reader?.unread?.().includes(name) === true
    const isShown = isUnread || taken === 'written' || taken === 'signalled'
    entry.report('applied', '', this.#deps.runtime.wallMs(), isShown ? taken : '')
    entry.running = isUnread && good?.hash !== held?.hash ? good : undefined
  }

  #keepIfGood(taken: Taken): void {
    if (taken === 'standby' || taken === 'unread') return
    for (const entry of this.#entries) {
      if (entry.good !== entry.held) this.#deps.goodChanged()
      entry.good = entry.held
    }
  }

  #failed(error: unknown): void {
    const state = codeOf(error) === 'E_REJECTED' ? 'rejected' : 'failed'
    const reason = cutReason(messageOf(error))
    const revision = this.#revision
    this.#failure = error
    this.#deps.log.warn({ revision, reason }, `config r${revision} ${state}: ${reason}`)
    // The earlier values, if their files were restored.
    const runs = this.#reader?.runs?.()
    const atUnixMs = this.#deps.runtime.wallMs()
    const isChanged = ({ name, held }: Entry): boolean => runs?.[name]?.hash !== held?.hash
    const hasChanged = [...this.#unapplied].some(isChanged)
    for (const entry of this.#unapplied) {
      const running = runs?.[entry.name]
      // A new session delivers all configs again. Those that the program already runs did not cause the failure.
      if (hasChanged && !isChanged(entry)) entry.report('applied', '', atUnixMs)
      else entry.report(state, reason, atUnixMs)
      entry.running =
        running && isChanged(entry) ? { revision: running.revision ?? 0, hash: running.hash ?? '' } : undefined
    }
    this.#answer(state, reason)
  }

  /** Acks the unapplied configs that have `state`, in one ack for each push. */
  #answer(state: Reported, reason: string): void {
    const atUnixMs = this.#deps.runtime.wallMs()
    const byPush = new Map<Position, Entry[]>()
    for (const entry of this.#unapplied) {
      const position = entry.held && entry.reported === state && this.#pushes.get(entry.held)
      if (position) byPush.set(position, [...(byPush.get(position) ?? []), entry])
      // There is no push to ack, so the state is reported by subscribing again. The keeper would ignore an ack for a
      // value from before a restore.
      else this.#deps.configs.resubscribe(entry)
    }
    for (const [{ storeEpoch, revision }, entries] of byPush) {
      const configs = withinFrame(entries.map((entry) => entry.asHeld()))
      this.#deps.ack({ storeEpoch, revision, state: wireState[state], reason, atUnixMs, configs })
    }
  }
}
