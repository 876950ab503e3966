import { type HeartbeatReply__Output, toSafe } from '@keeper/proto/wire'
import type { CancelTimer, Runtime } from '../runtime.js'
import { waitWhileResponsive } from './timeouts.js'

export interface HeartbeatDeps {
  readonly runtime: Runtime
  send(sequence: number, lagMs: number): void
  /** The keeper left a heartbeat unanswered, and sent nothing else either. */
  onSilent(): void
  /** The time until the next heartbeat, given the interval that the keeper requests. */
  nextHeartbeatMs(intervalMs: number): number
  /** The timeout for a response, given the keeper's slowest recent response time. */
  timeoutMs(slowestMs: number): number
}

const intervalMsMin = 10
const unconfirmedMax = 64
const stepsPerInterval = 20
const none: CancelTimer = () => {}

/**
 * Sends heartbeats, and detects a dead keeper. Any frame from the keeper counts as the response to a heartbeat. A
 * keeper that was slow recently gets a longer timeout.
 */
export class Heartbeat {
  readonly #deps: HeartbeatDeps
  #cancelBeat: CancelTimer = none
  #cancelTimeout: CancelTimer = none
  /** When the oldest unanswered heartbeat was sent. */
  #unansweredSinceMs: number | undefined
  /** When that heartbeat times out, if the event loop is not blocked. */
  #timeoutAtMs = 0
  #sequence = 0
  /** The send times, by sequence number, of the heartbeats that a quorum has not confirmed yet. */
  readonly #unconfirmed = new Map<number, number>()
  #lastFrameAtMs = 0
  #sentAtMs = 0
  #intervalMs = intervalMsMin
  /** The slowest recent response time. It halves with each quicker response. */
  #slowestMs = 0

  constructor(deps: HeartbeatDeps) {
    this.#deps = deps
  }

  /** Starts on a new stream. The first heartbeat goes out after `firstMs`. */
  start(intervalMs: number, firstMs: number): void {
    this.stop()
    this.#intervalMs = intervalMs
    this.#lastFrameAtMs = this.#sentAtMs = this.#now()
    this.#slowestMs = 0
    // Discards the event-loop lag that was measured before this stream.
    this.#deps.runtime.takeLagMs()
    this.#nextBeat(firstMs)
  }

  stop(): void {
    this.#cancelBeat()
    this.#cancelBeat = none
    this.#cancelTimeout()
    this.#unansweredSinceMs = undefined
  }

  /**
   * Handles a heartbeat response, which may change the interval. If the response newly confirms a heartbeat, it returns
   * the time at which that heartbeat was sent.
   */
  onReply(reply: HeartbeatReply__Output): number | undefined {
    if (toSafe(reply.sequence) > this.#sequence) return undefined
    this.frameReceived()
    this.#intervalMs = reply.heartbeatIntervalMs || this.#intervalMs
    return this.#confirmedBy(toSafe(reply.confirmed))
  }

  #confirmedBy(sequence: number): number | undefined {
    const sentAtMs = this.#unconfirmed.get(sequence)
    if (sentAtMs === undefined) return undefined
    for (const earlier of this.#unconfirmed.keys()) if (earlier <= sequence) this.#unconfirmed.delete(earlier)
    return sentAtMs
  }

  /** Call it for each frame from the keeper. */
  frameReceived(): void {
    this.#lastFrameAtMs = this.#now()
    if (this.#unansweredSinceMs === undefined) return
    this.#slowestMs = Math.max(this.#lastFrameAtMs - this.#unansweredSinceMs, this.#slowestMs / 2)
    this.#unansweredSinceMs = undefined
    this.#cancelTimeout()
  }

  /** Sends a heartbeat at once, or shortens the running timeout, because a call is pending. */
  probe(): void {
    if (this.#unansweredSinceMs === undefined) this.#send()
    else if (this.#now() + this.#timeoutMs < this.#timeoutAtMs) this.#startTimeout()
  }

  /** Reschedules the next heartbeat, because `deps.nextHeartbeatMs` may have changed. */
  reschedule(): void {
    // Heartbeats are stopped.
    if (this.#cancelBeat === none) return
    this.#cancelBeat()
    this.#nextBeat(this.#sentAtMs + this.#nextHeartbeatMs - this.#now())
  }

  get #nextHeartbeatMs(): number {
    return Math.max(intervalMsMin, this.#deps.nextHeartbeatMs(this.#intervalMs))
  }

  get #timeoutMs(): number {
    return Math.max(intervalMsMin, this.#deps.timeoutMs(this.#slowestMs))
  }

  #now(): number {
    return this.#deps.runtime.monotonicMs()
  }

  #nextBeat(delayMs: number): void {
    this.#cancelBeat = this.#deps.runtime.setTimer(Math.max(0, delayMs), () => {
      this.#send()
      this.#nextBeat(aligned(this.#nextHeartbeatMs, this.#deps.runtime.wallMs()))
    })
  }

  #send(): void {
    this.#sentAtMs = this.#now()
    this.#unconfirmed.set(++this.#sequence, this.#sentAtMs)
    if (this.#unconfirmed.size > unconfirmedMax) this.#unconfirmed.delete(this.#sequence - unconfirmedMax)
    this.#deps.send(this.#sequence, Math.round(this.#deps.runtime.takeLagMs()))
    if (this.#unansweredSinceMs !== undefined) return
    this.#unansweredSinceMs = this.#sentAtMs
    this.#startTimeout()
  }

  #startTimeout(): void {
    const timeoutMs = this.#timeoutMs
    this.#timeoutAtMs = this.#now() + timeoutMs
    this.#cancelTimeout()
    this.#cancelTimeout = waitWhileResponsive(this.#deps.runtime, timeoutMs, () => {
      this.#unansweredSinceMs = undefined
      this.#deps.onSilent()
    })
  }
}

/**
 * Rounds `intervalMs` so that it ends at a wall-clock multiple of `intervalMs / stepsPerInterval`. Heartbeats of many
 * processes then arrive in groups. That helps, because waking up costs a keeper more than a heartbeat does.
 */
function aligned(intervalMs: number, wallMs: number): number {
  const stepMs = intervalMs / stepsPerInterval
  return Math.round(Math.round((wallMs + intervalMs) / stepMs) * stepMs - wallMs)
}
