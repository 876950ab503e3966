/**
 * Staggered delivery of a change set: each process gets it at its own time within a window, so that thousands of them
 * do not open new connections in the same millisecond. The window begins when a member applies the change set. A later
 * change, or a process that attaches later, does not wait for it.
 */

import type { CancelTimer, Clock, MonotonicMs } from '../../../base/clock.js'

export interface DeliveryWindow {
  readonly startedAt: MonotonicMs
  readonly ms: number
}

/**
 * The delivery time of a process as a fraction of the window, in [0, 1). It is a hash of `name` (FNV-1a with a final
 * mixing step), so every member computes the same time.
 */
export function shareOf(name: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < name.length; at++) hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193)
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return ((hash ^ (hash >>> 16)) >>> 0) / 2 ** 32
}

/** Shorter timers are not worth their cost. */
const TICK_MS = 10

interface Delivery<Recipient> {
  readonly recipient: Recipient
  readonly dueAt: MonotonicMs
}

/** A queue of recipients that wait for their delivery time, served by one timer. */
export class StaggeredDeliveries<Recipient> {
  readonly #clock: Clock
  readonly #deliver: (recipient: Recipient) => void
  /** Sorted by descending `dueAt` if `#sorted` is true, so the next delivery is the last element. */
  #waiting: Delivery<Recipient>[] = []
  #sorted = true
  /** The due time for which the timer is set; infinite if no timer is set. */
  #armedFor = Number.POSITIVE_INFINITY
  #cancel: CancelTimer = () => {}

  constructor(clock: Clock, deliver: (recipient: Recipient) => void) {
    this.#clock = clock
    this.#deliver = deliver
  }

  add(recipient: Recipient, dueAt: MonotonicMs): void {
    this.#waiting.push({ recipient, dueAt })
    this.#sorted = false
    if (dueAt < this.#armedFor) this.#arm(dueAt)
  }

  close(): void {
    this.#cancel()
    this.#waiting = []
  }

  #arm(dueAt: number): void {
    this.#cancel()
    this.#armedFor = dueAt
    this.#cancel = this.#clock.setTimer(Math.max(TICK_MS, dueAt - this.#clock.monotonic()), () => this.#fire())
  }

  #fire(): void {
    this.#armedFor = Number.POSITIVE_INFINITY
    if (!this.#sorted) this.#waiting.sort((a, b) => b.dueAt - a.dueAt)
    this.#sorted = true
    const now = this.#clock.monotonic()
    const due: Recipient[] = []
    for (let next = this.#waiting.at(-1); next && next.dueAt <= now; next = this.#waiting.at(-1)) {
      due.push(next.recipient)
      this.#waiting.pop()
    }
    const next = this.#waiting.at(-1)
    if (next) this.#arm(next.dueAt)
    for (const recipient of due) this.#deliver(recipient)
  }
}
