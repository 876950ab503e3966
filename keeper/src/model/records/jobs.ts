/**
 * Records of jobs: the run in progress, which is part of a placement, and the runs that have ended. A firing is a time
 * at which a run is due. Times are Unix milliseconds.
 */

import type { JobResult, ProcessCause } from '@keeper/agent'
import type { FiredSpan } from '../firings.js'

/** `/default/jobrun/<cluster>/<role>/<instance>/<firing>`: an ended run, or consecutive firings that were skipped. */
export interface JobRunRecord {
  readonly v: 1
  /** The time that `deploy.at` gave, or that of `keeper restart`. */
  readonly firingWallMs: number
  /** Who requested the run; absent for a scheduled run. */
  readonly cause?: string | undefined
  /** The host of the last attempt. */
  readonly host: string
  readonly attempts: number
  /** By the host's clock, if its agent reported these times. For skipped firings, the end is the last firing. */
  readonly startedWallMs?: number | undefined
  readonly endedWallMs?: number | undefined
  readonly result: JobResult | 'stopped' | 'skipped'
  readonly reason: string
  /** `reason` as data. */
  readonly endCause?: ProcessCause | undefined
  readonly skipped?: number
}

export interface Attempts {
  readonly attempts: number
  readonly failures: number
  /** The failures in which no process began. They use up no retry. */
  readonly unstarted?: number | undefined
  readonly startedWallMs?: number | undefined
  readonly endedWallMs?: number | undefined
  /** The reason for the end of the last finished attempt. */
  readonly reason: string
  readonly cause?: ProcessCause | undefined
  readonly hasTimedOut?: boolean | undefined
}

export interface RunInProgress extends Pick<JobRunRecord, 'firingWallMs' | 'cause'> {
  /** The generation of the placement before this run. */
  readonly afterGeneration?: number | undefined
  /** The next firing, after which no retry begins. */
  readonly untilWallMs?: number | undefined
  /** Set if the agent must start no further attempt: the next firing has come, or the run moves to another host. */
  readonly closing?: 'firing' | 'move' | undefined
  /** The attempts on earlier hosts. */
  readonly earlier?: (Attempts & { readonly host: string }) | undefined
}

/** The `job` of a placement. A leader before 0.12.0 writes only the first two fields. */
export interface JobState {
  /** True from a firing to the end of its run. */
  readonly isDue: boolean
  /** Every firing up to this time has had its run, or was skipped. */
  readonly afterWallMs: number
  /** The past firings. They prevent a repeat once `afterWallMs` has followed the clock backwards. */
  readonly fired?: readonly FiredSpan[] | undefined
  /** The `deploy.at` and time zone that `afterWallMs` is about. */
  readonly at?: string | undefined
  readonly run?: RunInProgress | undefined
  /**
   * The newest run that has ended, and the firings skipped since. Each change of these two is also written as a record.
   */
  readonly last?: JobRunRecord | undefined
  readonly skipped?: JobRunRecord | undefined
  /** The job's current fault. It stays until a run succeeds. */
  readonly fault?: JobFault | undefined
}

export interface JobFault {
  readonly kind: 'job-failed' | 'job-overdue'
  readonly reason: string
  readonly sinceWallMs: number
}
