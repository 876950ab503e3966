/** Accepts TCP connections, and queues them during a burst. */

import { createServer, type Server, type Socket } from 'node:net'
import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'

export interface AcceptorOptions {
  readonly clock: Pick<Clock, 'monotonic'>
  /** How many queued connections are served in one iteration of the event loop. Default: 1. */
  readonly atOnce?: number
  serve(socket: Socket): void
  /** Called while connections wait in the queue. */
  onBacklog(): void
}

/** Node accepts one connection per event-loop iteration. This many such iterations in a row indicate a backlog. */
const BACKLOG_ITERATIONS = 4

/** Returns a function to call for each accepted connection. That function returns whether there is a backlog. */
export function watchBacklog(): () => boolean {
  let inARow = 0
  // Runs once per iteration. If no connection has come since the last one, the streak is over.
  const watchIterations = (before: number): void => {
    if (inARow === before) inARow = 0
    else setImmediate(watchIterations, inARow)
  }
  return () => {
    if (inARow++ === 0) setImmediate(watchIterations, 0)
    return inARow >= BACKLOG_ITERATIONS
  }
}

export function createAcceptor(options: AcceptorOptions): Server {
  const hasBacklog = watchBacklog()
  const queue = new ConnectionQueue(options, () => server.listening)
  const server = createServer({ noDelay: true }, (socket) => {
    if (hasBacklog() || queue.isBusy) queue.add(socket)
    else options.serve(socket)
  })
  return server
}

/**
 * Queues accepted connections during a burst. The kernel's backlog is FIFO, so an operator's client would wait there
 * behind the whole burst. This queue first accepts the whole backlog, which is cheap. Then it serves a few connections per
 * event-loop iteration, alternating between the newest and the oldest.
 */
class ConnectionQueue {
  readonly #options: AcceptorOptions
  readonly #isListening: () => boolean
  readonly #waiting: QueuedConnection[] = []
  #takesNewest = false
  /** True if a connection was accepted since the last tick. */
  #hasAccepted = false
  #servedAt = 0
  isBusy = false

  constructor(options: AcceptorOptions, isListening: () => boolean) {
    this.#options = options
    this.#isListening = isListening
  }

  add(socket: Socket): void {
    this.#waiting.push(bufferInput(socket))
    this.#hasAccepted = true
    if (!this.isBusy) setImmediate(() => this.#tick())
    this.isBusy = true
  }

  #tick(): void {
    if (!this.#isListening()) for (const { socket } of this.#waiting.splice(0)) socket.destroy()
    this.#options.onBacklog()
    const isDue = this.#options.clock.monotonic() - this.#servedAt >= limits.acceptOnlyMs
    // While connections still arrive, prefer accepting them, and serve only once per `acceptOnlyMs`.
    if (!this.#hasAccepted || isDue) for (let left = this.#options.atOnce ?? 1; left > 0; left--) this.#serveOne()
    this.#hasAccepted = false
    this.isBusy = this.#waiting.length > 0
    if (this.isBusy) setImmediate(() => this.#tick())
  }

  #serveOne(): void {
    this.#servedAt = this.#options.clock.monotonic()
    this.#takesNewest = !this.#takesNewest
    while (this.#waiting.length > 0) {
      const next = this.#takesNewest ? this.#waiting.pop() : this.#waiting.shift()
      if (!next || next.socket.destroyed) continue
      this.#options.serve(next.release())
      return
    }
  }
}

interface QueuedConnection {
  readonly socket: Socket
  /** Returns the socket, with the buffered bytes put back for the next reader. */
  release(): Socket
}

/** Buffers a queued connection's input. Reading detects a client that disconnects, which then costs no handshake. */
function bufferInput(socket: Socket): QueuedConnection {
  const chunks: Buffer[] = []
  const keep = (chunk: Buffer): void => {
    chunks.push(chunk)
    if (socket.bytesRead > limits.unservedBytesMax) socket.pause()
  }
  const drop = (): unknown => socket.destroy()
  socket.on('data', keep).on('end', drop).on('error', drop)
  return {
    socket,
    release() {
      socket.pause().off('data', keep).off('end', drop).unshift(Buffer.concat(chunks))
      return socket
    },
  }
}
