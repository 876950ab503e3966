/** Reads the list of problems. */

import type { StoreReader } from '../../store/types.js'
import { readRecords } from '../read.js'
import type { Problem, ProblemKind, ProblemRecord } from '../records/problem.js'
import { problemKinds } from '../records/problem.js'
import type { Cause } from '../records/process.js'
import { DEFAULT_NAMESPACE } from '../records.js'

/** The cluster version that the list needs. An older leader keeps none, and an older member reports nothing. */
export const problemsSince = 8

/** The kind of problem that an unhealthy process has. */
export const kindsByCause: Readonly<Record<Cause, ProblemKind>> = {
  unplaced: 'not-running',
  'cannot-start': 'not-running',
  late: 'unhealthy',
  probe: 'unhealthy',
  crashing: 'crashing',
  'start-failed': 'start-failed',
  hung: 'blocked',
}

/** The path of a problem's record: there is one for each kind and role, host, keeper or source. */
export const problemPath = ({ kind, role, subject }: Pick<Problem, 'kind' | 'role' | 'subject'>): string =>
  `${kind}/${role || (kind === 'no-leader' ? '' : subject.slice(-200))}`

export const worstFirst = <One extends Pick<Problem, 'kind' | 'count'>>(problems: readonly One[]): One[] =>
  problems.toSorted((a, b) => problemKinds.indexOf(a.kind) - problemKinds.indexOf(b.kind) || b.count - a.count)

/** The open problems of a namespace, the worst first. Those of keepers and hosts lie in the default namespace. */
export const readProblems = (store: StoreReader, namespace: string = DEFAULT_NAMESPACE): ProblemRecord[] =>
  worstFirst(readRecords(store, namespace, 'problem').flatMap(({ record }) => (record.endedMs ? [] : record)))

/** Builds a problem that belongs to no role. */
export const problemOf = (kind: Problem['kind'], subject: string, more: Partial<Problem> = {}): Problem => ({
  kind,
  subject,
  role: '',
  sinceMs: 0,
  reason: '',
  processes: [],
  count: 0,
  suspects: [],
  ...more,
})
