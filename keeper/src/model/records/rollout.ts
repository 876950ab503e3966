import type { Authored, Decision } from './config.js'
import type { HealthCause } from './process.js'
import type { ErrorDoubt, Tally } from './verdict.js'

export interface RoleRollout {
  /** `cluster/role` */
  readonly role: string
  /** The configs of the change set that are meant for the role, and its role file if that changes. */
  readonly names: readonly string[]
  /** The instances of each step. The last step also covers all unlisted instances. Emptied when the rollout ends. */
  readonly turns: readonly (readonly string[])[]
  /** How many instances `turns` listed. Once the rollout is done, it includes new ones and omits those that left. */
  readonly processes: number
  /** How many instances were silent when the last step ended. */
  readonly silent?: number
  /** How many steps have begun. */
  readonly step: number
  /** When the newest step began. */
  readonly stepWallMs?: number
  /**
   * The instances that were unhealthy before their step, and why. If they stay unhealthy, the change is not at fault.
   */
  readonly unhealthy?: Readonly<Record<string, HealthCause | undefined>>
  /** Set if the old program opened its own session. A process of the new program without a session counts as hung. */
  readonly mustJoin?: true
  /** Set if a step also waits for samples of the role's metrics. */
  readonly hasExpect?: true
  /** Set if processes restart for a start-only key. */
  readonly hasStartOnly?: true
  readonly watchMs: number
  /** The watch of the last step, if a wave asks for a longer one. */
  readonly lastWatchMs?: number
  /** A process that takes longer to apply its configs is late. */
  readonly startMs: number
  /** Set if the program changes. */
  readonly restarts?: {
    /** Without the instances that run no program, such as stopped ones. */
    readonly count: number
    readonly atOnce: number
    readonly drainMs: number
    /** Earlier revisions of the role file with the same program. A process that still runs one does not restart. */
    readonly sameAs: readonly number[]
    /** The `deployed` labels of processes from before a restore, which look like future revisions. */
    readonly restored?: readonly number[]
  }
  readonly paused?: Decision
  /** How many silent processes an operator has excused, so that they do not keep the next step from beginning. */
  readonly passedOver?: number
  /** The instances that made the verdict inconclusive, and without which an operator has let it go on. */
  readonly excused?: readonly string[]
  /** Set if an operator has skipped the remaining steps. */
  readonly isPromoted?: true
  readonly errorDoubt?: ErrorDoubt | undefined
  /** The evidence at the end of the last step. */
  readonly tally?: Tally
  readonly profiles?: CanaryProfiles
}

/** See `CanaryProfiles` in rollout.proto. */
export interface CanaryProfiles {
  readonly changed: string
  readonly unchanged: string
  readonly id?: string
  readonly error?: string
  readonly name?: string
  readonly place?: string
  readonly cost?: number
  readonly costWithout?: number
}

/** `/<ns>/rollout/<change set>`: written with its change set. The newest few stay after their end. */
export interface RolloutRecord extends Authored {
  readonly v: 1
  readonly id: string
  readonly source: string
  /** The configs that a revert of the rollout restores: all in the change set, except the access file. */
  readonly names: readonly string[]
  readonly roles: readonly RoleRollout[]
  /** The configs that were undone by name while the rollout went on. */
  readonly undone?: readonly string[]
  /** The store epoch in which it began. Absent up to 0.13.0. */
  readonly storeEpoch?: number
  /** Set if a `bad` verdict only halts it. */
  readonly neverGoesBack?: true
  readonly ended?: RolloutEnd
}

export interface RolloutEnd extends Decision {
  readonly as: 'done' | 'reverted'
}
