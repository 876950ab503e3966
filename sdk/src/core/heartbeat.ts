import { type HeartbeatReply__Output, toSafe } from '@keeper/proto/wire'
import type { CancelTimer, Runtime } from '../runtime.js'
import { waitPatiently } from './patience.js'

export interface HeartbeatDeps {
  readonly runtime: Runtime
  send(sequence: number, lagMs: number): void
  /** The keeper left a heartbeat unanswered, and sent nothing else either. */
  onSilent(): void
  /** Time until the next heartbeat, where the keeper wants one after `intervalMs`. */
  rhythmMs(intervalMs: number): number
  /** How long the keeper may take to answer now; its slowest answer took `slowestMs` lately. */
  patienceMs(slowestMs: number): number
}

const intervalMsMin = 10
const unconfirmedMax = 64
const stepsPerInterval = 20
const none: CancelTimer = () => {}

/**
 * Says that this process lives, and notices when the keeper no longer does: any frame from the keeper after a heartbeat
 * counts as its answer. A keeper that has been slow to answer is given more time.
 */
export class Heartbeat {
  readonly #deps: HeartbeatDeps
  #cancelBeat: CancelTimer = none
  #cancelLook: CancelTimer = none
  /** When the heartbeat that is waited for went out. */
  #askedAtMs: number | undefined
  /** When the wait for its answer ends, if the event loop is free. */
  #lookAtMs = 0
  #sequence = 0
  /** Sequence → when it was sent, of heartbeats whose renewal is not known to be confirmed. */
  readonly #unconfirmed = new Map<number, number>()
  #heardAtMs = 0
  #sentAtMs = 0
  #intervalMs = intervalMsMin
  /** The longest that an answer took lately. It halves with each quicker answer. */
  #slowestMs = 0

  constructor(deps: HeartbeatDeps) {
    this.#deps = deps
  }

  /** Begins with a stream; the first heartbeat goes out after `firstMs`. */
  start(intervalMs: number, firstMs: number): void {
    this.stop()
    this.#intervalMs = intervalMs
    this.#heardAtMs = this.#sentAtMs = this.#now()
    this.#slowestMs = 0
    this.#deps.runtime.takeLagMs()
    this.#nextBeat(firstMs)
  }

  stop(): void {
    this.#cancelBeat()
    this.#cancelBeat = none
    this.#cancelLook()
    this.#askedAtMs = undefined
  }

  /**
   * The keeper may set another pace with its answer. Gives when the newest heartbeat was sent whose renewal a quorum
   * confirmed, once for each.
   */
  onReply(reply: HeartbeatReply__Output): number | undefined {
    if (toSafe(reply.sequence) > this.#sequence) return undefined
    this.heard()
    this.#intervalMs = reply.heartbeatIntervalMs || this.#intervalMs
    return this.#confirmedBy(toSafe(reply.confirmed))
  }

  #confirmedBy(sequence: number): number | undefined {
    const sentAtMs = this.#unconfirmed.get(sequence)
    if (sentAtMs === undefined) return undefined
    for (const earlier of this.#unconfirmed.keys()) if (earlier <= sequence) this.#unconfirmed.delete(earlier)
    return sentAtMs
  }

  /** Something came from the keeper. */
  heard(): void {
    this.#heardAtMs = this.#now()
    if (this.#askedAtMs === undefined) return
    this.#slowestMs = Math.max(this.#heardAtMs - this.#askedAtMs, this.#slowestMs / 2)
    this.#askedAtMs = undefined
    this.#cancelLook()
  }

  /** Asks now, not at the next beat, because a call waits. */
  probe(): void {
    if (this.#askedAtMs === undefined) this.#send()
    else if (this.#now() + this.#patienceMs < this.#lookAtMs) this.#lookLater()
  }

  /** `rhythmMs` of the dependencies gives another time from now on. */
  rhythmChanged(): void {
    if (this.#cancelBeat === none) return
    this.#cancelBeat()
    this.#nextBeat(this.#sentAtMs + this.#rhythmMs - this.#now())
  }

  get #rhythmMs(): number {
    return Math.max(intervalMsMin, this.#deps.rhythmMs(this.#intervalMs))
  }

  get #patienceMs(): number {
    return Math.max(intervalMsMin, this.#deps.patienceMs(this.#slowestMs))
  }

  #now(): number {
    return this.#deps.runtime.monotonicMs()
  }

  #nextBeat(delayMs: number): void {
    this.#cancelBeat = this.#deps.runtime.setTimer(Math.max(0, delayMs), () => {
      this.#send()
      this.#nextBeat(aligned(this.#rhythmMs, this.#deps.runtime.wallMs()))
    })
  }

  #send(): void {
    this.#sentAtMs = this.#now()
    this.#unconfirmed.set(++this.#sequence, this.#sentAtMs)
    if (this.#unconfirmed.size > unconfirmedMax) this.#unconfirmed.delete(this.#sequence - unconfirmedMax)
    this.#deps.send(this.#sequence, Math.round(this.#deps.runtime.takeLagMs()))
    if (this.#askedAtMs !== undefined) return
    this.#askedAtMs = this.#sentAtMs
    this.#lookLater()
  }

  #lookLater(): void {
    const patienceMs = this.#patienceMs
    this.#lookAtMs = this.#now() + patienceMs
    this.#cancelLook()
    this.#cancelLook = waitPatiently(this.#deps.runtime, patienceMs, () => {
      this.#askedAtMs = undefined
      this.#deps.onSilent()
    })
  }
}

/**
 * About `intervalMs`, ending where the wall clock is a multiple of a twentieth of it. Heartbeats of many processes then arrive
 * in groups, because waking up costs a keeper more than a heartbeat does.
 */
function aligned(intervalMs: number, wallMs: number): number {
  const stepMs = intervalMs / stepsPerInterval
  return Math.round(Math.round((wallMs + intervalMs) / stepMs) * stepMs - wallMs)
}
