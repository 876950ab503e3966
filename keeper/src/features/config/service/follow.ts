/** Changes.Follow: reports a change set's progress until enough processes have applied it, or too many refused it. */

import type { FollowRequest__Output, FollowView, LedgerRow, Settling, UnsettledProcess } from '@keeper/proto'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Unbridged } from '../../../model/bridge.js'
import { instanceOf, roleOf } from '../../../model/process.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { isMajority } from '../../../model/verdict/goal.js'
import { idleMetricsOf } from '../../../model/verdict/outcome.js'
import { clearsChange, type Settled } from '../../../model/verdict/settled.js'
import { verdictOnWire } from '../../../model/verdict/trial.js'
import { type Caller, type Sink, uint } from '../../../session/grpc/calls.js'
import { type LedgerStatus, worse } from '../../../session/ledger-status.js'
import type { Taken } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'
import { ProcessLabels } from '../records/process-labels.js'
import { isRefusal, type LedgerSummary, processKey, type Row, readLedger } from './followed-ledger.js'
import { ledgerChanges, rowOf } from './ledger-view.js'
import { type Circumstances, type Followed, type Hearing, rolloutAt, SettlingProcesses } from './settling.js'

/** The processes to count, and how many must apply. */
interface Goal extends Followed {
  /** The share of the processes that must apply the change, from 0 to 1. It counts only if `count` is 0. */
  readonly share: number
  /** The number of processes that must apply the change. */
  readonly count: number
}

/** The evidence on the changes that clients watch, from one of their calls to the next. */
export type Watches = Map<string, { readonly settling: SettlingProcesses; keep(): void }>

function settlingOf(context: ConfigContext, watches: Watches, wanted: Goal): SettlingProcesses {
  if (wanted.watchMs === undefined) return new SettlingProcesses(context, wanted)
  // A rollout has its own evidence. The watch begins at its end.
  const key = JSON.stringify([wanted, rolloutAt(context.member.store, wanted.revision)?.record.ended?.as])
  const known = watches.get(key)
  if (!known && watches.size >= limits.verdictsWatchedMax)
    throw new KeeperError(
      'E_TOO_MANY',
      `this keeper watches ${limits.verdictsWatchedMax} changes already: try again later`,
    )
  known?.keep()
  const settling = known?.settling ?? new SettlingProcesses(context, wanted)
  watches.set(key, { settling, keep: context.clock.setTimer(limits.verdictKeptMs, () => watches.delete(key)) })
  return settling
}

export async function followChange(
  context: ConfigContext,
  request: FollowRequest__Output,
  sink: Sink<FollowView>,
  { signal }: Pick<Caller, 'signal'>,
  watches: Watches = new Map(),
): Promise<void> {
  const wanted = goalOf(request)
  const timeoutMs = Math.min(request.timeoutMs || limits.applyWaitDefaultMs, limits.applyWaitMaxMs)
  await awaitRevision(context, wanted.revision, signal)
  // Only the default namespace has roles.
  const settling =
    request.settled && wanted.namespace === DEFAULT_NAMESPACE ? settlingOf(context, watches, wanted) : undefined
  const ended = new AbortController()
  const cancel = context.clock.setTimer(timeoutMs, () => ended.abort())
  signal.addEventListener('abort', () => ended.abort(), { once: true })
  const changes = ledgerChanges(context, wanted.names, ended.signal)
  const labels = new ProcessLabels()
  // The goal counts only the processes that get the change. The verdict must also know what it does to the others.
  const isOver = ({ enough, cannotSucceed }: Progress, hearing: Hearing | undefined): boolean =>
    ended.signal.aborted || (enough && !hearing?.harm.obstacle) || cannotSucceed || wanted.watchMs !== undefined
  try {
    for (;;) {
      const ledger = await readLedger(context, wanted, labels)
      // A recent look at the processes may show progress, but only a fresh one ends the wait.
      const last = settling?.recent
      const recent = last && progressOf(context, wanted, ledger, last.settled)
      const hearing = recent && !isOver(recent, last) ? undefined : await settling?.hear(ledger.readers)
      const view = recent && !hearing ? recent : progressOf(context, wanted, ledger, hearing?.settled)
      const over = isOver(view, hearing ?? last)
      const verdict = over && hearing && (await settling?.verdict(hearing, circumstancesOf(wanted, view)))
      const troubled = (over && hearing && (await settling?.troubled(hearing))) || []
      sink.send({
        ...wireView(context, view, over),
        ...(request.settled && { settling: { ...wireSettling(view, over), troubled } }),
        ...(verdict && { verdict: verdictOnWire(verdict) }),
      })
      if (over) return
      await sink.writable()
      // Poll as well, because health and the end of a burst of joins depend on time, not only on events.
      const healthMs = settling?.pauseMs ?? (view.joining > 0 ? limits.reconnectStormOverMs : undefined)
      const pauseMs = view.unbridged.length > 0 ? limits.bridgeWaitMs : healthMs
      // After the timeout one last view shows the missing processes.
      await changes.waitAtMost(context.clock, pauseMs).catch(() => {})
      if (signal.aborted) return
    }
  } finally {
    cancel()
    ended.abort()
  }
}

