/** Decides whether an instance could start on another host while its role refuses a published value. */

import { instanceOf, roleOf } from '../../model/process.js'
import { labelsOf, type ProcessIdentity } from '../../model/records/process.js'
import { programOf } from '../../model/role.js'
import { type DeployedInstance, type Fleet, healthIn } from './fleet.js'
import type { RefusedValue } from './types.js'

/** A refused config, with which no healthy process has served. */
export interface StartRisk {
  readonly config: string
  /** True if a process on this host would get the value that ran last. */
  isCoveredOn(host: string): boolean
}

export function startRisksOf(fleet: Fleet, instance: DeployedInstance): StartRisk[] {
  const identity = (instance.live ?? instance.ended)?.identity
  // A job always gets the newest values.
  if (!identity || instance.placement?.job) return []
  const all = fleet.instances.get(roleOf(instance.path)) ?? []
  const isProven = ({ appliedBy }: RefusedValue): boolean =>
    all.some((one) => appliedBy.includes(one.path) && healthIn(fleet, one).state === 'healthy')
  const unproven = (fleet.refusedValuesOf?.(identity) ?? []).filter((value) => !isProven(value))
  const isSameVersion = unproven.length > 0 && keepsVersion(fleet, instance, identity)
  return unproven.map((value) => ({
    config: value.config,
    isCoveredOn: (host) =>
      isSameVersion && takesLastRun(fleet, value, host) && value.hasLastRunFor(labelsAfterMove(fleet, identity, host)),
  }))
}

/** True if the next process of the instance has the version of its last one. */
function keepsVersion({ roles }: Fleet, { path, placement }: DeployedInstance, { version }: ProcessIdentity): boolean {
  const next = roles.get(roleOf(path))?.releaseFor(instanceOf(path)).program
  return programOf(next) === programOf(placement?.program) && (next?.version ?? version) === version
}

/** An SDK moves with its program, but each host has its own agent. */
const takesLastRun = ({ abilities }: Fleet, value: RefusedValue, host: string): boolean =>
  value.reader === 'agent' ? abilities?.get(host)?.features.includes('last-run') === true : value.takesLastRun

function labelsAfterMove({ hosts }: Fleet, identity: ProcessIdentity, host: string): Record<string, string> {
  const ofFormerHost = hosts.get(identity.labels.host ?? '')?.labels ?? {}
  const own = Object.entries(identity.labels).filter(([label]) => !Object.hasOwn(ofFormerHost, label))
  return labelsOf({ ...identity, labels: { ...Object.fromEntries(own), ...hosts.get(host)?.labels, host } })
}
