/**
 * Renews the leases of sessions, and decides how long a member may answer their requests. A client trusts its session
 * for two thirds of the timeout after each answer, so a member answers only while the lease is certain to outlast that.
 */

import type { CancelTimer } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { Platform } from '../feature.js'

/** A lease lasts this much longer than the timeout, so that not every request needs a renewal. */
const SLACK_MS = 1_000
/** The minimum wait for a renewal. It is longer than an election. */
const RENEWAL_WAIT_MS_MIN = 2_000

export const leaseSecondsOf = (timeoutMs: number): number => Math.ceil((timeoutMs + SLACK_MS) / 1000)

/** What a connection knows of its session's lease. Times are monotonic. */
export interface SessionLease {
  readonly session: bigint
  readonly timeoutMs: number
  /** When the last confirmed renewal was sent. */
  renewedAt: number
  /** When the pending renewal became due; undefined if none is pending. */
  dueSince: number | undefined
  onRenewed(): void
}

/** Whether a request may be answered now: the lease then has over 3/4 of the timeout left, and clients trust 2/3. */
export const mayAnswer = ({ renewedAt, timeoutMs }: SessionLease, now: number): boolean =>
  now - renewedAt < timeoutMs / 4 + SLACK_MS

/** Must the connection close? Either the lease is about to expire, or the client should try another member. */
export function isOverdue({ renewedAt, dueSince, timeoutMs }: SessionLease, now: number): boolean {
  if (now - renewedAt > 0.9 * (timeoutMs + SLACK_MS)) return true
  return dueSince !== undefined && now - dueSince > Math.max(timeoutMs / 3, RENEWAL_WAIT_MS_MIN)
}

/** Sends renewals to the leader in batches, and repeats those that fail. */
export class ZooKeeperRenewals {
  readonly #platform: Pick<Platform, 'member' | 'clock'>
  readonly #due = new Set<SessionLease>()
  #cancel: CancelTimer | undefined

  constructor(platform: Pick<Platform, 'member' | 'clock'>) {
    this.#platform = platform
  }

  /** Records activity of the client, and schedules a renewal if one is due. */
  touch(lease: SessionLease, now: number): void {
    if (lease.dueSince !== undefined || now - lease.renewedAt < SLACK_MS) return
    lease.dueSince = now
    this.#add(lease)
  }

  /** Sends the batch at once, because a request waits for this renewal. */
  renewNow(lease: SessionLease): void {
    if (this.#due.has(lease)) void this.#send()
  }

  forget(lease: SessionLease): void {
    lease.dueSince = undefined
    this.#due.delete(lease)
  }

  #add(lease: SessionLease): void {
    this.#due.add(lease)
    this.#cancel ??= this.#platform.clock.setTimer(limits.renewBatchMs, () => void this.#send())
  }

  async #send(): Promise<void> {
    const { member, clock } = this.#platform
    const leases = [...this.#due]
    this.#due.clear()
    this.#cancel?.()
    this.#cancel = undefined
    const sentAt = clock.monotonic()
    const sessions = leases.map(({ session }) => session)
    const failed = new Set(await member.renewLeases('system', sessions).catch(() => sessions))
    for (const lease of leases) {
      // `forget` was called during the renewal.
      if (lease.dueSince === undefined) continue
      if (failed.has(lease.session)) this.#add(lease)
      else {
        lease.renewedAt = sentAt
        lease.dueSince = undefined
        lease.onRenewed()
      }
    }
  }
}
