/** Decides whether a process fails because of a change, from one of two kinds of evidence. */

import { limits } from '../../base/limits.js'
import type { Health, Moment } from '../health.js'
import { currentRun, type Process } from '../process.js'
import type { HealthCause } from '../records/process.js'

/** How far a change has come at a process. `due`: its configs are on their way, or are not acknowledged. */
export type Arrival = 'not-reached' | 'old-program' | 'awaits-restart' | 'due' | 'applied'

/** What a leader has seen of a process since before the change reached it. A rollout has this. */
export interface Watched {
  readonly kind: 'watched'
  /** True if the process is gone, or cannot be reached. */
  readonly isAbsent: boolean
  /** True if it had the same failure before the change: see `isAsBefore`. */
  readonly isAsBefore: boolean
  /** Its exits with the change, and the reason of the last one. */
  readonly exits: number
  readonly lastExit?: string | undefined
  /** How long it has been unhealthy with the change, and whether its agent was heard in that time. */
  readonly unhealthyMs: number
  readonly isAgentHeard: boolean
  /** How long it has shown signs of life without applying the change. */
  readonly unappliedMs: number
  /** How long it has run without the session that the program before it had. Undefined if it lacks none. */
  readonly unjoinedMs?: number | undefined
  /** Why no host can run its new program. */
  readonly hostFault?: string | undefined
  /** The role's time limit for a start. */
  readonly startMs: number
}

/** What the records say, for a client that begins to wait at any time. `--wait` has this. */
export interface Recorded extends Moment {
  readonly kind: 'recorded'
  readonly process: Process
  /** Unix time from which the change could reach the process; infinite while the change cannot reach it. */
  readonly reachedMs: number
  /** Unix time at which the process applied the changed configs; 0 if it has not, or reads none. */
  readonly appliedMs: number
  /** True if the process's host has no agent that reports. */
  readonly isHostDisconnected: boolean
}

export interface Blame {
  /** How the process fails with the change. */
  readonly failure?: string | undefined
  /** True if waiting for the process would not help. */
  readonly isAbsent: boolean
  /** True if it is as unhealthy as it was without the change. */
  readonly isAsBefore?: boolean
  /** Why its health does not count yet, for or against the change. */
  readonly doubt?: { readonly state: 'starting' | 'not yet'; readonly reason: string } | undefined
}

export const blameOf = (health: Health, arrival: Arrival, evidence: Watched | Recorded): Blame =>
  evidence.kind === 'watched' ? blameByWatch(health, arrival, evidence) : blameByRecords(health, arrival, evidence)

/** The number of exits that a process may have with the change. */
export const EXITS_MAX = 1

/** Whether a process that is unhealthy for this cause was up once, and may still serve. */
export const stillRuns = (cause: HealthCause | undefined): boolean => cause === 'probe' || cause === 'hung'

/**
 * Is this the failure that the process had before the change? A restart clears a hang, but a probe that fails for an
 * external reason makes the next process `late`.
 */
export function isAsBefore(before: HealthCause | undefined, cause: HealthCause | undefined, exits: number): boolean {
  if (!stillRuns(before)) return !stillRuns(cause)
  if (cause === undefined) return before === 'probe' || exits === 0
  return cause === before || (before === 'probe' && cause === 'late')
}

function blameByWatch(health: Health, arrival: Arrival, watched: Watched): Blame {
  const { isAbsent, isAsBefore, unjoinedMs, unappliedMs, startMs } = watched
  if (arrival === 'not-reached' || arrival === 'awaits-restart') return { isAbsent }
  if (arrival === 'old-program') return { isAbsent, failure: isAbsent ? undefined : watched.hostFault }
  const within = `within ${startMs / 1_000} s`
  const unjoined = `it has not joined ${within}, as the program before did. A program without the SDK needs deploy.up.`
  const failure =
    (isAsBefore ? undefined : (exitFailure(watched) ?? (isAbsent ? undefined : healthFailure(health, watched)))) ??
    ((unjoinedMs ?? 0) > startMs ? unjoined : undefined) ??
    (unappliedMs > startMs ? `did not apply the change ${within}` : undefined)
  const doubt = unjoinedMs === undefined ? undefined : ({ state: 'starting', reason: 'it has not joined' } as const)
  return { isAbsent, isAsBefore, failure, doubt }
}

function exitFailure({ exits, lastExit }: Watched): string | undefined {
  if (exits <= EXITS_MAX) return undefined
  return `exited ${exits === 2 ? 'twice' : `${exits} times`}${lastExit ? `: ${lastExit}` : ''}`
}

