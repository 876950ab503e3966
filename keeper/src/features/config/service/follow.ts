/** Changes.Follow: reports a change set's progress until enough processes have applied it, or too many refused it. */

import type { FollowRequest__Output, FollowView, LedgerRow, Settling, UnsettledProcess } from '@keeper/proto'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { hashFor, inAudience, matches, variantFor } from '../../../model/audience.js'
import type { Unbridged } from '../../../model/bridge.js'
import { instanceOf, pathOf, roleOf } from '../../../model/process.js'
import { readRecord, type Stored } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { desiredConfig } from '../../../model/rollout/record.js'
import type { Delivery } from '../../../model/status/row.js'
import { idleMetricsOf } from '../../../model/verdict/outcome.js'
import type { Settled } from '../../../model/verdict/settled.js'
import { verdictOnWire } from '../../../model/verdict/trial.js'
import { type Caller, type Sink, uint } from '../../../session/grpc/calls.js'
import { type LedgerStatus, ledgerStatusOf, worse } from '../../../session/ledger-status.js'
import type { LedgerEntry, Taken } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'
import { ProcessLabels } from '../records/process-labels.js'
import { ledgerChanges, ledgerEntries, rowOf } from './ledger-view.js'
import { changedSecretTest } from './secret-history.js'
import {
  type Circumstances,
  type Followed,
  type Reader,
  type Readers,
  readsNone,
  rolloutAt,
  SettlingProcesses,
} from './settling.js'

type Labels = Readonly<Record<string, string>>

