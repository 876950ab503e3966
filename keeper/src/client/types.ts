import type { Diagnostic__Output, FollowView__Output, RolloutView__Output } from '@keeper/proto'
import type { KeeperError } from '../base/errors.js'
import type { ConnectionSettings } from './connection.js'
import type { CommandClient } from './lazy-client.js'

export interface ClientContext {
  /** How `client` connects. Absent if the caller has made the client itself. */
  readonly connection?: ConnectionSettings
  readonly client: CommandClient
  /** A separate set of configs and records in one keeper cluster. */
  readonly namespace: string
  /** Ends long work cleanly. */
  readonly signal: AbortSignal
  readonly notify: Notify
}

export type Notify = (event: ClientEvent) => void

/** A progress event. No event needs an answer. */
export type ClientEvent = CallEvent | WaitEvent | GitEvent | SiteEvent

type CallEvent =
  /** `retrying`: a request goes to the next keeper. `reconnecting`: a stream has had no keeper for a while. */
  | { readonly kind: 'retrying' | 'reconnecting'; readonly error: KeeperError }
  /** A directory is being sent, until `ended` settles. */
  | { readonly kind: 'sending'; readonly files: number; readonly sent: () => number; readonly ended: Promise<unknown> }
  /** `name` is taken for the config of `source`, although other sources have one too. */
  | { readonly kind: 'other-sources'; readonly name: string; readonly source: string; readonly others: string[] }

export type Rollouts = readonly RolloutView__Output[]

type WaitEvent =
  | { readonly kind: 'rolling-out'; readonly rollouts: Rollouts; readonly before: Rollouts }
  /** `extended`: a deployment has outlasted the default timeout. */
  | { readonly kind: 'followed' | 'extended'; readonly view: FollowView__Output }
  /** The processes that a restart, a stop or a drain waits for; or why the keepers do not say. */
  | { readonly kind: 'unfinished'; readonly left: readonly Unfinished[] | KeeperError }
  /** A wait cannot see the rollouts of these configs. */
  | { readonly kind: 'configs-hidden'; readonly names: readonly string[] }
  | { readonly kind: 'roles-hidden'; readonly error: KeeperError }

/** A process that a wait is for. */
export interface Unfinished {
  readonly name: string
  readonly state: string
  readonly reason: string
  readonly up?: boolean
}

type GitEvent =
  | { readonly kind: 'without-git'; readonly gitError: string }
  /** The paths that git has not brought into the directory. */
  | { readonly kind: 'lacking'; readonly paths: readonly string[] }
  | { readonly kind: 'fetching'; readonly remote: string }
  | { readonly kind: 'fetch-failed'; readonly error: Error }

type SiteEvent =
  | { readonly kind: 'token-redirected'; readonly site: string; readonly change: string }
  | { readonly kind: 'tokens-unsaved'; readonly error: Error }
  | { readonly kind: 'endpoint-left-out'; readonly site: string; readonly endpoint: string; readonly error: Error }
  | { readonly kind: 'endpoint-unsaved'; readonly endpoint: string; readonly error: Error }
  | { readonly kind: 'awaiting-site'; readonly error: KeeperError }
  /** What the check of waves has found at a site. */
  | { readonly kind: 'compiled'; readonly dir: string; readonly diagnostics: readonly Diagnostic__Output[] }
  | { readonly kind: 'secret-behind'; readonly name: string }

/** The part of the context that a single call needs. */
export type Asking = Pick<ClientContext, 'client' | 'namespace'>