function circumstancesOf(goal: Goal, progress: Progress): Circumstances {
  const { share, count } = goal
  const { enough, cannotSucceed, unbridged, joining, unsettled, missing, processes } = progress
  const isPartial = count > 0 || share < 1
  const lacking = new Set([...unsettled.map(([path]) => path), ...missing.map(({ entry }) => processKey(entry))])
  // `enough` skips the silent. The goal does without those that got the change only if it is reached with them counted.
  const silent = unsettled.flatMap(([, { witness }]) =>
    witness.presence === 'silent' && witness.wasSent ? 'unknown' : [],
  )
  const allowsSilent = enough && reachOf(goal, [...processes, ...silent], joining).enough
  const node = unbridged.find(({ failed }) => failed) ?? unbridged[0]
  const lack = node
    ? `ZooKeeper's clients lack ${node.name}`
    : (joining > 0 && !enough && 'a crowd is joining') ||
      (processes.length < count && `it has fewer than ${count} processes`)
  const isUnsteady = !enough && unsettled.some(([, { is, witness }]) => is === 'coming' && witness.says === 'well')
  const unsteady = isUnsteady ? ({ cause: 'arriving', reason: 'processes have only just got it' } as const) : undefined
  return {
    fault: lack && node?.failed ? { cause: 'refused', reason: lack } : undefined,
    obstacle: lack ? { cause: 'blocked', reason: lack, isDoubt: true } : unsteady,
    needsRollout: isMajority(goal) || !(isPartial && enough),
    needsEachRole: isMajority(goal),
    isWaived: ({ path, says }) =>
      isPartial &&
      (says === 'nothing' ? allowsSilent : lacking.has(path) && (enough || (!cannotSucceed && says === 'against'))),
  }
}

function goalOf(request: FollowRequest__Output): Goal {
  const { share, count, names, selector } = request
  if (!(share >= 0 && share <= 1)) throw new KeeperError('E_INVALID_ARGUMENT', `share is between 0 and 1, not ${share}`)
  if (names.length === 0) throw new KeeperError('E_INVALID_ARGUMENT', 'name the configs to follow')
  return {
    namespace: request.namespace || DEFAULT_NAMESPACE,
    revision: uint('revision', request.revision),
    names,
    selector,
    share,
    count,
    watchMs: request.watchMs ?? undefined,
  }
}

/** Waits until this member applied the change set, so its store has the wanted values. */
async function awaitRevision({ member }: ConfigContext, revision: number, signal: AbortSignal): Promise<void> {
  await member.linearizableRead({ signal })
  if (member.store.revision('system') < revision)
    throw new KeeperError('E_FUTURE_REVISION', `there is no r${revision} yet`)
}

interface Progress extends Pick<LedgerSummary, 'missing' | 'unreachable' | 'joining'> {
  /** The state of each process that is not skipped. */
  readonly processes: readonly (LedgerStatus | 'unhealthy')[]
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
  /** Too many processes refused the change for the goal to be reached. */
  readonly cannotSucceed: boolean
}

/** Combines the ledger with `assessed`, the health of the processes if the request asks for it. */
function progressOf(
  context: ConfigContext,
  wanted: Goal,
  ledger: LedgerSummary,
  assessed: ReadonlyMap<string, Settled> = new Map(),
): Progress {
  const all = new Map<string, Progress['processes'][number]>(ledger.worst)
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
    else if (one.is === 'refused') all.set(path, 'rejected')
    else all.set(path, one.is === 'broken' ? 'unhealthy' : worse('not yet', status as LedgerStatus))
  }
  const processes = [...all.values()]
  // Leave out skipped and unhealthy processes, because `unsettled` lists them.
  const missing = ledger.missing.filter(({ entry }) => (all.get(processKey(entry)) ?? 'unhealthy') !== 'unhealthy')
  const unknownRoles = rolesUnknown(unsettled, all)
  const taken = [...ledger.weakest].flatMap(([path, how]) => (all.get(path) === 'applied' ? [how] : []))
  const healthy = [...assessed.values()].flatMap(({ is, witness }) => (is === 'healthy' ? witness : []))
  const unchecked = healthy.filter(({ health }) => health.isUnchecked).length
  const idleMetrics = [...new Set(healthy.flatMap(idleMetricsOf))]
  const { unreachable, joining } = ledger
  const isForAll = Object.keys(wanted.selector).length === 0
  const unbridged = (isForAll && context.unbridged?.(wanted.namespace, wanted.names)) || []
  const seen = {
    unchecked,
    idleMetrics,
    processes,
    taken,
    missing,
    unreachable,
    joining,
    unsettled,
    unknownRoles,
    unbridged,
  }
  // After a reverted rollout, every process has the live value, but not the change.
  const rollout = wanted.namespace === DEFAULT_NAMESPACE ? rolloutAt(context.member.store, wanted.revision) : undefined
  if (rollout?.record.ended?.as === 'reverted') return { ...seen, enough: false, cannotSucceed: true }
  const { enough, cannotSucceed } = reachOf(wanted, processes, joining)
  // With a role in an unknown state or a failed ZooKeeper node the wait fails, but only once the others finish.
  return unknownRoles.length > 0 || unbridged.some(({ failed }) => failed)
    ? { ...seen, enough: false, cannotSucceed: enough || cannotSucceed }
    : { ...seen, enough: enough && unbridged.length === 0, cannotSucceed }
}

