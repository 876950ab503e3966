/** The rules of a rollout in one role: when a step is over, and what stops it. It does no I/O and reads no clock. */

import { few } from '../../base/few.js'
import { limits } from '../../base/limits.js'
import type { RoleRollout, Rollout } from '../../model/rollout/record.js'
import type { Report } from './reports.js'
import type { DeployedProcess, Fetching } from './types.js'

/** What the leader sees of a role at one moment. */
export interface Observed {
  /** Monotonic. */
  readonly nowMs: number
  readonly reports: readonly Report[]
  /** Empty for a role without agents. */
  readonly deployed: readonly DeployedProcess[]
  /** False while keepers or agents that should report have not. */
  readonly isComplete: boolean
  readonly fetching: Fetching
  /** Why the brake of the agents is on. */
  readonly brake: string | undefined
  /** What the log says of a process without a stream: its session lives, it said goodbye, or neither. */
  fateOf(instance: string): 'alive' | 'left' | 'lost'
}

/** The fields of `RolloutView` that only the leader knows. */
export interface Progress {
  /** The step that it is about. */
  readonly step: number
  readonly have: number
  readonly processes: number
  readonly silent: number
  readonly goodMs: number
  readonly waitsFor: string
  readonly braked: boolean
  readonly exits: number
  readonly errors: number
  readonly errorsOfOthers: number
}

export interface Judgement {
  /** Why the rollout must go back. */
  readonly fault: string | undefined
  readonly isStepOver: boolean
  /** Set if all that had a turn are absent: the process of the next step that goes first in their place. */
  readonly standIn: string | undefined
  readonly progress: Progress
}

interface Process {
  readonly instance: string
  /** `old`: before its turn. `due`: the step waits for it. `absent`: it is passed over. */
  readonly state: 'old' | 'due' | 'has' | 'absent'
  readonly isSilent: boolean
  readonly exits: number
  readonly fault: string | undefined
  readonly errors: number | undefined
}

const EXITS_MAX = 1
const ERRORS_FACTOR = 2
const ERRORS_MARGIN = 0.005
const BRAKE_SHARE = 1 / 5
const BRAKE_SILENT_MIN = 3

/** Lives on the leader only. A new leader watches the step from its beginning, because it has not seen the exits. */
export class RoleWatch {
  #step = 0
  #goodSinceMs: number | undefined
  #worseSinceMs: number | undefined
  /** The instances of the turns that were seen with the change. */
  readonly #reached = new Set<string>()
  readonly #dueSinceMs = new Map<string, number>()
  /** By instance: the incarnations that had the change. */
  readonly #incarnations = new Map<string, Set<string>>()
  /** By instance: the exits that its agent had counted when its turn came. */
  readonly #exitsBefore = new Map<string, number>()

  /** Notes a process that lives after the turn of its name came. Each further one means that the one before exited. */
  saw(instance: string, incarnation: string): void {
    this.#incarnations.set(instance, (this.#incarnations.get(instance) ?? new Set<string>()).add(incarnation))
  }

