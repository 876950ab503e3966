import type { CompileOutput, SourceFile, SourceTree } from '../../compiler/types.js'
import type { Checkout } from '../../model/records/config.js'
import type { Wave } from '../../model/waves.js'
import type { Compare } from '../../store/types.js'
import type { ChangeRequest, OnlyBack, Owners, PlannedName } from './types.js'

export interface PublishRequest extends ChangeRequest {
  readonly source: string
  readonly output: CompileOutput
  readonly action: string
  readonly takeover?: boolean
  readonly release?: readonly string[]
  /** `--now`: all processes get it at once, and it never goes back by itself. */
  readonly skipsSteps?: boolean
  readonly checkout?: Checkout
  /** What an earlier plan showed. The publish fails with E_MOVED if the change set would differ from it. */
  readonly planned?: readonly PlannedName[]
  /** Fails the publish with E_TYPE_CHANGED if a value without a schema would change its type. */
  readonly refuseTypeChanges?: boolean
  readonly wave?: Wave
  readonly onlyBack?: OnlyBack
  readonly gitCommit?: string
  /** The folder's location, `host:/path`. */
  readonly place?: string
  /** The owners when the request arrived. If absent, they are read at publish time. */
  readonly seen?: Owners
  /** Compiles the same files again, after a conflict. */
  readonly recompile?: () => Promise<CompileOutput>
  /** Further conditions of the transaction, e.g. that this member still holds the publisher lease. */
  readonly guardedBy?: readonly Compare[]
}

export interface RollbackRequest extends ChangeRequest {
  readonly name: string
  /** The revision to restore. Alternatively, `stepsBack` counts revisions back from the newest. */
  readonly toRevision?: number
  readonly stepsBack?: number
  /** Recompiles the dependents when settings or a `_shared/` file are rolled back. Without it they stay as they are. */
  readonly compile?: EditRequest['compile'] | undefined
}

export interface UndoRequest extends ChangeRequest {
  /** An id, an id prefix, or a revision such as `r12`. Empty means the newest that was not undone. */
  readonly changeSet: string
  /** Undoes only this config, role or secret, and what belongs with it. */
  readonly only?: string
  /** The id of the undo, if it takes back a change in waves that has failed. */
  readonly takeBackId?: string
}

export interface EditRequest extends ChangeRequest {
  readonly name: string
  /** New texts of some of the config's files, or of further overlays of it. */
  readonly files: readonly SourceFile[]
  /** The revision of the config that the editor read. */
  readonly baseRevision: number
  readonly compile: (tree: SourceTree) => Promise<CompileOutput>
  /** Gets the result of each attempt, with the diagnostics that the client may read. */
  readonly onCompiled?: (output: CompileOutput) => void
}

type Requested = Pick<ChangeRequest, 'namespace' | 'principal' | 'rights' | 'request'>

export interface ReleaseRequest extends Requested {
  readonly name: string
  readonly author?: string
  readonly reason?: string
}

export interface DecisionRequest extends Requested {
  /** An id or an id prefix. */
  readonly id: string
  /** As `Decision.stops`. */
  readonly stop?: boolean
  readonly dryRun?: boolean
  readonly author: string
  readonly reason: string
}
