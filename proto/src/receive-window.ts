import type { Http2Session } from 'node:http2'

/** HTTP/2's window at the start of a connection, and of each of its streams. */
export const FIRST_WINDOW_BYTES = 65_535
/** The time over which arriving bytes are counted. */
const PERIOD_MS = 100
/** A window doubles until it holds what the link carries in this time. So it holds less than twice as much. */
const WINDOW_MS = 250

type Session = Pick<Http2Session, 'settings' | 'setLocalWindowSize' | 'closed' | 'destroyed'>

/**
 * The receive windows of an HTTP/2 connection and its streams. A sender waits a round trip for each window, so they
 * grow with the rate at which data arrives. On a slow link they stay small, because a heartbeat or a ping waits behind
 * all data in flight.
 */
export class ReceiveWindow {
  readonly #session: Session
  #bytesMax: number
  #bytes = FIRST_WINDOW_BYTES
  #periodEndsMs = Number.NEGATIVE_INFINITY
  #periodBytes = 0

  /** Node ends a connection with more than ten unacknowledged SETTINGS, so `bytesMax` must not exceed 8 MiB. */
  constructor(session: Session, bytesMax: number) {
    this.#session = session
    this.#bytesMax = bytesMax
  }

  /** Counts data that was read from a stream. `nowMs` is a monotonic time. */
  received(bytes: number, nowMs: number): void {
    if (nowMs >= this.#periodEndsMs) {
      this.#periodEndsMs = nowMs + PERIOD_MS
      this.#periodBytes = 0
    }
    this.#periodBytes += bytes
    const wantedBytes = (this.#periodBytes * WINDOW_MS) / PERIOD_MS
    let next = this.#bytes
    while (next < wantedBytes && next * 2 <= this.#bytesMax) next *= 2
    if (next === this.#bytes || !this.#isOpen) return
    this.#setStreamWindows(next)
    this.#session.setLocalWindowSize(next)
  }

  /** Takes back the growth of the streams' windows, for good. Only these let unread data pile up in memory. */
  narrow(): void {
    if (this.#bytes === FIRST_WINDOW_BYTES || !this.#isOpen) return
    this.#bytesMax = FIRST_WINDOW_BYTES
    this.#setStreamWindows(FIRST_WINDOW_BYTES)
  }

  get #isOpen(): boolean {
    return !this.#session.closed && !this.#session.destroyed
  }

  #setStreamWindows(bytes: number): void {
    this.#bytes = bytes
    this.#session.settings({ initialWindowSize: bytes })
  }
}
