/** Remembers what the leader has seen of each process in a rollout, and asks `outcomeOf` what that means. No I/O. */

import { limits } from '../../base/limits.js'
import type { Health, Moment } from '../../model/health.js'
import type { RoleRollout } from '../../model/records/rollout.js'
import { roleFileName } from '../../model/role.js'
import type { Rollout } from '../../model/rollout/record.js'
import { type Arrival, EXITS_MAX, isAsBefore, type Watched } from '../../model/status/blame.js'
import { type Outcome, outcomeOf } from '../../model/status/outcome.js'
import type { LiveRow } from '../../model/status/row.js'
import type { ProcessStatus } from '../../model/status/status.js'
import { Baselines } from './baselines.js'
import type { DeployedProcess, Fetching } from './types.js'

/** What the leader sees of a role at one moment. */
export interface Observed {
  /** The current time, by the monotonic clock. */
  readonly nowMs: number
  readonly moment: Moment
  /** When the leader asked for the rows. */
  readonly askedMs: number
  /** By instance: the rows of the connected processes. */
  readonly rows: ReadonlyMap<string, LiveRow>
  /** The rows of the agents, by host. */
  readonly agents: ReadonlyMap<string, LiveRow>
  /** The instances that agents run; empty for a role without `deploy`. */
  readonly deployed: readonly DeployedProcess[]
  /** By path. A process that is absent here is fine. */
  readonly statuses: ReadonlyMap<string, ProcessStatus>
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
  readonly outcome: Outcome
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
  /** The metrics of `expect` that have had a value since the change. */
  readonly measured: readonly string[]
}

const states: Readonly<Record<Outcome['is'], ProcessState['state']>> = {
  old: 'old',
  skipped: 'absent',
  coming: 'due',
  unacknowledged: 'due',
  refused: 'due',
  broken: 'due',
  'as-before': 'still-unhealthy',
  unproven: 'has',
  settled: 'has',
}

const fine: Pick<ProcessStatus, 'health' | 'expected'> = {
  health: { state: 'healthy', reason: '', sinceMs: 0 },
  expected: [],
}

/** One process in one round. */
interface Seen {
  readonly instance: string
  readonly row: LiveRow | undefined
  readonly run: DeployedProcess | undefined
  readonly health: Health
  readonly arrival: Arrival
  readonly isAbsent: boolean
  /** True if the change gives this instance a new program, and not only new configs. */
  readonly isProgram: boolean
}

