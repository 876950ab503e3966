/** Counts of frames and the latency of requests. Times are monotonic milliseconds. */

/** The counters of one connection, or of the port since its start. */
export class Traffic {
  received = 0
  /** The number of responses and watch events sent. */
  sent = 0
  readonly latency = { min: 0, avg: 0, max: 0, last: 0 }
  #answers = 0

  countAnswer(ms: number): void {
    const { latency } = this
    this.sent++
    latency.min = this.#answers === 0 ? ms : Math.min(latency.min, ms)
    latency.avg += (ms - latency.avg) / ++this.#answers
    latency.max = Math.max(latency.max, ms)
    latency.last = ms
  }
}

/** Times the requests of one connection, from their last byte to their answer. */
export class Meter {
  readonly own = new Traffic()
  /** The last request, and the last answer. */
  readonly last = { type: 0, xid: 0, zxid: 0, answeredAt: 0 }
  readonly #port: Traffic
  /** When each buffered chunk of input arrived, with the stream offset of its end. */
  readonly #chunks: { readonly end: number; readonly at: number }[] = []
  /** When the requests in flight arrived. */
  #arrivals: number[] = []
  #bytes = 0

  constructor(port: Traffic) {
    this.#port = port
  }

  get inFlight(): number {
    return this.#arrivals.length
  }

  arrived(bytes: number, at: number): void {
    this.#bytes += bytes
    this.#chunks.push({ end: this.#bytes, at })
  }

  /** Records that a request was read from the input buffer, in which `bytesLeft` bytes remain. */
  taken(xid: number, type: number, bytesLeft: number): void {
    // Find the chunk with the request's last byte, and drop the chunks before it.
    const passed = this.#chunks.findIndex(({ end }) => end >= this.#bytes - bytesLeft)
    if (passed > 0) this.#chunks.splice(0, passed)
    this.#arrivals.push(this.#chunks[0]?.at ?? 0)
    this.own.received++
    this.#port.received++
    this.last.type = type
    // Pings and other special requests have negative xids.
    if (xid > 0) this.last.xid = xid
  }

  /** Records that all requests in flight have been answered. */
  answered(now: number, zxid: number): void {
    for (const at of this.#arrivals) {
      this.own.countAnswer(now - at)
      this.#port.countAnswer(now - at)
      this.last.answeredAt = now
      this.last.zxid = zxid
    }
    this.#arrivals = []
  }

  notified(): void {
    this.own.sent++
    this.#port.sent++
  }
}
