/** Computes the start time and the suspects of a recurring problem. */

import type { ProblemRecord, Suspect } from '../../model/records/problem.js'
import type { ProblemFinding } from './findings.js'
import type { Suspects } from './suspects.js'

/**
 * Returns a fresh record if a recurring problem is really new: its suspect's config was fixed before the problem
 * ended, and there has been another change since. Otherwise it returns undefined.
 */
export function afterRepair(
  finder: Suspects,
  before: ProblemRecord,
  problem: ProblemFinding['problem'],
  nowMs: number,
): ProblemRecord | undefined {
  const { endedMs = 0 } = before
  const [first] = before.suspects
  const suspects = finder.of({ ...problem, sinceMs: nowMs })
  const [newest] = suspects
  const wasRepaired = suspects.some(
    ({ name, revision, wallMs }) => name === first?.name && revision > first.revision && wallMs <= endedMs,
  )
  if (!wasRepaired || !newest || newest.wallMs <= endedMs) return undefined
  const sinceMs = Math.max(problem.sinceMs, newest.reachedMs)
  return { v: 1, storeEpoch: before.storeEpoch, ...problem, sinceMs, suspects }
}

/** When a problem began: never before its previous end, and never before one of its new suspects. */
export function sinceOf(
  before: ProblemRecord | undefined,
  problem: ProblemFinding['problem'],
  added: readonly Suspect[],
  nowMs: number,
): number {
  const ownMs = before && !before.endedMs ? before.sinceMs : Math.max(problem.sinceMs, before?.endedMs ?? 0)
  return Math.min(nowMs, Math.max(ownMs, ...added.map(({ reachedMs }) => reachedMs)))
}
