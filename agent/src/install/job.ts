import type { AllowList, User } from '../permissions/allow-list.js'
import type { WantedArtefact } from '../protocol.js'

export interface InstallJob {
  readonly artefact: WantedArtefact
  readonly user: User
  readonly folders: AllowList['folders']
  /** The allowed folders that are reserved for other roles. */
  readonly closed: readonly string[]
  readonly dataDir: string
  /** An empty folder that only the agent can enter. */
  readonly work: string
  /** The value of `artefact.login`, with its secrets. */
  readonly login?: string | undefined
  /** A download without data for this long has stalled. */
  readonly stallMs: number
}

/** The outcome of copying or downloading the source of an artefact. */
export interface Copied {
  /** The SHA-256 of the source, in hex. */
  readonly sum: string
  readonly isFolder: boolean
  /** See `Installed.isPublic`. */
  readonly isPublic: boolean
}

export interface Installed {
  /** The result, below `work`: complete, verified and synced. */
  readonly folder: string
  /** True if every user of the host could have read the source. */
  readonly isPublic: boolean
}

/** A message from the installer. In a failure, `retryAfterMs` is undefined if a retry cannot help. */
export type Notice =
  | { readonly progress: string }
  | { readonly installed: Installed }
  | { readonly reason: string; readonly retryAfterMs: number | undefined }

/** A failure that a retry may fix. */
export class TransientError extends Error {
  /** The server's Retry-After, or 0. */
  readonly retryAfterMs: number

  constructor(message: string, retryAfterMs = 0) {
    super(message)
    this.retryAfterMs = retryAfterMs
  }
}
