/** What the agent and its installer say to each other. */

import type { AllowList, User } from '../allow-list.js'
import type { WantedArtefact } from '../protocol.js'

export interface Job {
  readonly artefact: WantedArtefact
  readonly user: User
  readonly folders: AllowList['folders']
  readonly closed: readonly string[]
  readonly dataDir: string
  /** An empty folder that only the agent can enter. */
  readonly work: string
  /** The value of `artefact.login`, with its secrets. */
  readonly login?: string | undefined
  /** A download without data for so long has stalled. */
  readonly stallMs: number
}

export interface Installed {
  /** Below `work`: whole, checked and on disk. */
  readonly folder: string
  /** Every user of the host could have read the source. */
  readonly isPublic: boolean
}

export type Notice =
  | { readonly progress: string }
  | { readonly installed: Installed }
  | { readonly reason: string; readonly retryAfterMs: number | undefined }

/** A failure that another try may not have. */
export class TransientError extends Error {
  /** The wait that the server asks for, or 0. */
  readonly retryAfterMs: number

  constructor(message: string, retryAfterMs = 0) {
    super(message)
    this.retryAfterMs = retryAfterMs
  }
}
