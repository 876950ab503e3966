import { durationOf, spokenDuration } from '../../base/duration-text.js'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'

/** Parses `--backup-max-age` to milliseconds; `off` is 0. Throws E_INVALID_ARGUMENT. */
export function parseBackupMaxAge(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  if (text === 'off') return 0
  const ms = Math.round(durationOf(text))
  if (ms >= limits.backupMaxAgeMsMin && Number.isSafeInteger(ms)) return ms
  const least = spokenDuration(limits.backupMaxAgeMsMin)
  throw invalidArgument(
    `--backup-max-age: expected off, or a duration of at least ${least} such as 3h or 8d, got "${text}"`,
  )
}
