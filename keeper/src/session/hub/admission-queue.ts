/**
 * The queue of clients that wait for a session. It admits them in batches, so that they share log entries. A batch
 * shrinks when timers fire late, so that Raft, heartbeats and calls keep their share of the event loop.
 */

import type { Clock } from '../../base/clock.js'
import type { SessionLimits } from '../wire/options.js'

export interface QueuedClient {
  /** True if the client resumes a session. Such clients go first, because a session can expire while it waits. */
  readonly isReturning: boolean
  /** Set for a client with a fixed timeout: it is refused after this wait. Others wait as long as the queue moves. */
  readonly maxWaitMs?: number
  hasGivenUp(): boolean
  /** Opens its session. Resolves with whether that succeeded, and never rejects. */
  enter(): Promise<boolean>
  /** Reports to the client that the queue moves, and how many clients are ahead of it. */
  reportProgress?(ahead: number): void
  refuse(retryAfterMs: number): void
}

interface QueueEntry {
  readonly client: QueuedClient
  readonly since: number
  /** When the client gets its next progress report. */
  noticeAt: number
}

/** A token bucket lets clients skip the queue under light load. These are its capacity and its refill rate. */
const BYPASS_TOKENS_MAX = 20
const BYPASS_TOKENS_PER_SECOND = 5
const WINDOW_GROWTH = 1.25
/** A sweep reads the whole queue, so it runs less often than the tick. */
const SWEEP_EVERY_MS = 100

export class AdmissionQueue {
  readonly #clock: Clock
  readonly #limits: SessionLimits
  /** In the order of admission: resuming clients, clients with a fixed timeout, the rest. */
  readonly #lanes = [new Set<QueueEntry>(), new Set<QueueEntry>(), new Set<QueueEntry>()] as const
  /** The admissions in flight: these clients have left the queue, and their sessions are being opened. */
  readonly #entering = new Set<QueueEntry>()
  /** The limit on admissions in flight. */
  #window: number
  #bypassTokens = BYPASS_TOKENS_MAX
  #refilledAt: number
  #isTicking = false
  /** True if `yieldToBacklog` was called since the last tick. */
  #hasBacklog = false
  #sweptAt = Number.NEGATIVE_INFINITY
  /** When an admission last succeeded. */
  #enteredAt = Number.NEGATIVE_INFINITY
  /** When a client last had to wait, or when the last refused client will retry. */
  #burstUntil = Number.NEGATIVE_INFINITY
  /** When the last refused client will retry. */
  #lastRetryAt = 0

  constructor(clock: Clock, limits: SessionLimits) {
    this.#clock = clock
    this.#limits = limits
    this.#window = limits.admissionBatchMax
    this.#refilledAt = clock.monotonic()
  }

  get waiting(): number {
    return this.#lanes.reduce((sum, lane) => sum + lane.size, 0)
  }

