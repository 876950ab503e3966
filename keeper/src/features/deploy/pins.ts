/** A data folder pins its name to a host. Pure. */

import type { Program } from '@keeper/agent'
import { few } from '../../base/few.js'
import { limits } from '../../base/limits.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { type Fleet, isBarred, mayRun, type Name } from './fleet.js'
import { fits, type Role } from './roles.js'

/** The host that a name must be on, while it has or shall have a program with `data`. */
export const pinOf = ({ pin, placement }: Name, wanted: Program | undefined): string | undefined =>
  wanted?.data || (placement?.host && placement.program.data) ? pin?.host : undefined

/** The hosts whose agents have reported a data folder of a name. */
export const hostsWithFolder = (fleet: Pick<Fleet, 'abilities' | 'rightsOf'>, path: string): string[] =>
  [...(fleet.abilities ?? [])].flatMap(([host, { data }]) =>
    data.includes(path) && !isBarred(fleet, host, roleOf(path)) ? [host] : [],
  )

/** The command that ends a wait for the host of a pinned name. */
export const moveAdvice = (path: string): string => `keeper data move ${instanceOf(path)} --help`

/** Why the host of a pinned name cannot take it. Undefined if it can. */
export function whyNotHome(fleet: Fleet, role: Role, name: string): string | undefined {
  const host = fleet.hosts.get(name)
  if (!host) return 'is forgotten: start its agent'
  if (!mayRun(fleet, name, role.name))
    return `may not run ${role.name}: change the line of its agent in the access file`
  if (host.drained) return `is drained: keeper host resume ${name}`
  if (!fits(role, name, host)) return 'lacks the labels of place.hosts: change them'
  return host.state === 'up' ? undefined : 'does not answer: start its agent'
}

/**
 * For a name with `data` and without a pin: the host that has a folder for it all the same, or why that is not known. A restored
 * snapshot may be older than the folder. `listeningMs` is how long this leader has led.
 */
export function findFolder(fleet: Fleet, path: string, listeningMs: number): { host?: string; why?: string } {
  const { abilities, hosts, storeEpoch = 1 } = fleet
  const [host, ...others] = hostsWithFolder(fleet, path).filter((one) => hosts.has(one))
  if (host && others.length > 0)
    return { why: `${few([host, ...others])} each have a data folder for it: ${moveAdvice(path)}` }
  if (host) return { host }
  if (storeEpoch > 1 && listeningMs < limits.claimMs) return { why: 'waits for the agents to name their data folders' }
  const unheard = [...hosts.keys()].filter(
    (one) => (abilities?.get(one)?.storeEpoch ?? storeEpoch) !== storeEpoch && !isBarred(fleet, one, roleOf(path)),
  )
  if (unheard.length === 0) return {}
  return {
    why: `${few(unheard)} may have its data, and has not answered since the restore: start the agent, or keeper host remove ${unheard[0]}`,
  }
}
