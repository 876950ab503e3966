/** The heartbeat interval and reconnect delay that a member gives its sessions. The delay grows with their number. */

import type { SessionLimits } from '../wire/options.js'

/** Heartbeats within a TTL: a session survives the loss of all but one of them. */
const BEATS_PER_TTL = 3
/** Share of its TTL that a process waits on average before it reconnects. */
const RECONNECT_SHARE_MAX = 1 / 20

/** The bounds of the interval between routine renewals, as shares of the TTL. */
const ROUTINE_SHARES = { least: 1 / 8, most: 1 / 2 }
/** Share of the TTL for which a routine renewal may wait. It is confirmed before the next heartbeat all the same. */
const RENEWAL_PAUSE_SHARE = 1 / 15

export class Pace {
  readonly #limits: SessionLimits
  readonly #streams: () => number

  constructor(limits: SessionLimits, streams: () => number) {
    this.#limits = limits
    this.#streams = streams
  }

  heartbeatIntervalMs(ttlMs: number): number {
    return Math.floor(Math.min(this.#limits.heartbeatIntervalMs, ttlMs / BEATS_PER_TTL))
  }

  /**
   * The longest interval between batches that suits a renewal which arrives `sinceMs` after the session's last one. The interval is short for a process that
   * sends often, which is waiting for a confirmation, and for a late process, whose lease may be about to expire.
   */
  renewalPauseMs(ttlMs: number, sinceMs: number): number {
    const isRoutine = sinceMs >= ttlMs * ROUTINE_SHARES.least && sinceMs <= ttlMs * ROUTINE_SHARES.most
    return isRoutine ? Math.min(this.#limits.renewBatchMsMax, ttlMs * RENEWAL_PAUSE_SHARE) : 0
  }

  /** A process with a call in flight leaves a keeper that ignores a heartbeat for this long. */
  silenceMs(ttlMs: number): number {
    return Math.min(this.#limits.heartbeatSilenceMs, Math.ceil(ttlMs / 2))
  }

  /** The mean of a random wait before a reconnect, so that this member's processes do not all reconnect at once. */
  reconnectDelayMs(ttlMs: number): number {
    const spreadMs = Math.min(this.readmissionMs() / 2, ttlMs * RECONNECT_SHARE_MAX)
    return Math.round(Math.max(this.#limits.reconnectDelayMs, spreadMs))
  }

  /** The period over which the reconnects of all streams of this member are spread. */
  readmissionMs(): number {
    return (this.#streams() / this.#limits.reconnectsPerSecond) * 1000
  }
}
