import { limits } from '../../base/limits.js'
import type { Actor } from '../../runtime/transact.js'

interface Offer {
  readonly sinceAt: number
  /** Set while the session is not renewed. */
  renewAgain?: () => void
}

/**
 * Frees slots that their new holders do not take up. Such a holder may be working while its report is stuck at its
 * keeper, so the slot is not taken away. The leader stops renewing the holder's session, whose expiry proves its end.
 * A holder that reports in time keeps its session and its slot.
 */
export class UntakenSlots {
  readonly #actor: Actor
  /** By role, then by the holder's session. */
  readonly #offers = new Map<string, Map<string, Offer>>()

  constructor(actor: Actor) {
    this.#actor = actor
  }

  /** `sessions` have not taken up their slot, although a standby could. Returns the time until the next call is due. */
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
