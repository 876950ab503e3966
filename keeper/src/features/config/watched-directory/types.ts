import type { KeeperError } from '../../../base/errors.js'
import type { Diagnostic } from '../../../compiler/types.js'
import type { HeldName, PublishResult } from '../types.js'

/** The outcome of publishing one tree: the content of a watched directory at one moment. */
export type SourceOutcome =
  | { readonly kind: 'published'; readonly result: PublishResult; readonly diagnostics: readonly Diagnostic[] }
  | {
      readonly kind: 'unchanged'
      readonly revision: number
      readonly diagnostics: readonly Diagnostic[]
      readonly held: readonly HeldName[]
    }
  /** Another member publishes for the source. */
  | { readonly kind: 'standby'; readonly reason: string; readonly diagnostics: readonly Diagnostic[] }
  /** Nothing was published; the last good configs stay. */
  | { readonly kind: 'refused'; readonly error: KeeperError; readonly diagnostics: readonly Diagnostic[] }

export interface DirectoryState {
  readonly source: string
  readonly directory: string
  readonly namespace: string
  /** Empty when the newest tree is published. */
  readonly lastError: string
  /** The code of `lastError`; empty if there is none. */
  readonly lastErrorCode: string
  /** Says which member publishes instead of this one; empty if this one does. */
  readonly waitsFor: string
  /** Configs of the newest tree that were skipped because they are held. */
  readonly held: readonly string[]
  readonly diagnostics: readonly Diagnostic[]
  readonly lastPublishedRevision: number
}
