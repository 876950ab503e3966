/**
 * The JSON of the console's routes. The page imports this file, so it must run in a browser. Times are Unix ms.
 * A field that 0.14.0 lacks is optional, because `keeper console` shows this page for its keepers too.
 */

import type { ChangeVerdict__Output, KeyList__Output, KeyReport__Output } from '@keeper/proto'
import type { Difference } from '../../model/difference.js'
import type { Authored } from '../../model/records/config.js'
import type { Change, Problem as Listed } from '../../model/records/problem.js'
import type { CanaryProfiles } from '../../model/records/rollout.js'
import type { VersionGroup } from '../../model/versions.js'
import type { Arrival, LiveFile, PathChange, Plan } from './action-types.js'
import type { Exit, Merge, ProfileInfo, RevisionFigures, Series, Stacks } from './evidence-types.js'

export type * from './action-types.js'
export type * from './evidence-types.js'
export type { Change }

/** `change`: it is in a transition, such as a start or an update. `idle`: it was stopped, or is a job between runs. */
export type HealthClass = 'wrong' | 'unknown' | 'change' | 'idle' | 'fine'
export type Counts = Record<HealthClass, number>

export type ListName = 'processes' | 'ledger' | 'rollouts' | 'pending' | 'hosts'

/** Part of every live view. */
export interface Summary {
  readonly keeper: string
  readonly cluster: string
  /** The time since which the keeper has had no quorum, so that its data may be stale. 0 if it has a quorum. */
  readonly oldSinceMs: number
  /** The lists that the keeper could not read. The view has them as empty. */
  readonly unknown?: readonly ListName[]
  readonly version: string
  readonly problems: number
  readonly hasAccessFile: boolean
  /** The authenticated client; empty without a login. */
  readonly principal: string
  /** The revision of the newest timeline event. `lastChange` is the revision of the newest change set. */
  readonly lastEvent: number
  readonly lastChange: number
}

/** One process. Fields that also appear in `keeper ps --output json` have the same meaning there. */
export interface ProcessRow {
  /** `cluster/role/instance` */
  readonly path: string
  readonly instance: string
  /** `cluster/role` */
  readonly role: string
  readonly state: string
  /** Its worst known condition; its state if nothing is wrong. */
  readonly condition: string
  readonly health: HealthClass
  readonly reason: string
  readonly host: string
  readonly labels: Readonly<Record<string, string>>
  /** The name of the keeper that the process is connected to. */
  readonly member: string
  readonly startedUnixMs: number
  /** The number of its configs. `configsCurrent` counts those that it runs at the live value. */
  readonly configs: number
  readonly configsCurrent: number
  /** True if an agent runs the process. */
  readonly deployed: boolean
  readonly slot?: { readonly number: number; readonly epoch: number }
  readonly cpu?: number
  readonly rssBytes?: number
  readonly lagMs?: number
  readonly version?: string
  /** True while a restart or a move to another host is pending. */
  readonly restartDue?: true
  readonly pid?: number
}

/** As in `keeper ledger --output json`. */
export interface LedgerRow {
  readonly name: string
  readonly cluster: string
  readonly role: string
  readonly instance: string
  readonly revision: number
  readonly wantedRevision: number
  /** The process's status with this config, such as `applied` or `rejected`. */
  readonly standing: string
  readonly reason: string
  readonly atUnixMs: number
}

/** Some keys of a config: the first few, and the number of all. */
export type KeyList = KeyList__Output

/** How the live value of a config fits the type of some processes of one role. As in `keeper ledger --output json`. */
export type KeyReport = KeyReport__Output

/** As in `keeper events --output json`. */
export interface TimelineEvent extends Authored {
  readonly revision: number
  readonly kind: string
  readonly text: string
  readonly source: string
  readonly names: readonly string[]
  /** True if the event reports a fault. It is set only if the request has the parameter `fold`. */
  readonly bad?: boolean
  /** Set if the line summarises a crash loop. The line has the time and reason of the last exit. */
  readonly loop?: { readonly process: string; readonly exits: number; readonly firstWallMs: number }
}

/** A problem as the page shows it, with at most three processes. */
export interface ShownProblem extends Listed {
  /** The change set that most likely caused the problem: the first of `suspects`, unless that is the failure of a role. */
  readonly before?: Change | undefined
  /** The newest later change to the config of `before`. */
  readonly changedSince?: Change | undefined
  /** The first 20 processes that hang. They apply a change only after a restart. */
  readonly hung?: readonly string[]
}

