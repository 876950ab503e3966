/** Tells processes how their keeper is doing, and which of their heartbeats a quorum has confirmed. */

import { limits } from '../../base/limits.js'
import type { Trouble } from '../../node/types.js'
import type { HubComponents } from '../hub/parts.js'
import type { SessionTable } from '../hub/session-table.js'
import type { Session } from '../stream/session.js'
import { Leaderless } from './no-leader.js'

export class HeartbeatReplies {
  readonly close: () => void
  readonly #parts: HubComponents
  readonly #table: SessionTable
  readonly #leaderless = new Leaderless()

  constructor(parts: HubComponents, table: SessionTable) {
    this.#parts = parts
    this.#table = table
    // An idle process would otherwise learn only with its next heartbeat that it should move.
    this.close = parts.member.onTrouble((trouble) => {
      if (trouble && trouble.clients !== 'stay') for (const session of [...table.streamed()]) this.send(session)
    })
  }

  /** Answers the newest heartbeat of the session, possibly once more. */
  send(session: Session): void {
    const { member, clock, pace } = this.#parts
    const status = member.status()
    const now = clock.monotonic()
    const ageMs = now - session.attachedAt
    const trouble = status.trouble && shouldLeave(status.trouble, ageMs) ? status.trouble : undefined
    // The hello of this stream was committed, so there was a leader then. `durationMs` may be twice the true time.
    const leaderlessMs = Math.min(this.#leaderless.durationMs(status, now), Math.ceil(2 * ageMs))
    session.stream?.control({
      heartbeat: {
        sequence: session.beat,
        ttlMs: session.ttlMs,
        heartbeatIntervalMs: pace.heartbeatIntervalMs(session.ttlMs),
        reconnectDelayMs: pace.reconnectDelayMs(session.ttlMs),
        leaderlessMs: trouble ? Math.max(leaderlessMs, limits.leaveKeeperMs) : leaderlessMs,
        confirmed: session.confirmedBeat,
        trouble: trouble?.reason ?? '',
      },
    })
  }

  /**
   * Notes the newest heartbeat of each session in a batch of renewals. Returns a function that confirms those heartbeats, except for refused sessions. Normally
   * the reply to the next heartbeat carries the confirmation. A process that has just moved, or whose renewal was slow, may be unable to wait that long, so it
   * gets a reply at once.
   */
  mark(ids: readonly bigint[]): (refused: ReadonlySet<bigint>) => void {
    const { clock } = this.#parts
    const markedAt = clock.monotonic()
    const marked = ids.flatMap((id) => {
      const session = this.#table.get(String(id))
      return session ? [{ session, beat: session.beat }] : []
    })
    return (refused) => {
      const wasSlow = clock.monotonic() - markedAt >= limits.slowRenewalMs
      for (const { session, beat } of marked) {
        if (refused.has(session.id) || beat <= session.confirmedBeat) continue
        const hasMoved = session.confirmedBeat === 0 && session.attachment > 1
        session.confirmedBeat = beat
        if (wasSlow || hasMoved) this.send(session)
      }
    }
  }
}

/** A process that joined while this keeper was already slow may be unable to reach another keeper, so it stays for a while. */
const shouldLeave = ({ clients, lastedMs }: Trouble, ageMs: number): boolean =>
  clients === 'refused' || (clients === 'move' && ageMs >= Math.min(lastedMs, limits.slowKeeperStayMs))
