import type { OtherProfile } from '../../model/records/problem.js'
import type { CanaryProfiles } from '../../model/records/rollout.js'
import type { Sample } from '../../model/samples.js'

export const profileKinds = ['cpu', 'heap', 'goroutine', 'mutex'] as const
export type ProfileKind = (typeof profileKinds)[number]

export const orderKinds = {
  cpu: 'PROFILE_KIND_CPU',
  heap: 'PROFILE_KIND_HEAP',
  goroutine: 'PROFILE_KIND_GOROUTINE',
  mutex: 'PROFILE_KIND_MUTEX',
} as const

/** A period in which a member may have lost samples: see SeriesLoss in telemetry.proto. */
export interface SampleLoss {
  readonly member: string
  readonly fromMs: number
  readonly untilMs: number
  readonly cause: 'crash' | 'limit' | 'release' | 'removed'
}

/** A copy of a ledger row that outlives its process. */
export interface KnownConfig {
  readonly name: string
  readonly revision: number
  readonly wantedRevision: number
  readonly state: string
  readonly reason: string
}

export interface HourPoint extends Omit<Sample, 'metrics'> {
  readonly wallMs: number
  /** The value of the metric that `HourPart.metric` names. It is 0 if `noMetric` says that there is no reading. */
  readonly metric: number
  readonly noMetric?: boolean
}

/** One member's part of an instance's last hour. Times are Unix milliseconds. */
export interface HourPart {
  readonly points: readonly HourPoint[]
  /** The name of the one process metric that has a history; '' if there is none. */
  readonly metric: string
  /** The data that outlives a session. */
  readonly kept: {
    readonly member: string
    readonly starts: readonly { readonly id: string; readonly wallMs: number }[]
    readonly configs: readonly KnownConfig[]
    readonly configsMs: number
    readonly losses: readonly SampleLoss[]
  }
}

export interface ProblemCapture {
  /** Identifies the problem. No second profile is taken under one key. */
  readonly key: string
  /** `cluster/role/instance` */
  readonly instance: string
  readonly kind: 'cpu' | 'heap'
  /** The minimum duration. A process that stalls at longer intervals is profiled for one whole interval. */
  readonly seconds: number
}

export interface TakenProfile {
  readonly id: string
  readonly instance: string
  /** The keeper that has it. */
  readonly member: string
  readonly others?: readonly OtherProfile[]
}

/** The background profiler, as the list of problems uses it. */
export interface ProblemProfiler {
  /** Why keepers may not profile the process by themselves; undefined if they may. */
  refusal(instance: string): string | undefined
  /**
   * Resolves with a stored profile. If the key already has one, that is reused, even if it is of another process.
   * Rejects with the reason why no profile was taken.
   */
  take(capture: ProblemCapture, signal: AbortSignal): Promise<TakenProfile>
  /** Whether a CPU profile of the role from before the revision may exist. True if any keeper does not answer. */
  mayHaveBefore(role: string, revision: number): Promise<boolean>
}

/** Two processes of a role, by their paths: one with a change and one without. */
export interface CanaryPair {
  readonly changed: string
  readonly unchanged: string
}

/** Profiles both processes at once for `seconds`, and compares them. Never rejects. */
export type CompareCanary = (pair: CanaryPair, seconds: number) => Promise<CanaryProfiles>
