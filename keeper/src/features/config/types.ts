/** The publisher's request and result types. Other features may import this file. */

import type { PutSecretResponse, StatusResponse, PublishResult as WirePublishResult } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import type { Sealed } from '../../base/sealing.js'
import type { Diagnostic } from '../../compiler/types.js'
import type { PendingDeletes } from '../../model/pending-deletes.js'
import type { Stored } from '../../model/read.js'
import type {
  ApprovalRecord,
  ChangedSecret,
  ChangeSetRecord,
  Checkout,
  ConfigRecord,
  Decision,
  Guard,
  HoldRecord,
  ParkedIntervention,
  PendingRecord,
  SourceRecord,
} from '../../model/records/config.js'
import type { ClientRequest } from '../../model/records/request.js'
import type { RoleRollout } from '../../model/records/rollout.js'
import type { StoredVerdict } from '../../model/records/verdict.js'
import type { ConfigDraft, StagingView } from '../../model/rollout/staging.js'
import type { SecretsView } from '../../model/secret-writes.js'
import type { TouchGroup } from '../../model/touches/kinds.js'
import type { Touches } from '../../model/touches.js'
import type { Watched } from '../../model/verdict/stored.js'
import type { Wave } from '../../model/waves.js'
import type { Rights } from '../../session/rights.js'
import type { BlobPiece, Compare, Operation } from '../../store/types.js'

/** Limits the share of live processes that a change set may reach without being parked. */
export interface AffectedLimit {
  /** The greatest allowed share, from 0 to 1. */
  readonly share: number
  /** A change that reaches fewer processes than this is never parked, because a share of a few means little. */
  readonly atLeast: number
}

/** Which source owns each prefix (first segment) of config names, at one moment. A takeover takes only from these. */
export interface Owners {
  /** Prefix → source. */
  readonly prefixes: ReadonlyMap<string, string>
  /** Source → revision of its record. */
  readonly sources: ReadonlyMap<string, number>
}

/** What a plan reads of the store, at one revision of the system keyspace. */
export interface PublishView extends StagingView, SecretsView {
  /** `contentOf` the live config. */
  content(name: string): string
  /** The revision at which the config was first published; 0 if it never was. */
  createRevision(name: string): number
  hold(name: string): Stored<HoldRecord> | undefined
  hasWaveEnded(id: string): boolean
  approval(id: string): ApprovalRecord | undefined
  heldNames(): readonly string[]
  /** The names of all configs, including removed ones. */
  configNames(): readonly string[]
  secretNames(): readonly string[]
  source(source: string): Stored<SourceRecord> | undefined
  sources(): readonly { readonly source: string; readonly stored: Stored<SourceRecord> }[]
  pending(): readonly Stored<PendingRecord>[]
  /** All configs, including removed ones. */
  configs(): readonly Stored<ConfigRecord>[]
  /** The newest change sets, newest first. */
  changeSets(limit: number): readonly Stored<ChangeSetRecord>[]
  changeSetAt(revision: number): Stored<ChangeSetRecord> | undefined
  /** The revisions of the oldest change set records beyond the retention limit, a few at a time. */
  surplusChangeSets(): readonly number[]
  /** Blobs about to be deleted: no change set may name them. */
  pendingDeletes(): PendingDeletes
  /** See `StoreReader.blobPieces`. */
  blobPieces(hash: string): readonly BlobPiece[]
  hasBlob(hash: string): boolean
  /** The size of a blob; 0 if it does not exist. */
  blobBytes(hash: string): number
  hasSecret(name: string): boolean
  /** False outside the default namespace, and until all keepers are upgraded. */
  readonly storesVerdicts: boolean
  readonly hasOlderKeepers: boolean
  watched(revision: number): Watched | undefined
}

export interface PathDelta {
  /** JSON pointer. */
  readonly pointer: string
  /** JSON text; absent when the path is new. */
  readonly before?: string
  /** JSON text; absent when the path is gone. */
  readonly after?: string
}

export interface ConfigDelta {
  readonly name: string
  readonly kind: 'added' | 'changed' | 'removed'
  /** Revision of the record before; 0 when there was none. */
  readonly fromRevision: number
  /** The changes of the base value, at most `limits.deltaPathsMax`. */
  readonly paths: readonly PathDelta[]
  /** How many processes the change of this config touches. */
  readonly reaches: number
  /** What a diff compares. A publish computes none, because a watched directory has no reader for it. */
  readonly sides: Sides
}

/** A config before and after a change. A side is undefined if the config is not live there. */
export interface Sides {
  readonly before: ConfigRecord | undefined
  readonly after: ConfigRecord | undefined
  /** Reads a value or a file of either side by its hash. */
  blob(hash: string): Uint8Array | undefined
}

