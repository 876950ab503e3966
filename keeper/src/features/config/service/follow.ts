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
import { desiredConfig, readRollouts } from '../../../model/rollout/record.js'
import { type Caller, type Sink, uint } from '../../../session/grpc/calls.js'
import { type LedgerStatus, ledgerStatusOf, worse } from '../../../session/ledger-status.js'
import type { LedgerEntry, Taken } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'
import { ProcessLabels } from '../records/process-labels.js'
import { ledgerChanges, ledgerEntries, rowOf } from './ledger-view.js'
import { changedSecretTest } from './secret-history.js'
import { type AssessedProcess, isHealthyWith, type Readers, SettlingProcesses } from './settling.js'

type Labels = Readonly<Record<string, string>>

/** The processes to count, and how many must apply. */
interface Goal {
  readonly namespace: string
  readonly names: readonly string[]
  readonly revision: number
  readonly selector: Labels
  /** The share of the processes that must apply the change, from 0 to 1. It counts only if `count` is 0. */
  readonly share: number
  /** The number of processes that must apply the change. */
  readonly count: number
}

export async function followChange(
  context: ConfigContext,
  request: FollowRequest__Output,
  sink: Sink<FollowView>,
  { signal }: Pick<Caller, 'signal'>,
): Promise<void> {
  const wanted = goalOf(request)
  const timeoutMs = Math.min(request.timeoutMs || limits.applyWaitDefaultMs, limits.applyWaitMaxMs)
  await awaitRevision(context, wanted.revision, signal)
  const ended = new AbortController()
  const cancel = context.clock.setTimer(timeoutMs, () => ended.abort())
  signal.addEventListener('abort', () => ended.abort(), { once: true })
  const changes = ledgerChanges(context, wanted.names, ended.signal)
  const labels = new ProcessLabels()
  // Only the default namespace has roles.
  const checksHealth = request.settled && wanted.namespace === DEFAULT_NAMESPACE
  const settling = checksHealth ? new SettlingProcesses(context, wanted) : undefined
  const progressAt = (ledger: LedgerSummary, isFinal: boolean): Progress =>
    progressOf(context, wanted, ledger, settling?.read(ledger.readers, isFinal))
  try {
    for (;;) {
      const ledger = await readLedger(context, wanted, labels)
      await settling?.readMetrics(ledger.readers)
      const isOver = ({ enough, cannotSucceed }: Progress): boolean => ended.signal.aborted || enough || cannotSucceed
      const first = progressAt(ledger, false)
      const view = isOver(first) && settling?.isStale ? progressAt(ledger, true) : first
      const over = isOver(view)
      const troubled = over ? ((await settling?.troubled(ledger.worst.keys())) ?? []) : []
      sink.send({
        ...wireView(context, view, over),
        ...(request.settled && { settling: { ...wireSettling(view, over), troubled } }),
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
  readonly unsettled: readonly (readonly [path: string, AssessedProcess])[]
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
  const readers = new Map<string, number>()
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
    const appliedAtMs = status === 'applied' ? entry.atUnixMs : Number.POSITIVE_INFINITY
    // `own` is undefined for a program that reads by HTTP, because it has no session.
    if (own) readers.set(key, Math.max(appliedAtMs, readers.get(key) ?? 0))
  }
  return { worst, weakest, readers, missing, unreachable, joining }
}

/** Combines the ledger with `assessed`, the health of the processes if the request asks for it. */
function progressOf(
  context: ConfigContext,
  wanted: Goal,
  ledger: LedgerSummary,
  assessed: ReadonlyMap<string, AssessedProcess> = new Map(),
): Progress {
  const all = new Map<string, Progress['processes'][number]>(ledger.worst)
  const unsettled: [string, AssessedProcess][] = []
  for (const [path, one] of assessed) {
    const status = all.get(path) ?? 'applied'
    // A process that refused the change or needs a restart keeps that state, whatever its health, unless it is skipped.
    if (isHealthyWith(one) || (one.is !== 'skipped' && (isRefusal(status) || status === 'needs restart'))) {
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
  const unchecked = [...assessed.values()].filter((one) => isHealthyWith(one) && one.isUnchecked).length
  const idleMetrics = [...new Set([...assessed.values()].flatMap(({ idle = [] }) => idle))]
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
  const rollout = readRollouts(context.member.store, wanted.namespace).find(
    ({ revision }) => revision === wanted.revision,
  )
  if (rollout?.record.ended?.as === 'reverted') return { ...seen, enough: false, cannotSucceed: true }
  const { enough, cannotSucceed } = verdict(wanted, processes, joining)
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
function verdict(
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
  const inState = (...states: AssessedProcess['is'][]): Progress['unsettled'] =>
    unsettled.filter(([, one]) => states.includes(one.is))
  const [broken, coming, skipped] = [inState('broken', 'refused'), inState('coming', 'unproven'), inState('skipped')]
  const wire = (some: Progress['unsettled'], max: number): UnsettledProcess[] =>
    some
      .slice(0, max)
      .map(([path, { state, reason }]) => ({ role: roleOf(path), instance: instanceOf(path), state, reason }))
  return {
    unhealthy: inState('broken').length,
    deploying: coming.filter(([, { is, isDeployed }]) => isDeployed || is === 'unproven').length,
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
