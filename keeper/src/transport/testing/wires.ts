import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { assert, vi } from 'vitest'
import { type Clock, type MonotonicMs, systemClock } from '../../base/clock.js'

/** Polls `probe` until it returns a truthy value. */
export const soon = <T>(probe: () => T | undefined | false | 0): Promise<T> =>
  vi.waitFor(() => probe() || assert.fail('not yet'), { timeout: 10_000, interval: 2 })

export const portOf = (server: Server): number => (server.address() as AddressInfo).port

/** Both ends of one connection over loopback. */
export async function socketPair(): Promise<[Socket, Socket]> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const dialled = connect(portOf(server), '127.0.0.1')
  const [accepted] = (await once(server, 'connection')) as [Socket]
  server.close()
  if (dialled.connecting) await once(dialled, 'connect')
  return [dialled, accepted]
}

/** A TCP proxy between two members that can break or refuse connections. */
export class Wire {
  readonly #server: Server
  readonly #sockets = new Set<Socket>()
  connections = 0
  /** Called for each chunk towards the target. Returning true breaks the connection before the chunk arrives. */
  breaks: (chunk: Buffer) => boolean = () => false
  down = false

  private constructor(to: string) {
    this.#server = createServer((near) => {
      if (this.down) return near.destroy()
      this.connections++
      const far = connect(Number(to.split(':')[1]), '127.0.0.1')
      for (const socket of [near, far]) {
        this.#sockets.add(socket)
        socket.setNoDelay(true)
        socket.on('error', () => {})
        socket.on('close', () => this.#end(near, far))
      }
      near.on('data', (chunk: Buffer) => (this.breaks(chunk) ? this.#end(near, far) : far.write(chunk)))
      far.on('data', (chunk) => near.write(chunk))
      return undefined
    })
  }

  static async to(address: string): Promise<Wire> {
    const wire = new Wire(address)
    wire.#server.listen(0, '127.0.0.1')
    await once(wire.#server, 'listening')
    return wire
  }

  get address(): string {
    return `127.0.0.1:${portOf(this.#server)}`
  }

  cut(): void {
    for (const socket of this.#sockets) socket.destroy()
  }

  close(): void {
    this.cut()
    this.#server.close()
  }

  #end(near: Socket, far: Socket): void {
    for (const socket of [near, far]) {
      this.#sockets.delete(socket)
      socket.destroy()
    }
  }
}

/** A clock that runs fifty times as fast, for testing long timeouts. */
export const fastClock: Clock = {
  monotonic: () => (systemClock.monotonic() * 50) as MonotonicMs,
  wall: systemClock.wall,
  setTimer: (delayMs, fire) => systemClock.setTimer(delayMs / 50, fire),
}
