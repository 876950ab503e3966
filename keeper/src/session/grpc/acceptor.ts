/** Takes connections from the kernel, and notices when a crowd of them waits there. */

import { createServer, type Server, type Socket } from 'node:net'

export interface AcceptorOptions {
  serve(socket: Socket): void
  /** More connections wait in the kernel. */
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

export function createAcceptor({ serve, onBacklog }: AcceptorOptions): Server {
  const hasBacklog = watchBacklog()
  return createServer({ noDelay: true }, (socket) => {
    if (!hasBacklog()) return serve(socket)
    onBacklog()
    unlessAbandoned(socket, serve)
  })
}

/** What a client sent while it waited is read in the next turn, and the end of its connection in the turn after that. */
function unlessAbandoned(socket: Socket, serve: (socket: Socket) => void): void {
  const chunks: Buffer[] = []
  const keep = (chunk: Buffer): unknown => chunks.push(chunk)
  const drop = (): unknown => socket.destroy()
  const decide = (turnsLeft: number): void => {
    if (turnsLeft > 0) setImmediate(decide, turnsLeft - 1)
    else if (!socket.destroyed) {
      socket.pause().off('data', keep).off('end', drop).unshift(Buffer.concat(chunks))
      serve(socket)
    }
  }
  socket.on('data', keep).on('end', drop).on('error', drop)
  setImmediate(decide, 2)
}
