/** Counts the processes of a followed change against the goal of its wait. */

import type { Unbridged } from '../../../model/bridge.js'
import { pathOf, roleOf } from '../../../model/process.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { roleFileName } from '../../../model/role.js'
import type { VerdictView } from '../../../model/verdict/examination.js'
import { idleMetricsOf } from '../../../model/verdict/outcome.js'
import { rolloutAt } from '../../../model/verdict/read.js'
import type { Settled } from '../../../model/verdict/settled.js'
import { type LedgerStatus, worse } from '../../../session/ledger-status.js'
import type { Taken } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'
import { isRefusal, type LedgerSummary } from './followed-ledger.js'
import type { Followed } from './settling.js'

/** The processes to count, and how many must apply. */
export interface Goal extends Followed {
  /** The share of the processes that must apply the change, from 0 to 1. It counts only if `count` is 0. */
  readonly share: number
  /** The number of processes that must apply the change. */
  readonly count: number
}

export interface FollowProgress extends Pick<LedgerSummary, 'missing' | 'refusedOutside' | 'unreachable' | 'joining'> {
  /** The state of each process that is not skipped. */
  readonly processes: readonly (LedgerStatus | 'unhealthy')[]
  /** How many of the applied processes the change does not touch. */
  readonly unchanged: number
  /** The processes that are skipped, or that do not count as applied because of their health. */
  readonly unsettled: readonly (readonly [path: string, Settled])[]
  readonly unknownRoles: readonly string[]
  /** The number of processes that count as settled although their health was not checked. */
  readonly unchecked: number
  /** The histograms of `expect` of which a settled process has had no observation since the change. */
  readonly idleMetrics: readonly string[]
  /** For each applied process that only got a rendered file: whether the file was only written, or also signalled. */
  readonly taken: readonly Taken[]
  /** The ZooKeeper nodes to which the bridge has not yet written the change. */
  readonly unbridged: readonly Unbridged[]
  readonly enough: boolean
  /** True if the goal is reached also with the silent processes counted. */
  readonly isEnoughWithSilent: boolean
  /** True if processes were sick before the change, and none is well with it yet. */
  readonly awaitsCure: boolean
  readonly isRollingOut: boolean
  readonly verdict?: VerdictView | undefined
  /** True if only the verdict can end the wait. */
  readonly awaitsVerdict?: boolean
  /** Too many processes refused the change for the goal to be reached. */
  readonly cannotSucceed: boolean
}

