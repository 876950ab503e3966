import { limits } from '../../base/limits.js'
import type { ErrorReport } from '../error-periods.js'
import type { Health } from '../health.js'
import { isSupervisor, type Process } from '../process.js'
import type { FinalStateRecord } from '../records/process.js'
import type { Cause, WatchedAction } from '../records/verdict.js'
import type { Baseline, ExpectedMetric } from '../status/expect.js'
import type { Fault } from '../status/fault.js'
import type { Delivery } from '../status/row.js'

/** Why the scheduler delays the next step of an instance. */
export interface Wait {
  readonly why: string
  /** `why` without the reason for the step itself. */
  readonly cause?: string
  /** True if time alone will not end the wait. */
  readonly isBlocked?: boolean
  /** True if the process still runs a change that was taken back. */
  readonly runsRevertedChange?: boolean
  /** The drained host that the process cannot leave. */
  readonly stuckOn?: string | undefined
  /** Why no host can run the instance's new program. */
  readonly fault?: string
}

/** How far a change has come at one process. A rollout knows that from its steps, and `--wait` from the ledger. */
export interface Sighting {
  readonly path: string
  /** Undefined for a process without a connection. */
  readonly delivery: Delivery | undefined
  readonly isReached: boolean
  /** Unix time from which the change could reach it. */
  readonly reachedMs: number
  /** True if the change concerns it, whichever values it is sent. */
  readonly isConcerned: boolean
  readonly wait?: Wait | undefined
  /** How many healthy processes with the same values this entry stands for. Default: 1. */
  readonly count?: number | undefined
}

/** What is known of one process, now and since the change. Durations are by the monotonic clock. */
export interface ProcessFacts extends Sighting {
  readonly process: Process
  readonly health: Health
  /** For a process without an agent: how its last session ended. */
  readonly final: FinalStateRecord | undefined
  /** For a standby without a program: the failure with the change that cost it its slot. */
  readonly benchedBy: string | undefined
  /** `due`: its configs are on their way, or are not acknowledged. */
  readonly arrival: 'not-reached' | 'awaits-restart' | 'due' | 'applied'
  /** True if an agent has yet to restart it for the change. */
  readonly isOutdated: boolean
  /** `idle`: it is stopped, or a job. `crashed`: it reported a bad exit, and no agent starts it again. */
  readonly presence: 'here' | 'idle' | 'left' | 'crashed' | 'silent'
  readonly isStandby: boolean
  readonly wasSick: boolean
  /** True if it was up when the change came and has failed since, or crashes in a new way. Older faults do not explain that. */
  readonly hasRelapsed: boolean
  /** True if it has been unhealthy since a shared outage that began without the change. Its failure is inconclusive. */
  readonly isUnrecovered: boolean
  /** True once the change was sent to it. */
  readonly wasSent: boolean
  /** True if its last report says that it has begun to apply the change. */
  readonly isApplying: boolean
  /** True if it has joined after the change began. No step waits for its watch. */
  readonly isNewcomer: boolean
  /** How often it has exited with the change, how often it has stopped answering, and the last reason of either. */
  readonly exits: number
  readonly lapses: number
  readonly lastTrouble: string
  /** For how long it has had the change, been in trouble, and been well with the change. */
  readonly changedMs: number
  readonly troubledMs: number | undefined
  readonly wellMs: number
  /** Its longest time well with the change that a probe or heartbeat has confirmed, and the age of the last of those. */
  readonly provenMs: number
  readonly provenAgoMs: number
  /** For how long it has shown signs of life without applying the change. */
  readonly unappliedMs: number
  /** For how long it has run without the session that the program before it had. */
  readonly unjoinedMs: number | undefined
  /** The agent's test of changed settings that need no restart. */
  readonly keys: { readonly isPending: boolean; readonly fault: string | undefined } | undefined
  /** A fault that leaves it healthy, and that it did not have without the change. */
  readonly harm: Fault | undefined
  readonly expected: readonly ExpectedMetric[]
  readonly baseline: Baseline
  readonly hasMissedBefore: boolean
  readonly errorReport: ErrorReport | undefined
}

/** After this time a probe or heartbeat is missing. */
export const OVERDUE_MS = 1.5 * limits.heartbeatIntervalMs

/** A single failure among at least this many well processes is inconclusive. */
export const MANY = 4

export const sizeOf = (some: readonly Pick<Sighting, 'count'>[]): number =>
  some.reduce((sum, { count = 1 }) => sum + count, 0)

export const hasChange = ({ arrival }: Pick<ProcessFacts, 'arrival'>): boolean =>
  arrival === 'due' || arrival === 'applied'

/** True for a process that has fallen silent, and has no agent to say why. */
export const hasVanished = ({ presence, process }: ProcessFacts): boolean => presence === 'silent' && !process.placement

/** A standby without the SDK runs no program, so its health proves nothing. */
export const runsNothing = ({ isStandby, process }: Pick<ProcessFacts, 'isStandby' | 'process'>): boolean =>
  isStandby && isSupervisor(process.live?.identity)

export interface VerdictFinding {
  readonly cause: Cause
  /** For people. */
  readonly reason: string
  /** True if time alone may not end it. It makes the verdict `inconclusive` when it lasts. */
  readonly isDoubt?: boolean | undefined
  /** The role of the processes that `reason` names. */
  readonly role?: string
  /** `doubted` lists the instances that cause the doubt. `canary` is the instance that tries the change next. */
  readonly doubted?: readonly string[] | undefined
  readonly canary?: string
}

export interface ChangeVerdict extends VerdictFinding {
  readonly is: 'pending' | 'good' | 'bad' | 'inconclusive'
}

/** The evidence on a change from one process. */
export interface Witness extends ProcessFacts {
  readonly instance: string
  /** Its machine. It is set only while some process of the role has vanished. */
  readonly host?: string | undefined
  /**
   * `without`: it runs without the change. `due`: its result is still open. `well`: it is healthy with the change.
   * `against`: it was healthy, and fails with it. `sick`: it was unhealthy, and still is. `nothing`: it is absent.
   */
  readonly says: 'without' | 'due' | 'well' | 'against' | 'sick' | 'nothing'
  /** Why it is against the change, or what it still lacks. */
  readonly finding?: VerdictFinding | undefined
}

/** True once the leader has begun to restart the process, or has taken it from the drained host. */
export const hasObeyed = ({ kind, target }: WatchedAction, { placement }: Pick<Process, 'placement'>): boolean =>
  kind === 'drain' ? placement?.host !== target : placement?.restart === undefined && !placement?.leaving
