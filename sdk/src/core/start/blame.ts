/** Decides which values the failures of starts count against. */

import { limits } from '../../limits.js'
import type { ConfigVersion } from '../config-version.js'

/** The identity of a config's value. */
export type ValueId = Pick<ConfigVersion, 'name' | 'revision' | 'hash'>

/** A value with which a start has failed. One failure may have any cause, so it takes two to refuse the value. */
export interface Suspect extends ValueId {
  readonly state: 'suspected' | 'refused'
}

export interface Blame {
  readonly suspects: readonly Suspect[]
  /** A start has failed with proven values too, so a start that works says little against the others. */
  readonly isDoubtful: boolean
}

export const noBlame: Blame = { suspects: [], isDoubtful: false }

/** A value of a start that an earlier value could replace. */
export interface Candidate extends ValueId {
  /** No process of this instance has run with it. */
  readonly isNew: boolean
  /** A validator or a first callback runs for it. */
  readonly isInCall: boolean
}

/** The suspect for whose sake a value is refused: the value itself, or one of the same change set. */
export const culpritOf = ({ suspects }: Blame, { revision }: ValueId): Suspect | undefined =>
  suspects.find((one) => one.state === 'refused' && one.revision === revision)

/** Counts a failure against the likeliest candidates. Without any, the refused values get another attempt. */
export function afterFailure(blame: Blame, candidates: readonly Candidate[]): Blame {
  if (candidates.length === 0) return { suspects: blame.suspects.map(suspected), isDoubtful: true }
  const likeliest = narrowed(narrowed(candidates, 'isNew'), 'isInCall')
    .toSorted((a, b) => b.revision - a.revision)
    .slice(0, limits.suspectsAtOnceMax)
  const known = new Map(blame.suspects.map((one) => [keyOf(one), one]))
  for (const { name, revision, hash } of likeliest) {
    const value = { name, revision, hash }
    known.set(keyOf(value), { ...value, state: known.has(keyOf(value)) ? 'refused' : 'suspected' })
  }
  return { ...blame, suspects: [...known.values()].slice(-limits.suspectsMax) }
}

/**
 * The blame after a process has given up on the values that it began with. An outage may end during its restart, so
 * a value is refused for good only at the second time.
 */
export function afterGivingUp(blame: Blame, candidates: readonly Candidate[]): Blame {
  if (candidates.length === 0) return blame
  const once = afterFailure(blame, candidates)
  const isDoubtful = blame.isDoubtful || candidates.some((one) => !culpritOf(once, one))
  return { ...afterFailure(once, candidates), isDoubtful }
}

/** A start has worked. That clears the values which it has tried, and confirms the refusals unless there is doubt. */
export function afterSuccess({ suspects, isDoubtful }: Blame): Blame {
  const refused = suspects.filter(({ state }) => state === 'refused')
  return { suspects: isDoubtful ? refused.map(suspected) : refused, isDoubtful: false }
}

export const suspected = (one: Suspect): Suspect => ({ ...one, state: 'suspected' })

const keyOf = ({ name, revision, hash }: ValueId): string => `${name} ${revision} ${hash}`

function narrowed(all: readonly Candidate[], by: 'isNew' | 'isInCall'): readonly Candidate[] {
  const some = all.filter((one) => one[by])
  return some.length > 0 ? some : all
}
