import type { HeldConfig } from '@keeper/proto/wire'
import type { KeeperClientError } from '../errors.js'
import { type Held, heldConfig, type Place, type Reported } from './held.js'
import { Validators } from './validators.js'

export interface Waiter {
  resolve(): void
  reject(error: KeeperClientError): void
}

let nextSubscription = 1

/** One config that the process wants, and where it stands with it. */
export class Entry {
  readonly name: string
  readonly validators = new Validators()
  readonly waiters = new Set<Waiter>()
  /** How many calls want it; at none it is no longer subscribed. */
  wanted = 0
  /** Tells one subscription to the name from the next: a keeper is asked again when it changes. */
  subscription = nextSubscription++
  /** Why a keeper does not give it. */
  refusal: KeeperClientError | undefined
  held: Held | undefined
  /** What the last-good file keeps: held, unless its callbacks failed. */
  good: Held | undefined
  from: 'live' | 'last-good' = 'last-good'
  removed = false
  /** The keeper reported that there is no such config. */
  absent = false
  reported: Reported = 'received'
  reason = ''
  reportedAtMs = 0
  /** Of an applied value: `written` or `signalled`, if no more is known. */
  taken = ''
  /** Set while a feed answers for the config. It is called for each new value, with the push that brought it. */
  onFed: ((push?: Place) => void) | undefined

  constructor(name: string, good: Held | undefined) {
    this.name = name
    this.good = good
  }

  /** Throws E_REJECTED when a validator refuses `value`. */
  validate(value: unknown): void {
    this.validators.run(this.name, value)
  }

  /** The last good value, if every validator of today takes it. */
  acceptableGood(): Held | undefined {
    if (!this.good) return undefined
    try {
      this.validate(this.good.value)
      return this.good
    } catch {
      return undefined
    }
  }

  /** A keeper that refused it may have changed its mind: it is asked again. */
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
   * What the process holds, or could take up without being sent it again, of this cluster's history: revisions of
   * another one mean nothing to it.
   */
  claim(nowMs: number, isOfThisCluster: (held: Held) => boolean): HeldConfig | undefined {
    if (this.held) return isOfThisCluster(this.held) ? this.asHeld() : undefined
    const good = this.acceptableGood()
    const state = this.onFed ? 'received' : 'applied'
    return good && isOfThisCluster(good) ? heldConfig(this.name, good, state, '', nowMs) : undefined
  }

  asHeld(): HeldConfig {
    const held = heldConfig(this.name, this.held, this.reported, this.reason, this.reportedAtMs)
    return this.taken === '' ? held : { ...held, taken: this.taken }
  }

  /** There is a value now. */
  wake(): void {
    for (const waiter of [...this.waiters]) waiter.resolve()
    this.waiters.clear()
  }

  fail(error: KeeperClientError): void {
    for (const waiter of [...this.waiters]) waiter.reject(error)
    this.waiters.clear()
  }
}
