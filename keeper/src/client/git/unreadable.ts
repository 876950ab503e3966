import { KeeperError } from '../../base/errors.js'

/** A part of the history that is needed cannot be read. It must never count as a missing file. */
export class UnreadableHistory extends KeeperError {
  /** `gitError` is set if git itself does not answer. */
  constructor(what: string, gitError?: string) {
    const remedy = gitError
      ? `run it where git works (${gitError}). Without git, Keeper reads only a full clone with SHA-1, and without --reference`
      : 'let git fetch from its remote, or clone with full history and without --filter'
    super(
      'E_HISTORY_UNKNOWN',
      `Keeper cannot tell whether this checkout has seen what it would change, because ${what}: ${remedy}`,
    )
  }
}
