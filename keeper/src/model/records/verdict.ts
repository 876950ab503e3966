/** Records of verdicts. docs/reference/verdicts.md has their rules. */

import type { RequestCounts } from '../error-periods.js'
import type { Decision } from './config.js'

export type Cause =
  | ('proven' | 'untried' | 'cleared')
  | ('refused' | 'failed' | 'errors' | 'harm' | 'vanished' | 'cannot-run' | 'went-back')
  | ('arriving' | 'watching' | 'counting' | 'next-canary')
  | ('common-failure' | 'lone-failure' | 'no-evidence' | 'blocked' | 'needs-restart' | 'brake' | 'overdue')

/** The counts of `ChangeVerdict` in rollout.proto. */
export interface Tally {
  readonly changed: number
  readonly changedWell: number
  readonly unchanged: number
  readonly unchangedWell: number
  readonly sickBefore: string[]
  readonly sickBeforeCount: number
  readonly idleStandbys: number
  readonly errors?: string
}

/** The counts that have raised a doubt about a role's errors. They are stored, so that the doubt survives an election. */
export interface ErrorDoubt {
  readonly changed: RequestCounts
  readonly without: RequestCounts
  /** What is usual without an outage. */
  readonly calm: RequestCounts
}

/** By role. */
export type ErrorDoubts = Readonly<Record<string, ErrorDoubt | undefined>>

export interface StoredVerdict {
  readonly is: 'good' | 'bad' | 'inconclusive'
  readonly cause: Cause
  /** For people. It may quote a process of `role`. */
  readonly reason: string
  /** The role that decided; empty if none did. */
  readonly role: string
  /** The first instances that cause a doubt. */
  readonly doubted?: readonly string[] | undefined
  readonly tally?: Tally | undefined
  readonly wallMs: number
}

/** The change set of the same revision. */
export interface WatchedChange {
  readonly kind: 'change'
  /** True if a `bad` verdict takes it back. */
  readonly goesBack: boolean
  /** Set if it came in waves, and they must not take it back at any site. */
  readonly isKept?: true
  /** Its configs that stay even then. */
  readonly keptNames?: readonly string[]
  /** The roles that its rollout judges. The result covers all others, unless it is `bad`. */
  readonly steppedRoles?: readonly string[]
}

/** The restart or the drain that the same revision has ordered. Its first result is final. */
export interface WatchedAction extends Partial<Record<'isKept' | 'keptNames' | 'steppedRoles', never>> {
  readonly kind: 'restart' | 'drain'
  readonly goesBack: false
  /** The target of the restart, or the drained host. */
  readonly target: string
  /** The processes that must restart, or leave the host. */
  readonly paths: readonly string[]
  /** Those of them that were sick before. */
  readonly sick: readonly string[]
}

/** `/<ns>/verdict/<revision>`: written with its subject. Only the leader adds the result. */
export interface VerdictRecord {
  readonly v: 1
  readonly subject: WatchedChange | WatchedAction
  readonly wallMs: number
  readonly watchMs: number
  /** The store epoch in which it began. */
  readonly storeEpoch?: number
  readonly errorDoubts?: ErrorDoubts
  /** Absent during the watch. Only `inconclusive` may change later, to `good`. */
  readonly result?: StoredVerdict
  /** Why the leader has stopped watching, though the result is not `good`. */
  readonly end?: VerdictEnd
}

export interface VerdictEnd extends Decision {
  /**
   * `recovered`: the processes have been well with it for a whole watch since. `replaced`: good changes have replaced
   * all its configs. `accepted`: an operator lets it stay.
   */
  readonly as: 'went-back' | 'recovered' | 'replaced' | 'accepted'
}