  /** How many clients of a burst are known to wait. At least 1 during a burst, as more may await their handshake. */
  get crowd(): number {
    const isBurst = this.#clock.monotonic() < this.#burstUntil + this.#limits.reconnectStormOverMs
    return isBurst ? Math.max(1, this.waiting + this.#entering.size) : 0
  }

  add(client: QueuedClient): void {
    const since = this.#clock.monotonic()
    const entry = { client, since, noticeAt: since + this.#limits.helloQueueMs }
    if (this.#takeBypassToken(since)) {
      this.#admit(entry)
      return
    }
    const [resuming, withTimeout, others] = this.#lanes
    if (client.isReturning) resuming.add(entry)
    else if (client.maxWaitMs !== undefined) withTimeout.add(entry)
    else others.add(entry)
    if (!this.#isTicking) this.#tickLater()
  }

  /**
   * Slows admission, because a backlog of connections waits for the handshake. Those connections cannot get progress
   * reports yet, and an operator may be among them. Each handshake needs one event-loop iteration, so the queue leaves
   * the event loop to the handshakes for a while.
   */
  yieldToBacklog(): void {
    // Only a tick clears the flag, so it must stay false while no tick is scheduled.
    this.#hasBacklog = this.#isTicking
  }

  #takeBypassToken(now: number): boolean {
    const passedMs = now - this.#refilledAt
    this.#refilledAt = now
    this.#bypassTokens = Math.min(BYPASS_TOKENS_MAX, this.#bypassTokens + (passedMs * BYPASS_TOKENS_PER_SECOND) / 1000)
    if (this.#bypassTokens < 1 || this.waiting > 0 || this.#entering.size >= this.#window) return false
    // Clients that arrive at the same instant share a log entry, so they cost one token together.
    if (passedMs > 0) this.#bypassTokens--
    return true
  }

  #admit(entry: QueueEntry): void {
    this.#entering.add(entry)
    void entry.client.enter().then((hasEntered) => {
      this.#entering.delete(entry)
      if (hasEntered) this.#enteredAt = this.#clock.monotonic()
    })
  }

  #tickLater(): void {
    const { admissionTickMs } = this.#limits
    const dueAt = this.#clock.monotonic() + admissionTickMs
    this.#isTicking = true
    this.#clock.setTimer(admissionTickMs, () => this.#tick(this.#clock.monotonic() - dueAt))
  }

  #tick(lateMs: number): void {
    const { admissionDelayMs, admissionBatchMin, admissionBatchMax } = this.#limits
    const wanted = lateMs > admissionDelayMs ? this.#window / 2 : this.#window * WINDOW_GROWTH
    this.#window = Math.max(admissionBatchMin, Math.min(admissionBatchMax, wanted))
    this.#admitUpTo(this.#allowed())
    this.#hasBacklog = false
    if (this.waiting > 0) this.#burstUntil = Math.max(this.#clock.monotonic(), this.#lastRetryAt)
    this.#sweep()
    if (this.waiting + this.#entering.size > 0) this.#tickLater()
    else this.#isTicking = false
  }

  /**
   * Returns the limit on admissions in flight. During a handshake backlog the limit is just enough to confirm that
   * admission still works, unless a queued client has already waited for `backlogYieldMs`.
   */
  #allowed(): number {
    const { admissionBacklogBatch, backlogYieldMs, helloQueueMs } = this.#limits
    const now = this.#clock.monotonic()
    const isOverdue = this.#lanes.some(([first]) => first !== undefined && now - first.since >= backlogYieldMs)
    if (!this.#hasBacklog || isOverdue) return this.#window
    return now - this.#enteredAt >= helloQueueMs ? admissionBacklogBatch : 0
  }

  #admitUpTo(window: number): void {
    for (const lane of this.#lanes)
      for (const entry of lane) {
        if (this.#entering.size >= window) return
        lane.delete(entry)
        if (!entry.client.hasGivenUp()) this.#admit(entry)
      }
  }

  /** Refuses clients that are about to time out. Reports progress to the others, unless admission is stuck. */
  #sweep(): void {
    const now = this.#clock.monotonic()
    if (now - this.#sweptAt < SWEEP_EVERY_MS) return
    this.#sweptAt = now
    const { queuedEveryMs, queuedWithinMs } = this.#limits
    const isQueueMoving = now - this.#enteredAt < queuedWithinMs
    const reportProgress = (entry: QueueEntry, ahead: number): void => {
      if (!isQueueMoving || now < entry.noticeAt) return
      entry.noticeAt = now + queuedEveryMs
      entry.client.reportProgress?.(ahead)
    }
    for (const entry of this.#entering) reportProgress(entry, 0)
    let ahead = this.#entering.size
    for (const lane of this.#lanes)
      for (const entry of lane) {
        const { client, since } = entry
        if (client.hasGivenUp()) lane.delete(entry)
        else if (now - since < (client.maxWaitMs ?? Number.POSITIVE_INFINITY)) reportProgress(entry, ahead++)
        else {
          lane.delete(entry)
          client.refuse(this.#nextRetryDelayMs(now))
        }
      }
  }

  /** A retry delay that ends after all earlier ones, so that clients do not retry together. */
  #nextRetryDelayMs(now: number): number {
    this.#lastRetryAt = Math.max(this.#lastRetryAt, now) + 1000 / this.#limits.comeBackPerSecond
    this.#burstUntil = this.#lastRetryAt
    return Math.ceil(this.#lastRetryAt - now)
  }
}
