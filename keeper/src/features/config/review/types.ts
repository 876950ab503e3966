/** The result of a review: what a change set would change, and for which processes. */

import type { KeeperError } from '../../../base/errors.js'
import type { TypeChange } from '../../../compiler/diff/type-changes.js'
import type { ConfigRecord, Guard, Selector } from '../../../model/records/config.js'
import type { RoleRollout } from '../../../model/records/rollout.js'
import type { TouchGroup } from '../../../model/touches/kinds.js'
import type { Operation } from '../../../store/types.js'
import type { FilesState, HeldName, PathDelta, PlannedName, PublishResult } from '../types.js'

/** A process and the state of its stream. One without a session counts as `connected`. */
export interface ReviewedProcess {
  readonly instance: string
  /** All labels, including cluster, role and instance. */
  readonly labels: Readonly<Record<string, string>>
  /** `unknown`: its member does not answer. */
  readonly state: 'connected' | 'away' | 'unknown'
}

/** The hashes of an old and a new value. An empty hash means no value. */
export interface ValuePair {
  readonly from: string
  readonly to: string
  /** The overlays that apply on either side. */
  readonly overlays: readonly string[]
}

/** One distinct transition from an old value to a new one, and the processes that make it. */
export interface ValueTransition {
  /** The overlay files that apply after the change. `overlaysBefore` lists those that applied before it. */
  readonly overlays: readonly string[]
  readonly overlaysBefore: readonly string[]
  readonly hadValue: boolean
  readonly hasValue: boolean
  readonly changed: boolean
  /** The values that a diff compares; undefined if it has nothing to show. */
  readonly compared: ValuePair | undefined
  /** The first `limits.deltaPathsMax` changed paths. `pathsTotal` counts all of them. */
  readonly paths: readonly PathDelta[]
  readonly pathsTotal: number
  readonly processes: number
  readonly away: number
  readonly unknown: number
  /** Names of the first `limits.planInstancesMax` processes. */
  readonly instances: readonly string[]
}

export interface ReviewedConfig extends PlannedName {
  readonly kind: 'added' | 'changed' | 'removed' | 'same'
  readonly audience: Selector
  readonly hasSchema: boolean
  /** The sessions in its audience that keep their value, and the processes that it touches. */
  readonly processes: number
  readonly affected: number
  /**
   * The base value's outcome comes first, then outcomes that reach processes, then the rest. The list is cut at
   * `limits.planOutcomesMax`; `outcomesTotal` counts all outcomes.
   */
  readonly outcomes: readonly ValueTransition[]
  readonly outcomesTotal: number
  /** The values whose type changes. Empty if the config has a schema. */
  readonly types: readonly (TypeChange & { readonly overlays: readonly string[] })[]
}

export interface Review {
  readonly revision: number
  readonly configs: readonly ReviewedConfig[]
  /** The same configs, as they would be stored. */
  readonly records: readonly ConfigRecord[]
  /** Their values that the store may lack. */
  readonly blobs: ReadonlyMap<string, Uint8Array>
  /** What an apply would write. */
  readonly operations: readonly Operation[]
  /** Errors with which the publish would be refused. */
  readonly refusals: readonly KeeperError[]
  /** Held configs, which the publish would skip. */
  readonly holds: readonly HeldName[]
  readonly files: FilesState | undefined
  /** Guards that would park the change set. */
  readonly guards: readonly Guard[]
  readonly rollouts: readonly RoleRollout[]
  readonly watch?: NonNullable<PublishResult['watch']>
  readonly touches: readonly TouchGroup[]
  /**
   * The processes of the namespace; `affected`: those that the change touches; `unknown`: affected processes whose
   * member does not answer.
   */
  readonly processes: number
  readonly affected: number
  readonly unknown: number
}
