/**
 * Who gets a config: every given label must match; cluster, role and instance are labels too. `nobody` matches no
 * process.
 */
export interface Selector {
  /** Label → its value, or the values of which it may have any. */
  readonly labels: Readonly<Record<string, string | readonly string[]>>
  readonly nobody?: boolean
}

/** An overlay: a patch of the config for the processes whose labels match `when`. */
export interface ConfigOverlay {
  readonly file: string
  /** JSON pointer of the patch in its file; absent when it is the whole file. */
  readonly at?: string
  readonly when: Readonly<Record<string, string>>
  /**
   * Set if the overlay belongs to another config, which this config references. The overlay then patches nothing here.
   * It only marks the labels for which the referenced value differs.
   */
  readonly of?: string
}

/** A secret that a config references, and where. The stored values have only its name, never its bytes. */
export interface SecretUse {
  readonly name: string
  /** JSON pointers, sorted. */
  readonly pointers: readonly string[]
}

/** A file that a config was made of: bytes by their SHA-256. */
export interface ConfigFile {
  readonly path: string
  readonly hash: string
  /** The file's format, if its extension does not imply it: `properties-flat`, or one that the settings name. */
  readonly format?: string
}

/** The value of a config for the processes that match exactly these overlays. */
export interface ConfigVariant {
  /** Ascending indices into `overlays`; [] is the base. */
  readonly overlays: readonly number[]
  /** Blob of the canonical JSON. */
  readonly hash: string
  /** For a base file with several documents: the indices of those that count, the weakest first. */
  readonly documents?: readonly number[]
  /** Revision at which this variant got this value; 0 stands for the record's own modRevision. */
  readonly revision: number
}

/** `/<ns>/config/<name>`: what is live. */
export interface ConfigRecord {
  readonly v: 1
  /** The path without extension: `push/room`. */
  readonly name: string
  readonly audience: Selector
  /** A later one wins. Those of other configs (`of`) come last, and change only the referenced values. */
  readonly overlays: readonly ConfigOverlay[]
  readonly variants: readonly ConfigVariant[]
  /** The base comes first. */
  readonly files: readonly ConfigFile[]
  /** The configs of the same source that this config references by `${ref:…}`, sorted. Absent if there are none. */
  readonly refs?: readonly string[]
  /** The secrets that the config references. Absent if there are none. */
  readonly secrets?: readonly SecretUse[]
  readonly schemaHash?: string
  /** A file in its own format is its source. Without it, as up to 0.14.0, that file is printed from the values. */
  readonly keepsSource?: true
  /** The schema's rules for start-only keys, as in `ConfigChange.start_only`. Absent if it marks none. */
  readonly startOnly?: readonly string[]
  /** The rules of the previous revision, if they differ. Read both with `startOnlyOf`. */
  readonly startOnlyBefore?: readonly string[]
  /** Set on the record of a config that was removed; its variants are empty. */
  readonly removed?: true
  /** The slots of a removed role file. They still count, because all standbys would start without them. */
  readonly slots?: number
  /** Staggers the delivery to processes over this time. */
  readonly spreadMs?: number
  /** Set for a rollout: the revision that processes keep until their step; 0 for a new config. */
  readonly stagedFrom?: number
  /** Set if the role file was edited during a rollout. It names that rollout, while `changeSet` names the edit. */
  readonly stagedBy?: { readonly id: string; readonly revision: number }
  /** Set by `approve --stop`, and by a take-back for a role that did not run before. If it has no `deploy`, the role's processes stop. */
  readonly stopsRole?: true
  readonly changeSet: string
}

export const namesSecret = ({ secrets }: ConfigRecord, name: string): boolean =>
  secrets?.some((use) => use.name === name) === true

/** Who did something, why and when. */
export interface Authored {
  readonly author: string
  readonly reason: string
  readonly wallMs: number
}

/** `/<ns>/history/<name>/<revision>`: a ConfigRecord as published at that revision, with who and why. */
export interface HistoryRecord extends Authored {
  readonly v: 1
  readonly config: ConfigRecord
  readonly source: string
  /** `apply`, `watch`, `rollback`, … */
  readonly action: string
  /** The approval, if a guard had parked the change set. */
  readonly approved?: Decision
}

/** The author of what the keepers do by themselves, such as the revert of a failing rollout. */
export const KEEPER_AUTHOR = 'keeper'

/** The decision on a parked change set. */
export interface Decision extends Authored {
  /** Set for an approval that also stops the roles which lose their `deploy`. */
  readonly stops?: true
}

/** `/<ns>/approval/<change set>`: the approval of a change in waves that has not come here yet. */
export interface ApprovalRecord {
  readonly v: 1
  readonly verdict: Decision
  /** A client chooses the id, so only this says which files were approved. */
  readonly filesDigest: string
  /** The plain names of the configs that it may change. */
  readonly names: readonly string[]
}

/** `/<ns>/changeset/<revision>`: one publish. */
export interface ChangeSetRecord extends Authored {
  readonly v: 1
  readonly id: string
  readonly names: readonly string[]
  readonly removed: readonly string[]
  readonly source: string
  readonly action: string
  readonly undoes?: string
  /** The ids of the earlier change sets that the keepers took back with it. */
  readonly alsoUndoes?: readonly string[]
  /** Set if it undid only the configs that it lists. */
  readonly isPart?: true
  /** The role of the process that `reason` quotes. Only its readers see the reason. */
  readonly reasonOf?: string
  /** Set if it changed a secret. `names` then has only the configs that a rollout wrote again. */
  readonly secret?: ChangedSecret
  readonly approved?: Decision
}

