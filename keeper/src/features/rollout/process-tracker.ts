/** Classifies each process of a role in a rollout, and finds the faults that the change caused. No I/O, no clock. */

import { limits } from '../../base/limits.js'
import { type Health, type Moment, NOT_CHECKED } from '../../model/health.js'
import type { Cause } from '../../model/records/process.js'
import type { RoleRollout } from '../../model/records/rollout.js'
import { roleFileName } from '../../model/role.js'
import type { Rollout } from '../../model/rollout/record.js'
import type { Report } from './reports.js'
import type { DeployedProcess, Fetching } from './types.js'

/** What the leader sees of a role at one moment. */
export interface Observed {
  /** The current time, by the monotonic clock. */
  readonly nowMs: number
  readonly moment: Moment
  /** When the leader asked for the reports. */
  readonly askedMs: number
  readonly reports: readonly Report[]
  /** The reports of the agents, by host. */
  readonly agents: ReadonlyMap<string, Report>
  /** The instances that agents run; empty for a role without `deploy`. */
  readonly deployed: readonly DeployedProcess[]
  /** The health of each unhealthy instance. */
  readonly unhealthy: ReadonlyMap<string, Health>
  /** False while a keeper or agent has not yet sent its report. */
  readonly isComplete: boolean
  readonly fetching: Fetching
  /** Why the scheduler has halted: too many hosts are silent. Undefined if it has not halted. */
  readonly brake: string | undefined
  /** The stored state of a process without a stream: its session is alive, it left cleanly, or it was lost. */
  sessionStateOf(instance: string): SessionState
}

type SessionState = 'alive' | 'left' | 'lost'

/** The state of one process in a rollout. */
export interface ProcessState {
  readonly instance: string
  /**
   * `old`: no step has reached it. `due`: the step waits for it. `has`: it is healthy with the change.
   * `still-unhealthy`: it is as unhealthy with the change as before. `absent`: it is skipped.
   */
  readonly state: 'old' | 'due' | 'has' | 'still-unhealthy' | 'absent'
  /** True if the process runs without the change, whether a step has reached it or not. */
  readonly isUnchanged: boolean
  readonly isSilent: boolean
  readonly unhealthy: Health | undefined
  readonly run: DeployedProcess | undefined
  /** The time of its last good probe or heartbeat, by the leader's monotonic clock. */
  readonly provenMs: number
  readonly exits: number
  /** The failure that the change caused in this process. */
  readonly fault: string | undefined
  readonly errors: number | undefined
}

/** The number of exits that a process may have with the change before the rollout is reverted. */
const EXITS_MAX = 1

/** Whether a process that is unhealthy for this cause was up once, and may still serve. */
export const stillRuns = (cause: Cause | undefined): boolean => cause === 'probe' || cause === 'hung'

/**
 * Is this the failure that the process had before the change? A restart clears a hang, but a probe that fails for an
 * external reason makes the next process `late`.
 */
function isAsBefore(before: Cause | undefined, cause: Cause | undefined, exits: number): boolean {
  if (!stillRuns(before)) return !stillRuns(cause)
  if (cause === undefined) return before === 'probe' || exits === 0
  return cause === before || (before === 'probe' && cause === 'late')
}

/** Remembers what a leader has seen of each process. */
export class ProcessTracker {
  readonly #dueSinceMs = new Map<string, number>()
  readonly #unhealthySinceMs = new Map<string, number>()
  /** By instance: the incarnations that had the change. */
  readonly #incarnations = new Map<string, Set<string>>()
  /** By instance: the exits that its agent had counted when its step began. */
  readonly #exitsBefore = new Map<string, number>()
  /** The instances that were sent a changed value. */
  readonly #concerned = new Set<string>()

  /** Records an incarnation of an instance that a step has reached. Each further one counts as an exit. */
  recordIncarnation(instance: string, incarnation: string): void {
    this.#incarnations.set(instance, (this.#incarnations.get(instance) ?? new Set<string>()).add(incarnation))
  }

  /** Resets the exit counts, because the failures so far were not caused by the change. */
  resetExitCounts(all: readonly ProcessState[]): void {
    this.#incarnations.clear()
    for (const { instance, run } of all) if (run) this.#exitsBefore.set(instance, run.exits)
  }

