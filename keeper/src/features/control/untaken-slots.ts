import { limits } from '../../base/limits.js'
import type { Actor } from '../../runtime/transact.js'

interface Offer {
  readonly sinceAt: number
  /** Set while the session is not renewed. */
  renewAgain?: () => void
}

/**
 * Frees slots that their new holders do not take up. Such a holder may work all the same, with a report that is stuck
 * at its keeper. So nothing is taken from it: its session is no longer renewed, and the expiry is the proof of its end.
 * A holder that reports in time keeps both.
 */
export class UntakenSlots {
  readonly #actor: Actor
  /** By role, then by the holder's session. */
  readonly #offers = new Map<string, Map<string, Offer>>()

  constructor(actor: Actor) {
    this.#actor = actor
  }

  /**
   * Takes the sessions of a role that have not taken up their slot, while a standby could. Returns the time until it
   * must be called again.
   */
  update(role: string, sessions: readonly string[]): number {
    const { member, clock } = this.#actor
    const now = clock.monotonic()
    const before = this.#offers.get(role)
    for (const [session, offer] of before ?? []) if (!sessions.includes(session)) offer.renewAgain?.()
    const offers = new Map(
      sessions.map((session): [string, Offer] => [session, before?.get(session) ?? { sinceAt: now }]),
    )
    if (offers.size > 0) this.#offers.set(role, offers)
    else this.#offers.delete(role)
    let againInMs = Number.POSITIVE_INFINITY
    for (const [session, offer] of offers) {
      const leftMs = offer.sinceAt + limits.slotTakeUpMs - now
      if (leftMs > 0) againInMs = Math.min(againInMs, leftMs)
      else offer.renewAgain ??= member.withholdRenewals(BigInt(session))
    }
    return againInMs
  }

  close(): void {
    for (const role of [...this.#offers.keys()]) this.update(role, [])
  }
}