/** `/<ns>/wave/<change set>`: a change in waves that is done. */
export interface WaveRecord {
  readonly v: 1
  readonly endedWallMs: number
}

export interface ChangedSecret {
  readonly name: string
  /** The version after the change; 0 if it removed the secret. */
  readonly version: number
  /** As `SecretRecord.origin`, after the change. */
  readonly origin?: string
  /** Set for a rerun: the revision of the change set that has just brought the same value. */
  readonly repeats?: number | undefined
  /** The same for a change in waves, which shares the verdict and the undo of that change set. */
  readonly adopts?: number
  /** Set if the secret did not exist before. */
  readonly isNew?: true
}

/** One publish of a source directory (a "tree"): its location (`host:/path`), its digest, and any Git commit. */
export interface PublishedTree {
  readonly place: string
  /** SHA-256 over all config names and their digests. */
  readonly tree: string
  readonly gitCommit: string
  readonly author: string
  readonly wallMs: number
  /** The id of its change set. Absent up to 0.12.0. */
  readonly changeSet?: string
  readonly git?: GitOrigin
  /** The configs whose files took over the live content of an undo, rollback or edit, each with its revision. */
  readonly adopted?: Readonly<Record<string, number>>
}

/** The place of a published commit in git's history. A checkout without the commit uses it to find a rebased copy. */
export interface GitOrigin {
  /** The commit and its newest ancestors, newest first. */
  readonly commits: readonly string[]
  readonly committedMs: number
  /** Of the commit's author and of the publisher. */
  readonly emails: readonly string[]
  /** Absent if HEAD was detached. */
  readonly branch?: string
  /** The files were not in the shared history, and no pushed commit has been applied since. */
  readonly isUnpushed?: true
}

/** What a client says of the git history of its directory. */
export interface Checkout extends GitOrigin {
  /** The ids of the publishes that the client has found in that history. Absent until it was asked for them. */
  readonly seen?: readonly string[]
  /** The paths below the directory that git has not brought up to the commit; `.` for all. */
  readonly lacking?: readonly string[]
}

/** `/<ns>/source/<source>`: the digest of each config as the source last published it. The live value may differ. */
export interface SourceRecord {
  readonly v: 1
  readonly published: Readonly<Record<string, string>>
  /** For each prefix (the first segment of config names) that the source owns: since when, and who claimed it. */
  readonly since?: Readonly<Record<string, { readonly wallMs: number; readonly author: string }>>
  /** The recent publishes, newest first, at most `sourceTreesMax`. A directory that equals an older one is stale. */
  readonly trees?: readonly PublishedTree[]
  /** Set once a publish has had all overlays of role files. Releases up to 0.13.0 ignore those. */
  readonly readsRoleOverlays?: true
}

/** `/<ns>/seat/<source>`: the lease of the one member that publishes the source's watched directory. */
export interface PublisherLeaseRecord {
  readonly v: 1
  readonly member: number
  readonly name: string
  readonly directory: string
  readonly sinceWallMs: number
}

/** `/<ns>/hold/<name>`: set by a rollback, undo or edit. It keeps sources from changing the config. */
export interface HoldRecord extends Authored {
  readonly v: 1
  /** `rollback`, `undo`, `edit`. */
  readonly action?: string
  /** The id of the rollout, or of the change in waves, that went back, if that set the hold. */
  readonly rollout?: string
  /** Set if waves took their change back. */
  readonly isTakeBack?: true
}

/** Why a change set is parked: it needs approval, or waits for the end of a `rollout` or a `hold`. */
export interface Guard {
  readonly kind: 'removes' | 'empties' | 'affects' | 'rollout' | 'hold'
  /** What the change set waits for: the id of the rollout, or the name of the held config. */
  readonly behind?: string
  readonly message: string
}

/** The effects of an intervention (a rollback, an undo or an edit), besides the new values. */
export interface ParkedIntervention {
  readonly holds: readonly string[]
  readonly undoes?: string
  /** Set if it undoes only some configs of that change set. */
  readonly isPart?: true
  /** Revision at which an edit was compiled: no config of its source may have been published since. */
  readonly compiledAt?: number
}

/** `/<ns>/pending/<id>`: a change set that a guard parked, until somebody approves or rejects it, or it is too old. */
export interface PendingRecord extends Authored {
  readonly v: 1
  readonly id: string
  readonly source: string
  /** The hash of a JSON blob: the compiled configs, or for an intervention the config records. */
  readonly content: string
  /** The configs that the change set changes, each with the revision that was live. */
  readonly changes: readonly { readonly name: string; readonly kind: string; readonly fromRevision: number }[]
  readonly guards: readonly Guard[]
  readonly action: string
  readonly gitCommit: string
  /** The location of the source directory, `host:/path`. */
  readonly place: string
  /** True if the source may take over config names that another source owns. */
  readonly takeover: boolean
  /** The held configs that the change set releases. */
  readonly release: readonly string[]
  /** As in `PublishOptions`. */
  readonly skipsSteps?: boolean
  readonly neverGoesBack?: boolean
  readonly watchMs?: number
  /** As `Wave.leftOut`. */
  readonly leftOut?: readonly string[]
  readonly checkout?: Checkout
  readonly spreadMs?: number
  /** The secrets that its configs name; absent if there are none, and in records of older versions. */
  readonly secrets?: readonly string[]
  /** Set for a rollback, an undo or an edit. */
  readonly intervention?: ParkedIntervention
  /** A rejected record is kept for a while, so that a watched folder does not park it again. */
  readonly rejected?: Decision
}
