/** Counts all refusals, and reports the first few of each client in each minute. */

import type { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { principalOf } from '../../model/records/access.js'
import type { TimelineEntry } from '../../model/records.js'
import type { Platform } from '../feature.js'

/** The shared key for all clients beyond `limits.refusedClientsMax`. */
const OTHERS = 'other clients'

export class Refusals {
  /** By error code, since the keeper started. */
  readonly counts = new Map<string, number>([
    ['E_PERMISSION', 0],
    ['E_UNAUTHENTICATED', 0],
  ])
  readonly #platform: Pick<Platform, 'clock' | 'logger'>
  /** The number of refusals of each client since `#sinceMs`. */
  readonly #recent = new Map<string, number>()
  #sinceMs = 0
  #entries: TimelineEntry[] = []

  constructor(platform: Pick<Platform, 'clock' | 'logger'>) {
    this.#platform = platform
  }

  /** Counts a refusal, and logs it within the rate limit. `client` is a principal, or an unauthenticated address. */
  note(client: string, { code, message }: KeeperError): void {
    this.counts.set(code, (this.counts.get(code) ?? 0) + 1)
    if (this.#recent.size === 0) this.#sinceMs = this.#platform.clock.monotonic()
    const isProven = principalOf(client) !== ''
    // Unauthenticated clients may fill only half of the map.
    const room = isProven ? limits.refusedClientsMax : limits.refusedClientsMax / 2
    const who = this.#recent.has(client) || this.#recent.size < room ? client : OTHERS
    const count = (this.#recent.get(who) ?? 0) + 1
    this.#recent.set(who, count)
    if (who === OTHERS || count > limits.refusalsLoggedMax) return
    this.#platform.logger.warn({ client, code }, `refused: ${oneLine(message)}`)
    if (count === 1 && isProven) this.#entries.push({ kind: 'refused', text: message, author: client, code })
  }

  /** Call regularly. At the end of a period, logs the number of refusals that were not logged singly. */
  summarise(): void {
    const { clock, logger } = this.#platform
    if (clock.monotonic() - this.#sinceMs < limits.refusalPeriodMs) return
    for (const [client, count] of this.#recent) {
      const more = client === OTHERS ? count : count - limits.refusalsLoggedMax
      if (more > 0) logger.warn({ client, more }, `refused: ${more} more requests of ${client}`)
    }
    this.#recent.clear()
    this.#entries = this.#entries.slice(-limits.refusedClientsMax)
  }

  /** Returns and clears the entries that are not in the timeline yet. */
  takeEntries(): TimelineEntry[] {
    return this.#entries.splice(0)
  }
}
