/** Takes connections from the kernel, and queues a crowd of them. */

import { createServer, type Server, type Socket } from 'node:net'
import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'

export interface AcceptorOptions {
  readonly clock: Pick<Clock, 'monotonic'>
  serve(socket: Socket): void
  /** More connections wait to be served. */
  onBacklog(): void
}

/** Node accepts one connection in each turn of its event loop. So many such turns in a row mean that more are waiting. */
const BACKLOG_TURNS = 4

/** The result is called for each accepted connection, and says whether more are waiting. */
export function watchBacklog(): () => boolean {
  let inARow = 0
  const watchTurns = (before: number): void => {
    if (inARow === before) inARow = 0
    else setImmediate(watchTurns, inARow)
  }
  return () => {
    if (inARow++ === 0) setImmediate(watchTurns, 0)
    return inARow >= BACKLOG_TURNS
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
 * The kernel's backlog is first in, first out, so an operator would wait there behind the whole crowd. This queue takes the
 * backlog over, which is cheap. Then it serves one connection in each turn: alternately the newest and the oldest.
 */
class ConnectionQueue {
  readonly #options: AcceptorOptions
  readonly #isListening: () => boolean
  readonly #waiting: Waiting[] = []
  #takesNewest = false
  #hasAccepted = false
  #servedAt = 0
  isBusy = false

  constructor(options: AcceptorOptions, isListening: () => boolean) {
    this.#options = options
    this.#isListening = isListening
  }

  add(socket: Socket): void {
    this.#waiting.push(hold(socket))
    this.#hasAccepted = true
    if (!this.isBusy) setImmediate(() => this.#turn())
    this.isBusy = true
  }

  #turn(): void {
    if (!this.#isListening()) for (const { socket } of this.#waiting.splice(0)) socket.destroy()
    this.#options.onBacklog()
    const isDue = this.#options.clock.monotonic() - this.#servedAt >= limits.acceptOnlyMs
    if (!this.#hasAccepted || isDue) this.#serveOne()
    this.#hasAccepted = false
    this.isBusy = this.#waiting.length > 0
    if (this.isBusy) setImmediate(() => this.#turn())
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

interface Waiting {
  readonly socket: Socket
  /** Gives the socket with all that its client has sent. */
  release(): Socket
}

/** Reads a waiting connection, so that one whose client gives up is closed and costs no handshake. */
function hold(socket: Socket): Waiting {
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
