/** Decides for `--wait` whether a process has settled after a change, from its health and the time of the change. */

import type { Program } from '@keeper/agent'
import { limits } from '../base/limits.js'
import type { Health, Moment } from './health.js'
import { currentRun, keysCheckOf, type Process } from './process.js'

export interface Settling {
  /** `broken`: unhealthy with the change. `skipped`: not waited for. `coming`: it may still settle. */
  readonly is: 'settled' | 'coming' | 'broken' | 'skipped'
  /** For people: the health state, or `not yet`, `rejected`, `scheduled`, or `outdated` (it runs the old program). */
  readonly state: string
  readonly reason: string
}

export interface SinceChange extends Moment {
  /** Unix time from which the change could reach the process; infinite while the change cannot reach it. */
  readonly reachedMs: number
  /** Unix time at which the process applied the changed configs; 0 if it has not, or reads none. */
  readonly appliedMs: number
  /** True if the process has not been restarted for the change yet. */
  readonly isOutdated: boolean
  /** The program of the role file, if the change includes that file. */
  readonly program?: Program | undefined
  /** True if the process's host has no agent that reports. */
  readonly isHostDisconnected: boolean
}

export function settlingOf(process: Process, health: Health, change: SinceChange): Settling {
  const { placement } = process
  const as = (is: Settling['is']): Settling => ({ is, state: health.state, reason: health.reason })
  if (placement?.job && !process.stopped) return { is: 'skipped', state: 'scheduled', reason: 'it is a job' }
  if (health.state === 'stopped') return as('skipped')
  if (health.state === 'unknown') return as(staysUnknown(health, change) ? 'skipped' : 'coming')
  if (health.state === 'unhealthy')
    return failsWithChange(process, health, change)
      ? as('broken')
      : { is: 'coming', state: 'not yet', reason: `${whyUndecided(process, health, change)}: ${health.reason}` }
  if (health.state === 'starting') return as('coming')
  if (change.isOutdated)
    return { is: 'coming', state: 'outdated', reason: 'it waits for its restart; keeper ps says for what' }
  const keys = change.program && keysCheckOf(process, change.program)
  if (keys?.isPending) return { is: 'coming', state: 'outdated', reason: 'its agent tries the new keys of its role' }
  if (keys?.fault) return { is: 'broken', state: 'rejected', reason: keys.fault }
  // A program with the SDK is healthy as soon as it joins, but may still exit on its first config.
  const isNew = change.nowMs - (currentRun(process)?.sinceWallMs ?? 0) < limits.waitSteadyMs
  if (isNew) return { is: 'coming', state: 'starting', reason: 'it has just come up' }
  const mayStillCrash = placement !== undefined && change.nowMs - change.appliedMs < limits.waitSteadyMs
  return mayStillCrash ? { is: 'coming', state: 'not yet', reason: 'it has just applied the change' } : as('settled')
}

function whyUndecided(process: Process, { cause }: Health, { appliedMs }: SinceChange): string {
  if (cause === 'hung') return 'it hangs, and takes the change only by a restart'
  const isUnproven = cause === 'crashing' && appliedMs > 0 && currentRun(process)?.state === 'running'
  return isUnproven ? 'it has the change, and has not stayed up long enough yet' : 'the change may still cure it'
}

/**
 * True if waiting will not resolve the `unknown` health. That is so if the host has no agent that reports, or if the
 * process should have reconnected or counted as hung by now.
 */
function staysUnknown({ sinceMs }: Health, { nowMs, ledSinceMs, isHostDisconnected }: SinceChange): boolean {
  // `ledSinceMs` is infinite without a leader. The keepers cannot judge a host then, so the wait goes on.
  if (isHostDisconnected) return nowMs >= ledSinceMs
  return sinceMs > 0 && nowMs - Math.max(sinceMs, ledSinceMs) > limits.sessionTtlMs + limits.hungAfterMs
}

/**
 * True if an unhealthy process has also failed since it got the change. The change may be the fix, so only evidence
 * from after it counts. All times are by a keeper's clock.
 */
function failsWithChange(process: Process, { cause }: Health, change: SinceChange): boolean {
  const { nowMs, reachedMs, isOutdated } = change
  const { placement, live } = process
  if (cause === 'unplaced') return nowMs >= reachedMs
  if (isOutdated) return false
  // The process was started after the change reached it.
  if (placement && placement.wallMs >= reachedMs) return true
  const run = currentRun(process)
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
