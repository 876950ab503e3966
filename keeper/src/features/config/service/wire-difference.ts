/** Gives the configs of one response their diffs, within the size of that response. */

import { limits } from '../../../base/limits.js'
import { timeSlices } from '../../../base/map-yielding.js'
import { type Difference, joined } from '../../../model/difference.js'
import type { Rights } from '../../../session/rights.js'
import { ConfigDiff, wireBytes } from '../review/config-diff.js'
import type { ReviewedConfig, ValuePair } from '../review/types.js'
import { changedPairs } from '../review/value-pairs.js'
import type { ConfigDelta, Sides } from '../types.js'

/** The bytes for all configs, and for one. A plan sends each config in a message of its own. */
const sizes = {
  response: { all: limits.diffResponseBytesMax, one: limits.diffConfigBytesMax },
  plan: { all: limits.diffPlanBytesMax, one: limits.diffConfigBytesMax },
  whole: { all: limits.diffWholeBytesMax, one: limits.diffWholeBytesMax },
} as const

export interface DifferOptions {
  /** Default: `response`. */
  readonly size?: keyof typeof sizes
  /** Leaves out the content of configs that are added or removed. */
  readonly changesOnly?: boolean
  /** Once it aborts, nothing more is compared. */
  readonly signal?: AbortSignal | undefined
}

export interface ReviewedDiffs {
  readonly beside: Difference
  readonly outcomes: readonly Difference[]
}

/** A diff is undefined if the client may not see it. */
export interface Differ {
  ofDeltas(deltas: readonly ConfigDelta[]): Promise<(Difference | undefined)[]>
  ofReviewed(config: ReviewedConfig, sides: Sides): Promise<ReviewedDiffs | undefined>
}

/** Creates the differ of one response. It yields to the event loop between values. */
export function differFor(rights: Rights, { size = 'response', changesOnly, signal }: DifferOptions = {}): Differ {
  const pause = timeSlices()
  let bytesLeft: number = sizes[size].all
  // A diff shows unchanged lines too, which the permission to undo or approve does not reveal.
  const maySee = (name: string): boolean => rights.may('read', name) || rights.may('publish', name)

  async function diffsOf(
    name: string,
    sides: Sides,
    pairs: readonly (ValuePair | undefined)[],
    form: 'listed' | 'alone',
  ): Promise<ReviewedDiffs> {
    const diff = new ConfigDiff(name, sides, signal?.aborted ? 0 : Math.min(bytesLeft, sizes[size].one))
    const outcomes: Difference[] = []
    for (const pair of pairs) {
      await pause()
      outcomes.push(pair ? diff.ofPair(pair, form) : joined([]))
    }
    await pause()
    const beside = diff.besideValues()
    bytesLeft -= diff.bytes
    return { beside, outcomes }
  }

  async function ofDelta({ name, kind, sides }: ConfigDelta): Promise<Difference | undefined> {
    if (!maySee(name) || (changesOnly && kind !== 'changed')) return undefined
    const { beside, outcomes } = await diffsOf(name, sides, changedPairs(sides.before, sides.after), 'listed')
    return joined([...outcomes, beside])
  }

  return {
    async ofDeltas(deltas) {
      // The names and paths share the message. Their size is subtracted, so that the diffs cannot make it too large.
      for (const { name, kind, paths } of deltas) {
        bytesLeft -= wireBytes(name, kind)
        for (const { pointer, before = '', after = '' } of paths) bytesLeft -= wireBytes(pointer, before, after)
      }
      const diffs: (Difference | undefined)[] = []
      for (const delta of deltas) diffs.push(await ofDelta(delta))
      return diffs
    },
    async ofReviewed({ name, outcomes }, sides) {
      const pairs = outcomes.map(({ compared }) => compared)
      return maySee(name) ? diffsOf(name, sides, pairs, 'alone') : undefined
    },
  }
}
