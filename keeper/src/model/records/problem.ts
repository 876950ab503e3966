/** Records of problems. The browser imports this file, so it imports only a type. Times are Unix milliseconds. */

import type { ProcessCause } from '@keeper/agent'

/** The worst first. */
export const problemKinds = [
  'no-leader',
  'quota',
  'disk-low',
  // A keeper makes less progress than it should. These come before the problems that they may cause.
  'disk-hung',
  'keeper-cut-off',
  'keeper-behind',
  'disk-slow',
  'keeper-starved',
  // Too many hosts fell silent at once, so Keeper has paused the replacement of processes.
  'brake',
  'restored',
  // The keepers' history went back, as after the rollback of a virtual machine.
  'went-back',
  // The wall clock of a keeper or a host differs from the others.
  'clock',
  // A keeper refuses the token, the certificate or the permission of a client that worked before.
  'refused',
  'crashing',
  'start-failed',
  'blocked',
  'unhealthy',
  'slot-vacant',
  'errors',
  // A metric misses `expect` in its role file.
  'unmet',
  // A list in a rendered file leaves an active instance out.
  'unlisted',
  'slow',
  'memory',
  'failed',
  'rejected',
  'job-failed',
  'job-overdue',
  // A bad change stays live, and no problem of its processes reports that.
  'bad-change',
  'reverted',
  'rollout-stuck',
  'drain-stuck',
  'tree-closed',
  'keeper-silent',
  'host-silent',
  // A process whose instance name a newer one has taken still runs.
  'fenced',
  'not-running',
  'lost',
  'away',
  'unknown',
  'behind',
  'no-metric',
  'bridge',
  'handler',
  'paused',
  'source-refused',
  'recovering',
  'disagreement',
  'certificate',
  'token',
  // No client has saved a snapshot for too long.
  'backup',
  // The processes of a role are closer together than `place.apart` would place them.
  'crowded',
  'warning',
  'unread',
] as const
export type ProblemKind = (typeof problemKinds)[number]

/** A change set, or a new value of a secret (action `secret`). */
export interface Change {
  readonly revision: number
  readonly wallMs: number
  readonly action: string
  readonly author: string
  readonly reason: string
  /** The changed config that is relevant to the problem, or else the first changed config. */
  readonly name: string
  /** How many other configs the change set changed. */
  readonly others: number
}

/** The `action` of a suspect that is no change, but the failure of a role. `name` is that role, and `revision` is 0. */
export const FAILURE = 'failure'

/** What happened shortly before a problem began: a change reached its processes, or a role that they discover failed. */
export interface Suspect extends Change {
  /** The time of the change, or of the last step of its rollout before the problem. */
  readonly reachedMs: number
}

/** Fields that only some kinds of problem have. */
export interface ProblemFacts {
  /** For a config: the wanted revision, the revision that the first process runs, and how many processes read it. */
  readonly config?: {
    readonly wanted: number
    readonly runs: number
    readonly of: number
    /** Set if the processes have the value, and use it only after a restart. */
    readonly needsRestart?: true
    /** The earlier revision since which they fail for the same reason. */
    readonly failingSince?: number
  }
  /** For a keeper: its address, and how many more voters may fail. */
  readonly keeper?: { readonly peer: string; readonly spare: number }
  /** The number of slots or processes that the role should have. */
  readonly wanted?: number
  /** The revision of a rollout, or of a watched change that is no undo. */
  readonly rollout?: number
  /** The event loop lag and the longest stall of the worst process. */
  readonly lagMs?: number
  readonly stallMs?: number
  /** The error rate of the worst process, 0 to 1. */
  readonly errors?: number
  /** For `unmet`: set if the heap misses its bound. */
  readonly isOfHeap?: true
  /** For `refused`: set if a token or certificate is the cause, and not the access file. */
  readonly isOfCredential?: true
  /** For `crowded`: the instance that should move, if its data folder keeps it from that. */
  readonly pinned?: string
  /** For `crashing`: the cause of the last exit. */
  readonly cause?: ProcessCause | undefined
}

/** A process that could be further apart from the others of its role. */
export interface Crowding {
  /** `cluster/role/instance` */
  readonly path: string
  readonly reason: string
  /** True if its data folder keeps it on its host. */
  readonly isPinned: boolean
}

/** The profile that the keepers take of one affected process. */
export interface ProblemProfile {
  readonly state: 'pending' | 'taken' | 'none'
  readonly kind: 'cpu' | 'heap'
  /** The id of the stored profile; empty unless it is taken. */
  readonly id: string
  /** `cluster/role/instance` */
  readonly instance: string
  /** The keeper that has the profile. */
  readonly member?: string
  /** CPU profiles of the role from before this revision may exist as baselines. 0 means that there are none. */
  readonly beforeRevision: number
  /** Why there is no profile, or no comparison. */
  readonly reason: string
  /** Until it is taken: the beginning that the problem had when it first opened. Clients do not get it. */
  readonly dueSinceMs?: number
  /** Of a Go process: its profiles of other kinds from the same time. */
  readonly others?: readonly OtherProfile[]
}

export interface OtherProfile {
  readonly kind: string
  readonly id: string
}

export interface Problem extends ProblemFacts {
  readonly kind: ProblemKind
  /** The config, role, keeper, host or source that it is about. */
  readonly subject: string
  /** `cluster/role`; empty for a problem of no role. */
  readonly role: string
  /** 0: not recorded. */
  readonly sinceMs: number
  /** The message of the process or keeper that reports it. */
  readonly reason: string
  /** The path of the process that `reason` is of; set if the others have other reasons. */
  readonly reasonOf?: string | undefined
  /** Set if no agent runs the role. It is computed on reading, never stored. */
  readonly withoutAgent?: boolean | undefined
  /** The first processes concerned, as paths. */
  readonly processes: readonly string[]
  /** The number of all processes, slots or events concerned. */
  readonly count: number
  /** What may have caused the problem: failures of roles, then changes, each newest first. */
  readonly suspects: readonly Suspect[]
  /** The revision of the first suspect, as `r12`, while it can be undone. It is computed on reading, never stored. */
  readonly undo?: string | undefined
  readonly profile?: ProblemProfile | undefined
}

/** `/<ns>/problem/<kind>/<role or subject>`. The record stays briefly after the problem ends, in case it recurs. */
export interface ProblemRecord extends Problem {
  readonly v: 1
  /** The store epoch of its revisions, because revision numbers repeat after a restore. */
  readonly storeEpoch: number
  /** Set if a keeper reports the problem about itself: that keeper's name. */
  readonly member?: string | undefined
  /** The roles that its processes discover. Their failure may be seen only after the problem has opened. */
  readonly discovers?: readonly string[] | undefined
  /** When it spread to each process that it did not begin with. Read it with `concernedSince`. */
  readonly spreadMs?: Readonly<Record<string, number>>
  readonly endedMs?: number | undefined
}