export interface PublishOptions {
  readonly source: string
  readonly author: string
  readonly reason: string
  /** `apply`, `watch`, `rollback`, … */
  readonly action: string
  /** Takes over configs that another source publishes. */
  readonly takeover: boolean
  /** The configs whose holds this change set releases. */
  readonly release: readonly string[]
  /** Set for waves: these configs stay as they are, and so does all else that a hold concerns. */
  readonly leftOut?: readonly string[]
  /** Whether the client may see the lines of a config. Default: it sees none. */
  readonly mayRead?: (name: string) => boolean
  /** What the git history of the folder contains; absent without git. */
  readonly checkout?: Checkout
  /** Whether the client may publish a config. For any other config, the plan ends no hold and restores nothing. */
  readonly mayPublish?: (name: string) => boolean
  /** The only configs that the plan may restore: publish again although their files are unchanged. Default: all. */
  readonly restorable?: readonly string[]
  readonly changeSet: string
  /** Milliseconds since the Unix epoch. */
  readonly wallMs: number
  /** The commit of the files; empty outside a repository. */
  readonly gitCommit: string
  readonly spreadMs?: number
  /** The id of the change set that this one undoes. */
  readonly undoes?: string
  /** Set if it undoes only some configs of that change set. */
  readonly isPart?: true
  readonly alsoUndoes?: readonly string[]
  /** Set if the keepers take a change back: why. */
  readonly verdict?: StoredVerdict
  /** The sources that count as not having published what this undo takes back. */
  readonly unpublishedFrom?: readonly string[]
  /** As in `StagingOptions`. */
  readonly skipsSteps?: boolean | undefined
  /** The watch of its wave. Default: `limits.changeWatchMs`. */
  readonly watchMs?: number | undefined
  /** True if it stays whatever its verdict. */
  readonly neverGoesBack?: boolean | undefined
  readonly secret?: ChangedSecret
  /** The folder's location, `host:/path`. Without it, a stale folder is not detected. */
  readonly place?: string
  /** Above this limit the change set is parked. Absent means no limit. */
  readonly affected?: AffectedLimit
  /** The owners of the prefixes when the request arrived. A takeover takes prefixes only from these owners. */
  readonly seen?: Owners
  /** The approval, if the change set was parked. */
  readonly approved?: Decision
  /** True if the change set was approved while it waited for another rollout. All processes then get it at once. */
  readonly beside?: boolean
  /** This undo takes back a change in waves that has failed. It counts as the revert of a rollout does. */
  readonly isTakeBack?: boolean
  readonly onlyBack?: OnlyBack
  /** Set if a parked change set is planned again. It ends no other change. */
  readonly wasParked?: true
}

/** Publishes only what ends one unfinished change. See `plan/way-back.ts`. */
export interface OnlyBack {
  /** The id of a change in waves that is still in progress. Only a client that sees all sites knows that. */
  readonly wave?: string
  readonly alsoRestored?: boolean
}

/** A config as a plan showed it. The change set is refused if it would differ from the plan. */
export interface PlannedName {
  readonly name: string
  /** Revision of the record before; 0 when there was none. */
  readonly fromRevision: number
  /** The digest of the new record; empty for a removal. */
  readonly digest: string
}

/** A config that the change set skips, because it is held. */
export interface HeldName extends Omit<HoldRecord, 'v'> {
  readonly name: string
}

/** How the files of a source relate to the live configs once its change set is published. */
export interface FilesState {
  /** The configs whose live content still differs from their files. */
  readonly differing: readonly string[]
  /** The configs whose hold ends because of the files, without being named. */
  readonly released: readonly string[]
  /** The configs that are published although their files are unchanged, because their hold was released before. */
  readonly restored: readonly string[]
  /** For people: the lines for which a hold stays. */
  readonly advice?: string
  /** For people: the lines whose commit ends a hold. */
  readonly toCommit?: readonly Diagnostic[]
  /** The configs that waves leave out because of holds. Absent if there are none. */
  readonly leftOut?: readonly string[]
  /** The configs with changed files that stay as they are. Absent if there are none. */
  readonly waiting?: readonly string[]
}

/** The transaction of a change set. It must not be proposed if it has `problems`. */
export interface ChangeSetPlan {
  readonly puts: readonly Extract<Operation, { kind: 'put' }>[]
  readonly deletes: readonly Extract<Operation, { kind: 'delete' }>[]
  readonly compares: readonly Compare[]
  readonly deltas: readonly ConfigDelta[]
  readonly touches: Touches
  /** The new config records, each with the record that it replaces. */
  readonly drafts: readonly ConfigDraft[]
  /** Held configs, which are skipped while the rest is published. */
  readonly held: readonly HeldName[]
  /** Set for the change set of a source. */
  readonly files?: FilesState
  /** Set for the change of a secret. `deltas` then lists the configs that name it. */
  readonly secret?: ChangedSecret
  /** For a parked change set that resumes automatically: the held configs, which may be published with it then. */
  readonly heldDrafts?: readonly ConfigDraft[]
  /** The guards that park the change set. If there are none, it may be proposed. */
  readonly guards: readonly Guard[]
  /** Set if this change ends unfinished ones. `isAll` is false if the plan does more, and it is then only a preview. */
  readonly wayBack?: { readonly texts: readonly string[]; readonly isAll: boolean }
  /** Set for a rollback, an undo or an edit. */
  readonly intervention?: ParkedIntervention
  /** The roles that get the change set through a rollout. */
  readonly rollouts?: readonly RoleRollout[]
  /** The hashes of blobs to write before the transaction. */
  readonly blobsNeeded: readonly string[]
  /** The needed blobs that the plan created itself. */
  readonly blobs?: ReadonlyMap<string, Uint8Array>
  /**
   * Why the change set is refused: E_INVALID_CONFIG, E_NOT_OWNER, E_TAKEN_OVER, E_STALE_SOURCE or E_TOO_LARGE. If the
   * list is empty, the change set may be proposed.
   */
  readonly problems: readonly KeeperError[]
}