  /** Classifies all processes of the role. The instances listed in the steps come first. */
  of(rollout: Rollout, part: RoleRollout, observed: Observed): ProcessState[] {
    const reports = new Map(observed.reports.filter((one) => one.connected).map((one) => [one.instance, one]))
    const deployed = new Map(observed.deployed.map((one) => [one.instance, one]))
    const [named, causes] = [new Set(part.turns.flat()), new Map(Object.entries(part.unhealthy ?? {}))]
    return Array.from(new Set([...named, ...reports.keys(), ...deployed.keys()]), (instance): ProcessState => {
      const [report, run] = [reports.get(instance), deployed.get(instance)]
      const unhealthy = observed.unhealthy.get(instance)
      if (report && report.state !== 'old' && !report.isUnchanged) this.#concerned.add(instance)
      // `isProgram`: the change gives this instance a new program, and not only new configs.
      const isProgram = part.restarts !== undefined && run !== undefined
      const isConcerned = isProgram || named.has(instance) || this.#concerned.has(instance)
      // A smaller `count` has removed the instance.
      const isRemoved = part.restarts !== undefined && deployed.size > 0 && !run
      const sessionStateOf = (): SessionState =>
        isRemoved && observed.sessionStateOf(instance) === 'lost' ? 'left' : observed.sessionStateOf(instance)
      const { isAbsent, isSilent } = presenceOf(isProgram ? undefined : report, run, sessionStateOf)
      const agentMs = provenMsOf(observed.agents.get(run?.host ?? ''), observed)
      const provenMs = report ? provenMsOf(report, observed) : agentMs
      const base = { instance, isSilent: isSilent && isConcerned, unhealthy, run, provenMs, errors: report?.errors }
      const isReached = rollout.hasReached(part.role, instance)
      const lacksProgram = isProgram && !rollout.isNewProgram(part.role, run.revision)
      // The process lacks the change: no step has reached it, it has the old program, or it is not affected.
      if (!isReached || lacksProgram || !isConcerned) {
        const state = isAbsent || (isReached && !isConcerned) ? 'absent' : isReached ? 'due' : 'old'
        const fault = state === 'due' ? run?.wait?.fault : undefined
        return { ...base, state, isUnchanged: !isAbsent, exits: 0, fault: fault && `${instance}: ${fault}` }
      }
      const exits = this.#exitsOf(instance, run, isProgram)
      const isUnchanged = run?.awaitsRestart === true
      const wasUnhealthy = causes.has(instance) && isAsBefore(causes.get(instance), unhealthy?.cause, exits)
      const isUnjoined = part.mustJoin === true && run?.health.reason === NOT_CHECKED
      // `keys` is the agent's test of the changed settings of the role file.
      const keys = part.names.includes(roleFileName(part.role)) ? run?.keys : undefined
      const fault =
        keys?.fault ??
        (wasUnhealthy || isUnchanged ? undefined : exitFault(exits, run)) ??
        this.#healthFault(
          instance,
          wasUnhealthy || isUnchanged || isAbsent ? undefined : unhealthy,
          part,
          observed.nowMs,
          run && agentMs,
        ) ??
        (isUnjoined ? joinFault(run, part, observed) : undefined) ??
        this.#lateness(instance, isUnchanged ? undefined : report, part, observed.nowMs)
      // A process without a report counts as applied only if its health is not checked at all.
      const isApplied = report ? report.state === 'has' : run?.health.reason === NOT_CHECKED
      const isHealthy =
        isApplied && !keys?.isPending && !isUnjoined && !unhealthy && !isUnchanged && (!run?.reachable || run.up)
      const state = isAbsent
        ? 'absent'
        : isHealthy
          ? 'has'
          : wasUnhealthy && unhealthy && !isUnchanged
            ? 'still-unhealthy'
            : 'due'
      return { ...base, state, isUnchanged, exits, fault: fault && `${instance}: ${fault}` }
    })
  }

  /**
   * Counts a process's exits since the change. If a new program is first seen up despite too many exits, those exits do
   * not count: an earlier leader must have ignored them, or it would have reverted the rollout.
   */
  #exitsOf(instance: string, run: DeployedProcess | undefined, isProgram: boolean): number {
    if (!run) return (this.#incarnations.get(instance)?.size ?? 1) - 1
    if (!run.reachable) return 0
    const wereExitsIgnored = run.up && run.exits > EXITS_MAX
    const atFirst = isProgram && !wereExitsIgnored ? 0 : run.exits
    const before = Math.min(run.exits, this.#exitsBefore.get(instance) ?? atFirst)
    this.#exitsBefore.set(instance, before)
    return run.exits - before
  }

  /**
   * Returns the reason once a process has been unhealthy long enough to revert the rollout. `agentMs` is the agent's
   * last heartbeat: the report of an agent that has died since proves nothing.
   */
  #healthFault(
    instance: string,
    health: Health | undefined,
    { startMs }: RoleRollout,
    nowMs: number,
    agentMs = Number.POSITIVE_INFINITY,
  ): string | undefined {
    if (!health) {
      this.#unhealthySinceMs.delete(instance)
      return undefined
    }
    const { cause, reason } = health
    const sinceMs = this.#unhealthySinceMs.get(instance) ?? nowMs
    this.#unhealthySinceMs.set(instance, sinceMs)
    if (cause === 'cannot-start') return reason
    if (cause === 'late') return agentMs >= sinceMs ? reason : undefined
    // The SDK tries a failed `start` again.
    if (cause === 'start-failed')
      return nowMs - sinceMs > Math.max(startMs, limits.launchMsMin)
        ? `not up within ${startMs / 1_000} s: ${reason}`
        : undefined
    return nowMs - sinceMs >= limits.rolloutAlikeMs && agentMs >= sinceMs ? reason : undefined
  }

  /** Returns a fault if a process sent a heartbeat after its deadline but lacks the change. Silence is not a fault. */
  #lateness(instance: string, report: Report | undefined, { startMs }: RoleRollout, nowMs: number): string | undefined {
    if (report?.silentMs === undefined) {
      this.#dueSinceMs.delete(instance)
      return undefined
    }
    const lastSeenMs = nowMs - report.silentMs
    // The time counts from the first sign of life, because a process that was cut off has not seen the change yet.
    const wasSilent = report.silentMs > 1.5 * limits.heartbeatIntervalMs
    const sinceMs = wasSilent ? nowMs : (this.#dueSinceMs.get(instance) ?? nowMs)
    this.#dueSinceMs.set(instance, sinceMs)
    return lastSeenMs - sinceMs > startMs ? `did not apply the change within ${startMs / 1_000} s` : undefined
  }
}

