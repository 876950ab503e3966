/** The scheduler's decisions: computes the next step of each instance from the current fleet. Pure. */

import { endOf } from '../../model/job.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { isFromBeforeRestore, isSilent, type PlacementRecord } from '../../model/records/deploy.js'
import { roleDefaults } from '../../model/role.js'
import { HostChecks } from './checks.js'
import type { DeployPlan } from './draft.js'
import { type Fleet, hasEnded, isBarred, isPlaced, type PlacedInstance } from './fleet.js'
import { type PlanRound, RolePlanner } from './role-planner.js'
import { loadsOf } from './spread.js'

/** Plans all roles, or those in `only`. `leaderForMs` is the leader's time in office: agents need time to reach it. */
export function plan(fleet: Fleet, leaderForMs = Number.POSITIVE_INFINITY, only?: ReadonlySet<string>): DeployPlan {
  const loads = loadsOf(fleet)
  const checks = new HostChecks(fleet)
  const result: DeployPlan = {
    steps: new Map(),
    waits: new Map(),
    watched: new Set(),
    lost: new Set(),
    crowded: new Map(),
    preflights: checks.neededPreflights,
  }
  const round: PlanRound = { fleet, loads, checks, leaderForMs, plan: result }
  const evictions: DeployPlan['steps'] = new Map()
  for (const [roleName, instances] of fleet.instances) {
    if (only && !only.has(roleName)) continue
    const role = fleet.roles.get(roleName)
    const placed = instances.filter(isPlaced)
    const barred = placed.filter(({ placement }) => isBarred(fleet, placement.host, roleName))
    for (const instance of barred) evictions.set(instance.path, role && evicted(instance, fleet.nowMs))
    if (barred.length > 0) continue
    if (role) new RolePlanner(round, role, instances).plan()
    else for (const instance of placed) planAbandoned(fleet, instance, result)
  }
  if (!fleet.isPaused) return { ...result, steps: new Map([...evictions, ...result.steps]) }
  for (const path of result.steps.keys()) result.waits.set(path, { why: 'control is paused: keeper control resume' })
  return { ...result, steps: evictions, lost: new Set() }
}

/**
 * Removes an instance from a host that the access file bars. This revokes the instance's credential at once. The
 * eviction ignores the restart budget and a pause, and does not wait for the untrusted host to report a drain.
 */
function evicted(instance: PlacedInstance, nowMs: number): PlacementRecord {
  const { placement } = instance
  const why = `the access file keeps its role off ${placement.host}`
  const job = placement.job?.isDue
    ? { ...placement.job, isDue: false, run: undefined, last: endOf(instance, 'stopped', { reason: why }, nowMs) }
    : placement.job
  const unplaced = { host: '', leaving: undefined, movesTo: undefined }
  return { ...placement, ...unplaced, wallMs: nowMs, why, cause: { kind: 'other' }, job }
}

/**
 * A process whose role has lost `deploy` keeps running, except after a take-back or `approve --stop`. Its placement goes
 * when it has exited.
 */
function planAbandoned(
  { hosts, nowMs, storeEpoch = 1, isRetired }: Fleet,
  instance: PlacedInstance,
  { steps, waits }: DeployPlan,
): void {
  const { path, placement } = instance
  const host = hosts.get(placement.host)
  // A stopped instance is not removed until its agent has reported the stop.
  const isLost = !host || (!instance.stopped && isSilent(host) && nowMs - host.sinceWallMs >= roleDefaults.hostLostMs)
  if (isLost || hasEnded(instance)) {
    steps.set(path, undefined)
    return
  }
  if (placement.leaving) {
    waits.set(path, { why: placement.why })
    return
  }
  // After a restore, the process may be of a later release than the snapshot's take-back.
  if (isRetired?.(roleOf(path)) && !placement.stray && !isFromBeforeRestore(placement, storeEpoch)) {
    const why = 'its role was retired, or the change that started it was taken back'
    steps.set(path, { ...placement, leaving: true, movesTo: undefined, why, cause: { kind: 'other' } })
    return
  }
  const cause = placement.stray ? 'the restored state does not deploy its role' : 'its role has no deploy'
  waits.set(path, { why: `${cause}: it runs until it exits, or until keeper stop ${instanceOf(path)}` })
}