export interface ChangeRequest {
  readonly namespace?: string
  readonly author: string
  readonly reason: string
  /** Plan and compare only; nothing is written. */
  readonly dryRun?: boolean
  /** Staggers the delivery to processes evenly over this time. */
  readonly spreadMs?: number
  /** Above this limit the change set is parked. */
  readonly affected?: AffectedLimit
  /** The client's principal, for the Raft log. */
  readonly principal?: string
  /** The client's rights; absent for the keeper's own requests. */
  readonly rights?: Rights
  /** The request id. A retry gets the first result and changes nothing. */
  readonly request?: ClientRequest
}

/** A new value of a secret that goes by the steps of each role. */
export interface SecretRolloutRequest extends ChangeRequest {
  readonly name: string
  readonly sealed: Sealed
  readonly rights: Rights
  readonly wave?: Wave
  /** The revision of a recent change to the same value, if that is live. */
  readonly repeats?: (wallMs: number) => number | undefined
  /** Runs with each plan, and throws to refuse the value. */
  readonly check?: () => void
}

/** Publishes such a value. Rejects with E_SECRET_UNKNOWN or E_ROLLING_OUT. */
export type RollOutSecret = (request: SecretRolloutRequest) => Promise<WirePublishResult>

/** Gives a check that throws E_INVALID_ARGUMENT if a new value would break a URL, or skip steps without `--now`. */
export type SecretCheck = (
  namespace: string,
  request: { readonly name: string; readonly value: Uint8Array; readonly now?: boolean; readonly rollout?: boolean },
  rights: Rights,
) => Promise<() => void>

/** Says what a new value does to processes if it goes out at once, as far as the client may know. */
export type SecretReach = (
  namespace: string,
  name: string,
  rights: Rights,
  revision: number,
) => Promise<Pick<PutSecretResponse, 'touches' | 'skippedSteps' | 'watch'>>

export interface PublishResult {
  /** Absent if no keeper watches the change. `watchMs` is 0 if it has steps. */
  readonly watch?: { readonly watchMs: number; readonly goesBack: boolean }
  /** False when there was nothing to do (or the run was dry). */
  readonly changed: boolean
  /** The revision of the change set, or the store's current one if nothing changed. */
  readonly revision: number
  /** Empty when nothing changed. */
  readonly changeSet: string
  readonly deltas: readonly ConfigDelta[]
  /** The processes that the change set touches. Absent if that is not known. */
  readonly touches?: readonly TouchGroup[]
  readonly diagnostics: readonly Diagnostic[]
  /** Held configs, which were skipped while the rest was published. */
  readonly held?: readonly HeldName[]
  readonly files?: FilesState
  readonly secret?: ChangedSecret
  /** Set if the change set was parked instead of published. In a dry run, `id` is empty. */
  readonly parked?: { readonly id: string; readonly guards: readonly Guard[] }
  /** The roles that get the change set through a rollout. */
  readonly rollouts?: readonly RoleRollout[]
}

/** The config operations that the leader needs for rollouts and watches. */
export interface RolloutConfigs {
  /** Takes back as many of these change sets as one undo can. Rejects with E_MOVED or E_NOT_FOUND if that is none. */
  takeBack(ids: readonly string[], verdict: StoredVerdict, guardedBy: readonly Compare[]): Promise<unknown>
  /** Replans a parked change set whose wait is over. It is then published, parked again, or rejected with a reason. */
  resume(id: string, guardedBy: readonly Compare[]): Promise<unknown>
}

/** A change set that was published through this member. */
export interface Published {
  readonly result: PublishResult
  readonly by: Pick<PublishOptions, 'source' | 'author' | 'reason' | 'action'>
}

export type ConfigStatus = Pick<
  StatusResponse,
  'configs' | 'holds' | 'held' | 'pending' | 'parked' | 'unowned' | 'sources' | 'labels'
>

/** The type of the editing module, for features that send edits. */
export type Editing = typeof import('./editing.js')