/** The processes to count, and how many must apply. */
interface Goal extends Followed {
  readonly namespace: string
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
  const isOver = ({ enough, cannotSucceed }: Progress): boolean =>
    ended.signal.aborted || enough || cannotSucceed || wanted.watchMs !== undefined
  try {
    for (;;) {
      const ledger = await readLedger(context, wanted, labels)
      // A recent look at the processes may show progress, but only a fresh one ends the wait.
      const recent = settling?.recent && progressOf(context, wanted, ledger, settling.recent.settled)
      const hearing = recent && !isOver(recent) ? undefined : await settling?.hear(ledger.readers)
      const view = recent && !hearing ? recent : progressOf(context, wanted, ledger, hearing?.settled)
      const over = isOver(view)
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
    needsRollout: !(isPartial && enough),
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

interface Row {
  readonly entry: LedgerEntry
  readonly status: LedgerStatus
}

/** The ledger rows of the followed configs, summarized by process. */
interface LedgerSummary {
  /** By process path: its worst status (state, from `rejected` to `applied`) over the followed configs. */
  readonly worst: ReadonlyMap<string, LedgerStatus>
  /** By process path: its least confirmed delivery of a rendered file, `written` or `signalled`. */
  readonly weakest: ReadonlyMap<string, Taken>
  readonly readers: Readers
  readonly missing: readonly Row[]
  readonly unreachable: readonly number[]
  /** The number of processes in a burst of joins. They have no ledger rows yet. */
  readonly joining: number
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

async function readLedger(context: ConfigContext, wanted: Goal, known: ProcessLabels): Promise<LedgerSummary> {
  const { rows, unreachable, joining = 0 } = await ledgerEntries(context, wanted.namespace, wanted.names)
  const silent = new Set(unreachable)
  const labels = byProcess(known.read(context.member.store, wanted.namespace))
  const records = new Map(wanted.names.map((name) => [name, awaitedRecord(context, wanted, name)]))
  const namesChangedSecret = changedSecretTest(context.member.store, wanted)
  const worst = new Map<string, LedgerStatus>()
  const weakest = new Map<string, Taken>()
  const readers = new Map<string, Reader>()
  /** By process: the worst of its rows that the change has touched. */
  const touched = new Map<string, Row>()
  const missing: Row[] = []
  for (const entry of rows) {
    const key = processKey(entry)
    const own = labels.get(key)
    if (!matches(wanted.selector, own ?? ownLabels(entry))) continue
    const record = records.get(entry.name)?.(own ?? ownLabels(entry))
    // The member of the process may not know of the secret's change yet.
    const lacksSecret =
      own && entry.wantedRevision < wanted.revision && namesChangedSecret(hashFor(record?.record, own))
    const status = lacksSecret ? lackingStatus(entry, silent) : currentStatus(entry, silent, record, own)
    // The wait goes on for a process that its agent restarts.
    const awaited = status === 'needs restart' && entry.restartBy === 'agent' ? 'not yet' : status
    worst.set(key, worse(awaited, worst.get(key) ?? awaited))
    if (entry.taken && weakest.get(key) !== 'written') weakest.set(key, entry.taken)
    if (status !== 'applied') missing.push({ entry, status })
    const isTouched = entry.wantedRevision >= wanted.revision || (status !== 'applied' && !isRefusal(status))
    if (isTouched && worse(status, touched.get(key)?.status ?? status) === status) touched.set(key, { entry, status })
    // `own` is undefined for a program that reads by HTTP, because it has no session.
    const appliedMs = own && Math.max(entry.atUnixMs, readers.get(key)?.appliedMs ?? 0)
    readers.set(key, { delivery: deliveryIn(touched.get(key)), appliedMs })
  }
  return { worst, weakest, readers, missing, unreachable, joining }
}

const deliveries: Partial<Record<LedgerStatus, Delivery['state']>> = {
  applied: 'has',
  waiting: 'spread',
  'needs restart': 'restart',
}

function deliveryIn(row: Row | undefined): Delivery {
  if (!row) return readsNone
  const { status, entry } = row
  if (!isRefusal(status)) return { state: deliveries[status] ?? 'due', isUnsent: entry.lacking || status === 'unknown' }
  const hasFailed = status === 'failed'
  return {
    state: 'refused',
    hasFailed,
    refusal: `${hasFailed ? 'failed on' : 'refused'} ${entry.name}: ${entry.reason}`,
  }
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

const isRefusal = (status: string): boolean => status === 'rejected' || status === 'failed'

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

/** The record that a process must have. A later rollout counts only for the processes that it has reached. */
function awaitedRecord(
  { member }: ConfigContext,
  { namespace, revision }: Goal,
  name: string,
): (labels: Labels) => Stored<ConfigRecord> | undefined {
  const newest = readRecord(member.store, namespace, 'config', name)
  const desiredFor = desiredConfig(member.store, namespace, name)
  return (labels) => (newest?.modRevision === revision ? newest : desiredFor(labels))
}

/**
 * Returns a process's state with one config. It compares with this member's store, because the process's own member may
 * lag. A process outside the audience, or of a removed config, counts as done.
 */
function currentStatus(
  entry: LedgerEntry,
  silent: ReadonlySet<number>,
  awaited: Stored<ConfigRecord> | undefined,
  labels: Labels | undefined,
): LedgerStatus {
  if (!awaited || awaited.record.removed) return ledgerStatusOf(entry, silent, true)
  const { record, modRevision } = awaited
  if (labels && !inAudience(record.audience, labels)) return ledgerStatusOf(entry, silent, true)
  // The labels of a program that reads by HTTP are not known here, so any variant may be its own.
  const variants = labels ? [variantFor(record, labels) ?? []].flat() : record.variants
  // A value with its secrets in place has another hash than its variant.
  const isWanted = variants.some(
    ({ hash, revision }) =>
      hash === entry.wantedHash || (record.secrets && entry.wantedRevision >= (revision || modRevision)),
  )
  return isWanted ? ledgerStatusOf(entry, silent) : lackingStatus(entry, silent)
}

const lackingStatus = (entry: LedgerEntry, silent: ReadonlySet<number>): LedgerStatus =>
  ledgerStatusOf({ ...entry, lacking: true }, silent, false)

const processKey = ({ cluster = '', role = '', instance = '' }: Labels | LedgerEntry): string =>
  pathOf({ cluster, role, instance })

const byProcess = (all: readonly Labels[]): Map<string, Labels> => new Map(all.map((one) => [processKey(one), one]))

const ownLabels = ({ cluster, role, instance }: LedgerEntry): Labels => ({ cluster, role, instance })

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
      wasSick: witness.wasSick || (witness.hasMissedBefore && witness.says === 'well'),
    }))
  return {
    unhealthy: inState('broken').length,
    deploying: coming.filter(
      ([
        ,
        {
          is,
          witness: { process },
        },
      ]) => process.placement || !process.live || is === 'unproven',
    ).length,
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
