/** What a member knows of a process beyond the log. Rows travel between members as JSON. */

import type { ProcessUsage } from '@keeper/proto'
import type { ErrorReport } from '../error-periods.js'
import type { ProcessIdentity, Refusal } from '../records/process.js'
import type { ExpectedMetric } from './expect.js'

/** Selects rows, and says which of their parts are wanted. An empty filter selects every process with a session. */
export interface RowFilter {
  readonly roles?: readonly string[]
  readonly paths?: readonly string[]
  /** As on the command line: a role, an instance or labels. */
  readonly target?: string
  /** Only rows that show a fault. Of many with the same faults in one role, a member sends the first few. */
  readonly onlyFaulty?: true
  /** Adds `details`, and a row for each session whose member has no report of it. */
  readonly withDetails?: true
  /** Adds all programs that read by HTTP. Otherwise only those are listed that lack a value, or that `change` concerns. */
  readonly withReaders?: true
  /** Adds `change`. */
  readonly change?: ChangeFilter
  /**
   * Adds `changed`, for the values from the revision `since` on. The healthy processes of a role that have the same such
   * values share one row. Each process in `paths` gets its own row, and only agents in `paths` are listed.
   */
  readonly watch?: { readonly since: number; readonly paths: readonly string[] }
}

/** How far a recent value of one config has come at a process. */
export interface ChangedValue {
  readonly name: string
  readonly wanted: number
  readonly runs: number
  readonly delivery: Delivery
}

export interface ChangeFilter {
  readonly names: readonly string[]
  readonly revision: number
  /** The id of its rollout, if the steps decide which processes get it. */
  readonly rollout?: string
}

/** How far the configs of one change set have come at one process. */
export interface Delivery {
  /**
   * `old`: no step has reached the process. `spread`: `--spread` delays its delivery. `due`: it has not acknowledged
   * the change. `has`: it has applied the change. `refused`: it has rejected the change or failed on it. `restart`:
   * it has the values, and uses them only after a restart.
   */
  readonly state: 'old' | 'spread' | 'due' | 'has' | 'refused' | 'restart'
  /** What the process refused, and why. */
  readonly refusal?: string
  /** With `restart`: the reason, if it is an unread file, for which no agent restarts it. */
  readonly unread?: string
  /** With `due`: true if the values have not left its keeper yet. */
  readonly isUnsent?: boolean
  /** With `due`: true if it has the values, and its callbacks have not returned. */
  readonly isApplying?: true
  /** True if it took the values, and then failed. */
  readonly hasFailed?: boolean
  /** With `hasFailed`: the revision since which it fails for this reason, if that is not its newest value. */
  readonly failingSince?: number | undefined
  /** True if the process reads no value that the change set changes. */
  readonly isUnchanged?: true
}

/** A config whose live value the process does not run. */
export interface UnappliedConfig {
  readonly name: string
  /** As in `keeper ledger`. */
  readonly status: 'rejected' | 'failed' | 'unknown' | 'away' | 'not yet' | 'waiting' | 'needs restart'
  readonly wanted: number
  readonly runs: number
  readonly reason: string
  /** As in `LedgerEntry`. */
  readonly failingSince?: number | undefined
  /** When it was sent or answered. */
  readonly atUnixMs: number
}

/** What only lists of processes show. */
export interface RowDetails {
  readonly identity: ProcessIdentity
  readonly sessionId: string
  readonly startedUnixMs: number
  /** The event-loop lag in its last heartbeat. */
  readonly lagMs: number
  /** Encoded as `Life.load`. */
  readonly load: number
  /** How many configs the process has, and for how many of them it has applied the live value. */
  readonly configs: number
  readonly configsCurrent: number
  readonly usage?: ProcessUsage | undefined
}

/** One process at one member. Durations are by that member's monotonic clock. */
export interface LiveRow {
  /** `cluster/role/instance` */
  readonly path: string
  readonly member: number
  readonly connected: boolean
  /** Set if the row comes from the log alone: the revision at which the process connected to `member`. */
  readonly since?: number
  /** Set if the process reads by HTTP. `atUnixMs` is then the time of its last report. */
  readonly reader?: true
  readonly atUnixMs?: number
  /** The time since its last frame. */
  readonly silentMs?: number | undefined
  /** The age of its last passed health check, or else heartbeat. Absent if it has no way to prove either. */
  readonly provenAgoMs?: number | undefined
  /** Its latest error rate, from 0 to 1. */
  readonly errors?: number | undefined
  /** With `change` or `watch`: its errors in the last minutes. */
  readonly errorReport?: ErrorReport | undefined
  /** The sample that shows it to be slow. */
  readonly slow?: { readonly lagMs: number; readonly stallMs: number; readonly agoMs: number } | undefined
  /** For each status, the config with the newest wanted revision. One that has failed with every value comes first. */
  readonly unapplied?: readonly UnappliedConfig[] | undefined
  /** The metrics of its role's `expect`, and the counters of `errors` if they do not arrive. Empty while the process does not work, as on standby. */
  readonly expected?: readonly ExpectedMetric[] | undefined
  readonly refusal?: Refusal | undefined
  /** Set if it joined with a token that ends soon. */
  readonly token?: { readonly principal: string; readonly endsMs: number } | undefined
  readonly change?: Delivery | undefined
  readonly changed?: readonly ChangedValue[] | undefined
  readonly details?: RowDetails | undefined
  /** With the filter `paths`: the configs that it reads, unless it has just joined, and the roles that it discovers. */
  readonly uses?: { readonly configs: readonly string[]; readonly roles: readonly string[] } | undefined
  /** With `onlyFaulty` or `watch`: how many processes this row stands for. Default: 1. */
  readonly count?: number | undefined
}
