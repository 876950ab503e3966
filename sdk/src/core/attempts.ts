/** Keeps a value that ends the process at each start from doing so for ever. */

import { limits } from '../limits.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import type { ConfigVersion } from './config-version.js'
import type { Entry } from './entry.js'

/**
 * How sure it is that a value has ended the process.
 * - `suspected`: one start has ended with it, perhaps by a kill from outside. The next start tries it again.
 * - `firm`: a further start has ended with it. It is refused until its config changes.
 * - `open`: a start has ended with the last good value too, so the next start tries this one.
 * - `tentative`: that start has ended as well. It is refused until the process is up with the last good value.
 */
export type Blame = 'suspected' | 'firm' | 'open' | 'tentative'

const blameAfterDeath: Readonly<Record<Blame, Blame>> = {
  suspected: 'firm',
  firm: 'firm',
  open: 'tentative',
  tentative: 'tentative',
}

/** The identity of a config's value. */
export type ValueId = Pick<ConfigVersion, 'name' | 'revision' | 'hash'>

/** Later releases read this, so its keys must not change. */
export interface Suspect extends ValueId {
  readonly blame: Blame
}

/** What one run tells the next. */
export interface SuspectsFile {
  /** What the last run has left. */
  readonly found: readonly Suspect[]
  /** Returns when the end of the process cannot lose the write. Never throws. */
  write(suspects: readonly Suspect[]): void
}

const isSame = (one: ValueId, other: ValueId): boolean => one.revision === other.revision && one.hash === other.hash

const isRefused = ({ blame }: Suspect): boolean => blame === 'firm' || blame === 'tentative'

const nothing = (): void => {}

/**
 * An attempt is the time in which validators or callbacks run for the value that a config starts with. Meanwhile the
 * file says what the next start must believe if the process ends. A later push is no attempt: it costs no write, and a
 * program may exit there on purpose, to be restarted with the new value.
 */
export class Attempts {
  /** The configs that have been refused a value in this run. */
  readonly refused = new Set<Entry>()
  readonly #runtime: Runtime
  readonly #file: SuspectsFile | undefined
  readonly #suspects: Map<string, Suspect>
  readonly #running = new Map<readonly Suspect[], CancelTimer>()
  readonly #opensUntilMs = new WeakMap<Entry, number>()
  #cancelRetry: CancelTimer | undefined

  /** Without `file`, no value is ever refused. */
  constructor(runtime: Runtime, file: SuspectsFile | undefined) {
    this.#runtime = runtime
    this.#file = file
    this.#suspects = new Map(file?.found.map((suspect) => [suspect.name, suspect]))
  }

  /** Call it before code of the service gets these values as its first. Call the result when that code has ended. */
  begin(values: readonly (readonly [Entry, ValueId])[]): () => void {
    const ifEnded = this.#file ? values.flatMap(([entry, value]) => this.#ifEndedWith(entry, value) ?? []) : []
    if (ifEnded.length === 0) return nothing
    const end = (): void => {
      this.#running.get(ifEnded)?.()
      if (this.#running.delete(ifEnded)) this.#write()
    }
    // A process that has lived this long has started, though a callback may run for good.
    this.#running.set(ifEnded, this.#runtime.setTimer(limits.openingMs, end))
    this.#write()
    return end
  }

  /** The suspect for whose sake a value is refused: the value itself, or one of the same change set. */
  culpritOf(entry: Entry, value: ValueId): Suspect | undefined {
    if (this.#suspects.size === 0 || entry.onFed) return undefined
    const culprit = [...this.#suspects.values()].find((one) => isRefused(one) && one.revision === value.revision)
    const instead = culprit && (entry.held ?? entry.acceptableGood())
    return instead && instead.hash !== value.hash ? culprit : undefined
  }

  /** True if a suspect's config has another value at the keepers. */
  isMended(value: ValueId): boolean {
    const suspect = this.#suspects.get(value.name)
    return suspect !== undefined && !isSame(suspect, value)
  }

  isSuspected(name: string): boolean {
    return this.#suspects.has(name)
  }

  /** Drops all suspects, because one may have been blamed for another. Returns the configs to try again. */
  forgive(): string[] {
    this.#suspects.clear()
    return this.#release()
  }

  /** Calls `retry` with the configs to try again, once the process is up without its `tentative` suspects. */
  retryLater(retry: (names: string[]) => void): void {
    const tentative = (): Suspect[] => [...this.#suspects.values()].filter(({ blame }) => blame === 'tentative')
    if (this.#cancelRetry || tentative().length === 0) return
    this.#cancelRetry = this.#runtime.setTimer(limits.retrySuspectAfterMs, () => {
      this.#cancelRetry = undefined
      if (this.#running.size > 0) return this.retryLater(retry)
      for (const suspect of tentative()) this.#suspects.set(suspect.name, { ...suspect, blame: 'suspected' })
      retry(this.#release())
    })
  }

  /** The process leaves in order, so its end says nothing about the values. */
  close(): void {
    this.#cancelRetry?.()
    if (this.#running.size === 0) return
    for (const cancel of this.#running.values()) cancel()
    this.#running.clear()
    this.#write()
  }

  #ifEndedWith(entry: Entry, { name, revision, hash }: ValueId): Suspect | undefined {
    if (!entry.goodHashAtStart || entry.onFed || !this.#isOpening(entry)) return undefined
    const known = this.#suspects.get(name)
    if (hash === entry.goodHashAtStart) return known && isRefused(known) ? { ...known, blame: 'open' } : undefined
    const value = { name, revision, hash }
    return { ...value, blame: known && isSame(known, value) ? blameAfterDeath[known.blame] : 'suspected' }
  }

  #isOpening(entry: Entry): boolean {
    const nowMs = this.#runtime.monotonicMs()
    const untilMs = this.#opensUntilMs.get(entry) ?? nowMs + limits.openingMs
    this.#opensUntilMs.set(entry, untilMs)
    return nowMs < untilMs
  }

  #release(): string[] {
    const names = [...this.refused].map(({ name }) => name)
    this.refused.clear()
    this.#write()
    return names
  }

  #write(): void {
    const all = new Map(this.#suspects)
    for (const suspect of [...this.#running.keys()].flat()) all.set(suspect.name, suspect)
    this.#file?.write([...all.values()].slice(-limits.subscriptionsMax))
  }
}
