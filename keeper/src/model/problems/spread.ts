/** Tracks since when a problem affects each process, so that an old problem does not hide the harm of a new change. */

import { roleOf } from '../process.js'
import type { ProblemRecord } from '../records/problem.js'

/** A problem lists only its first processes. If it has more, its role represents all the others. */
const membersOf = ({ role, processes, count }: ProblemRecord): readonly string[] =>
  count > processes.length ? [...processes, role] : processes

/** `path` is a process or a role. Undefined if the problem does not concern it. */
export function concernedSince(problem: ProblemRecord, path: string): number | undefined {
  const member = membersOf(problem).find((one) => one === path || one === roleOf(path))
  return member === undefined ? undefined : (problem.spreadMs?.[member] ?? problem.sinceMs)
}

/** Returns the next record of a problem, with the times of the processes that it has spread to. */
export function withSpread(before: ProblemRecord | undefined, after: ProblemRecord, nowMs: number): ProblemRecord {
  if (after.role === '' || before?.sinceMs !== after.sinceMs) return after
  const later = membersOf(after)
    .map((member) => [member, concernedSince(before, member) ?? nowMs] as const)
    .filter(([, wallMs]) => wallMs > after.sinceMs)
  return later.length > 0 ? { ...after, spreadMs: Object.fromEntries(later) } : after
}
