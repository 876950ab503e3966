/** Decides which values a start takes back, because a callback has failed for them and so has applied nothing. */

import type { ConfigChange__Output } from '@keeper/proto/wire'
import type { ConfigVersion } from './config-version.js'
import type { Entry, StartFailure } from './entry.js'

/** One validated change of a subscribed config. `held` is the new value, or undefined if the config was removed. */
export interface Prepared {
  readonly entry: Entry
  readonly held: ConfigVersion | undefined
  /** The change came with an earlier push that was rejected, and was withheld until this one. */
  readonly late: boolean
  /** Absent if `held` is a last good value. */
  readonly change?: ConfigChange__Output
  /** Set if `held` is the last good value, in place of this one. */
  readonly takenBack?: Entry['takenBack']
}

/** The swaps that bring back the last good values for the change sets of `culprits`. */
export function wayBack(all: readonly Entry[], culprits: readonly Entry[], failure: StartFailure): Prepared[] {
  const back = (entry: Entry): Prepared[] =>
    entry.held && entry.change && !entry.removed ? goodInstead(entry, entry.held, entry.change, failure) : []
  const revisions = new Set(culprits.flatMap(back).map(({ entry }) => entry.held?.revision))
  return all.filter(({ held }) => revisions.has(held?.revision)).flatMap(back)
}

/**
 * As `wayBack`, for a first value that arrives after the rest of its change set was taken back. `others` are the
 * configs outside its push, because that push may mend the set.
 */
export function wayBackOfLate(
  others: () => readonly Entry[],
  entry: Entry,
  version: ConfigVersion,
  change: ConfigChange__Output,
): Prepared[] {
  if (entry.held || !entry.good) return []
  const failure = others().find(({ takenBack }) => takenBack?.version.revision === version.revision)?.takenBack?.failure
  return failure ? goodInstead(entry, version, change, failure) : []
}

/** The changes that were taken back together with one of `changed`, and that get another try with it. */
export function takenBackWith(all: () => readonly Entry[], changed: readonly Entry[]): ConfigChange__Output[] {
  const failures = new Set(changed.flatMap(({ takenBack }) => takenBack?.failure ?? []))
  if (failures.size === 0) return []
  return all().flatMap(({ takenBack }) => (takenBack && failures.has(takenBack.failure) ? takenBack.change : []))
}

function goodInstead(
  entry: Entry,
  version: ConfigVersion,
  change: ConfigChange__Output,
  failure: StartFailure,
): Prepared[] {
  const good = entry.onFed || entry.good?.hash === version.hash ? undefined : entry.acceptableGood()
  return good ? [{ entry, held: good, late: false, takenBack: { version, change, failure } }] : []
}
