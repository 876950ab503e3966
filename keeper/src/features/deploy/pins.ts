/** Handles pins. A pin ties an instance to the host that has its data folder. This file does no I/O. */

import type { Program } from '@keeper/agent'
import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { type DeployedInstance, type Fleet, isBarred, mayRun } from './fleet.js'
import { type DeployedRole, fits } from './roles.js'

/** The host that an instance must run on, while its current or wanted program has `data`. */
export const pinOf = ({ pin, placement }: DeployedInstance, wanted: Program | undefined): string | undefined =>
  wanted?.data || (placement?.host && placement.program.data) ? pin?.host : undefined

/** The hosts whose agents have reported a data folder of an instance. */
export const hostsWithFolder = (fleet: Pick<Fleet, 'abilities' | 'rightsOf'>, path: string): string[] =>
  [...(fleet.abilities ?? [])].flatMap(([host, { data }]) =>
    data.includes(path) && !isBarred(fleet, host, roleOf(path)) ? [host] : [],
  )

/** The command to suggest when a pinned instance waits for its host. */
export const moveAdvice = (path: string): string => `keeper data move ${instanceOf(path)} --help`

/** Why the host of a pinned instance cannot take it. Undefined if it can. */
export function whyHostRefuses(fleet: Fleet, role: DeployedRole, name: string): string | undefined {
  const host = fleet.hosts.get(name)
  if (!host) return 'is forgotten: start its agent'
  if (!mayRun(fleet, name, role.name))
    return `may not run ${role.name}: change the line of its agent in the access file`
  if (host.drained) return `is drained: keeper host resume ${name}`
  if (!fits(role, name, host)) return 'lacks the labels of place.hosts: change them'
  return host.state === 'up' ? undefined : 'does not answer: start its agent'
}

/**
 * Finds the host with the folder of an instance that has `data` but no pin, or says why it is unknown. A restored
 * snapshot may be older than the folder. `leaderForMs` is how long this leader has led.
 */
export function findFolder(fleet: Fleet, path: string, leaderForMs: number): { host?: string; why?: string } {
  const { abilities, hosts, storeEpoch = 1 } = fleet
  const [host, ...others] = hostsWithFolder(fleet, path).filter((one) => hosts.has(one))
  if (host && others.length > 0)
    return { why: `${briefList([host, ...others])} each have a data folder for it: ${moveAdvice(path)}` }
  if (host) return { host }
  // A store epoch above 1 means that the keepers were restored from a snapshot.
  if (storeEpoch > 1 && leaderForMs < limits.claimMs) return { why: 'waits for the agents to name their data folders' }
  // A host whose `ability` record is from another store epoch has not reported since the restore.
  const unreported = [...hosts.keys()].filter(
    (one) => (abilities?.get(one)?.storeEpoch ?? storeEpoch) !== storeEpoch && !isBarred(fleet, one, roleOf(path)),
  )
  if (unreported.length === 0) return {}
  return {
    why: `${briefList(unreported)} may have its data, and has not answered since the restore: start the agent, or keeper host remove ${unreported[0]}`,
  }
}
