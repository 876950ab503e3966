/** Tracks one run of a scheduled job. The agent counts the attempts and ends the run, even without a keeper. */

import { limits } from '../limits.js'
import type { Machine } from '../machine.js'
import type { JobReport, JobResult, JobRules, ProcessCause } from '../protocol.js'
import { OTHER } from '../protocol.js'
import type { Saved, Stop } from '../state/saved-state.js'

export interface AttemptEnd {
  readonly reason: string
  readonly cause: ProcessCause
  readonly isSuccess?: boolean
  /** When it ended, which may have been while no agent ran. */
  readonly wallMs?: number
}

/** Updates `saved.report.job` and `saved.done`; the caller saves and reports them. It does nothing for a non-job. */
export class Job {
  readonly #saved: Saved
  readonly #machine: Pick<Machine, 'wallMs' | 'monotonicMs'>
  /** The start of the run by the monotonic clock, if this agent saw it. */
  #began: { readonly wallMs: number; readonly monotonicMs: number } | undefined

  constructor(saved: Saved, machine: Pick<Machine, 'wallMs' | 'monotonicMs'>) {
    this.#saved = saved
    this.#machine = machine
  }

  /** Ends the run if no further attempt is allowed. Call it while no process runs. */
  review(): void {
    const { order, report, done, isAttemptOpen } = this.#saved
    const { job } = report
    this.#saved.isAttemptOpen = undefined
    // `done` equals the order's generation once this run has ended.
    if (!job || !this.#rules || done === order.generation) return
    const { retries = 0, retryForMs = Number.POSITIVE_INFINITY } = this.#rules
    // An attempt that is still open was left by an earlier agent. It may have run, so it is not repeated.
    if (isAttemptOpen) this.#end('unknown', 'its agent ended while it started the process')
    else if (job.failures - (job.unstarted ?? 0) > retries || (job.failures > 0 && this.#ageOf(job) >= retryForMs))
      this.#end(job.hasTimedOut ? 'timed-out' : 'failed', job.reason, job.cause)
  }

  /** Counts an attempt, and saves that before its process starts. Otherwise the next agent could repeat a done job. */
  async starting(save: () => Promise<void>): Promise<void> {
    if (!this.#saved.order.isJob) return
    this.#count()
    this.#saved.isAttemptOpen = true
    await save()
  }

  /** Counts an attempt whose process could not be started. */
  couldNotStart(reason: string): void {
    if (!this.#saved.order.isJob) return
    // An open attempt has reached the spawn, so its process may have begun.
    if (!this.#saved.isAttemptOpen) {
      this.#count()
      this.#update({ unstarted: (this.#saved.report.job?.unstarted ?? 0) + 1 })
    }
    this.ended({ reason, cause: OTHER })
  }

  /** Records the end of an attempt. `stop` says why the agent stopped it. */
  ended(end: AttemptEnd, stop?: Stop): void {
    this.#saved.isAttemptOpen = undefined
    const { job } = this.#saved.report
    if (!job) return
    const reason = stop?.why ?? end.reason
    const { cause } = stop ?? end
    const hasTimedOut = cause.kind === 'job-timeout'
    // The keepers take the run's duration from its two times, so a step of the wall clock must not come between them.
    const agoMs = end.wallMs === undefined ? 0 : this.#machine.wallMs() - end.wallMs
    this.#update({
      endedWallMs: job.startedWallMs + Math.max(0, Math.round(this.#ageOf(job) - agoMs)),
      reason,
      cause,
      hasTimedOut,
    })
    if (!stop && end.isSuccess) this.#end('succeeded', '', cause)
    // Without its exit code, the job may have succeeded.
    else if (cause.kind === 'exit-lost') this.#end('unknown', reason, cause)
    // An operator's stop ends the run. After any other end, the next attempt would repeat work.
    else if (cause.kind !== 'stopped-by-operator' && cause.kind !== 'stopped-on-host')
      this.#update({ failures: job.failures + 1 })
    this.review()
  }

  /** The time until the next check of the timeout, for a process of this age; undefined without a timeout. */
  leftMs(ageMs: number): number | undefined {
    const timeoutMs = this.#rules?.timeoutMs
    return timeoutMs === undefined ? undefined : Math.min(limits.cleanUpMs, Math.max(0, timeoutMs - ageMs))
  }

  /** Why a process of this age must stop. */
  reasonToStop(ageMs: number): Stop | undefined {
    const timeoutMs = this.#rules?.timeoutMs ?? Number.POSITIVE_INFINITY
    if (ageMs < timeoutMs) return undefined
    const why = `it ran longer than its timeout of ${timeoutMs / 1_000} s`
    return { why, cause: { kind: 'job-timeout', limitMs: timeoutMs }, isFault: true }
  }

  /** The timeout and retry limits. Undefined once the order is for another run. */
  get #rules(): JobRules | undefined {
    const { order, report } = this.#saved
    return order.generation === report.generation ? order.job : undefined
  }

  #ageOf({ startedWallMs }: JobReport): number {
    return this.#began?.wallMs === startedWallMs
      ? this.#machine.monotonicMs() - this.#began.monotonicMs
      : this.#machine.wallMs() - startedWallMs
  }

  #count(): void {
    const { report } = this.#saved
    const startedWallMs = this.#machine.wallMs()
    if (!report.job) this.#began = { wallMs: startedWallMs, monotonicMs: this.#machine.monotonicMs() }
    const job = report.job ?? { attempts: 0, failures: 0, startedWallMs, reason: '', cause: OTHER }
    this.#saved.report = { ...report, job: { ...job, attempts: job.attempts + 1 } }
  }

  #end(result: JobResult, reason: string, cause = OTHER): void {
    this.#saved.done = this.#saved.report.generation
    this.#update({ result, reason, cause })
  }

  #update(more: Partial<JobReport>): void {
    const { report } = this.#saved
    const job = report.job && { ...report.job, ...more }
    this.#saved.report = { ...report, job: job && { ...job, reason: job.reason.slice(0, limits.reasonChars) } }
  }
}
