/** Schedules jobs: when a run begins, moves and ends, and which cron firings are skipped. Pure. */

import type { JobRules, ProcessCause } from '@keeper/agent'
import { Cron } from 'croner'
import { limits } from '../../base/limits.js'
import { getOrInsert } from '../../base/maps.js'
import { isFuture } from '../../model/clocks.js'
import { nextUnfired, withFired } from '../../model/firings.js'
import { attemptsHere, attemptsOf, endOf, runOf } from '../../model/job.js'
import { spansUpTo } from '../../model/old-records.js'
import { currentRun, instanceOf } from '../../model/process.js'
import { isFromBeforeRestore, isKept, type PlacementRecord } from '../../model/records/deploy.js'
import type { JobFault, JobRunRecord, JobState } from '../../model/records/jobs.js'
import type { Schedule } from '../../model/role.js'
import { causeOf } from '../../model/sentences.js'
import { type Fleet, hasEnded, type PlacedInstance } from './fleet.js'
import type { DeployedRole } from './roles.js'

export interface JobContext {
  /** True if the job's current host can still run it. */
  readonly fitsHost: boolean
  /** Whether the job's host has been silent for the role's `hostLost` time. */
  isLost(): boolean
  /** Returns why no host can run the job. */
  whyNoHost(): string
  nextGeneration(why: string): PlacementRecord
}

export interface JobStep {
  readonly next?: PlacementRecord | undefined
  readonly wait?: string | undefined
}

const textOf = ({ cron, timeZone }: Schedule): string => `${cron} ${timeZone}`

/** The `job` of a new placement. State from before a restore is dropped, because its firings may have run since. */
export function jobFor(
  { nowMs, storeEpoch = 1 }: Fleet,
  { schedule }: DeployedRole,
  before?: PlacementRecord,
): JobState | undefined {
  const known = before && !isFromBeforeRestore(before, storeEpoch) ? before.job : undefined
  return schedule && (known ?? { isDue: false, afterWallMs: nowMs, at: textOf(schedule) })
}

/** The next step of a job's run, with or without a host. Empty if the instance is not a job. */
export function planJob(fleet: Fleet, role: DeployedRole, instance: PlacedInstance, context: JobContext): JobStep {
  const { placement } = instance
  const { job } = placement
  if (!job || !role.schedule || placement.leaving || isFromBeforeRestore(placement, fleet.storeEpoch ?? 1)) return {}
  return new JobPlanner(fleet, role, role.schedule, instance, job, context).step()
}

/** The timeout, remaining retries and retry deadline of a run, for its agent. */
export function jobRulesOf({ job, wallMs }: PlacementRecord, role: DeployedRole | undefined): JobRules {
  const { timeoutMs, retries = 0 } = role?.schedule ?? {}
  const { untilWallMs, earlier } = job?.run ?? {}
  return {
    timeoutMs,
    retries: Math.max(0, retries - (earlier?.failures ?? 0) + (earlier?.unstarted ?? 0)),
    retryForMs: untilWallMs && untilWallMs - wallMs,
  }
}

class JobPlanner {
  readonly #fleet: Fleet
  readonly #role: DeployedRole
  readonly #schedule: Schedule
  readonly #instance: PlacedInstance
  readonly #job: JobState
  readonly #context: JobContext

  constructor(
    fleet: Fleet,
    role: DeployedRole,
    schedule: Schedule,
    instance: PlacedInstance,
    job: JobState,
    context: JobContext,
  ) {
    this.#fleet = fleet
    this.#role = role
    this.#schedule = schedule
    this.#instance = instance
    this.#job = job
    this.#context = context
  }

