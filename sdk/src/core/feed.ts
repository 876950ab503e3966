/** Configs for a program that this process runs. The program takes its time to check them, and to apply them. */

import type { Ack } from '@keeper/proto/wire'
import { codeOf, cutReason, KeeperClientError, messageOf } from '../errors.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import type { ConfigSet } from './config-set.js'
import type { Entry } from './entry.js'
import { type Held, type Place, type Reported, wireState, withinFrame } from './held.js'

/** `bytes` is the JSON of the value, as the keeper wrote it. */
export type FedConfigs = Readonly<
  Record<string, { readonly value: unknown; readonly isSecret: boolean; readonly bytes?: Uint8Array | undefined }>
>

/** What is known of a program that got a config. Keepers count all three as applied, and show the word. */
export type Taken = 'applied' | 'written' | 'signalled'

/** Both callbacks get all configs of the feed, and only when each has a value. */
export interface ConfigReader {
  /** Rejects to refuse values before they become live. */
  readonly check?: (configs: FedConfigs, signal: AbortSignal) => Promise<void>
  /**
   * Brings the program to the live values. They are pending until it resolves, and failed if it rejects; with E_REJECTED they
   * are rejected. `signal` aborts when the next call begins, and the result then counts for nothing.
   */
  apply(configs: FedConfigs, context: { readonly revision: number; readonly signal: AbortSignal }): Promise<Taken>
}

export interface FeedDeps {
  readonly runtime: Runtime
  readonly configs: ConfigSet
  readonly log: Logger
  ack(ack: Ack): void
  goodChanged(): void
}

export class Feed {
  readonly #deps: FeedDeps
  #entries: readonly Entry[] = []
  #reader: ConfigReader | undefined
  /** The entries whose value the program has not applied. */
  readonly #open = new Set<Entry>()
  /** The push of this stream that brought each value, and the value that the program applied last. */
  #pushes = new WeakMap<Held, Place>()
  readonly #applied = new WeakMap<Entry, Held>()
  #applying = new AbortController()
  #checking: AbortController | undefined
  /** Pushes that came during a check. */
  #queue: { readonly names: readonly string[]; take(): void }[] = []
  #failure: unknown

  constructor(deps: FeedDeps) {
    this.#deps = deps
  }

  /** Why the program cannot have its configs; undefined while they may still come. */
  get trouble(): unknown {
    for (const { name, held, refusal, absent, reported, reason } of this.#entries) {
      if (held) continue
      if (refusal) return refusal
      if (reported === 'rejected') return new KeeperClientError('E_REJECTED', reason)
      if (absent) return new KeeperClientError('E_NOT_FOUND', `there is no config ${name}`)
    }
    return this.#failure
  }

  /** Replaces the names and the reader of an earlier call. */
  follow(names: readonly string[], reader: ConfigReader): void {
    const { configs } = this.#deps
    const before = this.#entries
    this.#entries = [...new Set(names)].map((name) => configs.want(name))
    this.#reader = reader
    this.#open.clear()
    for (const entry of before) {
      entry.onFed = undefined
      configs.unwant(entry)
    }
    for (const entry of this.#entries) {
      entry.onFed = (push) => this.#changed(entry, push)
      if (entry.held && entry.reported !== 'rejected') this.#changed(entry)
    }
    this.#applySoon()
  }

  /** Takes a push now, or after the check in progress. A waiting push is dropped when this one brings all its names. */
  inTurn(names: readonly string[], take: () => void): void {
    this.#queue = [...this.#queue.filter((one) => !one.names.every((name) => names.includes(name))), { names, take }]
    this.#takeQueued()
  }

  /** Calls `then` with the reason why the program refuses these values, or with undefined. */
  check(next: ReadonlyMap<Entry, Held | undefined>, then: (refusal: string | undefined) => void): void {
    const check = this.#reader?.check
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

  /** A newer value was rejected. Its ledger row stays so, whatever becomes of the value before. */
  rejected(entry: Entry): void {
    this.#open.delete(entry)
  }

  /** A keeper has sent a value again that the program has not applied yet. */
  repeated({ held }: Entry, push: Place): void {
    if (held) this.#pushes.set(held, push)
  }

  /** The stream is gone. The next keeper sends again what was not taken. */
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

  #configs(heldOf: (entry: Entry) => Held | undefined): FedConfigs | undefined {
    const all = this.#entries.flatMap((entry) => heldOf(entry) ?? [])
    if (all.length < this.#entries.length) return undefined
    return Object.fromEntries(
      all.map(({ name, value, bytes, secret }) => [name, { value, bytes, isSecret: secret === true }]),
    )
  }

  #changed(entry: Entry, push?: Place): void {
    if (push) this.repeated(entry, push)
    entry.report('received', '', this.#deps.runtime.wallMs())
    this.#open.add(entry)
    this.#applySoon()
  }

  /** The changes of one turn make one call. */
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
    const revision = Math.max(0, ...this.#entries.map(({ held }) => held?.revision ?? 0))
    try {
      const taken = await this.#reader.apply(configs, { revision, signal })
      if (!signal.aborted) this.#succeeded(taken)
    } catch (error) {
      if (!signal.aborted) this.#failed(error, revision)
    }
  }

  #succeeded(taken: Taken): void {
    this.#answer('applied', '', taken === 'applied' ? '' : taken)
    for (const entry of this.#open) {
      if (entry.held) this.#applied.set(entry, entry.held)
      if (entry.good !== entry.held) this.#deps.goodChanged()
      entry.good = entry.held
    }
    this.#open.clear()
  }

  #failed(error: unknown, revision: number): void {
    const state = codeOf(error) === 'E_REJECTED' ? 'rejected' : 'failed'
    const reason = cutReason(messageOf(error))
    this.#failure = error
    this.#deps.log.warn({ revision, reason }, `config r${revision} ${state}: ${reason}`)
    this.#answer(state, reason, '')
    for (const entry of this.#open) entry.good = this.#applied.get(entry) ?? entry.good
    this.#deps.goodChanged()
  }

  #answer(state: Reported, reason: string, taken: string): void {
    const atUnixMs = this.#deps.runtime.wallMs()
    const byPush = new Map<Place, Entry[]>()
    for (const entry of this.#open) {
      entry.report(state, reason, atUnixMs, taken)
      const place = entry.held && this.#pushes.get(entry.held)
      if (place) byPush.set(place, [...(byPush.get(place) ?? []), entry])
      // An ack without a push would not count for a value from before a restore.
      else this.#deps.configs.restate(entry)
    }
    for (const [{ storeEpoch, revision }, entries] of byPush) {
      const configs = withinFrame(entries.map((entry) => entry.asHeld()))
      this.#deps.ack({ storeEpoch, revision, state: wireState[state], reason, atUnixMs, configs })
    }
  }
}
