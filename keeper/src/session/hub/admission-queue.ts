/**
 * The queue of clients that want a session. It admits them in batches, so that they share entries of the log. A batch shrinks
 * when this process's timers fire late, so that Raft, heartbeats and calls keep their share of the event loop.
 */

import type { Clock } from '../../base/clock.js'
import type { SessionLimits } from '../wire/options.js'

/** A client in the queue. */
export interface Applicant {
  /** It has a session, which ends if it waits too long. It goes first. */
  readonly isReturning: boolean
  /** It gives up after a fixed time, so it is sent away after this wait. Absent: it waits while it hears of progress. */
  readonly patienceMs?: number
  hasGivenUp(): boolean
  /** Opens its session. Resolves with whether that succeeded, and never rejects. */
  enter(): Promise<boolean>
  /** The queue moves, and so many clients are ahead of this one. */
  keep?(ahead: number): void
  sendAway(comeBackMs: number): void
}

interface Place {
  readonly applicant: Applicant
  readonly since: number
  /** When it hears next that the queue moves. */
  noticeAt: number
}

/** So many clients pass without waiting for a batch: after a quiet time, and each second. */
const ALONE_MAX = 20
const ALONE_PER_SECOND = 5
const GROWTH = 1.25
/** Attending reads the whole queue, so it happens in few ticks. */
const ATTEND_EVERY_MS = 100

export class AdmissionQueue {
  readonly #clock: Clock
  readonly #limits: SessionLimits
  /** In the order of admission: those that return, those that give up soon, the rest. */
  readonly #lanes = [new Set<Place>(), new Set<Place>(), new Set<Place>()] as const
  readonly #entering = new Set<Place>()
  /** How many may be entering at once. */
  #window: number
  #alone = ALONE_MAX
  #aloneAt: number
  #isTicking = false
  #hasBacklog = false
  #attendedAt = Number.NEGATIVE_INFINITY
  #enteredAt = Number.NEGATIVE_INFINITY
  /** When a client last had to wait, or comes back. */
  #crowdedUntil = Number.NEGATIVE_INFINITY
  /** When the last client that was sent away comes back. */
  #awayUntil = 0

  constructor(clock: Clock, limits: SessionLimits) {
    this.#clock = clock
    this.#limits = limits
    this.#window = limits.admissionBatchMax
    this.#aloneAt = clock.monotonic()
  }

  get waiting(): number {
    return this.#lanes.reduce((sum, lane) => sum + lane.size, 0)
  }

  /** The known part of a crowd that is joining: at least 1 while it lasts, because more may wait for their handshake. */
  get crowd(): number {
    const lasts = this.#clock.monotonic() < this.#crowdedUntil + this.#limits.crowdOverMs
    return lasts ? Math.max(1, this.waiting + this.#entering.size) : 0
  }

  add(applicant: Applicant): void {
    const since = this.#clock.monotonic()
    const place = { applicant, since, noticeAt: since + this.#limits.helloQueueMs }
    if (this.#passesAlone(since)) {
      this.#admit(place)
      return
    }
    this.#lanes[applicant.isReturning ? 0 : applicant.patienceMs === undefined ? 2 : 1].add(place)
    if (!this.#isTicking) this.#tickLater()
  }

  /**
   * Connections wait for their handshake. Nobody can tell them of progress yet, and an operator may be among them. One is served in
   * each turn of the event loop, so the queue leaves the loop to them for a while.
   */
  yieldToBacklog(): void {
    this.#hasBacklog = this.#isTicking
  }

  #passesAlone(now: number): boolean {
    const passedMs = now - this.#aloneAt
    this.#aloneAt = now
    this.#alone = Math.min(ALONE_MAX, this.#alone + (passedMs * ALONE_PER_SECOND) / 1000)
    if (this.#alone < 1 || this.waiting > 0 || this.#entering.size >= this.#window) return false
    // Clients of one instant share an entry anyway.
    if (passedMs > 0) this.#alone--
    return true
  }

  #admit(place: Place): void {
    this.#entering.add(place)
    void place.applicant.enter().then((hasEntered) => {
      this.#entering.delete(place)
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
    const wanted = lateMs > admissionDelayMs ? this.#window / 2 : this.#window * GROWTH
    this.#window = Math.max(admissionBatchMin, Math.min(admissionBatchMax, wanted))
    this.#admitUpTo(this.#allowed())
    this.#hasBacklog = false
    if (this.waiting > 0) this.#crowdedUntil = Math.max(this.#clock.monotonic(), this.#awayUntil)
    this.#attend()
    if (this.waiting + this.#entering.size > 0) this.#tickLater()
    else this.#isTicking = false
  }

  /** While it yields to a backlog, the queue admits just enough to know that it can move. */
  #allowed(): number {
    const { admissionBatchMin, backlogYieldMs, helloQueueMs } = this.#limits
    const now = this.#clock.monotonic()
    const isOverdue = this.#lanes.some(([first]) => first !== undefined && now - first.since >= backlogYieldMs)
    if (!this.#hasBacklog || isOverdue) return this.#window
    return now - this.#enteredAt >= helloQueueMs ? admissionBatchMin : 0
  }

  #admitUpTo(window: number): void {
    for (const lane of this.#lanes)
      for (const place of lane) {
        if (this.#entering.size >= window) return
        lane.delete(place)
        if (!place.applicant.hasGivenUp()) this.#admit(place)
      }
  }

  /** Sends away those that would give up, and tells the others that the queue moves. A keeper that is stuck stays silent. */
  #attend(): void {
    const now = this.#clock.monotonic()
    if (now - this.#attendedAt < ATTEND_EVERY_MS) return
    this.#attendedAt = now
    const { queuedEveryMs, queuedWithinMs } = this.#limits
    const moves = now - this.#enteredAt < queuedWithinMs
    const keep = (place: Place, ahead: number): void => {
      if (!moves || now < place.noticeAt) return
      place.noticeAt = now + queuedEveryMs
      place.applicant.keep?.(ahead)
    }
    for (const place of this.#entering) keep(place, 0)
    let ahead = this.#entering.size
    for (const lane of this.#lanes)
      for (const place of lane) {
        const { applicant, since } = place
        if (applicant.hasGivenUp()) lane.delete(place)
        else if (now - since < (applicant.patienceMs ?? Number.POSITIVE_INFINITY)) keep(place, ahead++)
        else {
          lane.delete(place)
          applicant.sendAway(this.#nextReturnMs(now))
        }
      }
  }

  /** A time behind all times given before, so that clients do not come back together. */
  #nextReturnMs(now: number): number {
    this.#awayUntil = Math.max(this.#awayUntil, now) + 1000 / this.#limits.comeBackPerSecond
    this.#crowdedUntil = this.#awayUntil
    return Math.ceil(this.#awayUntil - now)
  }
}
