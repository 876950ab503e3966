import type { ProcessCause, Program } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import type { Health } from '../../model/health.js'
import { currentRun } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import type { Crowding } from '../../model/records/problem.js'
import type { Wait } from '../../model/verdict/types.js'
import { type Disruption, spendBudget } from './budget.js'
import type { DeployedInstance, Fleet, PlacedInstance } from './fleet.js'
import type { DeployedRole } from './roles.js'

export interface DeployPlan {
  /** The next placement of each instance, by path; undefined removes it. Any subset may be written on its own. */
  readonly steps: Map<string, PlacementRecord | undefined>
  /** By instance path: why the next step must wait. */
  readonly waits: Map<string, Wait>
  /** Roles to plan again on a timer, although none of their instances waits. */
  readonly watched: Set<string>
  /** The silent hosts whose processes this plan replaces. */
  readonly lost: Set<string>
  /** By role: how its processes are closer together than they need be. */
  readonly crowded: Map<string, Crowding>
  /** The preflight checks of programs that instances wait for, by record path. */
  readonly preflights: ReadonlyMap<string, Program>
}

export type Move = Pick<PlacementRecord, 'why' | 'movesTo' | 'failedOn'>

/** One role's part of a plan. A step that stops a process enters the plan only if the restart budget allows it. */
export class RoleDraft {
  readonly fleet: Fleet
  readonly role: DeployedRole
  readonly healths: ReadonlyMap<DeployedInstance, Health>
  readonly #plan: DeployPlan
  readonly #disruptions: Disruption[] = []

  constructor(fleet: Fleet, role: DeployedRole, healths: ReadonlyMap<DeployedInstance, Health>, plan: DeployPlan) {
    this.fleet = fleet
    this.role = role
    this.healths = healths
    this.#plan = plan
  }

  /** The number of steps of all roles so far. */
  get stepCount(): number {
    return this.#plan.steps.size
  }

  /** Sets the next placement at once, outside the restart budget; undefined removes it. */
  step({ path }: DeployedInstance, next: PlacementRecord | undefined): void {
    this.#plan.steps.set(path, next)
  }

  /** Records why the next step of the instance cannot happen yet. */
  wait({ path }: DeployedInstance, why: string, more: Pick<Wait, 'isBlocked' | 'fault' | 'stuckOn'> = {}): void {
    this.#plan.waits.set(path, { why, isBlocked: false, ...more })
  }

  /** Makes the scheduler plan the role again on a timer. */
  watch(): void {
    this.#plan.watched.add(this.role.name)
  }

  /** Records that the role could be further apart. */
  warn(crowding: Crowding): void {
    this.#plan.crowded.set(this.role.name, crowding)
  }

  /** Records that this plan replaces the processes of a silent host. */
  giveUp(host: string): void {
    this.#plan.lost.add(host)
  }

  /** Proposes a restart, within the restart budget. */
  restart(disruption: Disruption): void {
    this.#disruptions.push(disruption)
  }

  /** Proposes that the process stops in order to leave its host, within the restart budget. */
  move(instance: PlacedInstance, { why, ...more }: Move): void {
    const next = { ...this.nextGeneration(instance, why), ...more, leaving: true } as const
    this.#disruptions.push({ instance, next })
  }

  /** Turns each proposed restart and move into a step or a wait. Call it last. */
  finish(): void {
    for (const [{ instance, next, wentBackMs }, wait] of spendBudget(this.role, this.healths, this.#disruptions)) {
      const runsRevertedChange = wentBackMs !== undefined && { runsRevertedChange: true }
      if (wait)
        this.#plan.waits.set(instance.path, {
          ...wait,
          ...runsRevertedChange,
          cause: wait.why,
          why: `${next.why}: ${wait.why}`,
        })
      else this.step(instance, next)
    }
  }

  /** Returns the instance's placement in a new generation, which makes its agent replace the process. */
  nextGeneration(instance: PlacedInstance, why: string, cause: ProcessCause = { kind: 'other' }): PlacementRecord {
    const { placement } = instance
    const { nowMs } = this.fleet
    const health = this.healths.get(instance)
    const run = currentRun(instance)
    // If the program was healthy for long, the previous generation's `unhealthySinceMs` no longer applies.
    const wellMs = health?.cause && run?.state === 'running' ? health.sinceMs - run.sinceWallMs : 0
    const uncuredSinceMs = wellMs < limits.verdictCrashedMs ? placement.unhealthySinceMs : undefined
    return {
      ...placement,
      generation: generationAfter(placement, nowMs),
      wallMs: nowMs,
      why,
      cause,
      restart: undefined,
      claimedWallMs: undefined,
      isRestartHeld: undefined,
      wasCrashing: health?.cause === 'crashing' || undefined,
      // A restart for being unhealthy must not make a process that a change broke look unhealthy from before that change.
      // The loss of its host keeps the earlier time too, because that is no recovery.
      unhealthySinceMs:
        cause.kind === 'unhealthy' || health?.state === 'unknown' ? uncuredSinceMs : health?.cause && health.sinceMs,
    }
  }
}

/** Generations follow the wall clock, so that they also differ after an instance was removed and placed again. */
export const generationAfter = (placement: PlacementRecord | undefined, nowMs: number): number =>
  Math.max((placement?.generation ?? 0) + 1, nowMs)
