/** Decides when the holder of a slot or lock has ended. A successor needs proof of that, or waits for the TTL. */

import { limits } from '../../base/limits.js'
import { hasRecord } from '../../model/read.js'
import type { LockRecord, SlotRecord } from '../../model/records/control.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import type { Actor } from '../../runtime/transact.js'

export type Holder = Pick<SlotRecord & LockRecord, 'session' | 'incarnation' | 'ttlMs' | 'epoch'>

/** Whether the session or incarnation belongs to the holder's process, which may have rejoined with a new session. */
export const isProcessOf = (holder: Holder, session: string, incarnation: string): boolean =>
  holder.session === session || (incarnation !== '' && holder.incarnation === incarnation)

/**
 * Observes how each session ends. A clean leave, an agent's exit report or an expired lease proves that the process
 * holds nothing. There is no such proof if a newer process of the instance replaced it, or this member missed the end.
 */
export class SessionEnds implements Controller {
  readonly name = 'session ends'
  readonly runsOn = 'every-member'
  readonly watches = ['instance'] as const
  readonly #actor: Actor
  /** By session, oldest first: when it ended, and how long after that its process may still assume it is valid. */
  readonly #ends = new Map<string, { readonly atMs: number; readonly trustedMs: number | undefined }>()
  /** The monotonic time since which this member has observed the end of every session. */
  #sinceMs = Number.POSITIVE_INFINITY

  constructor(actor: Actor) {
    this.#actor = actor
  }

  open({ signal }: Scope): Reconciler {
    const { member, clock } = this.#actor
    this.#sinceMs = clock.monotonic()
    // A stopping keeper still serves its pending lock requests, but no longer observes how sessions end.
    signal.addEventListener('abort', () => {
      this.#sinceMs = Number.POSITIVE_INFINITY
    })
    return {
      changed: ({ kv, prevKv }) => {
        // A session ends when its `instance` record is deleted, or is rewritten under another lease. A lease's id is
        // its session's id. After a rewrite, the replaced process may work on until its own lease runs out.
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
    // An empty `session` means that the holder is known to have ended.
    if (session === '') return 0
    if (hasRecord(member.store, 'session', session)) return Number.POSITIVE_INFINITY
    // If this member missed the end, it waits a full TTL from the time when it began to observe.
    const { atMs = this.#sinceMs, trustedMs = ttlMs } = this.#ends.get(session) ?? {}
    return Math.max(0, Math.ceil(atMs + trustedMs - clock.monotonic()))
  }
}
