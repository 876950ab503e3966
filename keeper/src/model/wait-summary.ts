/** How far a change has come, in one line, for the command line, the console and the stored reason of a take-back. */

import type { FollowView__Output } from '@keeper/proto'

/** For a program that reads config files, Keeper may know only that the file was written, or the program signalled. */
interface Counts {
  /** Includes `written` and `signalled`. */
  readonly applied: number
  readonly processes: number
  readonly written: number
  readonly signalled: number
}

/** `3/3 applied`, `3/3 written`, `1/3 applied, 2 signalled`. */
export function deliverySummary({ applied, processes, written, signalled }: Counts): string {
  const counts = Object.entries({ applied: applied - written - signalled, signalled, written })
  // Only the first count above zero is printed with the total.
  const [[state, count] = ['applied', 0], ...rest] = counts.filter(([, each]) => each > 0)
  return [`${count}/${processes} ${state}`, ...rest.map((pair) => pair.reverse().join(' '))].join(', ')
}

/** `187/200 applied, 1 rejected, 12 not yet`. */
export function summary(view: Omit<FollowView__Output, 'missing' | 'unreachableMembers'>): string {
  const notYet = view.pending - view.waiting - view.needsRestart
  const rest = [
    [view.rejected, 'rejected'],
    [view.failed, 'failed'],
    [view.settling?.unhealthy ?? 0, 'unhealthy'],
    [view.away, 'away'],
    [view.unknown, 'unknown'],
    [view.waiting, 'waiting for their turn'],
    [notYet, 'not yet'],
    [view.needsRestart, view.needsRestart === 1 ? 'needs a restart' : 'need a restart'],
    [view.settling?.skippedCount ?? 0, 'skipped'],
    [view.unchanged, 'unchanged'],
  ] as const
  const otherCounts = rest.filter(([count]) => count > 0).map(([count, what]) => `, ${count} ${what}`)
  const nodes = view.unbridged.length > 0 ? `, ${view.unbridged.length} not bridged` : ''
  const stillJoining = view.joining > 0 ? `, at least ${view.joining} still joining` : ''
  const touched = { ...view, applied: view.applied - view.unchanged, processes: view.processes - view.unchanged }
  return `${deliverySummary(touched)}${otherCounts.join('')}${stillJoining}${nodes}`
}

export const NO_PROCESS = 'no process concerned'

/** The summary of a wait that has ended. */
export function headline(view: FollowView__Output): string {
  const isEmpty = view.processes + view.joining + view.unbridged.length === 0 && !view.settling?.skippedCount
  return isEmpty ? NO_PROCESS : summary(view)
}
