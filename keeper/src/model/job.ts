/** Reads the state of a job's current run, for the scheduler, `keeper runs` and the list of problems. */

import type { Explained } from '@keeper/agent'
import { limits } from '../base/limits.js'
import { attemptsByExits } from './old-records.js'
import { currentRun, type Process } from './process.js'
import type { PlacementRecord } from './records/deploy.js'
import type { Attempts, JobFault, JobRunRecord, RunInProgress } from './records/jobs.js'
import { causeOf } from './sentences.js'

type Job = Pick<Process, 'path' | 'run'> & { readonly placement: PlacementRecord }

/**
 * Returns the current run. Its firing time is the time for which it was scheduled. A placement may record
 * no run, as after a restore. The firing time is then taken from the placement, whose generation is a wall time.
 */
export const runOf = ({ job, generation, wallMs }: PlacementRecord): RunInProgress =>
  job?.run ?? { firingWallMs: Math.min(generation, wallMs) }

export function attemptsOf(instance: Job): Attempts {
  const { earlier } = runOf(instance.placement)
  const here = attemptsHere(instance)
  if (!earlier || here.attempts === 0) return earlier ?? here
  return {
    ...here,
    attempts: earlier.attempts + here.attempts,
    failures: earlier.failures + here.failures,
    unstarted: (earlier.unstarted ?? 0) + (here.unstarted ?? 0),
    startedWallMs: earlier.startedWallMs,
  }
}

export function attemptsHere(instance: Job): Attempts {
  const report = currentRun(instance)
  if (!report) return { attempts: 0, failures: 0, reason: '' }
  return report.job ?? attemptsByExits(report, instance.placement.wallMs)
}

/** Builds the final record for the run in progress, as if it ended at `nowMs`. */
export function endOf(instance: Job, result: JobRunRecord['result'], why: Explained, nowMs: number): JobRunRecord {
  const { firingWallMs, cause, earlier } = runOf(instance.placement)
  const { attempts, startedWallMs, endedWallMs } = attemptsOf(instance)
  const isStillRunning = (currentRun(instance)?.pid ?? 0) > 0
  return {
    v: 1,
    firingWallMs,
    cause,
    host: instance.placement.host || (earlier?.host ?? ''),
    attempts,
    startedWallMs,
    endedWallMs: (!isStillRunning && endedWallMs) || nowMs,
    result,
    reason: why.reason.slice(0, limits.jobReasonChars),
    endCause: causeOf(why),
  }
}

/** What is wrong with a job; `startMs` is the time that its role allows for a start. A stopped job has no fault. */
export function jobFaultOf(
  { placement, stopped, ...rest }: Process,
  startMs: number,
  nowMs: number,
): JobFault | undefined {
  if (!placement?.job || (stopped && !stopped.byAgent)) return undefined
  const { isDue, fault } = placement.job
  // Between runs, or while a fault is stored, the stored fault is the answer.
  if (!isDue || fault) return fault
  const instance = { ...rest, placement }
  const { attempts, failures, reason, hasTimedOut } = attemptsOf(instance)
  const sinceWallMs = runOf(placement).firingWallMs
  // A daily run that is retried until its next firing would otherwise fail unnoticed for a day.
  if (failures > 1 || (failures > 0 && hasTimedOut)) return { kind: 'job-failed', reason, sinceWallMs }
  // A run is overdue if it has no attempt yet, and either no host ('') or a host that had `startMs` to start it.
  if (attempts > 0 || (placement.host !== '' && nowMs - placement.wallMs <= startMs)) return undefined
  const why = placement.host === '' ? 'no host takes it' : currentRun(instance)?.reason || `waits for ${placement.host}`
  return { kind: 'job-overdue', reason: `its run has not started: ${why}`, sinceWallMs }
}
