/** The JSON types of the console's actions: the changes that a user makes from the web page. */

import type { ChangeVerdict__Output, Diagnostic__Output, PathChange__Output, RolloutView__Output } from '@keeper/proto'
import type { Difference } from '../../model/difference.js'
import type { Problem } from '../../model/records/problem.js'
import type { TouchGroup } from '../../model/touches/kinds.js'
import type { StackTrace } from './evidence-types.js'

export type ActionName =
  | 'undo'
  | 'rollback'
  | 'plan'
  | 'edit'
  | 'scale'
  | 'release'
  | 'approve'
  | 'reject'
  | 'pause'
  | 'resume'
  | 'control-pause'
  | 'control-resume'
  | 'restart'
  | 'stop'
  | 'start'
  | 'drain'
  | 'host-resume'
  | 'profile'
  | 'heap-profile'
  | 'stack'
  | 'profiling-off'
  | 'profiling-on'

export interface ActionRequest {
  readonly target: string
  readonly reason: string
  /** A request that is sent again with the same id is carried out once. */
  readonly requestId?: string | undefined
  /** For a rollback: the revision to go back to. For an edit and its plan: the revision that was edited. */
  readonly revision?: number | undefined
  /** The `revision` of the preview or view that was confirmed. The action is refused if its subject is newer. */
  readonly seenRevision?: number | undefined
  readonly count?: number | undefined
  /** The file of an edit, and its new text. */
  readonly path?: string | undefined
  readonly text?: string | undefined
  /** Take a heap profile even if that pauses the process for long. */
  readonly allowLongPause?: boolean | undefined
}

export interface ActionResult {
  readonly revision?: number
  readonly changed?: boolean
  /** The id under which a guard parked the change set. */
  readonly parked?: string
  /** The id of the profile that was taken. */
  readonly profile?: string
  /** Why a heap profile needs `allowLongPause`. */
  readonly longPause?: string
  readonly stack?: StackTrace
  readonly plan?: Plan
}

export type PathChange = PathChange__Output

export type ShownDiagnostic = Diagnostic__Output

/** The predicted effect of a change. */
export interface Plan {
  /** The store's revision, for `seenRevision`. */
  readonly revision?: number
  /** Why the change would be refused; empty if it would be accepted. */
  readonly refusal: string
  readonly diagnostics: readonly ShownDiagnostic[]
  readonly total: number
  /** The first of `total` configs. `reaches` counts the processes that the config touches. */
  readonly deltas: readonly {
    readonly name: string
    readonly kind: string
    readonly paths: readonly PathChange[]
    readonly diff?: Difference | null
    readonly reaches?: number
  }[]
  /** The secret whose value changes. `deltas` then has the configs that name it. */
  readonly secret?: string
  /** The touched processes, by their strongest touch. `processes` has the paths of the first few. */
  readonly touches?: readonly TouchGroup[]
  /** The messages of the guards that would park the change. */
  readonly guards: readonly string[]
  /** For the approval of a running rollout: its roles, whose remaining steps are skipped. */
  readonly promoted?: readonly Pick<
    RolloutView__Output,
    'role' | 'step' | 'steps' | 'have' | 'processes' | 'stateBy' | 'stateReason'
  >[]
  /** For an undo: the processes that have hung since the change. They apply the undo only after a restart. */
  readonly hung?: readonly string[]
}

/** One source file of a live config. */
export interface LiveFile {
  readonly path: string
  readonly text: string
  /** The revision of the config. `paths` lists all its files. */
  readonly revision: number
  readonly paths: readonly string[]
}

/** The progress of a change set, by the criteria of `--wait`. */
export interface Arrival {
  /** The kind of change, as the history names it: `edit`, `undo`, … */
  readonly action: string
  /** The line of `--wait`, such as `38/40 applied, 2 rejected`. */
  readonly summary?: string
  readonly processes: number
  /** The number of processes that have applied the change and pass their health checks. */
  readonly applied: number
  /** The applied processes that the change does not touch. */
  readonly unchanged?: number
  readonly failed: number
  /** Applied processes whose file was written, without evidence that the program uses it. */
  readonly unconfirmed: number
  /** The number of processes that are stopped or whose state is unknown. `processes` does not count them. */
  readonly skipped: number
  readonly done: boolean
  /** The open problems of the roles that get the change. */
  readonly problems: readonly Problem[]
  /** The first processes that lack the change. `hangs` means that the process applies nothing until it is restarted. */
  readonly missing: readonly {
    readonly path: string
    readonly state: string
    readonly reason: string
    readonly hangs: boolean
  }[]
  readonly verdict?: ChangeVerdict__Output | null
  /** A later change set of the same configs. If it is set, the counts may reflect that later change set. */
  readonly replacedBy?: { readonly revision: number; readonly author: string; readonly reason: string }
}
