import type { HostRecord } from '../../model/records/deploy.js'
import type { Fleet } from './fleet.js'
import { fits, labelOf, type Role } from './roles.js'

/** Chooses hosts for the processes of one role: apart by its labels in their order, then on the emptiest host. */
export class Spread {
  /** The hosts that are up and fit the role. */
  readonly candidates: readonly (readonly [string, HostRecord])[]
  readonly #fleet: Fleet
  readonly #role: Role
  readonly #load: Map<string, number>
  /** For each label of `apart`: value → processes of the role. */
  readonly #counts: readonly { readonly label: string; readonly byValue: Map<string | undefined, number> }[]

  /** `load` counts the processes of all roles by host; `take` adds to it. */
  constructor(fleet: Fleet, role: Role, load: Map<string, number>) {
    this.#fleet = fleet
    this.#role = role
    this.#load = load
    this.#counts = role.apart.map((label) => ({ label, byValue: new Map() }))
    this.candidates = [...fleet.hosts].filter(([name, host]) => host.state === 'up' && fits(role, name, host))
    for (const { placement } of fleet.names.get(role.name) ?? []) if (placement) this.#count(placement.host)
  }

  /** Why there are no candidates. */
  get lack(): string {
    const wanted = Object.entries(this.#role.hosts).map((pair) => pair.join('='))
    if (this.#fleet.hosts.size === 0) return 'no agent has joined: start `keeper agent` on a host'
    return `no host${wanted.length > 0 ? ` with ${wanted.join(',')}` : ''} is up and takes processes: keeper host list`
  }

  /** The host for one more process; empty if there is none. A name that lives on a `machine` already stays there. */
  take(machine: string | undefined): string {
    let best: { name: string; costs: readonly number[] } | undefined
    for (const [name, host] of this.candidates) {
      const crowding = this.#counts.map(({ label, byValue }) => byValue.get(labelOf(name, host, label)) ?? 0)
      const costs = [Number(host.machine !== machine), ...crowding, this.#load.get(name) ?? 0]
      if (!best || isLess(costs, best.costs)) best = { name, costs }
    }
    if (!best) return ''
    this.#count(best.name)
    this.#load.set(best.name, (this.#load.get(best.name) ?? 0) + 1)
    return best.name
  }

  #count(name: string): void {
    const host = this.#fleet.hosts.get(name)
    if (!host) return
    for (const { label, byValue } of this.#counts) {
      const value = labelOf(name, host, label)
      byValue.set(value, (byValue.get(value) ?? 0) + 1)
    }
  }
}

function isLess(a: readonly number[], b: readonly number[]): boolean {
  const at = a.findIndex((cost, index) => cost !== b[index])
  return (a[at] ?? 0) < (b[at] ?? 0)
}