  step(): JobStep {
    const { placement, path } = this.#instance
    const { nowMs, restore } = this.#fleet
    const job = this.#job
    const release = this.#role.releaseFor(instanceOf(path))
    // A kept placement runs a program that was found after a restore, and that the snapshot does not want.
    const isNewFile = release.revision !== placement.revision || isKept(placement)
    const at = textOf(this.#schedule)
    // A changed schedule starts from now. Otherwise it would fire for a time that has already passed.
    if (job.at !== undefined ? job.at !== at : isNewFile) {
      const run = job.run && { ...job.run, untilWallMs: undefined }
      return { next: this.#with({ at, afterWallMs: nowMs, fired: undefined, run }) }
    }
    // The clock has stepped back. The job continues from now, and skips the firings that it has had.
    if (isFuture(job.afterWallMs, nowMs)) {
      const fired = spansUpTo(job.fired, job.afterWallMs)
      return { next: this.#with({ afterWallMs: nowMs, fired, skipped: undefined }) }
    }
    const isFrozenByRestore = restore !== undefined && isKept(placement) && job.isDue
    if (isNewFile && !isFrozenByRestore)
      return { next: { ...placement, ...release, keptRevision: undefined, stray: undefined } }
    return job.isDue ? { next: this.#duringRun(), wait: this.#waitOfRun() } : this.#betweenRuns()
  }

  #betweenRuns(): JobStep {
    const { placement, stopped } = this.#instance
    const { nowMs, hosts } = this.#fleet
    // An empty step lets the general planner move the job before it fires. A job with data waits for its host instead,
    // and its firing becomes overdue.
    const isHostDown = hosts.get(placement.host)?.state !== 'up' && !placement.program.data
    // An empty `host` means that the instance is not placed on any host.
    if (placement.host !== '' && (isHostDown || !this.#context.fitsHost)) return {}
    const { passed, next } = this.#firings(nowMs)
    const [firing] = passed
    if (stopped && firing)
      return { next: { ...this.#skip(passed, `stopped by ${stopped.author}`), restart: undefined } }
    // Of several missed firings, only the newest runs.
    if (passed.length > 1) return { next: this.#skip(passed.slice(0, -1), 'the keepers were down or paused') }
    if (stopped || (!firing && placement.restart === undefined)) {
      const wait = typeof next === 'number' ? `runs at ${new Date(next).toISOString()}` : next
      const { fault } = this.#job
      return { wait: fault?.kind === 'job-failed' ? `${wait} · its last run failed: ${fault.reason}` : wait }
    }
    const untilWallMs = typeof next === 'number' ? next : undefined
    // Without a firing, `keeper restart` has asked for this run. `restart` holds its reason.
    const cause = firing ? undefined : placement.restart
    const run = { firingWallMs: firing ?? nowMs, cause, untilWallMs, afterGeneration: placement.generation }
    const job = { ...this.#job, isDue: true, ...(firing && this.#afterFiring(firing)), run, skipped: undefined }
    return { next: { ...this.#context.nextGeneration(run.cause ?? 'its time has come'), job } }
  }

  /** Returns the next placement during a run. Only `keeper stop`, `keeper restart` and the timeout interrupt it. */
  #duringRun(): PlacementRecord | undefined {
    const instance = this.#instance
    const { placement, stopped } = instance
    const { nowMs, ledSinceMs, hosts } = this.#fleet
    if (placement.host === '') return this.#withoutHost()
    const run = runOf(placement)
    const isFailing = attemptsHere(instance).failures > 0
    // A firing replaces a failing run, after a grace period for the attempt in flight.
    const { passed } = this.#firings(this.#busyUntilMs() - (isFailing ? limits.jobGraceMs : 0))
    // After an outage of the keepers the run may be over, with its report still in flight.
    const isReportOld = !hasEnded(instance) && nowMs - ledSinceMs < limits.jobGraceMs
    if (passed.length > 0 && !isReportOld) return this.#skipOverdue(passed)
    // After a shutdown, the host's next agent resumes the run.
    const isInterrupted = causeOf(currentRun(instance)).kind === 'host-shutdown'
    if (hasEnded(instance) && !isInterrupted) return this.#ended()
    if (!hosts.has(placement.host) || this.#context.isLost())
      return isInterrupted && hasEnded(instance)
        ? this.#moved()
        : { ...this.#end('unknown', `host ${placement.host} was lost, so nobody saw its end`), host: '' }
    if (hosts.get(placement.host)?.state !== 'up') return undefined
    if (placement.restart !== undefined && !stopped) return this.#end('stopped', placement.restart)
    if (!isFailing || run.closing) return undefined
    // `closing` tells the agent to start no further attempt, because the next firing is due or the job must move.
    const closing = this.#firings(nowMs).passed.length > 0 ? 'firing' : this.#context.fitsHost ? undefined : 'move'
    return closing && this.#with({ run: { ...run, closing } })
  }

  #waitOfRun(): string | undefined {
    const { placement } = this.#instance
    const host = this.#fleet.hosts.get(placement.host)
    return host?.state === 'up' && !this.#context.fitsHost
      ? `it leaves ${placement.host} when its attempt has ended`
      : undefined
  }

  /** Returns when the run ended by the keepers' clock, or now if it has not. Its report may arrive much later. */
  #busyUntilMs(): number {
    const { nowMs } = this.#fleet
    const { startedWallMs, endedWallMs } = attemptsHere(this.#instance)
    if (!hasEnded(this.#instance) || startedWallMs === undefined || endedWallMs === undefined) return nowMs
    // The host's clock may be wrong, so use only the duration that the agent measured.
    return Math.min(nowMs, this.#instance.placement.wallMs + endedWallMs - startedWallMs)
  }

  #withoutHost(): PlacementRecord | undefined {
    const { placement, stopped } = this.#instance
    if (stopped) return this.#end('stopped', `stopped by ${stopped.author}`, { kind: 'stopped-by-operator' })
    if (this.#firings(this.#fleet.nowMs).passed.length === 0 && placement.restart === undefined) return undefined
    const { reason, cause } = attemptsOf(this.#instance)
    return this.#end('failed', reason || `it could not start: ${this.#context.whyNoHost()}`, cause)
  }

  /** Returns the next placement after the agent has reported that it starts no further attempt. */
  #ended(): PlacementRecord {
    const instance = this.#instance
    const { placement } = instance
    const { state, reason = '', job: counted } = currentRun(instance) ?? {}
    const cause = causeOf(currentRun(instance))
    if (state === 'done') return this.#end(counted?.result ?? 'succeeded', counted?.reason ?? '', counted?.cause)
    if (instance.stopped || cause.kind === 'stopped-by-operator' || cause.kind === 'stopped-on-host')
      return this.#end('stopped', reason, cause)
    const run = runOf(placement)
    const attempts = attemptsOf(instance)
    if (run.closing === 'move') return this.#moved()
    const why = run.closing && attempts.reason ? attempts : { reason, cause }
    return this.#end(attempts.hasTimedOut ? 'timed-out' : 'failed', why.reason, why.cause)
  }

  /** Returns a placement without a host, so that the run continues elsewhere with its remaining retries. */
  #moved(): PlacementRecord {
    const { placement } = this.#instance
    const earlier = { ...attemptsOf(this.#instance), host: placement.host }
    return { ...this.#with({ run: { ...runOf(placement), closing: undefined, earlier } }), host: '' }
  }

  #end(result: JobRunRecord['result'], reason: string, cause?: ProcessCause): PlacementRecord {
    const last = endOf(this.#instance, result, { reason, cause }, this.#fleet.nowMs)
    const { restart } = this.#instance.placement
    return {
      ...this.#with({ isDue: false, run: undefined, last, skipped: undefined, fault: this.#faultAfter(last) }),
      restart: this.#instance.stopped ? undefined : restart,
    }
  }

  #faultAfter({ result, reason, firingWallMs }: JobRunRecord): JobFault | undefined {
    const { fault } = this.#job
    if (result === 'succeeded') return undefined
    const attempts = attemptsOf(this.#instance)
    // Stopping a run does not clear an earlier fault.
    if (result === 'stopped' && attempts.failures === 0) return fault
    const sinceWallMs = fault?.sinceWallMs ?? Math.max(firingWallMs, this.#busyUntilMs())
    return { kind: 'job-failed', reason: result === 'stopped' ? attempts.reason : reason, sinceWallMs }
  }

  #skipOverdue(firings: readonly number[]): PlacementRecord {
    const reason = `the run of ${new Date(runOf(this.#instance.placement).firingWallMs).toISOString()} had not ended`
    const sinceWallMs = this.#job.fault?.sinceWallMs ?? firings[0] ?? 0
    return this.#skip(firings, reason, { kind: 'job-overdue', reason: `firings are skipped: ${reason}`, sinceWallMs })
  }

  /** Records skipped firings. Consecutive skips with one reason share a record, so as not to evict real runs. */
  #skip(firings: readonly number[], reason: string, fault = this.#job.fault): PlacementRecord {
    const [first = 0, last = first] = [firings[0], firings.at(-1)]
    const before = this.#job.skipped?.reason === reason ? this.#job.skipped : undefined
    const skipped: JobRunRecord = {
      v: 1,
      firingWallMs: before?.firingWallMs ?? first,
      host: '',
      attempts: 0,
      endedWallMs: last,
      result: 'skipped',
      reason,
      skipped: (before?.skipped ?? 0) + firings.length,
    }
    return this.#with({ afterWallMs: last, skipped, fault })
  }

  #afterFiring(firing: number): Pick<JobState, 'afterWallMs' | 'fired'> {
    const { fired, afterWallMs } = this.#job
    return { afterWallMs: firing, fired: withFired(fired, afterWallMs, firing) }
  }

  #with(more: Partial<JobState>): PlacementRecord {
    return { ...this.#instance.placement, job: { ...this.#job, ...more } }
  }

  /** `passed`: the unhandled firings up to a time. `next`: the firing after them, or why there is none. */
  #firings(untilMs: number): { passed: number[]; next: number | string } {
    const passed: number[] = []
    const after = (wallMs: number): number | string =>
      nextUnfired(this.#job.fired, wallMs, (ms) => nextFiring(this.#schedule, ms))
    let next = after(this.#job.afterWallMs)
    while (typeof next === 'number' && next <= untilMs && passed.length < limits.firingsPerStep) {
      passed.push(next)
      next = after(next)
    }
    return { passed, next }
  }
}

/** A cache: each round needs the same next firing for every instance of a job. */
const firings = new Map<string, number | string>()

/** Returns the time of the next firing, or a string that says why there is none. */
function nextFiring(schedule: Schedule, afterWallMs: number): number | string {
  if (firings.size >= limits.firingsKeptMax) firings.clear()
  return getOrInsert(firings, `${textOf(schedule)} ${afterWallMs}`, () => computeFiring(schedule, afterWallMs))
}

function computeFiring({ cron, timeZone: timezone }: Schedule, afterWallMs: number): number | string {
  try {
    const next = new Cron(cron, { mode: '5-part', timezone }).nextRun(new Date(afterWallMs))
    return next?.getTime() ?? 'deploy.at never fires'
  } catch (thrown) {
    return `deploy.at: ${(thrown as Error).message}`
  }
}
