/** Lets the stored verdict end a wait. */

import type { Told } from '../../../model/verdict/examination.js'
import { isMajority } from '../../../model/verdict/goal.js'
import type { FollowProgress, Goal } from './follow-progress.js'
import { isRefusal } from './followed-ledger.js'
import type { Hearing, SettlingProcesses } from './settling.js'

interface Judging {
  readonly goal: Goal
  readonly settling: SettlingProcesses
  readonly hearing: Hearing
  readonly isOneView: boolean
}

/** Waves must not go on from a site whose keepers cannot watch. */
const unwatched: Told = {
  is: 'inconclusive',
  cause: 'blocked',
  role: '',
  reason: 'no keeper has watched it: finish the upgrade of the keepers, and run the command again',
}

/** Lets the stored verdict decide, so that no wait says anything else. `before` is the previous view. */
export function withVerdict(
  seen: FollowProgress,
  before: FollowProgress | undefined,
  { goal, settling, hearing, isOneView }: Judging,
): FollowProgress {
  const isPartial = goal.count > 0 || goal.share < 1
  const stored = settling.verdict(hearing, isPartial && seen.enough && !isMajority(goal))
  // A change set from before the upgrade has no record, so its counts decide.
  if (!stored) return { ...seen, verdict: isOneView && !settling.storesVerdicts ? unwatched : undefined }
  const { is, fate, tally } = stored
  if (is === 'bad') {
    // After a take-back, every process has the live value, but not the change.
    const last = fate === 'went-back' ? withoutChange(before ?? seen, stored, !before) : seen
    return { ...last, verdict: stored, enough: false, cannotSucceed: true }
  }
  // A goal below all processes does without the doubtful ones, once another is well with the change.
  const isWaived =
    is === 'inconclusive' && isPartial && seen.isEnoughWithSilent && !!tally?.changedWell && stored.cause !== 'harm'
  const verdict = withBridge(isWaived ? { ...stored, is: 'good', cause: 'proven' } : stored, seen)
  if (verdict.is === 'inconclusive') return { ...seen, verdict, enough: false, cannotSucceed: !seen.isRollingOut }
  if (verdict.is !== 'pending') return { ...seen, verdict }
  // Failures end the wait only by their verdict, because the keepers may be about to take the change back.
  // The leader says `watching` once it has the first counts of requests, and they look well.
  const awaitsCounts = hearing.countsErrors && !isPartial && verdict.cause !== 'watching'
  const isAwaited = hearing.isHarming || seen.awaitsCure || awaitsCounts || hasRefusal(seen, hearing)
  return {
    ...seen,
    verdict,
    enough: seen.enough && !isAwaited,
    cannotSucceed: seen.cannotSucceed && !isAwaited,
    awaitsVerdict: isAwaited,
  }
}

/** The failure of a process that was sick before takes nothing back. */
function hasRefusal({ processes, refusedOutside }: FollowProgress, { leader }: Hearing): boolean {
  const sick = new Set(Object.values(leader.watches).flatMap((one) => one?.sick ?? []))
  return processes.some(isRefusal) || refusedOutside.some((path) => !sick.has(path))
}

/** No watch sees the nodes of the ZooKeeper bridge. */
function withBridge(verdict: Told, { unbridged }: FollowProgress): Told {
  const node = unbridged.find(({ failed }) => failed) ?? unbridged[0]
  if (!node) return verdict
  const reason = `ZooKeeper's clients lack ${node.name}`
  if (node.failed) return { ...verdict, is: 'bad', cause: 'refused', reason, fate: 'stays' }
  return verdict.is === 'good' ? { ...verdict, is: 'pending', cause: 'arriving', reason } : verdict
}

/** The counts of a change that has gone back. `isLate`: the ledger knows nothing of it any more. */
function withoutChange(seen: FollowProgress, { cause }: Told, isLate: boolean): FollowProgress {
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