/** Something that a person or a guard has halted. */
export interface Halt extends Authored {
  readonly kind: 'paused' | 'stopped' | 'held' | 'parked' | 'drained'
  readonly name: string
}

export interface KeeperRow {
  readonly name: string
  readonly role: string
  readonly active: boolean
}

/** How many processes run each revision of a config. */
export interface ConfigProgress {
  readonly name: string
  readonly processes: number
  readonly applied: number
  readonly groups: readonly { readonly standing: string; readonly revision: number; readonly count: number }[]
}

/** As in `keeper rollout --output json`. */
export interface ShownRollout extends Authored {
  readonly role: string
  readonly state: string
  /** Who paused or ended the rollout. `stateReason` says why, and `stateMs` says when. */
  readonly stateBy: string
  readonly stateReason: string
  readonly waitsFor: string
  readonly revision: number
  readonly stateMs: number
  /** The number of steps that have begun. */
  readonly step: number
  readonly steps: number
  /** The number of processes that are healthy with the change, out of `processes`. */
  readonly have: number
  readonly processes: number
  /** The number of unreachable processes, which the rollout skips. */
  readonly silent: number
  /** How long the current step has been healthy. `watchMs` is how long it must stay healthy. */
  readonly goodMs: number
  readonly watchMs: number
  readonly exits: number
  readonly errors: number
  readonly errorsOfOthers: number
  /** True if no step begins, because too many hosts or processes are silent. */
  readonly braked: boolean
  readonly verdict?: ChangeVerdict__Output | null
  readonly profiles?: CanaryProfiles | null
  readonly names: readonly string[]
}

export interface ParkedSet extends Authored {
  readonly id: string
  readonly names: readonly string[]
  /** The number of configs that it changes. */
  readonly changes: number
  readonly guards: readonly string[]
  /** True if the live configs have changed since it was parked, so it cannot be approved. */
  readonly stale: boolean
}

/** The processes of one role in one zone. */
export interface MapCell {
  readonly counts: Counts
  /** Empty where there are too many to draw. */
  readonly squares: readonly Pick<ProcessRow, 'path' | 'health'>[]
}

export interface Paged<Row> {
  /** From 1. */
  readonly page: number
  readonly pages: number
  readonly rows: readonly Row[]
}

export interface RoleRow {
  readonly role: string
  /** The desired number of processes. Absent for a job, or if no role file states it. */
  readonly wanted?: number
  readonly healthy: number
  readonly counts: Counts
  readonly slots: number
  readonly slotsHeld: number
  readonly versions: readonly string[]
  /** The name of its role file; empty if it has none. */
  readonly file: string
  readonly deployed: boolean
  readonly job: boolean
  /** True if its role file has a hold. */
  readonly held: boolean
}

/** Which keepers and agents run which version. An empty version is unknown. */
export interface Versions {
  readonly isMixed: boolean
  /** `agents` has only the first names, and `agentCount` counts all. */
  readonly groups: readonly (VersionGroup & { readonly agentCount: number })[]
}

/** As in `keeper host list --output json`. The figures are sums of the processes that the caller may read. */
export interface HostRow {
  readonly name: string
  readonly state: string
  readonly sinceMs: number
  readonly labels: Readonly<Record<string, string>>
  readonly processes: number
  readonly up: number
  /** The number of its processes with unknown health. */
  readonly unknown: number
  readonly stopped?: number
  /** The number of its processes that cannot leave although it is drained. */
  readonly stuck?: number
  readonly drainedBy: string
  readonly drainedReason: string
  readonly memoryBytes: number
  readonly version: string
  readonly cpu?: number
  readonly rssBytes?: number
}

