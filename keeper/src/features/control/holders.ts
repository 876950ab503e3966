/** When the holder of a slot or a lock has ended. The next one is named only after proof of that, or after its TTL. */

import { limits } from '../../base/limits.js'
import { hasRecord } from '../../model/read.js'
import type { LockRecord, SlotRecord } from '../../model/records/control.js'
import type { Controller, Reconciler } from '../../runtime/controller.js'
import type { Actor } from '../../runtime/transact.js'

/** What slots and locks say of their holder. */
export type Holder = Pick<SlotRecord & LockRecord, 'session' | 'incarnation' | 'ttlMs' | 'epoch'>

/** Is this the holder's process? It may have come back with another session. */
export const isProcessOf = (holder: Holder, session: string, incarnation: string): boolean =>
  holder.session === session || (incarnation !== '' && holder.incarnation === incarnation)

/**
 * Sees how each session ends. A goodbye, an agent's report of the exit and an expired lease prove that the process holds
 * nothing. A session that a namesake replaced proves nothing, and neither does an end that this member did not see.
 */
export class SessionEnds implements Controller {
  readonly name = 'session ends'
  readonly runsOn = 'every-member'
  readonly watches = ['instance'] as const
  readonly #actor: Actor
  /** By session, oldest first: when it ended, and for how long its process may trust it after that, if that is known. */
  readonly #ends = new Map<string, { readonly atMs: number; readonly trustedMs: number | undefined }>()
  /** Since when this member has seen every end. */
  #sinceMs = Number.POSITIVE_INFINITY

  constructor(actor: Actor) {
    this.#actor = actor
  }

  open(): Reconciler {
    const { member, clock } = this.#actor
    this.#sinceMs = clock.monotonic()
    return {
      changed: ({ kv, prevKv }) => {
        if (!prevKv || kv?.lease === prevKv.lease) return false
        const atMs = clock.monotonic()
        const trustedMs = kv ? member.leaseRemainingMs('system', prevKv.lease) : 0
        this.#ends.set(String(prevKv.lease), { atMs, trustedMs })
        for (const [session, end] of this.#ends) {
          if (atMs - end.atMs <= limits.sessionTtlMsMax) break
          this.#ends.delete(session)
        }
        return false
      },
    }
  }

  /** For how long the holder may still work: 0 if it has ended, infinite while its session lives. */
  waitMs({ session, ttlMs }: Holder): number {
    const { member, clock } = this.#actor
    if (session === '') return 0
    if (hasRecord(member.store, 'session', session)) return Number.POSITIVE_INFINITY
    const { atMs = this.#sinceMs, trustedMs = ttlMs } = this.#ends.get(session) ?? {}
    return Math.max(0, Math.ceil(atMs + trustedMs - clock.monotonic()))
  }
}