  judge(rollout: Rollout, part: RoleRollout, observed: Observed): Judgement {
    const { nowMs } = observed
    const all = this.#processes(rollout, part, observed)
    const named = all.slice(0, part.processes)
    const among = (state: Process['state']) => all.filter((process) => process.state === state)
    const [have, due, others] = [among('has'), among('due'), among('old')]
    const [errors, errorsOfOthers] = [meanErrors(have), meanErrors(others)]
    const isWorse = errorsOfOthers >= 0 && errors > ERRORS_FACTOR * errorsOfOthers + ERRORS_MARGIN
    this.#worseSinceMs = isWorse ? (this.#worseSinceMs ?? nowMs) : undefined
    const worse = `errors are ${percent(errors)} with the change, ${percent(errorsOfOthers)} without it`
    const brake = observed.brake ?? (observed.deployed.length > 0 ? undefined : brakeOf(part, all))
    const awaited = awaitedOf(part, observed, due)
    const goodMs = this.#goodMs(part, named, awaited === undefined, nowMs)
    const waitsFor =
      (brake && `${brake}; \`keeper control resume\` goes on without them`) ?? awaited ?? (isWorse ? worse : '')
    return {
      fault:
        observed.fetching.fault ??
        all.find(({ fault }) => fault)?.fault ??
        (nowMs - (this.#worseSinceMs ?? nowMs) >= limits.rolloutErrorsMs ? worse : undefined),
      isStepOver: waitsFor === '' && (part.step === 0 || goodMs >= part.watchMs),
      standIn: part.step > 0 && have.length === 0 ? standInOf(part, others) : undefined,
      progress: {
        step: part.step,
        have: named.filter(({ state }) => state === 'has').length,
        processes: named.filter(({ state, isSilent }) => state !== 'absent' || isSilent).length,
        silent: all.filter(({ isSilent }) => isSilent).length,
        exits: all.reduce((sum, { exits }) => sum + exits, 0),
        braked: brake !== undefined,
        goodMs,
        waitsFor,
        errors,
        errorsOfOthers,
      },
    }
  }

  /** The watch begins again when a process that was passed over gets the change, because nobody has watched it yet. */
  #goodMs({ step, watchMs }: RoleRollout, named: readonly Process[], mayBegin: boolean, nowMs: number): number {
    const before = this.#reached.size
    for (const { instance, state } of named) if (state === 'has') this.#reached.add(instance)
    if (step !== this.#step || this.#reached.size > before) this.#goodSinceMs = undefined
    this.#step = step
    if (mayBegin) this.#goodSinceMs ??= nowMs
    return Math.min(watchMs, Math.floor(nowMs - (this.#goodSinceMs ?? nowMs)))
  }

  /** The processes that the turns name come first. */
  #processes(rollout: Rollout, part: RoleRollout, observed: Observed): Process[] {
    const reports = new Map(observed.reports.filter((one) => one.connected).map((one) => [one.instance, one]))
    const deployed = new Map(observed.deployed.map((one) => [one.instance, one]))
    const names = new Set([...part.turns.flat(), ...reports.keys(), ...(part.restarts ? deployed.keys() : [])])
    return Array.from(names, (instance): Process => {
      const [report, run] = [reports.get(instance), deployed.get(instance)]
      const program = part.restarts && run
      const fate = report || program ? undefined : observed.fateOf(instance)
      const isAbsent = program ? !program.reachable : fate === 'left' || fate === 'lost'
      const isSilent = program ? isAbsent : fate === 'alive' || fate === 'lost'
      const errors = report?.errors
      const hasTurn = rollout.hasTurn(part.role, instance)
      if (!hasTurn || (program && !rollout.isNewProgram(part.role, program.revision))) {
        const state = isAbsent ? 'absent' : hasTurn ? 'due' : 'old'
        return { instance, state, isSilent, errors, exits: 0, fault: undefined }
      }
      const has = program ? program.up && (report?.state ?? 'has') === 'has' : report?.state === 'has'
      const exits = program ? program.exits : this.#exitsOf(instance, run)
      const exited =
        exits > EXITS_MAX
          ? `exited ${exits === 2 ? 'twice' : `${exits} times`}${run?.lastExit ? `: ${run.lastExit}` : ''}`
          : undefined
      const fault = exited ?? program?.fault ?? this.#lateness(instance, report, part, observed.nowMs)
      const isComingBack = run?.reachable === true && !run.up && exits > 0
      const state = isAbsent && !isComingBack ? 'absent' : has ? 'has' : 'due'
      return { instance, state, isSilent, errors, exits, fault: fault && `${instance}: ${fault}` }
    })
  }

  #exitsOf(instance: string, run: DeployedProcess | undefined): number {
    if (!run) return (this.#incarnations.get(instance)?.size ?? 1) - 1
    if (!run.reachable) return 0
    const before = Math.min(run.exits, this.#exitsBefore.get(instance) ?? run.exits)
    this.#exitsBefore.set(instance, before)
    return run.exits - before
  }

  /** Silence is no fault, so a process is late only if it was heard after its time was over. */
  #lateness(instance: string, report: Report | undefined, { startMs }: RoleRollout, nowMs: number): string | undefined {
    if (report?.silentMs === undefined) {
      this.#dueSinceMs.delete(instance)
      return undefined
    }
    const heardMs = nowMs - report.silentMs
    // The time counts from the first sign of life, because a process that was cut off has not seen the change yet.
    const wasSilent = report.silentMs > 1.5 * limits.heartbeatIntervalMs
    const sinceMs = wasSilent ? nowMs : (this.#dueSinceMs.get(instance) ?? nowMs)
    this.#dueSinceMs.set(instance, sinceMs)
    return heardMs - sinceMs > startMs ? `did not apply the change within ${startMs / 1_000} s` : undefined
  }
}

/** What keeps the watch of the step from beginning. */
function awaitedOf(
  { step }: RoleRollout,
  { isComplete, fetching }: Observed,
  due: readonly Process[],
): string | undefined {
  if (!isComplete) return 'waits for the reports of keepers and agents'
  if (step === 0 && fetching.missing.length > 0) return `waits for the artefact on ${few(fetching.missing)}`
  return due.length > 0 ? `waits for ${few(due.map(({ instance }) => instance))}` : undefined
}

/** The names of the next step may all be gone, as pods are. Then any process that waits stands in. */
function standInOf({ turns, step }: RoleRollout, waiting: readonly Process[]): string | undefined {
  const next = new Set(turns[step])
  const named = waiting.find(({ instance }) => next.has(instance))
  // The last step is also for all processes that no step names.
  const isAlone = named !== undefined && next.size === 1 && (step + 1 < turns.length || waiting.length === 1)
  return isAlone ? undefined : (named ?? waiting[0])?.instance
}

/** The brake of a role without agents. */
function brakeOf({ passedOver = 0 }: RoleRollout, all: readonly Process[]): string | undefined {
  const silent = all.filter(({ isSilent }) => isSilent).map(({ instance }) => instance)
  const counted = silent.length - passedOver
  const areMany = counted >= BRAKE_SILENT_MIN && counted > all.length * BRAKE_SHARE
  // A change that has killed both processes of a role must not count as done.
  if (!areMany && counted < all.length) return undefined
  return `${silent.length} of ${all.length} processes are silent (${few(silent)})`
}

/** -1 if no process reports its errors. */
function meanErrors(processes: readonly Process[]): number {
  const rates = processes.map(({ errors }) => errors).filter((rate) => rate !== undefined)
  return rates.length === 0 ? -1 : rates.reduce((sum, rate) => sum + rate, 0) / rates.length
}

const percent = (share: number): string => `${Number((share * 100).toFixed(2))} %`