/** Combines the ledger with `assessed`, the health of the processes if the request asks for it. */
export function progressOf(
  context: ConfigContext,
  wanted: Goal,
  ledger: LedgerSummary & { readonly keepsValues: (path: string) => boolean },
  assessed: ReadonlyMap<string, Settled> = new Map(),
): FollowProgress {
  const all = new Map<string, FollowProgress['processes'][number]>(ledger.worst)
  const unsettled: [string, Settled][] = []
  for (const [path, one] of assessed) {
    const status = all.get(path) ?? 'applied'
    // A process that refused the change or needs a restart keeps that state, whatever its health, unless it is skipped.
    if (one.is === 'healthy' || (one.is !== 'skipped' && (isRefusal(status) || status === 'needs restart'))) {
      all.set(path, status)
      continue
    }
    unsettled.push([path, one])
    if (one.is === 'skipped') all.delete(path)
    else if (one.is === 'broken') all.set(path, one.state === 'rejected' ? 'rejected' : 'unhealthy')
    else all.set(path, worse('not yet', status as LedgerStatus))
  }
  const processes = [...all.values()]
  const isUnchanged = (path: string): boolean =>
    (ledger.readers.get(path)?.delivery.isUnchanged === true || ledger.keepsValues(path)) &&
    !wanted.names.includes(roleFileName(roleOf(path)))
  const touched = [...all].flatMap(([path, status]) => (status === 'applied' && isUnchanged(path) ? [] : status))
  const unchanged = processes.length - touched.length
  // Leave out skipped and unhealthy processes, because `unsettled` lists them.
  const missing = ledger.missing.filter(({ entry }) => (all.get(pathOf(entry)) ?? 'unhealthy') !== 'unhealthy')
  const unknownRoles = rolesUnknown(unsettled, all)
  const taken = [...ledger.weakest].flatMap(([path, how]) => (all.get(path) === 'applied' ? [how] : []))
  const healthy = [...assessed.values()].flatMap(({ is, sight }) => (is === 'healthy' ? sight : []))
  const unchecked = healthy.filter(({ health }) => health.isUnchecked).length
  const idleMetrics = [...new Set(healthy.flatMap(idleMetricsOf))]
  const { refusedOutside, unreachable, joining } = ledger
  const isForAll = Object.keys(wanted.selector).length === 0
  const unbridged = (isForAll && context.unbridged?.(wanted.namespace, wanted.names)) || []
  const skipped = unsettled.flatMap(([, one]) => (one.is === 'skipped' ? one : []))
  const silent = skipped.flatMap(({ sight }) => (sight.presence === 'silent' ? 'unknown' : []))
  const rollout = wanted.namespace === DEFAULT_NAMESPACE ? rolloutAt(context.member.store, wanted.revision) : undefined
  const seen = {
    isEnoughWithSilent: reachOf(wanted, [...touched, ...silent], unchanged, joining).enough,
    awaitsCure:
      skipped.some(({ wasSick }) => wasSick) &&
      [...assessed.values()].every((one) => one.wasSick || one.is === 'skipped'),
    isRollingOut: rollout !== undefined && !rollout.record.ended,
    unchanged,
    unchecked,
    idleMetrics,
    processes,
    taken,
    missing,
    refusedOutside,
    unreachable,
    joining,
    unsettled,
    unknownRoles,
    unbridged,
  }
  const { enough, cannotSucceed } = reachOf(wanted, touched, unchanged, joining)
  // With a role in an unknown state or a failed ZooKeeper node the wait fails, but only once the others finish.
  return unknownRoles.length > 0 || unbridged.some(({ failed }) => failed)
    ? { ...seen, enough: false, cannotSucceed: enough || cannotSucceed }
    : { ...seen, enough: enough && unbridged.length === 0, cannotSucceed }
}

/** The roles that have a process in the state `unknown` and no counted process. Without any such, all skipped roles. */
function rolesUnknown(unsettled: FollowProgress['unsettled'], counted: ReadonlyMap<string, unknown>): string[] {
  const isMissed = ({ state, sight }: Settled): boolean =>
    state === 'unknown' || (counted.size === 0 && !sight.process.placement?.job)
  const roles = new Set(unsettled.flatMap(([path, one]) => (isMissed(one) ? [roleOf(path)] : [])))
  if (roles.size > 0) for (const path of counted.keys()) roles.delete(roleOf(path))
  return [...roles]
}

/**
 * Decides whether the goal is reached or out of reach. A share is never reached during a burst of joins, because those
 * processes have no rows yet, and may run old values. The `unchanged` processes prove nothing, so they count only towards
 * a `count` that exceeds the touched `processes`.
 */
function reachOf(
  { share, count }: Goal,
  processes: FollowProgress['processes'],
  unchanged: number,
  joining: number,
): Pick<FollowProgress, 'enough' | 'cannotSucceed'> {
  const applied = processes.filter((status) => status === 'applied').length
  const refused = processes.filter((status) => isRefusal(status) || status === 'unhealthy').length
  const isLeftToOperator =
    processes.includes('needs restart') && processes.every((one) => one === 'applied' || one === 'needs restart')
  // Rounds 7.000000000000001, which is 0.07 × 100 in floating point, to 7.
  const needed =
    count > 0
      ? Math.max(Math.min(count, processes.length), count - unchanged)
      : Math.ceil(processes.length * share - 1e-9)
  return {
    enough: applied >= needed && (count > 0 || joining === 0),
    cannotSucceed: (refused > 0 && processes.length - refused < needed) || (isLeftToOperator && applied < needed),
  }
}
