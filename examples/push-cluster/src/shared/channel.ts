import { connect, type Socket } from 'node:net'

/** One JSON value a line, over TCP. A peer that sends no JSON, sends too long a line or does not read is disconnected. */
export class Channel<In, Out> {
  readonly socket: Socket
  readonly #bufferMax: number

  /** `bufferMax` bounds the characters that wait in each direction. */
  constructor(socket: Socket, bufferMax: number, receive: (frame: In) => void) {
    this.socket = socket.setNoDelay().setEncoding('utf8')
    this.#bufferMax = bufferMax
    let rest = ''
    // `close` follows each error.
    socket.on('error', () => {})
    socket.on('data', (chunk: string) => {
      const lines = chunk.split('\n')
      lines[0] = rest + lines[0]
      rest = lines.pop() ?? ''
      try {
        for (const line of lines) if (socket.writable) receive(JSON.parse(line))
        if (rest.length > bufferMax) socket.destroy()
      } catch {
        socket.destroy()
      }
    })
  }

  /** The frames of one turn of the event loop leave in one write. */
  send(frame: Out): void {
    const { socket } = this
    if (socket.writableLength > this.#bufferMax) socket.destroy()
    if (!socket.writable) return
    if (socket.writableCorked === 0) {
      socket.cork()
      setImmediate(() => socket.uncork())
    }
    socket.write(`${JSON.stringify(frame)}\n`)
  }
}

export function endpointOf(address: string): { host: string; port: number } {
  const at = address.lastIndexOf(':')
  return { host: address.slice(0, at), port: Number(address.slice(at + 1)) }
}

export const dial = (address: string): Socket => connect(endpointOf(address))
