/** Distinguishes a failure that a value causes from one that the process had with earlier values. */

import type { EarlierFailure } from '../../../model/records/process.js'
import { State, type StateNumber } from '../../../session/types.js'

interface Reported {
  readonly revision: number
  readonly state: StateNumber
  readonly reason: string
  readonly earlierFailure: EarlierFailure | undefined
}

/** The earlier revision since which the process fails for this reason. A reason lists all configs that failed together. */
export const failingSince = ({ state, reason, earlierFailure }: Reported): number | undefined =>
  state === State.failed && reason !== '' && earlierFailure?.reason.includes(reason)
    ? earlierFailure.sinceRevision
    : undefined

/** The `earlierFailure` of the next value. An unanswered value clears it, because that may be the revert which fixes it. */
export const failureBeforeNext = (last: Reported): EarlierFailure | undefined =>
  last.state === State.failed ? { reason: last.reason, sinceRevision: failingSince(last) ?? last.revision } : undefined
