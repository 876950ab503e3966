/** Changes.Follow: reports a change set's progress until enough processes have applied it, or too many refused it. */

import type { FollowRequest__Output, FollowView, LedgerRow, Settling, UnsettledProcess } from '@keeper/proto'
import { ChangeFlag } from '../../../base/change-flag.js'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { instanceOf, roleOf } from '../../../model/process.js'
import { countRecords } from '../../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { verdictOnWire } from '../../../model/verdict/examination.js'
import type { Settled } from '../../../model/verdict/settled.js'
import { type Caller, type Sink, uint } from '../../../session/grpc/calls.js'
import type { LedgerStatus } from '../../../session/ledger-status.js'
import type { ConfigContext } from '../context.js'
import { type FollowProgress, type Goal, progressOf } from './follow-progress.js'
import { withVerdict } from './follow-verdict.js'
import { type Row, readLedger } from './followed-ledger.js'
import { keptValueTest } from './kept-values.js'
import { rowOf } from './ledger-view.js'
import { type Assessment, SettlingProcesses } from './settling.js'

export async function followChange(
  context: ConfigContext,
  request: FollowRequest__Output,
  sink: Sink<FollowView>,
  { signal }: Pick<Caller, 'signal'>,
): Promise<void> {
  const wanted = goalOf(request)
  const timeoutMs = Math.min(request.timeoutMs || limits.applyWaitDefaultMs, limits.applyWaitMaxMs)
  await awaitRevision(context, wanted.revision, signal)
  const { clock, member } = context
  const keepsValues = keptValueTest(member.store, wanted)
  const ended = new AbortController()
  const changes = new ChangeFlag(ended.signal)
  let before: FollowProgress | undefined
  const wake = (): void => changes.note()
  // Only the default namespace has roles.
  const settling =
    request.settled && wanted.namespace === DEFAULT_NAMESPACE ? new SettlingProcesses(context, wanted, wake) : undefined
  const unlisten = member.onApplied(() => before?.unbridged[0] && wake())
  const endsAt = clock.monotonic() + timeoutMs
  const cancel = clock.setTimer(timeoutMs, () => ended.abort())
  signal.addEventListener('abort', () => ended.abort(), { once: true })
  const mayLack = wanted.count > 0 || wanted.share < 1 ? limits.waitOpenPushes : 0
  const pushMs = countRecords(member.store, wanted.namespace, 'instance') * limits.waitPushPerProcessMs
  const isOneView = typeof request.watchMs === 'number'
  const isOver = ({ enough, cannotSucceed }: FollowProgress): boolean =>
    ended.signal.aborted || enough || cannotSucceed || isOneView
  try {
    for (;;) {
      const leftMs = isOneView ? 0 : Math.max(0, endsAt - clock.monotonic())
      const holdMs = Math.min(leftMs, Math.max(limits.waitHealthMs, before ? 0 : pushMs))
      const ledger = await readLedger(context, wanted, { holdMs, mayLack })
      const progressBy = (assessment: Assessment | undefined): FollowProgress => {
        const counted = progressOf(context, wanted, { ...ledger, keepsValues }, assessment?.settled)
        return settling && assessment
          ? withVerdict(counted, before, { goal: wanted, settling, assessment, isOneView })
          : counted
      }
      // A cached check of the processes may show progress, but only a fresh one ends the wait.
      const recent = settling?.recent && progressBy(settling.recent)
      const view = recent && !isOver(recent) ? recent : progressBy(await settling?.assess(ledger.readers))
      const over = isOver(view)
      const troubled = (over && (await settling?.troubled())) || []
      sink.send({
        ...wireView(context, view, over),
        ...(request.settled && { settling: { ...wireSettling(view, over), troubled } }),
        ...(over && view.verdict && { verdict: verdictOnWire(view.verdict) }),
      })
      if (over) return
      // Most waits end with their first view, and need no watch. A row may have changed since that view.
      if (!before) {
        context.push.cluster.watch(wanted.names, ended.signal, wake)
        wake()
      }
      before = view
      await sink.writable()
      // The end of a burst of joins changes no row.
      const joinsMs = view.joining > 0 ? limits.reconnectStormOverMs : undefined
      const pauseMs = view.unbridged.length > 0 ? limits.bridgeWaitMs : joinsMs
      // After the timeout one last view shows the missing processes.
      await changes.waitAtMost(clock, pauseMs).catch(() => {})
      if (signal.aborted) return
    }
  } finally {
    unlisten()
    settling?.close()
    cancel()
    ended.abort()
  }
}

function goalOf(request: FollowRequest__Output): Goal {
  const { share, count, names, selector } = request
  if (!(share >= 0 && share <= 1)) throw invalidArgument(`share is between 0 and 1, not ${share}`)
  if (names.length === 0) throw invalidArgument('name the configs to follow')
  const namespace = request.namespace || DEFAULT_NAMESPACE
  return { namespace, revision: uint('revision', request.revision), names, selector, share, count }
}

/** Waits until this member applied the change set, so its store has the wanted values. */
async function awaitRevision({ member }: ConfigContext, revision: number, signal: AbortSignal): Promise<void> {
  await member.linearizableRead({ signal })
  if (member.store.revision('system') < revision)
    throw new KeeperError('E_FUTURE_REVISION', `there is no r${revision} yet`)
}

function wireView(
  context: ConfigContext,
  { processes, unchanged, taken, missing, unreachable, joining, enough, unbridged }: FollowProgress,
  ended: boolean,
): FollowView {
  const count = (status: LedgerStatus) => processes.filter((one) => one === status).length
  const waiting = count('waiting')
  const wireRow = ({ entry, status }: Row): LedgerRow => rowOf(entry, status, context.hub.nameOf(entry.member))
  return {
    processes: processes.length,
    applied: count('applied'),
    unchanged,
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
    missing: ended ? missing.slice(0, limits.followMissingMax).map(wireRow) : [],
    unreachableMembers: unreachable.map((member) => context.hub.nameOf(member)),
    revision: context.member.store.revision('system'),
  }
}

const takesTime = ({ is, sight: { process } }: Settled): boolean =>
  process.placement !== undefined || !process.live || is !== 'coming'

function wireSettling(
  { unsettled, unknownRoles, unchecked, idleMetrics, awaitsVerdict }: FollowProgress,
  ended: boolean,
): Settling {
  const inState = (...states: Settled['is'][]): FollowProgress['unsettled'] =>
    unsettled.filter(([, one]) => states.includes(one.is))
  const [broken, coming, skipped] = [inState('broken'), inState('failing', 'coming', 'unproven'), inState('skipped')]
  const wire = (some: FollowProgress['unsettled'], max: number): UnsettledProcess[] =>
    some.slice(0, max).map(([path, { state, reason, wasSick }]) => ({
      role: roleOf(path),
      instance: instanceOf(path),
      state,
      reason,
      wasSick,
    }))
  return {
    unhealthy: broken.filter(([, { state }]) => state !== 'rejected').length,
    deploying: coming.filter(([, one]) => takesTime(one)).length || Number(awaitsVerdict === true),
    unsettled: wire([...broken, ...coming], ended ? limits.followMissingMax : 1),
    skipped: wire(skipped, ended ? limits.followMissingMax : 0),
    skippedCount: skipped.length,
    unchecked,
    idleMetrics: idleMetrics.slice(0, limits.metricsMax),
    unknownRoles: [...unknownRoles],
  }
}
