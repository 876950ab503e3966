/** How a stand-in finds the world, and the simulated process that has called it. */

import type { Computer } from '../../fleet/computer.js'
import type { Fleet } from '../../fleet/fleet.js'
import type { Service } from '../../fleet/service.js'

/** What a computer has beside its processes. */
export class System {
  /** By absolute path. */
  readonly files = new Map<string, string>()
  readonly locks = new Set<string>()
  /** By port: the process that has listened there last, and its HTTP status. */
  readonly listeners = new Map<number, { readonly service: Service; status(): number }>()
  /** Starts the command of `keeper exec`. */
  declare spawn: (command: readonly string[]) => Service
}

const systems = new WeakMap<Computer, System>()

export function systemOf(computer: Computer): System {
  const system = systems.get(computer) ?? new System()
  systems.set(computer, system)
  return system
}

interface Present {
  caller(): Service
  /** By the name of the site. */
  fleets: ReadonlyMap<string, Fleet>
}

/** One world runs at a time, and fills this in. */
export const present = {} as Present
