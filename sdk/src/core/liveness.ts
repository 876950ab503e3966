import { limits } from '../limits.js'

/** The state of the session's lease, which decides the heartbeat interval and timeout. */
export interface LeaseState {
  readonly ttlMs: number
  /** The time since the newest heartbeat that a quorum confirmed was sent. */
  readonly sinceConfirmedMs: number
  /** The process holds or waits for a slot or lock, which it loses without confirmed heartbeats. */
  readonly isHolding: boolean
}

/**
 * Returns the time until the next heartbeat. It is shorter for the holder of a slot or lock, and shorter still if the
 * holder's last confirmed heartbeat is old.
 */
export function nextHeartbeatMs(intervalMs: number, { isHolding, ttlMs, sinceConfirmedMs }: LeaseState): number {
  if (!isHolding) return intervalMs
  if (sinceConfirmedMs >= aliveMs(ttlMs)) return limits.confirmEveryMs
  const isLate = sinceConfirmedMs > ttlMs / 2
  return Math.min(intervalMs, ttlMs / (isLate ? limits.lateBeatsPerTtl : limits.holderBeatsPerTtl))
}

export interface TimeoutInputs {
  /** The timeout that the keeper requests for a process with a pending call. */
  readonly silenceMs: number
  /** Recent heartbeat timeouts: `Silences.count`. */
  readonly count: number
  /** The slowest recent response time. */
  readonly slowestMs: number
  /** A call is pending. */
  readonly hasPendingRequest: boolean
  readonly hasOthers: boolean
}

/**
 * The heartbeat timeout. It is short if a call is pending and another keeper exists. Otherwise a busy keeper gets more
 * time, because a reconnect would add to its load. For a holder of a slot or lock, the timeout is short enough that
 * another keeper can still confirm the lease.
 */
export function heartbeatTimeoutMs(
  lease: LeaseState,
  { silenceMs, count, slowestMs, hasPendingRequest, hasOthers }: TimeoutInputs,
): number {
  const { ttlMs, sinceConfirmedMs, isHolding } = lease
  const idleMs = ttlMs * (hasOthers ? limits.idleSilenceShare : limits.singleKeeperSilenceShare)
  const usesShortTimeout = hasPendingRequest && hasOthers
  const firstMs = usesShortTimeout ? Math.min(silenceMs, idleMs) : idleMs
  const doubledMs = firstMs * 2 ** Math.min(count, limits.silenceDoublingsMax)
  const busyMs = usesShortTimeout ? doubledMs : Math.max(doubledMs, slowestMs * limits.slownessFactor)
  if (!isHolding) return Math.min(ttlMs, busyMs)
  // A holder waits at most half of its remaining lease, but not less than a minimum share of the TTL.
  const leftMs = aliveMs(ttlMs) - sinceConfirmedMs
  return Math.min(ttlMs, busyMs, Math.max(leftMs / 2, ttlMs * limits.holderSilenceShareMin))
}

/** How long a session is certain to live after a confirmed heartbeat, allowing for clock drift. */
export const aliveMs = (ttlMs: number): number => ttlMs * (1 - limits.clockDriftShare)

/** Counts recent heartbeat timeouts. Each doubles the next timeout, so that overloaded keepers get fewer reconnects. */
export class Silences {
  count = 0
  /** The time of the last timeout; undefined after the next welcome. */
  #timedOutAtMs: number | undefined

  add(nowMs: number): void {
    this.count++
    this.#timedOutAtMs = nowMs
  }

  /** Uncounts the last timeout if the next keeper responded quickly, because then only one keeper was in trouble. */
  welcomed(nowMs: number): void {
    const timedOutAtMs = this.#timedOutAtMs
    this.#timedOutAtMs = undefined
    if (timedOutAtMs !== undefined && nowMs - timedOutAtMs <= limits.quickMoveMs) this.count--
  }

  forget(): void {
    this.count = 0
  }
}