/** The roles that have a process in the state `unknown` and no counted process. */
function rolesUnknown(unsettled: Progress['unsettled'], counted: ReadonlyMap<string, unknown>): string[] {
  const roles = new Set(unsettled.flatMap(([path, { state }]) => (state === 'unknown' ? [roleOf(path)] : [])))
  if (roles.size > 0) for (const path of counted.keys()) roles.delete(roleOf(path))
  return [...roles]
}

/**
 * Decides whether the goal is reached or out of reach. A share is never reached during a burst of joins, because those
 * processes have no rows yet, and may run old values.
 */
function reachOf(
  { share, count }: Goal,
  processes: Progress['processes'],
  joining: number,
): Pick<Progress, 'enough' | 'cannotSucceed'> {
  const applied = processes.filter((status) => status === 'applied').length
  const refused = processes.filter((status) => isRefusal(status) || status === 'unhealthy').length
  const isLeftToOperator =
    processes.includes('needs restart') && processes.every((one) => one === 'applied' || one === 'needs restart')
  // Rounds 7.000000000000001, which is 0.07 × 100 in floating point, to 7.
  const needed = count > 0 ? count : Math.ceil(processes.length * share - 1e-9)
  return {
    enough: applied >= needed && (count > 0 || joining === 0),
    cannotSucceed: (refused > 0 && processes.length - refused < needed) || (isLeftToOperator && applied < needed),
  }
}

function wireView(
  context: ConfigContext,
  { processes, taken, missing, unreachable, joining, enough, unbridged }: Progress,
  ended: boolean,
): FollowView {
  const count = (status: LedgerStatus) => processes.filter((one) => one === status).length
  const waiting = count('waiting')
  return {
    processes: processes.length,
    applied: count('applied'),
    written: taken.filter((how) => how === 'written').length,
    signalled: taken.filter((how) => how === 'signalled').length,
    rejected: count('rejected'),
    failed: count('failed'),
    away: count('away'),
    unknown: count('unknown'),
    pending: count('not yet') + waiting + count('needs restart'),
    needsRestart: count('needs restart'),
    waiting,
    joining,
    ended,
    enough,
    unbridged: unbridged.slice(0, limits.followMissingMax),
    missing: ended ? missing.slice(0, limits.followMissingMax).map((row) => wireRow(context, row)) : [],
    unreachableMembers: unreachable.map((member) => context.hub.nameOf(member)),
    revision: context.member.store.revision('system'),
  }
}

const takesTime = ({ is, witness: { process } }: Settled): boolean =>
  process.placement !== undefined || !process.live || is === 'unproven'

function wireSettling({ unsettled, unknownRoles, unchecked, idleMetrics }: Progress, ended: boolean): Settling {
  const inState = (...states: Settled['is'][]): Progress['unsettled'] =>
    unsettled.filter(([, one]) => states.includes(one.is))
  const [broken, coming, skipped] = [inState('broken', 'refused'), inState('coming', 'unproven'), inState('skipped')]
  const wire = (some: Progress['unsettled'], max: number): UnsettledProcess[] =>
    some.slice(0, max).map(([path, { state, reason, witness }]) => ({
      role: roleOf(path),
      instance: instanceOf(path),
      state,
      reason,
      wasSick: clearsChange(witness),
    }))
  return {
    unhealthy: inState('broken').length,
    deploying: coming.filter(([, one]) => takesTime(one)).length,
    unsettled: wire([...broken, ...coming], ended ? limits.followMissingMax : 1),
    skipped: wire(skipped, ended ? limits.followMissingMax : 0),
    skippedCount: skipped.length,
    unchecked,
    idleMetrics: idleMetrics.slice(0, limits.metricsMax),
    unknownRoles: [...unknownRoles],
  }
}

const wireRow = (context: ConfigContext, { entry, status }: Row): LedgerRow =>
  rowOf(entry, status, context.hub.nameOf(entry.member))
