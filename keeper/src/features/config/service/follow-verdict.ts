/** Lets the stored verdict end a wait. */

import type { VerdictView } from '../../../model/verdict/examination.js'
import { isMajority } from '../../../model/verdict/goal.js'
import type { FollowProgress, Goal } from './follow-progress.js'
import { isRefusal } from './followed-ledger.js'
import type { Assessment, SettlingProcesses } from './settling.js'

interface Judging {
  readonly goal: Goal
  readonly settling: SettlingProcesses
  readonly assessment: Assessment
  readonly isOneView: boolean
}

/** The verdict during an upgrade. Waves must not continue from a site whose keepers cannot watch. */
const unwatched: VerdictView = {
  is: 'inconclusive',
  cause: 'blocked',
  role: '',
  reason: 'no keeper has watched it: finish the upgrade of the keepers, and run the command again',
}

/** Applies the stored verdict, so that no wait contradicts it. `before` is the previous view. */
export function withVerdict(
  seen: FollowProgress,
  before: FollowProgress | undefined,
  { goal, settling, assessment, isOneView }: Judging,
): FollowProgress {
  const isPartial = goal.count > 0 || goal.share < 1
  const stored = settling.verdict(assessment, isPartial && seen.enough && !isMajority(goal))
  // A change set from before the upgrade has no record, so its counts decide.
  if (!stored) return { ...seen, verdict: isOneView && !settling.storesVerdicts ? unwatched : undefined }
  const { is, fate, tally } = stored
  if (is === 'bad') {
    // After a take-back, every process has the live value, but not the change.
    const last = fate === 'went-back' ? withoutChange(before ?? seen, stored, !before) : seen
    return { ...last, verdict: stored, enough: false, cannotSucceed: true }
  }
  // A goal below all processes ignores the inconclusive ones, once another process is well with the change.
  const isWaived =
    is === 'inconclusive' && isPartial && seen.isEnoughWithSilent && !!tally?.changedWell && stored.cause !== 'harm'
  const verdict = withBridge(isWaived ? { ...stored, is: 'good', cause: 'proven' } : stored, seen)
  if (verdict.is === 'inconclusive') return { ...seen, verdict, enough: false, cannotSucceed: !seen.isRollingOut }
  if (verdict.is !== 'pending') return { ...seen, verdict }
  // Only the verdict on a failure ends the wait, because the keepers may be about to take the change back.
  // The cause becomes `watching` once the leader has the first request counts, and they look fine.
  const awaitsCounts = assessment.countsErrors && !isPartial && verdict.cause !== 'watching'
  const isAwaited = assessment.isHarming || seen.awaitsCure || awaitsCounts || hasRefusal(seen, assessment)
  return {
    ...seen,
    verdict,
    enough: seen.enough && !isAwaited,
    cannotSucceed: seen.cannotSucceed && !isAwaited,
    awaitsVerdict: isAwaited,
  }
}

/** The failure of a process that was sick before takes nothing back. */
function hasRefusal({ processes, refusedOutside }: FollowProgress, { leader }: Assessment): boolean {
  const sick = new Set(Object.values(leader.watches).flatMap((one) => one?.sick ?? []))
  return processes.some(isRefusal) || refusedOutside.some((path) => !sick.has(path))
}

/** No watch sees the nodes of the ZooKeeper bridge. */
function withBridge(verdict: VerdictView, { unbridged }: FollowProgress): VerdictView {
  const node = unbridged.find(({ failed }) => failed) ?? unbridged[0]
  if (!node) return verdict
  const reason = `ZooKeeper's clients lack ${node.name}`
  if (node.failed) return { ...verdict, is: 'bad', cause: 'refused', reason, fate: 'stays' }
  return verdict.is === 'good' ? { ...verdict, is: 'pending', cause: 'arriving', reason } : verdict
}

/** The counts of a change that has gone back. `isLate`: the ledger no longer has rows of that change. */
function withoutChange(seen: FollowProgress, { cause }: VerdictView, isLate: boolean): FollowProgress {
  const unsettled = seen.unsettled.flatMap(([path, one]): FollowProgress['unsettled'] =>
    one.is === 'coming' ? [] : [[path, one.is === 'failing' ? { ...one, is: 'broken' } : one]],
  )
  const processes = seen.processes.map((status) => (status === 'applied' ? 'not yet' : status))
  const hasFailure = processes.some(isRefusal) || unsettled.some(([, { is }]) => is === 'broken')
  const failure = cause === 'refused' ? 'rejected' : 'failed'
  return {
    ...seen,
    unsettled,
    taken: [],
    unchanged: 0,
    missing: isLate ? [] : seen.missing,
    processes: hasFailure ? processes : [failure, ...processes.slice(1)],
  }
}
