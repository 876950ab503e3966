import { type CancelTimer, type Clock, untilNext } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { FilledOptions } from '../options.js'
import type { MemberParts } from './member-parts.js'

export interface TickerHost {
  readonly clock: Clock
  readonly raw: RawNode
  /** Halts the member. */
  fault(error: unknown): void
  isStopping(): boolean
}

/**
 * The timer of a member. Waking up costs an idle member more than its work does, so at rest one wake-up counts as several ticks. The rest ends as soon as a
 * tick has something to time out or to check.
 */
export class Ticker {
  readonly #parts: MemberParts
  readonly #settings: FilledOptions
  readonly #host: TickerHost
  #cancel: CancelTimer = () => {}
  #isStopped = false
  /** Raft's last index at the last wake-up. */
  #lastIndex = 0

  constructor(parts: MemberParts, settings: FilledOptions, host: TickerHost) {
    this.#parts = parts
    this.#settings = settings
    this.#host = host
  }

  start(): void {
    this.#sleep(1)
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel()
  }

  #sleep(ticks: number): void {
    if (this.#isStopped) return
    const fullMs = ticks * this.#settings.tickMs
    // An idle single member wakes together with the polls of its process, because no peer expects its heartbeats.
    const sleepMs = ticks > 1 && this.#parts.leadership.isOnlyMember ? untilNext(this.#host.clock, fullMs) : fullMs
    this.#parts.health.sleeps(sleepMs)
    this.#cancel = this.#host.clock.setTimer(sleepMs, () => this.#wake(ticks))
  }

  #wake(ticks: number): void {
    const { raw, fault } = this.#host
    const { recovery, health, lessor } = this.#parts
    // This comes first, because the tick itself sends requests.
    const wasAtRest = this.#isAtRest()
    this.#lastIndex = raw.lastIndex
    try {
      // Raft gets no ticks during recovery, so that it starts no election.
      if (!recovery.active && !health.awaitsVotes) raw.tick(ticks)
      health.tick()
    } catch (thrown) {
      fault(thrown)
      return
    }
    for (let tick = 0; tick < ticks; tick++) this.#countTimeouts()
    this.#look()
    const restTicks = wasAtRest && health.isCalm ? this.#restTicks() : 1
    this.#sleep(lessor.isDueWithin(restTicks * this.#settings.tickMs) ? 1 : restTicks)
  }

  #countTimeouts(): void {
    const { writePath, reads, leaseAges, renewals, recovery, membership } = this.#parts
    for (const part of [writePath, reads, leaseAges, renewals, recovery, membership]) part.tick()
  }

  #look(): void {
    const { earlyElection, lessor, spaceQuota, leadership, compactor, flusher, loop } = this.#parts
    earlyElection.tick()
    lessor.tick()
    spaceQuota.tick()
    if (leadership.leading && !this.#host.isStopping()) compactor.tick()
    flusher.maybeFlush()
    loop.tick()
  }

  /** True if the log has not grown since the last wake-up, a leader is there, and nothing waits for it or the disk. */
  #isAtRest(): boolean {
    const { raw, isStopping } = this.#host
    const { writePath, reads, renewals, recovery, health } = this.#parts
    const isSettled = raw.lastIndex === this.#lastIndex && raw.commit === raw.lastIndex && raw.hasLiveLeader
    const isWaiting = writePath.inFlight > 0 || reads.isWaiting || renewals.isWaiting || health.disk.isWriting
    return isSettled && !isWaiting && !recovery.active && !isStopping()
  }

  #restTicks(): number {
    const { electionTimeoutTicks, tickMs } = this.#settings
    // A single member sends no heartbeats. It only must not mistake its own sleep for a stall.
    const ticks = this.#parts.leadership.isOnlyMember
      ? Math.min(limits.diskSickMs / tickMs, electionTimeoutTicks / 2)
      : Math.min(limits.restTicksMax, electionTimeoutTicks / limits.heartbeatsPerElectionMin)
    return Math.max(1, Math.floor(ticks))
  }
}
