import { createServer, type ListenOptions } from 'node:net'
import { type HostLock, takeHostLock } from '@keeper/sdk/host-lock'
import { codeOf } from '../errors.js'
import type { Program } from '../protocol.js'
import { rangeOf } from './deploy-keys.js'

export type PortNumbers = Readonly<Record<string, number>>

/** Binds an address for a moment. Resolves with the error's code, or with '' once the address is free again. */
export function errorOfBinding(address: ListenOptions): Promise<string> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy())
    server.on('error', (error) => resolve(codeOf(error)))
    server.listen(address, () => server.close(() => resolve('')))
  })
}

export async function isFree(port: number): Promise<boolean> {
  return (await errorOfBinding({ port })) === ''
}

/**
 * The ports of one instance. A machine-wide lock reserves each, so that no agent assigns it to another process while
 * this one is starting or down. The kernel releases the locks when the agent exits.
 */
export class Ports {
  readonly #reserved = new Map<number, HostLock>()

  /** Takes the lock of a port. False if another instance holds it. It does not check whether the port is in use. */
  async reserve(port: number): Promise<boolean> {
    const lock = this.#reserved.get(port) ?? (await takeHostLock(`keeper-agent-port-${port}`).catch(() => undefined))
    if (lock) this.#reserved.set(port, lock)
    return lock !== undefined
  }

  /** Picks a port from each range: the `former` one, even if it is still in use, or else the first free one. */
  async choose(ranges: Program['ports'] = {}, former: PortNumbers): Promise<PortNumbers> {
    const chosen: Record<string, number> = {}
    // True for a port that this call has not chosen, so far.
    const isNew = (port: number): boolean => !Object.values(chosen).includes(port)
    for (const [name, range] of Object.entries(ranges)) {
      const [first, last] = rangeOf(range)
      if (!(first >= 1 && first <= last && last <= 65_535))
        throw new Error(`ports.${name}: ${range} is not a range of ports`)
      const old = former[name] ?? 0
      let found = old >= first && old <= last && isNew(old) && (await this.reserve(old)) ? old : undefined
      for (let port = first; found === undefined && port <= last; port++)
        if (isNew(port) && (await this.#take(port))) found = port
      if (found === undefined) throw new Error(`ports.${name}: every port of ${range} is taken`)
      chosen[name] = found
    }
    // Releases the ports that were reserved earlier and are not chosen now.
    for (const port of this.#reserved.keys()) if (isNew(port)) this.#release(port)
    return chosen
  }

  close(): void {
    for (const port of this.#reserved.keys()) this.#release(port)
  }

  async #take(port: number): Promise<boolean> {
    if ((await this.reserve(port)) && (await isFree(port))) return true
    this.#release(port)
    return false
  }

  #release(port: number): void {
    this.#reserved.get(port)?.close()
    this.#reserved.delete(port)
  }
}

/** Returns the number of the port that `deploy.KEY` names. Throws if the role has no port with that name. */
export function portNamed(key: string, name: string, ports: PortNumbers): number {
  const port = Object.hasOwn(ports, name) ? ports[name] : undefined
  if (port === undefined) throw new Error(`deploy.${key} names the port ${name}, which is not in deploy.ports`)
  return port
}