/** Decides whether a process is skipped, and whether it is silent. An instance without a host is not silent. */
function presenceOf(
  report: Report | undefined,
  run: DeployedProcess | undefined,
  sessionStateOf: () => SessionState,
): { isAbsent: boolean; isSilent: boolean } {
  if (run?.reachable || report) return { isAbsent: false, isSilent: false }
  if (run) return { isAbsent: true, isSilent: run.host !== '' }
  const sessionState = sessionStateOf()
  return { isAbsent: sessionState !== 'alive', isSilent: sessionState !== 'left' }
}

/** Returns the time of the last sign of life. It is infinite for an HTTP reader, or if an older member reports. */
function provenMsOf(report: Report | undefined, { askedMs }: Observed): number {
  if (!report) return Number.NEGATIVE_INFINITY
  return report.provenAgoMs === undefined ? Number.POSITIVE_INFINITY : askedMs - report.provenAgoMs
}

function exitFault(exits: number, run: DeployedProcess | undefined): string | undefined {
  if (exits <= EXITS_MAX) return undefined
  return `exited ${exits === 2 ? 'twice' : `${exits} times`}${run?.lastExit ? `: ${run.lastExit}` : ''}`
}

function joinFault({ health }: DeployedProcess, { startMs }: RoleRollout, { moment }: Observed): string | undefined {
  if (moment.nowMs - health.sinceMs <= startMs) return undefined
  return `it has not joined within ${startMs / 1_000} s, as the program before did. A program without the SDK needs deploy.up.`
}
