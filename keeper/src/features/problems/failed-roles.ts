/** Finds the failures of discovered roles that came just before a problem. They are its first suspects. */

import { limits } from '../../base/limits.js'
import { plainWords } from '../../model/problems/texts.js'
import { instanceOf, readStop } from '../../model/process.js'
import { readRecords } from '../../model/read.js'
import { FAILURE, type Problem, type ProblemKind, type Suspect } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { StoreReader } from '../../store/types.js'

type Observed = Omit<Problem, 'suspects'>

/** A process is down, or cannot be reached. A keeper may see that a heartbeat later than its callers do. */
const downKinds: readonly ProblemKind[] = [
  ...(['crashing', 'start-failed', 'blocked', 'unhealthy', 'slot-vacant'] as const),
  ...(['not-running', 'lost', 'away', 'unknown', 'refused'] as const),
]

/** A process serves badly. A caller and its provider often show that together, so the provider must have shown it first. */
const degradedKinds: readonly ProblemKind[] = ['errors', 'unmet', 'slow']

/** The problems that the failure of another role can cause. */
const followingKinds: readonly ProblemKind[] = [
  ...degradedKinds,
  ...(['crashing', 'start-failed', 'blocked', 'unhealthy', 'slot-vacant', 'memory', 'handler', 'job-failed'] as const),
]

export const mayFollowFailure = ({ kind }: Pick<Problem, 'kind'>): boolean => followingKinds.includes(kind)

interface Failure {
  readonly wallMs: number
  readonly reason: string
  readonly author?: string
  /** How much later than the problem it may have been seen. */
  readonly lateMs: number
}

/** One suspect for each of `roles` that failed, newest first. `others` are the problems that are or were just seen. */
export function failedRoles(
  store: StoreReader,
  problem: Observed,
  roles: readonly string[],
  others: readonly Observed[],
): Suspect[] {
  const { sinceMs } = problem
  const isJustBefore = ({ wallMs, lateMs }: Failure): boolean =>
    wallMs < sinceMs + lateMs && sinceMs - wallMs <= limits.suspectFailureAgeMs
  return roles
    .flatMap((name): Suspect[] => {
      const failures = name === problem.role ? [] : [...endsIn(store, name), ...problemsOf(name, others)]
      const [first] = failures.filter(isJustBefore).sort((a, b) => a.wallMs - b.wallMs)
      if (!first) return []
      const { wallMs, author = '' } = first
      const reachedMs = Math.min(wallMs, sinceMs)
      const reason = first.reason.slice(0, limits.eventTextChars)
      return [{ action: FAILURE, name, revision: 0, wallMs, reachedMs, author, reason, others: 0 }]
    })
    .sort((a, b) => b.wallMs - a.wallMs)
}

const problemsOf = (role: string, all: readonly Observed[]): Failure[] =>
  all.flatMap((problem) => {
    const isDown = downKinds.includes(problem.kind)
    if (problem.role !== role || !(isDown || degradedKinds.includes(problem.kind))) return []
    const reason = plainWords({ ...problem, suspects: [] }).title
    return { wallMs: problem.sinceMs, reason, lateMs: isDown ? limits.heartbeatIntervalMs : 0 }
  })

/** The processes of a role that were stopped, or that ended while no other has joined since. Neither opens a problem. */
function endsIn(store: StoreReader, role: string): Failure[] {
  const live = readRecords(store, DEFAULT_NAMESPACE, 'instance', role)
  const joinedMs = live.reduce((newest, { record }) => Math.max(newest, record.startedWallMs), 0)
  const lateMs = limits.heartbeatIntervalMs
  const stops = live.flatMap(({ path }) => {
    const stop = readStop(store, path)
    if (!stop || stop.byAgent) return []
    return { wallMs: stop.wallMs, author: stop.author, reason: `${instanceOf(path)} was stopped`, lateMs }
  })
  const ends = readRecords(store, DEFAULT_NAMESPACE, 'lastword', role).flatMap(({ path, record }) => {
    const { endedWallMs: wallMs, why, reason } = record
    if (why === 'replaced' || wallMs <= joinedMs) return []
    const how = why === 'left' ? 'left' : 'is gone'
    return { wallMs, reason: `${instanceOf(path)} ${how}${reason ? `: ${reason}` : ''}`, lateMs }
  })
  return [...stops, ...ends]
}
