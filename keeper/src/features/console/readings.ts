/** Caches readings (snapshots of the keepers' state for the console). A rows-per-second budget limits refreshes. */

import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { Shares } from '../../base/shares.js'

export interface ReadingsOptions<Value> {
  readonly clock: Pick<Clock, 'monotonic' | 'setTimer'>
  /** The revision of the system keyspace. */
  readonly revision: () => number
  /** The cost of a reading, in rows. */
  readonly rowsOf: (value: Value) => number
}

interface Reading<Value> {
  readonly value: Promise<Value>
  readonly revision: number
  /** When a reading first saw this revision. */
  readonly changedAt: number
  usedAt: number
  /** When the read finished; absent while it is in flight. */
  doneAt?: number
  /** The time that the budget needs to recover from this reading: its rows divided by the budget's rate. */
  costMs: number
}

/** The newest reading for each key. All requests with one key share it. */
export class Readings<Value> {
  readonly #options: ReadingsOptions<Value>
  readonly #all = new Map<string, Reading<Value>>()
  /** Counts the cached keys of each principal, so that one client cannot use up the limit. */
  readonly #shares = new Shares()
  /** When the budget has recovered from all readings so far. */
  #paidAt = 0

  constructor(options: ReadingsOptions<Value>) {
    this.#options = options
  }

  /** Returns the cached value for the key. Calls `read` if there is none or it is stale. Throws E_TOO_MANY. */
  get(key: string, read: () => Promise<Value>, principal = ''): Promise<Value> {
    const now = this.#options.clock.monotonic()
    const known = this.#all.get(key)
    if (!known) {
      if (!this.#shares.hasRoom(principal, limits.consoleReadingsMax))
        throw new KeeperError(
          'E_TOO_MANY',
          `pages with ${limits.consoleReadingsMax} different namespaces or permissions are open already`,
        )
      this.#dropWhenUnused(key, this.#shares.add(principal))
    }
    const reading = known && !this.#isDue(known, now) ? known : this.#begin(read, known, now)
    reading.usedAt = now
    this.#all.set(key, reading)
    return reading.value
  }

  /** Refills the budget, so that the page shows the effect of its own action at once. */
  refill(): void {
    this.#paidAt = 0
  }

  #isDue({ doneAt, revision, changedAt, costMs }: Reading<Value>, now: number): boolean {
    if (doneAt === undefined) return false
    const ageMs = now - doneAt
    if (ageMs < limits.consoleAgeMsMin) return false
    // Periodic refreshes use at most half of the budget, so that the rest is available after a change.
    if (ageMs >= Math.max(limits.consoleAgeMsMax, 2 * costMs * this.#all.size)) return true
    // The budget is overdrawn by more than one burst, so even a change does not cause a read.
    if (this.#paidAt - now > limits.consoleBurstMs) return false
    // Acks arrive after a change without raising the revision, so refresh at doubling intervals after each change.
    return revision !== this.#options.revision() || ageMs >= doneAt - changedAt
  }

  #begin(read: () => Promise<Value>, before: Reading<Value> | undefined, now: number): Reading<Value> {
    const { clock, rowsOf } = this.#options
    const revision = this.#options.revision()
    const changedAt = before && before.revision !== revision ? now : (before?.changedAt ?? Number.NEGATIVE_INFINITY)
    const reading: Reading<Value> = { value: read(), revision, changedAt, usedAt: now, costMs: 0 }
    const done = (rows: number): void => {
      reading.doneAt = reading.usedAt = clock.monotonic()
      reading.costMs = (rows / limits.consoleRowsPerSecond) * 1_000
      this.#paidAt = Math.max(this.#paidAt, now) + reading.costMs
    }
    reading.value.then(
      (value) => done(rowsOf(value)),
      () => done(0),
    )
    return reading
  }

  #dropWhenUnused(key: string, endShare: () => void): void {
    const { clock } = this.#options
    clock.setTimer(limits.consoleUnusedMs, () => {
      const { doneAt, usedAt = 0, costMs = 0 } = this.#all.get(key) ?? {}
      if (doneAt !== undefined && clock.monotonic() - usedAt >= limits.consoleUnusedMs + costMs) {
        this.#all.delete(key)
        endShare()
      } else this.#dropWhenUnused(key, endShare)
    })
  }
}