export class ProcessTracker {
  readonly #dueSinceMs = new Map<string, number>()
  readonly #unhealthySinceMs = new Map<string, number>()
  /** By instance: the incarnations that had the change. */
  readonly #incarnations = new Map<string, Set<string>>()
  /** By instance: the exits that its agent had counted when its step began. */
  readonly #exitsBefore = new Map<string, number>()
  /** The instances that were sent a changed value. */
  readonly #concerned = new Set<string>()
  readonly #baselines = new Baselines()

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
    const { rows, statuses } = observed
    const deployed = new Map(observed.deployed.map((one) => [one.instance, one]))
    const named = new Set(part.turns.flat())
    this.#baselines.learn(rows)
    return Array.from(new Set([...named, ...rows.keys(), ...deployed.keys()]), (instance): ProcessState => {
      const [row, run] = [rows.get(instance), deployed.get(instance)]
      const { health, expected } = statuses.get(`${part.role}/${instance}`) ?? fine
      if (row?.change && row.change.state !== 'old' && !row.change.isUnchanged) this.#concerned.add(instance)
      const isProgram = part.restarts !== undefined && run !== undefined
      const isConcerned = isProgram || named.has(instance) || this.#concerned.has(instance)
      // A smaller `count` has removed the instance.
      const isRemoved = part.restarts !== undefined && deployed.size > 0 && !run
      const sessionStateOf = (): SessionState =>
        isRemoved && observed.sessionStateOf(instance) === 'lost' ? 'left' : observed.sessionStateOf(instance)
      const { isAbsent, isSilent } = presenceOf(isProgram ? undefined : row, run, sessionStateOf)
      const isReached = rollout.hasReached(part.role, instance)
      const lacksProgram = isProgram && !rollout.isNewProgram(part.role, run.revision)
      const arrival = !isReached || !isConcerned ? 'not-reached' : lacksProgram ? 'old-program' : arrivalOf(row, run)
      const seen = { instance, row, run, health, arrival, isProgram, isAbsent: isAbsent || (isReached && !isConcerned) }
      const evidence = this.#watched(seen, part, observed)
      const lacksChange = arrival === 'not-reached' || arrival === 'old-program'
      const outcome = outcomeOf(
        { health, expected },
        {
          arrival,
          evidence,
          keys: part.names.includes(roleFileName(part.role)) ? run?.keys : undefined,
          isUntouched: !isProgram && !this.#concerned.has(instance),
          baseline: this.#baselines.of(instance),
        },
      )
      return {
        instance,
        outcome,
        state: states[outcome.is],
        isUnchanged: lacksChange ? !isAbsent : arrival === 'awaits-restart',
        isSilent: isSilent && isConcerned,
        unhealthy: health.state === 'unhealthy' ? health : undefined,
        run,
        provenMs: provenMsOf(row ?? observed.agents.get(run?.host ?? ''), observed),
        exits: evidence.exits,
        fault: outcome.is === 'broken' || outcome.is === 'refused' ? `${instance}: ${outcome.reason}` : undefined,
        errors: row?.errors,
        measured: expected.flatMap(({ metric, values }) => (values.some((one) => one.isSinceChange) ? metric : [])),
      }
    })
  }

  /** Updates what is remembered of a process, and returns it. */
  #watched(seen: Seen, part: RoleRollout, observed: Observed): Watched {
    const { instance, row, run, health, arrival, isAbsent, isProgram } = seen
    const { nowMs, moment } = observed
    const hasChange = arrival === 'due' || arrival === 'applied'
    const exits = hasChange || arrival === 'awaits-restart' ? this.#exitsOf(instance, run, isProgram) : 0
    const causes = part.unhealthy ?? {}
    const wasUnhealthy = Object.hasOwn(causes, instance) && isAsBefore(causes[instance], health.cause, exits)
    const isFailing = hasChange && health.state === 'unhealthy' && !wasUnhealthy && !isAbsent
    const unhealthySinceMs = isFailing ? (this.#unhealthySinceMs.get(instance) ?? nowMs) : nowMs
    if (isFailing) this.#unhealthySinceMs.set(instance, unhealthySinceMs)
    else this.#unhealthySinceMs.delete(instance)
    return {
      kind: 'watched',
      isAbsent,
      isAsBefore: wasUnhealthy,
      exits,
      lastExit: run?.lastExit,
      unhealthyMs: nowMs - unhealthySinceMs,
      isAgentHeard: !run || provenMsOf(observed.agents.get(run.host), observed) >= unhealthySinceMs,
      unappliedMs: this.#unappliedMs(instance, hasChange && row?.change?.state === 'due' ? row : undefined, nowMs),
      unjoinedMs: part.mustJoin && health.isUnchecked ? moment.nowMs - health.sinceMs : undefined,
      hostFault: run?.wait?.fault,
      startMs: part.startMs,
    }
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

  /** How long a process that owes an ack has shown signs of life. Silence does not count. */
  #unappliedMs(instance: string, owing: LiveRow | undefined, nowMs: number): number {
    if (owing?.silentMs === undefined) {
      this.#dueSinceMs.delete(instance)
      return 0
    }
    // The time counts from the first sign of life, because a process that was cut off has not seen the change yet.
    const wasSilent = owing.silentMs > 1.5 * limits.heartbeatIntervalMs
    const sinceMs = wasSilent ? nowMs : (this.#dueSinceMs.get(instance) ?? nowMs)
    this.#dueSinceMs.set(instance, sinceMs)
    return nowMs - owing.silentMs - sinceMs
  }
}

/** How far the change has come at a process that a step has reached, and that has the right program. */
function arrivalOf(row: LiveRow | undefined, run: DeployedProcess | undefined): Arrival {
  if (run?.awaitsRestart || row?.change?.state === 'restart') return 'awaits-restart'
  // A process without a row counts as applied only if its health is not checked at all.
  return (row ? row.change?.state === 'has' : run?.health.isUnchecked) ? 'applied' : 'due'
}

/** Decides whether a process is skipped, and whether it is silent. An instance without a host is not silent. */
function presenceOf(
  row: LiveRow | undefined,
  run: DeployedProcess | undefined,
  sessionStateOf: () => SessionState,
): { isAbsent: boolean; isSilent: boolean } {
  if (run?.reachable || row) return { isAbsent: false, isSilent: false }
  if (run) return { isAbsent: true, isSilent: run.host !== '' }
  const sessionState = sessionStateOf()
  return { isAbsent: sessionState !== 'alive', isSilent: sessionState !== 'left' }
}

/** Returns the time of the last sign of life. It is infinite for an HTTP reader, or if an older member reports. */
function provenMsOf(row: LiveRow | undefined, { askedMs }: Observed): number {
  if (!row) return Number.NEGATIVE_INFINITY
  return row.provenAgoMs === undefined ? Number.POSITIVE_INFINITY : askedMs - row.provenAgoMs
}
