/** The console's JSON types for resource samples, profiles, stacks and exits. */

import type { StackThread__Output } from '@keeper/proto'
import type { Sampled } from '../../base/profile/ranking.js'

export interface SeriesPoint {
  readonly wallMs: number
  /** In cores. */
  readonly cpu: number
  readonly rssBytes: number
  readonly lagMs: number
  /** 0: not measured. */
  readonly stallMs: number
  /** 0: neither it nor `gcPauseMs` is measured. */
  readonly heapBytes: number
  readonly gcPauseMs: number
  /** 0: neither they nor `mutexWait` are measured. */
  readonly goroutines: number
  /** The mean number of goroutines that waited for a mutex. */
  readonly mutexWait: number
  readonly metric: number
  /** True if this point has no value for `metric`. */
  readonly noMetric: boolean
  /** True if this is the first point after a restart. */
  readonly first: boolean
}

/** The samples of one instance in the last hour: see SeriesResponse in telemetry.proto. */
export interface Series {
  readonly points: readonly SeriesPoint[]
  readonly metric: string
  readonly lagMeasured: boolean
  readonly startsMs: readonly number[]
  /** The configs of the process at the time `configsMs`. */
  readonly configs: readonly {
    readonly name: string
    readonly revision: number
    readonly wantedRevision: number
    readonly state: string
  }[]
  readonly configsMs: number
  readonly unreachable: readonly string[]
  /** The periods in which a keeper may have lost samples. */
  readonly losses: readonly { readonly member: string; readonly fromMs: number; readonly untilMs: number }[]
}

/** The mean resource usage of the processes that ran one revision of a config. */
export interface RevisionFigures extends Pick<SeriesPoint, 'cpu' | 'rssBytes' | 'lagMs' | 'stallMs'> {
  readonly revision: number
  readonly processes: number
  readonly samples: number
  readonly metrics: Readonly<Record<string, unknown>>
  /** Metrics whose value is the upper bound of a p99. */
  readonly histograms: readonly string[]
}

export interface ProfileInfo {
  readonly id: string
  /** `cpu`, `heap`, `goroutine` or `mutex` */
  readonly kind: string
  /** `cluster/role/instance` */
  readonly instance: string
  readonly wallMs: number
  readonly revision: number
  /** These three are as in KeptProfileView of telemetry.proto. */
  readonly purpose: string
  readonly problem: string
  readonly amount: number
}

/** What a merge of a time consists of: see MergeProfilesResponse in telemetry.proto. */
export interface Merge {
  readonly profiles: number
  readonly kept: number
  readonly instances: readonly string[]
  readonly processes: number
  readonly ofOtherLanguage: number
  readonly unreadable: number
}

/** A profile: see `Profile` in proto/src/pprof.ts. */
export interface Stacks extends Sampled {
  readonly kind?: 'goroutine' | 'mutex'
  readonly samples: number
  readonly pauseMs: number
  readonly pauseTotalMs?: number
  readonly pauseUnknown?: true
  readonly externalBytes?: number
}

/** The call stacks of a process at one moment: see ProcessStack in agent.proto. */
export interface StackTrace {
  readonly kind: string
  readonly error: string
  readonly blockedMs: number
  readonly omittedThreads: number
  readonly threads: readonly StackThread__Output[]
}

/** See KeptExit in agent.proto. */
export interface Exit {
  readonly wallMs: number
  readonly reason: string
  readonly host: string
  readonly planned: boolean
  readonly log: string
  readonly stack: StackTrace | undefined
  /** How many exits before this one were dropped to save space. */
  readonly omittedBefore: number
}
