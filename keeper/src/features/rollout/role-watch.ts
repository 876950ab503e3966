/**
 * Evaluates a rollout in one role: is the step over, blocked or failed? It does no I/O and reads no clock.
 * The *brake* halts a rollout while too many processes are silent.
 */

import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import type { RoleRollout } from '../../model/records/rollout.js'
import type { Rollout } from '../../model/rollout/record.js'
import { stillRuns } from '../../model/status/blame.js'
import { type Troubled, troubledOf } from '../../model/status/read.js'
import { type Observed, type ProcessState, ProcessTracker } from './process-tracker.js'

/** The fields of `RolloutView` that only the leader knows. */
export interface Progress {
  /** The step that these figures describe. */
  readonly step: number
  /** The number of processes that are healthy with the change. */
  readonly have: number
  readonly processes: number
  readonly silent: number
  /** How long the step has been healthy. */
  readonly goodMs: number
  readonly waitsFor: string
  readonly blockedMs: number
  readonly braked: boolean
  readonly exits: number
  /** The mean error rate of the processes with the change, from 0 to 1; -1 if none reports one. */
  readonly errors: number
  /** The same for the processes without the change. */
  readonly errorsOfOthers: number
  /** The first processes of the role that are not fine, with or without the change. */
  readonly troubled: Troubled[]
}

export interface Evaluation {
  /** Why the rollout must be reverted. */
  readonly fault: string | undefined
  readonly isStepOver: boolean
  /** Set if no process is healthy with the change yet: a process from a later step that becomes the canary. */
  readonly substituteCanary: string | undefined
  /** The instances that are unhealthy before their step, or were when it began. */
  readonly unhealthy: NonNullable<RoleRollout['unhealthy']>
  /** Pairs of a process of this step that cannot restart, and an unhealthy one that takes its place. */
  readonly swaps: readonly (readonly [string, string])[]
  /** The number of processes outside all steps that have the change or are silent, as after a raised `count`. */
  readonly added: number
  readonly progress: Progress
}

/** A reason why a step cannot end, other than its watch period. */
interface WaitReason {
  readonly why: string
  /** Waiting alone will not resolve it. */
  readonly isBlocked?: boolean | undefined
}

/** The change is worse if its error rate exceeds the old one times `ERRORS_FACTOR`, plus `ERRORS_MARGIN`. */
const ERRORS_FACTOR = 2
const ERRORS_MARGIN = 0.005
/** The brake goes on if more than this share of the processes is silent, and at least `BRAKE_SILENT_MIN`. */
const BRAKE_SHARE = 1 / 5
const BRAKE_SILENT_MIN = 3
/** In a role without a healthy process, revert once this many processes stay unhealthy with the change. */
const STILL_UNHEALTHY_MAX = 2

const counted = (some: readonly ProcessState[]): number =>
  some.filter(({ state, isSilent }) => state === 'has' || isSilent).length

/** Watches one role on the leader. A new leader restarts the step's watch period, because it missed the exits. */
export class RoleWatch {
  #step = 0
  #goodSinceMs: number | undefined
  #worseSinceMs: number | undefined
  #blockedSinceMs: number | undefined
  #ignoreFailuresUntilMs = Number.NEGATIVE_INFINITY
  /** The instances in the steps that were seen with the change. */
  readonly #reached = new Set<string>()
  /** By instance: since when it has been healthy with the change, without a break. */
  #healthySinceMs = new Map<string, number>()
  readonly tracker = new ProcessTracker()

