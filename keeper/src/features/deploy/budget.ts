/** Decides which processes may stop within the restart budget (`away`), shared by moves, new programs and restarts. */

import type { Health } from '../../model/health.js'
import { currentRun, instanceOf, isUnmanaged } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import type { Wait } from '../../model/verdict/types.js'
import { type DeployedInstance, isUp } from './fleet.js'
import type { DeployedRole } from './roles.js'

/** A step that stops a process. */
export interface Disruption {
  readonly instance: DeployedInstance
  readonly next: PlacementRecord
  /** Set if the process runs a change that was taken back: when that was. */
  readonly wentBackMs?: number | undefined
}

/** From this count on, a role without `away` may restart one process while up to this share is chronically unhealthy. */
const LARGE_COUNT_MIN = 10
const CHRONIC_SHARE_MAX = 1 / 3

const isServing = (instance: DeployedInstance): boolean => {
  const run = currentRun(instance)
  return run?.state === 'running' && !instance.stopped && instance.life?.reason === undefined
}

/**
 * Pairs each disruption with the reason why it must wait, or with undefined if it may proceed. Unhealthy processes go
 * first, then moves. Standbys go before slot holders. `healths` has the role's wanted instances.
 */
export function spendBudget(
  { away, isAwayStated, hasSlots }: Pick<DeployedRole, 'away' | 'isAwayStated' | 'hasSlots'>,
  healths: ReadonlyMap<DeployedInstance, Health>,
  disruptions: readonly Disruption[],
): [Disruption, Wait | undefined][] {
  const instances = [...healths.keys()]
  const is = (instance: DeployedInstance, state: Health['state']): boolean => healths.get(instance)?.state === state
  const missing = new Set([...healths].flatMap(([instance, health]) => (isUp(instance, health) ? [] : [instance])))
  const starting = new Set(instances.filter((instance) => is(instance, 'starting')))
  const holdsSlot = ({ life }: DeployedInstance): boolean =>
    hasSlots && life !== undefined && life.state !== 'standby' && life.epoch !== undefined
  const rank = ({ instance, next }: Disruption): number =>
    // A lower rank goes first. `leaving` marks a move to another host.
    is(instance, 'unhealthy') ? 0 : 1 + (next.leaving ? 0 : 2) + Number(holdsSlot(instance))
  const due = new Set(disruptions.map(({ instance }) => instance))
  const standbys = instances.filter((instance) => !holdsSlot(instance) && !missing.has(instance) && !due.has(instance))
  // The standbys that can still take over a slot, after each missing holder has been replaced.
  let spare = standbys.length - [...missing].filter(holdsSlot).length

  // These were unhealthy before their last restart, and still are. They would otherwise block every change of the role.
  const isChronic = (instance: DeployedInstance): boolean =>
    is(instance, 'unhealthy') && instance.placement?.unhealthySinceMs !== undefined
  const isBesideChronic = (): boolean =>
    instances.length >= LARGE_COUNT_MIN &&
    missing.size <= instances.length * CHRONIC_SHARE_MAX &&
    [...missing].every(isChronic)
  const isOut = (instance: DeployedInstance): boolean =>
    is(instance, 'unhealthy') || is(instance, 'unknown') || instance.stopped !== undefined
  // A revert also ignores the missing processes that it has not restarted. It waits for one that it has made unhealthy.
  const isBesideOthers = (wentBackMs: number): boolean =>
    missing.size + 1 < instances.length / 2 &&
    [...missing].every((one) => isChronic(one) || (isOut(one) && (one.placement?.wallMs ?? 0) < wentBackMs))
  const mayPassMissing = ({ wentBackMs }: Disruption): boolean =>
    !isAwayStated && starting.size === 0 && (wentBackMs === undefined ? isBesideChronic() : isBesideOthers(wentBackMs))

  /** Describes a wait for the `awaited` instances. It names a stuck one first, because that is the root cause. */
  const waitFor = (awaited: ReadonlySet<DeployedInstance>, needed: number): Wait => {
    const stuck = [...awaited].filter((instance) => !starting.has(instance))
    const [first] = stuck.length > 0 ? stuck : awaited
    const others = awaited.size > 1 ? ` and ${awaited.size - 1} more` : ''
    const why = `waits for ${instanceOf(first?.path ?? '')}${others} to be up (away: ${away})`
    const health = stuck[0] && healths.get(stuck[0])
    return {
      why: health ? `${why}; ${describe(stuck[0], health)}` : why,
      isBlocked: stuck.length >= needed && starting.size === 0,
    }
  }

  const waitOf = (disruption: Disruption): Wait | undefined => {
    const { instance } = disruption
    // No wait is needed for an unmanaged or non-serving process, or for one that is already missing within the budget.
    if (isUnmanaged(instance) || !isServing(instance) || (missing.has(instance) && missing.size <= away))
      return undefined
    // An unhealthy process counts as missing already, but may still serve. So only the starting ones limit its restart.
    if (is(instance, 'unhealthy')) return starting.size < away ? undefined : waitFor(starting, away)
    if (missing.size > 0 && mayPassMissing(disruption)) return undefined
    if (missing.size >= away) return waitFor(missing, away)
    // Without a spare standby, a slot holder stops only when no instance is missing.
    if (holdsSlot(instance) && spare <= 0 && missing.size > 0) return waitFor(missing, missing.size)
    if (holdsSlot(instance)) spare--
    return undefined
  }

  /** Caches the wait that all healthy processes share, because a role may have thousands of them. By `wentBackMs`. */
  const sharedWaits = new Map<number | undefined, Wait | undefined>()
  return disruptions
    .toSorted((a, b) => rank(a) - rank(b))
    .map((disruption) => {
      const { instance, wentBackMs } = disruption
      const sharesWait = missing.size >= away && !missing.has(instance) && !isUnmanaged(instance)
      const wait = (sharesWait && sharedWaits.get(wentBackMs)) || waitOf(disruption)
      if (!wait) sharedWaits.clear()
      else if (sharesWait) sharedWaits.set(wentBackMs, wait)
      if (!wait) for (const set of [missing, starting]) set.add(instance)
      return [disruption, wait]
    })
}

function describe(instance: DeployedInstance | undefined, { state, reason }: Health): string {
  const name = instanceOf(instance?.path ?? '')
  if (instance?.stopped) return `${name} is ${reason} · keeper start ${name}`
  return state === 'healthy' ? `${name} has not got its order` : `${name} is ${state}: ${reason}`
}
