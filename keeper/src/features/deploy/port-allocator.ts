/** Tracks the ports that placed instances use or will use, by host. It does no I/O. */

import type { Program } from '@keeper/agent'
import { rangeOf } from '@keeper/agent/programs'
import { groupBy } from '../../base/lists.js'
import { currentRun, instanceOf } from '../../model/process.js'
import type { DeployedInstance, Fleet } from './fleet.js'

/** The ports of an instance's last process. The agent keeps these ports for the instance's next process. */
export const portsOf = ({ run }: DeployedInstance): number[] =>
  Object.values(run?.addresses ?? {}).map((address) => Number(address.slice(address.lastIndexOf(':') + 1)))

/** Chooses the first free port of each range, as an agent does. If a range is full, returns that range's name. */
function choose({ ports = {} }: Program, isTaken: (port: number) => boolean): number[] | string {
  const chosen: number[] = []
  for (const [name, range] of Object.entries(ports)) {
    const [first, last] = rangeOf(range)
    let port = first
    while (port <= last && (isTaken(port) || chosen.includes(port))) port++
    if (port > last) return name
    chosen.push(port)
  }
  return chosen
}

type InstancesByHost = ReadonlyMap<string, readonly DeployedInstance[]>

export class PortAllocator {
  readonly #fleet: Fleet
  /** The instances by their current host (`here`), and by the host that they are moving to (`incoming`). */
  #placed: { readonly here: InstancesByHost; readonly incoming: InstancesByHost } | undefined
  /** Host → port → the path of the instance that uses it. */
  readonly #portOwners = new Map<string, Map<number, string>>()

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  /** Returns why a host lacks free ports for an instance, if it does. `listening` has the ports found in use there. */
  whyNoPorts(
    host: string,
    path: string,
    program: Program,
    listening: ReadonlySet<number> = new Set(),
  ): string | undefined {
    if (!program.ports) return undefined
    // A port is free for the instance if it has no owner, or if the instance itself owns it.
    const name = choose(program, (port) => listening.has(port) || (this.#portOwnersOf(host).get(port) ?? path) !== path)
    if (typeof name !== 'string') return undefined
    const range = program.ports[name] ?? ''
    const [first, last] = rangeOf(range)
    const holder = (first === last && this.#portOwnersOf(host).get(first)) || path
    return `ports.${name}: every port of ${range} is taken${holder === path ? '' : `, by ${instanceOf(holder)}`}`
  }

  /** Reserves the ports that an instance will take. */
  take(host: string, path: string, program: Program): void {
    if (!program.ports) return
    const owners = this.#portOwnersOf(host)
    const chosen = choose(program, (port) => (owners.get(port) ?? path) !== path)
    if (typeof chosen !== 'string') for (const port of chosen) owners.set(port, path)
  }

  #portOwnersOf(host: string): Map<number, string> {
    const known = this.#portOwners.get(host)
    if (known) return known
    const owners = new Map<number, string>()
    this.#portOwners.set(host, owners)
    if (!this.#placed) {
      const all = [...this.#fleet.instances.values()].flat()
      const by = (key: 'host' | 'movesTo'): InstancesByHost => groupBy(all, ({ placement }) => placement?.[key] ?? '')
      this.#placed = { here: by('host'), incoming: by('movesTo') }
    }
    const [here = [], incoming = []] = [this.#placed.here.get(host), this.#placed.incoming.get(host)]
    for (const instance of here) for (const port of portsOf(instance)) owners.set(port, instance.path)
    // Instances that have not started here yet will take ports too, so reserve those.
    for (const { path, placement } of [...here.filter((instance) => !currentRun(instance)?.pid), ...incoming])
      if (placement) this.take(host, path, placement.program)
    return owners
  }
}