  evaluate(rollout: Rollout, part: RoleRollout, observed: Observed): Evaluation {
    const { nowMs } = observed
    const all = this.tracker.of(rollout, part, observed)
    // The instances that the steps name come first in `all`.
    const named = all.slice(0, part.processes)
    const [have, others] = [inState(all, 'has'), inState(all, 'old')]
    const [errors, errorsOfOthers] = [meanErrors(have), meanErrors(others)]
    // A rate of -1 means that no process reports one, so there is nothing to compare.
    const isWorse = errorsOfOthers >= 0 && errors > ERRORS_FACTOR * errorsOfOthers + ERRORS_MARGIN
    this.#worseSinceMs = isWorse ? (this.#worseSinceMs ?? nowMs) : undefined
    const worse = `errors are ${percent(errors)} with the change, ${percent(errorsOfOthers)} without it`
    const brake = observed.brake ?? brakeOf(part, all, observed.deployed.length > 0)
    const common = commonFailure(rollout, part, all)
    if (common) this.#ignoreFailuresUntilMs = nowMs + limits.rolloutRecoveryMs
    // A program may exit or be late because it could not get its configs.
    const { ledSinceMs } = observed.moment
    const isAfterOutage =
      ledSinceMs > rollout.record.wallMs && observed.moment.nowMs - ledSinceMs < limits.rolloutRecoveryMs
    // Ignored failures do not revert the rollout, and exits are not counted.
    const ignoresFailures = nowMs < this.#ignoreFailuresUntilMs || (isAfterOutage && observed.deployed.length > 0)
    if (ignoresFailures) this.tracker.resetExitCounts(all)
    const awaited = common ?? awaitedOf(rollout, part, observed, all)
    const { goodMs, unproven } = this.#watch(part, named, have, awaited === undefined, nowMs)
    const waitReason: WaitReason | undefined =
      brake === undefined
        ? (awaited ?? (isWorse ? { why: worse } : (unprovenMetrics(have) ?? unproven)))
        : { why: `${brake}; \`keeper control lift-brakes\` goes on without them`, isBlocked: true }
    this.#blockedSinceMs = waitReason?.isBlocked ? (this.#blockedSinceMs ?? nowMs) : undefined
    return {
      fault:
        observed.fetching.fault ??
        (ignoresFailures ? undefined : (all.find(({ fault }) => fault)?.fault ?? faultIfNoneRuns(all))) ??
        (nowMs - (this.#worseSinceMs ?? nowMs) >= limits.rolloutErrorsMs ? worse : undefined),
      // Step 0 comes before any process gets the change, so it has no watch period.
      isStepOver: !waitReason && (part.step === 0 || goodMs >= part.watchMs),
      substituteCanary: part.step > 0 && have.length === 0 ? substituteCanaryOf(part, others) : undefined,
      unhealthy: Object.fromEntries([
        ...Object.entries(part.unhealthy ?? {}).filter(([name]) => rollout.hasReached(part.role, name)),
        ...others.flatMap(({ instance, unhealthy }) => (unhealthy ? [[instance, unhealthy.cause]] : [])),
      ]),
      swaps: common ? [] : swapsOf(all),
      added: counted(all) - counted(named),
      progress: {
        step: part.step,
        have: named.filter(({ state }) => state === 'has').length,
        processes: named.filter(({ state, isSilent }) => state !== 'absent' || isSilent).length,
        silent: all.filter(({ isSilent }) => isSilent).length,
        exits: all.reduce((sum, { exits }) => sum + exits, 0),
        braked: brake !== undefined,
        goodMs,
        waitsFor: waitReason?.why ?? '',
        blockedMs: Math.floor(nowMs - (this.#blockedSinceMs ?? nowMs)),
        errors,
        errorsOfOthers,
        troubled: troubledOf(observed.statuses),
      },
    }
  }

  /**
   * Returns how long the step has been healthy, and the processes without a probe or heartbeat since the watch period
   * ended. The period restarts when a skipped process gets the change, because that process has not been watched yet.
   */
  #watch(
    { step, watchMs }: RoleRollout,
    named: readonly ProcessState[],
    have: readonly ProcessState[],
    mayBegin: boolean,
    nowMs: number,
  ): { goodMs: number; unproven?: WaitReason } {
    const before = this.#reached.size
    for (const { instance, state } of named) if (state === 'has') this.#reached.add(instance)
    if (step !== this.#step || this.#reached.size > before) this.#goodSinceMs = undefined
    this.#step = step
    if (mayBegin) this.#goodSinceMs ??= nowMs
    this.#healthySinceMs = new Map(have.map(({ instance }) => [instance, this.#healthySinceMs.get(instance) ?? nowMs]))
    // Some process must have run the change for the whole watch.
    const longestMs = [...this.#healthySinceMs.values()].reduce((first, ms) => Math.min(first, ms), nowMs)
    const sinceMs = Math.max(this.#goodSinceMs ?? nowMs, have.length > 0 ? longestMs : Number.NEGATIVE_INFINITY)
    const goodMs = Math.min(watchMs, Math.floor(nowMs - sinceMs))
    const late = watchMs > 0 && goodMs >= watchMs ? have.filter(({ provenMs }) => provenMs < sinceMs + watchMs) : []
    if (late.length === 0) return { goodMs }
    return { goodMs, unproven: { why: `waits for a probe or heartbeat of ${namesOf(late)}` } }
  }
}

const inState = (all: readonly ProcessState[], state: ProcessState['state']): ProcessState[] =>
  all.filter((one) => one.state === state)

const namesOf = (some: readonly ProcessState[]): string => briefList(some.map(({ instance }) => instance))

/** Returns a reason to wait while the metrics of `expect` have not shown that the processes with the change are good. */
function unprovenMetrics(have: readonly ProcessState[]): WaitReason | undefined {
  const unproven = have.filter(({ outcome }) => outcome.is === 'unproven')
  const worst = unproven.find(({ outcome }) => outcome.isBlocked) ?? unproven[0]
  if (worst)
    return { why: `waits for ${namesOf(unproven)} · ${worst.outcome.reason}`, isBlocked: worst.outcome.isBlocked }
  // One process without requests holds nothing up, but some process must have served one with the change.
  const measured = new Set(have.flatMap((one) => one.measured))
  const idle = have.flatMap(({ outcome }) => outcome.idle ?? []).find((metric) => !measured.has(metric))
  return idle === undefined
    ? undefined
    : { why: `waits for an observation of ${idle} in ${namesOf(have)}`, isBlocked: true }
}

/** Returns a reason to wait if most processes without the change fail too, as when their database is down. */
function commonFailure(
  { record }: Rollout,
  { step }: RoleRollout,
  all: readonly ProcessState[],
): WaitReason | undefined {
  const isRecent = ({ unhealthy }: ProcessState): boolean => (unhealthy?.sinceMs ?? 0) > record.wallMs
  const unchanged = all.filter((one) => one.isUnchanged && (!one.unhealthy || isRecent(one)))
  const failing = unchanged.filter(({ unhealthy }) => unhealthy)
  // If no process with the change fails too, there is no failure to ignore.
  const changedFailsToo = all.some(
    ({ isUnchanged, state, unhealthy, fault }) => !isUnchanged && state !== 'absent' && (unhealthy || fault),
  )
  if (step === 0 || !changedFailsToo || failing.length <= unchanged.length / 2) return undefined
  return {
    why: `${namesOf(failing)} without the change ${failing.length > 1 ? 'fail' : 'fails'}, too: ${failing[0]?.unhealthy?.reason}`,
    isBlocked: true,
  }
}

/** Returns a fault if no process of the role runs, with or without the change. Reverting allows another attempt. */
function faultIfNoneRuns(all: readonly ProcessState[]): string | undefined {
  const present = all.filter(({ state }) => state !== 'absent')
  const stillUnhealthy = inState(all, 'still-unhealthy').filter(({ unhealthy }) => unhealthy?.cause !== 'start-failed')
  const isNoneRunning = present.every((one) => one.unhealthy && !stillRuns(one.unhealthy?.cause))
  const [first] = stillUnhealthy
  if (!first || !isNoneRunning || stillUnhealthy.length < Math.min(STILL_UNHEALTHY_MAX, present.length))
    return undefined
  return `${first.instance} is as unhealthy as before: ${first.unhealthy?.reason}`
}

/** The reason why the step's watch period cannot begin yet. */
function awaitedOf(
  { revision }: Rollout,
  part: RoleRollout,
  { isComplete, fetching }: Observed,
  all: readonly ProcessState[],
): WaitReason | undefined {
  if (!isComplete) return { why: 'waits for the reports of keepers and agents' }
  if (part.step === 0 && fetching.missing.length > 0)
    return { why: `waits for the artefact on ${briefList(fetching.missing)}` }
  const [due, stillUnhealthy] = [inState(all, 'due'), inState(all, 'still-unhealthy')]
  const asBefore =
    stillUnhealthy[0] &&
    `${namesOf(stillUnhealthy)} as unhealthy with the change as before: ${stillUnhealthy[0].unhealthy?.reason} · keeper undo r${revision} makes way for another change`
  const cause = due.map(causeOf).sort((a, b) => Number(b?.isBlocked ?? -1) - Number(a?.isBlocked ?? -1))[0]
  if (cause?.isBlocked) return { why: [cause.why, asBefore].filter(Boolean).join(' · '), isBlocked: true }
  if (due.length > 0) return { why: `waits for ${namesOf(due)}${cause ? ` · ${cause.why}` : ''}` }
  // Block if the change has fixed nothing, and every remaining process may still be serving.
  const next = inState(all, 'old')
  const mayGoOn = inState(all, 'has').length > 0 || next.some((one) => !stillRuns(one.unhealthy?.cause))
  return asBefore && !mayGoOn ? { why: asBefore, isBlocked: true } : undefined
}

/** Why a process of the current step lacks the change, if the reason is known. */
function causeOf({ instance, run, unhealthy, isUnchanged }: ProcessState): WaitReason | undefined {
  if (isUnchanged && run?.wait)
    return { why: `${instance}: ${run.wait.cause ?? run.wait.why}`, isBlocked: run.wait.isBlocked === true }
  // Only a start-only key leaves a process of the current step unchanged, if no agent runs it.
  if (isUnchanged && !run) return { why: `${instance} needs a restart, and no agent runs it`, isBlocked: true }
  const health = unhealthy ?? run?.health
  if (health?.state !== 'unhealthy' && health?.state !== 'unknown') return undefined
  return { why: `${instance} is ${health.state}: ${health.reason}`, isBlocked: true }
}

/** Pairs each unhealthy process that uses up the restart budget with a process that it blocks, to swap steps. */
function swapsOf(all: readonly ProcessState[]): [string, string][] {
  const waiting = inState(all, 'due').filter(({ isUnchanged, run }) => isUnchanged && run?.up && run.wait?.isBlocked)
  const unhealthy = inState(all, 'old').filter(({ unhealthy, run }) => unhealthy && run)
  return unhealthy.flatMap(({ instance }, at) => {
    const other = waiting.at(-1 - at)
    return other ? [[other.instance, instance] as [string, string]] : []
  })
}

/** Picks the canary from the next step. If those instances are all gone, as replaced pods are, it picks any other. */
function substituteCanaryOf({ turns, step }: RoleRollout, waiting: readonly ProcessState[]): string | undefined {
  const next = new Set(turns[step])
  const named = waiting.find(({ instance }) => next.has(instance))
  // The last step is also for all processes that no step names.
  const isAlone = named !== undefined && next.size === 1 && (step + 1 < turns.length || waiting.length === 1)
  return isAlone ? undefined : (named ?? waiting[0])?.instance
}

/**
 * Returns why the brake is on, or undefined if it is off. For a role that agents run, it is on only if all processes
 * are silent, because the scheduler has a brake of its own for silent hosts.
 */
function brakeOf(
  { passedOver = 0 }: RoleRollout,
  standings: readonly ProcessState[],
  isDeployed: boolean,
): string | undefined {
  const all = isDeployed ? standings.filter(({ state, isSilent }) => state !== 'absent' || isSilent) : standings
  const silent = all.filter(({ isSilent }) => isSilent).map(({ instance }) => instance)
  const counted = silent.length - passedOver
  const areMany = !isDeployed && counted >= BRAKE_SILENT_MIN && counted > all.length * BRAKE_SHARE
  // A change that has killed both processes of a role must not count as done.
  // The brake stays off unless many processes are silent, or all of them.
  if (!areMany && (counted < all.length || counted === 0)) return undefined
  return `${silent.length} of ${all.length} processes are silent${isDeployed ? ' or stopped' : ''} (${briefList(silent)})`
}

/** Returns the mean error rate of the processes; -1 if none reports one. */
function meanErrors(processes: readonly ProcessState[]): number {
  const rates = processes.map(({ errors }) => errors).filter((rate) => rate !== undefined)
  return rates.length === 0 ? -1 : rates.reduce((sum, rate) => sum + rate, 0) / rates.length
}

const percent = (share: number): string => `${Number((share * 100).toFixed(2))} %`
