/** How far a wait has come, in one line. Errors have these lines, and so has the stored reason of a take-back. */

import type { FollowView__Output } from '@keeper/proto'
import { briefList } from '../base/brief-list.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { groupBy } from '../base/lists.js'
import { oneLine } from '../base/one-line.js'
import type { Unfinished } from './types.js'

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
  ] as const
  const otherCounts = rest.filter(([count]) => count > 0).map(([count, what]) => `, ${count} ${what}`)
  const nodes = view.unbridged.length > 0 ? `, ${view.unbridged.length} not bridged` : ''
  const stillJoining = view.joining > 0 ? `, at least ${view.joining} still joining` : ''
  return `${deliverySummary(view)}${otherCounts.join('')}${stillJoining}${nodes}`
}

/** The summary of a wait that has ended. */
export function headline(view: FollowView__Output): string {
  const isEmpty = view.processes + view.joining + view.unbridged.length === 0 && !view.settling?.skippedCount
  return isEmpty ? 'no process concerned' : summary(view)
}

/** Names all that are left, by their state and reason. Those that are not up come first, as the others wait for them. */
export function unfinishedText(left: readonly Unfinished[] | KeeperError): string {
  if (left instanceof KeeperError) return left.message
  const sorted = left.toSorted((a, b) => Number(a.up === true) - Number(b.up === true))
  const groups = [...groupBy(sorted, ({ state, reason }) => `${state}${reason && `: ${oneLine(reason)}`}`)]
  const namesOf = (some: readonly Unfinished[]): string =>
    briefList(
      some.map(({ name }) => name),
      limits.waitsShownMax,
    )
  const shown = groups.slice(0, limits.waitsShownMax).map(([text, all]) => `${namesOf(all)} ${text}`)
  const others = groups.slice(limits.waitsShownMax).flatMap(([, all]) => all)
  return `${left.length} to go · ${shown.join('; ')}${others.length > 0 ? `; also ${namesOf(others)}` : ''}`
}
