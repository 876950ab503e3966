import type { StoreReader } from '../../store/types.js'
import { readRecords } from '../read.js'
import { ACCESS_CONFIG } from '../records/access.js'
import type { Problem, ProblemKind, ProblemRecord } from '../records/problem.js'
import { problemKinds } from '../records/problem.js'
import type { HealthCause } from '../records/process.js'
import { DEFAULT_NAMESPACE } from '../records.js'

export const kindsByCause: Readonly<Record<HealthCause, ProblemKind>> = {
  unplaced: 'not-running',
  'cannot-start': 'not-running',
  late: 'unhealthy',
  probe: 'unhealthy',
  crashing: 'crashing',
  'start-failed': 'start-failed',
  hung: 'blocked',
}

/**
 * The path of a problem's record. There is one record per kind and subject. The subject is the problem's role if it
 * has one, and otherwise a host, keeper or source. `no-leader` has a single record.
 */
export const problemPath = ({ kind, role, subject }: Pick<Problem, 'kind' | 'role' | 'subject'>): string =>
  `${kind}/${role || (kind === 'no-leader' ? '' : subject.slice(-200))}`

export const worstFirst = <One extends Pick<Problem, 'kind' | 'count'>>(problems: readonly One[]): One[] =>
  problems.toSorted((a, b) => problemKinds.indexOf(a.kind) - problemKinds.indexOf(b.kind) || b.count - a.count)

/** The open problems of a namespace, the worst first. Problems of keepers and hosts are in the default namespace. */
export const readProblems = (store: StoreReader, namespace: string = DEFAULT_NAMESPACE): ProblemRecord[] =>
  worstFirst(readRecords(store, namespace, 'problem').flatMap(({ record }) => (record.endedMs ? [] : record)))

/** Builds a problem that belongs to no role. Its `suspects`, the changes that may have caused it, start empty. */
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

/** True for a subject that a client must be allowed to read: the access file, a ZooKeeper path or a token. */
export const isGuarded = (subject: string): boolean =>
  subject === ACCESS_CONFIG || subject.startsWith('zk:/') || subject.startsWith('token:')
