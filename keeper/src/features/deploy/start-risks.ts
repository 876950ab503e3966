/** Decides whether an instance could start on another host with a value that is refused, or that no start has tried. */

import { limits } from '../../base/limits.js'
import { currentRun, instanceOf, restartReasonOf, roleOf } from '../../model/process.js'
import { lastKnownStart } from '../../model/records/deploy.js'
import { labelsOf, type ProcessIdentity } from '../../model/records/process.js'
import { programOf } from '../../model/role.js'
import { type DeployedInstance, type Fleet, healthIn, type Placed } from './fleet.js'
import type { RefusedValue, UntriedValue, ValueOfStart } from './types.js'

/** A refused config, with which no healthy process has served. */
export interface StartRisk {
  readonly config: string
  /** The value that ran last has a former secret. That may have been revoked, and no start has tried it since. */
  readonly hasUntriedSecret: boolean
  /** True if a process on this host would get the value that ran last. */
  isCoveredOn(host: string): boolean
}

export function startRisksOf(fleet: Fleet, instance: DeployedInstance): StartRisk[] {
  const identity = (instance.live ?? instance.ended)?.identity
  // A job always gets the newest values.
  if (!identity || instance.placement?.job) return []
  const all = fleet.instances.get(roleOf(instance.path)) ?? []
  const isProven = (value: RefusedValue): boolean => {
    const hasApplied = (one: DeployedInstance): boolean => value.appliedBy.includes(one.path)
    // Once a start has met the value, a push says nothing against its refusal.
    return all.some((one) => hasStartedSince(one, value))
      ? all.some((one) => hasApplied(one) && servesSinceItsStart(fleet, one, value) && isSettled(fleet, one))
      : all.some((one) => hasApplied(one) && healthIn(fleet, one).state === 'healthy')
  }
  const unproven = (fleet.startValues?.refusedValuesOf(identity) ?? []).filter((value) => !isProven(value))
  const isSameVersion = unproven.length > 0 && keepsVersion(fleet, instance, identity)
  return unproven.map((value) => {
    const hasUntriedSecret = value.hasFormerSecrets && (lastStartOf(instance) ?? 0) <= value.sinceWallMs
    const isCoveredOn = (host: string): boolean =>
      isSameVersion &&
      !hasUntriedSecret &&
      takesLastRun(fleet, value, host) &&
      value.hasLastRunFor(labelsAfterMove(fleet, identity, host))
    return { config: value.config, hasUntriedSecret, isCoveredOn }
  })
}

/** The values of an instance that no start has tried, and from which no other host could go back. */
export interface Untried {
  readonly configs: readonly string[]
  /** Another process that has just come up with them. */
  readonly triedBy: DeployedInstance | undefined
  /** As in `UntriedValue`, for all values that call for a test start. */
  readonly isLostFallback: boolean
}

export function untriedOf(fleet: Fleet, instance: DeployedInstance): Untried | undefined {
  const { startValues, abilities } = fleet
  const { path, placement } = instance
  const identity = (instance.live ?? instance.ended)?.identity
  const upAtMs = lastStartOf(instance)
  if (!startValues || !identity || !placement || placement.job || upAtMs === undefined) return undefined
  // An agent without `last-run`, or another program, has no values of the last start on this host either.
  if (!abilities?.get(placement.host)?.features.includes('last-run') || !keepsVersion(fleet, instance, identity))
    return undefined
  const untried = startValues.untriedValuesOf(identity, upAtMs)
  // Frequent pushes or a running rollout must not repeat a test start for ever.
  const isNews = ({ isLost, sinceWallMs, isLostFallback }: UntriedValue): boolean =>
    !placement.isTestStart || isLostFallback || (isLost && Number.isFinite(sinceWallMs))
  const news = untried.filter(isNews)
  if (news.length === 0) return undefined
  const refused = startValues.refusedValuesOf(identity)
  const witnesses = (fleet.instances.get(roleOf(path)) ?? []).filter(
    (one) =>
      untried.every((value) => servesSinceItsStart(fleet, one, value)) &&
      programOf(one.placement?.program) === programOf(placement.program) &&
      refused.every(({ appliedBy }) => appliedBy.includes(one.path)),
  )
  if (witnesses.some((one) => isSettled(fleet, one))) return undefined
  const isLostFallback = news.every((one) => one.isLostFallback)
  return { configs: untried.map(({ config }) => config), triedBy: witnesses[0], isLostFallback }
}

/** The configs with which a test start has failed. A push ends their refusal, but is no reason for another test. */
export function failedTestOf(fleet: Fleet, instance: Placed): readonly string[] {
  const { isTestStart, restart } = instance.placement
  if (!isTestStart || restart !== undefined || restartReasonOf(instance) !== undefined) return []
  const untried = untriedOf(fleet, instance)
  return untried?.isLostFallback && !untried.triedBy ? untried.configs : []
}

const lastStartOf = (instance: DeployedInstance): number | undefined =>
  instance.placement && lastKnownStart(instance.placement, currentRun(instance))

function upSinceOf(instance: DeployedInstance): number | undefined {
  const run = currentRun(instance)
  return run?.state === 'running' ? run.sinceWallMs : undefined
}

/** True once the keepers would know if its process had needed earlier values to come up. */
export const isSettled = ({ nowMs }: Fleet, instance: DeployedInstance): boolean =>
  nowMs - (upSinceOf(instance) ?? nowMs) >= limits.testStartSettleMs

const hasStartedSince = (instance: DeployedInstance, { sinceWallMs }: ValueOfStart): boolean =>
  (upSinceOf(instance) ?? 0) > sinceWallMs

const servesSinceItsStart = (fleet: Fleet, one: DeployedInstance, value: ValueOfStart): boolean =>
  hasStartedSince(one, value) &&
  !one.placement?.isAdopted &&
  one.live !== undefined &&
  value.isFor(labelsOf(one.live.identity)) &&
  one.life?.state !== 'standby' &&
  healthIn(fleet, one).state === 'healthy'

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