/** The responses of the routes that support long polls. */
export interface LiveViews {
  readonly summary: object
  /** The view `now` without the fields that need the process list. It loads faster with many processes. */
  readonly problems: Omit<LiveViews['now'], 'counts' | 'keepers'>
  readonly now: {
    readonly problems: readonly ShownProblem[]
    /** Everything that is paused, stopped, held, parked or drained. */
    readonly standstills: readonly Halt[]
    readonly rollouts: readonly ShownRollout[]
    readonly zookeeper: { readonly sessions: number; readonly nodes: number; readonly bytes: number } | null
    readonly counts: Counts
    readonly keepers: readonly KeeperRow[]
    readonly versions: Versions
    readonly lastChange: Change | undefined
    readonly events: readonly TimelineEvent[]
  }
  /** `short` counts the roles that lack healthy processes or slot holders. */
  readonly roles: Paged<RoleRow> & { readonly total: number; readonly short: number; readonly paused: boolean }
  /** `brake` describes the automatic pause that applies while many hosts are silent; empty if there is none. */
  readonly hosts: Paged<HostRow> & {
    readonly total: number
    readonly down: number
    readonly brake: string
    readonly versions: Versions
  }
  readonly processes: Paged<ProcessRow> & {
    readonly counts: Counts
    readonly keepers: readonly KeeperRow[]
    /** The zones of the map's columns. It is `['*']`, one column for all, if there are too many. */
    readonly zones: readonly string[]
    readonly map: readonly { readonly role: string; readonly cells: readonly MapCell[] }[]
    /** Counts the processes that pass all filters except `health`. */
    readonly matching: Counts
  }
  readonly process: {
    /** The processes with the requested name. There are several if roles use the same instance name. */
    readonly matches: readonly ProcessRow[]
    readonly problems: readonly ShownProblem[]
    readonly configs: readonly LedgerRow[]
    readonly isHostDrained?: boolean
  }
  readonly config: {
    readonly progress: ConfigProgress
    /** Some of the processes that are known not to run the live value. */
    readonly exceptions: readonly LedgerRow[]
    readonly keys: readonly KeyReport[]
    /** The problems that a change of this config most likely caused, except those in `exceptions`. */
    readonly problems: readonly ShownProblem[]
    readonly hold: Halt | undefined
    /** All configs that some process does not run yet. */
    readonly unfinished: readonly ConfigProgress[]
  }
  readonly rollouts: {
    readonly rollouts: readonly ShownRollout[]
    readonly ended: readonly ShownRollout[]
    readonly unfinished: readonly ConfigProgress[]
    readonly parked: readonly ParkedSet[]
  }
  readonly names: Readonly<Record<'configs' | 'processes', readonly string[]>> & { readonly hosts?: readonly string[] }
}

export interface HistoryEntry extends Authored {
  readonly revision: number
  readonly action: string
  readonly source: string
  readonly file: string
  readonly removed: boolean
  readonly approvedBy: string
  readonly approvedReason?: string
  readonly verdict?: ChangeVerdict__Output | null
}

/** Routes that answer at once. */
export interface Details {
  readonly configs: {
    readonly total: number
    readonly configs: readonly { readonly name: string; readonly revision: number; readonly removed: boolean }[]
  }
  readonly value: {
    readonly revision: number
    readonly values: readonly { readonly pointer: string; readonly valueJson: string; readonly origin: string }[]
    /** The config may have more values. */
    readonly more: boolean
  }
  readonly history: { readonly entries: readonly HistoryEntry[] }
  readonly diff: {
    /** 0: there is no earlier revision. */
    readonly fromRevision: number
    readonly outcomes: readonly {
      readonly overlays: readonly string[]
      readonly paths: readonly PathChange[]
      readonly pathsTotal: number
    }[]
    /** The whole change. Absent if there is no earlier revision. */
    readonly diff?: Difference
  }
  readonly preview: Plan
  readonly file: LiveFile
  readonly arrival: Arrival
  /**
   * `lacks` is absent if the caller may do the action. `lacks.name` is empty if the permission is needed on all names,
   * or on a name that the caller may not read.
   */
  readonly permission: { readonly lacks?: { readonly permission: string; readonly name: string } }
  /** Newest first. */
  readonly events: {
    readonly events: readonly TimelineEvent[]
    readonly more: boolean
    readonly kinds: readonly string[]
  }
  readonly series: Series & { readonly changes: readonly Change[] }
  /** One page of a log. `more` is true if the next page is already available. */
  readonly logs: { readonly base64: string; readonly cursor: string; readonly more: boolean }
  /** The exits are listed newest first. `missing` says which data could not be read, and why. */
  readonly exits: { readonly instance: string; readonly exits: readonly Exit[]; readonly missing: readonly string[] }
  readonly revisions: { readonly revisions: readonly RevisionFigures[]; readonly unreachable: readonly string[] }
  readonly profiles: {
    readonly profiles: readonly ProfileInfo[]
    /** Who switched profiling off; empty if profiles are allowed. */
    readonly offBy: string
    readonly unreachable: readonly string[]
  }
  readonly profile: {
    /** For a merge: its newest profile. */
    readonly info: ProfileInfo
    readonly merge?: Merge
    /** Set if the time has no profile, and this is the nearest. */
    readonly isNearest?: true
    /** For a canary: the process without the change, whose profile `before` is. */
    readonly control?: string
    readonly profile: Stacks
    readonly before: Stacks | undefined
    readonly unreachable: readonly string[]
    /** Changes that reached the process before the profile was taken, newest first. */
    readonly changes: readonly Change[]
  }
}
