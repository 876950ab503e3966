import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:net'

/**
 * The range lies above the ports that tests give to agents, and below the kernel's ephemeral ports.
 */
const PORT_FIRST = 23_000
const PORTS = 9_000

/**
 * Returns a free loopback TCP port, for a server that must know its port before it listens, or keep it across a
 * restart. No other caller on this machine gets the port while this process lives, because this process keeps a UDP
 * socket on the same port number as a lock.
 */
export async function freePort(): Promise<number> {
  for (let tries = 0; tries < PORTS; tries++) {
    const port = PORT_FIRST + Math.floor(Math.random() * PORTS)
    const lock = createSocket('udp4').unref()
    try {
      await once(lock.bind(port, '127.0.0.1'), 'listening')
      const probe = createServer().listen(port, '127.0.0.1')
      await once(probe, 'listening')
      await once(probe.close(), 'close')
      return port
    } catch {
      lock.close()
    }
  }
  throw new Error(`no free port from ${PORT_FIRST} to ${PORT_FIRST + PORTS - 1}`)
}

export const freePorts = (count: number): Promise<number[]> => Promise.all(Array.from({ length: count }, freePort))

export const freeAddress = async (): Promise<string> => `127.0.0.1:${await freePort()}`