/** The reason of a process that has been unhealthy for long enough. The report of an agent that died proves nothing. */
function healthFailure(
  { state, cause, reason }: Health,
  { unhealthyMs, isAgentHeard, startMs }: Watched,
): string | undefined {
  if (state !== 'unhealthy') return undefined
  if (cause === 'cannot-start') return reason
  if (cause === 'late') return isAgentHeard ? reason : undefined
  // The SDK tries a failed `start` again.
  if (cause === 'start-failed')
    return unhealthyMs > Math.max(startMs, limits.launchMsMin)
      ? `not up within ${startMs / 1_000} s: ${reason}`
      : undefined
  return unhealthyMs >= limits.rolloutAlikeMs && isAgentHeard ? reason : undefined
}

function blameByRecords(health: Health, arrival: Arrival, recorded: Recorded): Blame {
  if (health.state === 'unknown') return { isAbsent: staysUnknown(health, recorded) }
  if (health.state !== 'unhealthy') return { isAbsent: false, doubt: unsteadiness(recorded) }
  const isOutdated = arrival === 'old-program' || arrival === 'awaits-restart'
  if (failsSinceChange(health, isOutdated, recorded)) return { isAbsent: false, failure: health.reason }
  return { isAbsent: false, doubt: { state: 'not yet', reason: `${whyUndecided(health, recorded)}: ${health.reason}` } }
}

/** A program with the SDK is healthy as soon as it joins, but may still exit on its first config. */
function unsteadiness({ process, nowMs, appliedMs }: Recorded): Blame['doubt'] {
  if (nowMs - (currentRun(process)?.sinceWallMs ?? 0) < limits.waitSteadyMs)
    return { state: 'starting', reason: 'it has just come up' }
  const mayStillCrash = process.placement !== undefined && nowMs - appliedMs < limits.waitSteadyMs
  return mayStillCrash ? { state: 'not yet', reason: 'it has just applied the change' } : undefined
}

function whyUndecided({ cause }: Health, { process, appliedMs }: Recorded): string {
  if (cause === 'hung') return 'it hangs, and takes the change only by a restart'
  const isUnproven = cause === 'crashing' && appliedMs > 0 && currentRun(process)?.state === 'running'
  return isUnproven ? 'it has the change, and has not stayed up long enough yet' : 'the change may still cure it'
}

/**
 * True if waiting will not resolve the `unknown` health. That is so if the host has no agent that reports, or if the
 * process should have reconnected or counted as hung by now.
 */
function staysUnknown({ sinceMs }: Health, { nowMs, ledSinceMs, isHostDisconnected }: Recorded): boolean {
  // `ledSinceMs` is infinite without a leader. The keepers cannot judge a host then, so the wait goes on.
  if (isHostDisconnected) return nowMs >= ledSinceMs
  return sinceMs > 0 && nowMs - Math.max(sinceMs, ledSinceMs) > limits.sessionTtlMs + limits.hungAfterMs
}

/**
 * True if an unhealthy process has also failed since it got the change. The change may be the fix, so only evidence
 * from after it counts. All times are by a keeper's clock.
 */
function failsSinceChange({ cause }: Health, isOutdated: boolean, { process, nowMs, reachedMs }: Recorded): boolean {
  const { placement, live } = process
  if (cause === 'unplaced') return nowMs >= reachedMs
  if (isOutdated) return false
  const run = currentRun(process)
  // Without a change, as after a rollout has gone back, an attempt that has outlived the previous one may be the cure.
  const lastAgeMs = run?.exits.at(-1)?.ageMs ?? Number.POSITIVE_INFINITY
  const hasOutlived = run?.state === 'running' && nowMs - run.sinceWallMs > lastAgeMs
  if (reachedMs === 0 && cause === 'crashing' && hasOutlived) return false
  // The process was started after the change reached it.
  if (placement && placement.wallMs >= reachedMs) return true
  // The crash loop began only after the change.
  if (cause === 'crashing' && run?.failingSinceWallMs && run.failingSinceWallMs >= reachedMs) return true
  const exit = run?.restarts ? run.exits.at(-1) : undefined
  if (run && exit && (cause === 'crashing' || cause === 'late')) {
    // Estimate when the exited attempt began. It counts if it began after the change, or the change is old.
    const beganMs = run.sinceWallMs - (exit.ageMs ?? limits.waitRecoveryMs)
    return run.state === 'backoff' && (beganMs >= reachedMs || nowMs - reachedMs > limits.crashLoopMs)
  }
  // Otherwise it fails if it joined after the change, or if the change has had its time to fix it.
  return (live !== undefined && live.startedWallMs >= reachedMs) || nowMs - reachedMs > limits.waitRecoveryMs
}
