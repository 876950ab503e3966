/** Compares the profile of a process that has a change with that of a process without it. */

import { randomUUID } from 'node:crypto'
import { limits } from '../../base/limits.js'
import { type ComparedFunction, compareFunctions } from '../../base/profile/comparison.js'
import { type Profile, unpackProfile } from '../../base/profile/profile.js'
import { frameOf, isOfNode, placeOf } from '../../base/profile/ranking.js'
import { instanceOf } from '../../model/process.js'
import type { CompareCanary } from './types.js'
import type { UnaskedProfiles } from './unasked.js'

/** A function is clearly more expensive if it costs this many times as much, and this share of the time more. */
const FACTOR_MIN = 1.5
const GROWTH_MIN = 0.02
/** The growth must also be this many standard deviations of the sampling, which takes about 100 samples a second. */
const DEVIATIONS_MIN = 4
const SAMPLE_MS = 10

export const canaryComparison =
  (unasked: Pick<UnaskedProfiles, 'take'>): CompareCanary =>
  async ({ changed, unchanged }, seconds) => {
    const pair = randomUUID()
    const taken = await Promise.all([
      unasked.take({ instance: changed, kind: 'cpu', seconds, background: { purpose: 'canary', pair } }),
      unasked.take({ instance: unchanged, kind: 'cpu', seconds, background: { purpose: 'control', pair } }),
    ])
    const names = { changed: instanceOf(changed), unchanged: instanceOf(unchanged) }
    const failed = taken.find(({ error }) => error)
    if (failed) return { ...names, error: cut(`${instanceOf(failed.instance ?? '')}: ${failed.error}`) }
    const [now, without] = taken.map(({ profile = '' }) => unpackProfile(Buffer.from(profile, 'base64')))
    if (!now || !without || isOfNode(now) !== isOfNode(without))
      return { ...names, error: 'the profiles of Go and Node cannot be compared' }
    const found = costlierFunction(without, now)
    const named = found && { name: cut(found.name), place: cut(placeOf(frameOf(found))) }
    const costs = found && { cost: found.cost, costWithout: found.before.cost }
    return { ...names, id: taken[0].id ?? '', ...named, ...costs }
  }

const cut = (text: string): string => text.slice(0, limits.eventTextChars)

/** The function that is clearly more expensive in `now`, and not just because that process has more work. */
export function costlierFunction(before: Profile, now: Profile): ComparedFunction | undefined {
  const all = compareFunctions(before, now)
  const sum = (read: (one: ComparedFunction) => number): number => all.reduce((total, one) => total + read(one), 0)
  const [wholeNow, wholeBefore] = [sum(({ cost }) => cost), sum((one) => one.before.cost)]
  return all.find(({ cost, before: { cost: earlier } }) => {
    // The other functions show how much more work the process has, unless their cost is too small to measure.
    const rest = wholeBefore - earlier
    const expected = earlier * (rest >= GROWTH_MIN ? Math.max(1, (wholeNow - cost) / rest) : 1)
    const deviation = Math.sqrt(((cost + expected) * SAMPLE_MS) / now.durationMs)
    return cost >= expected * FACTOR_MIN && cost - expected >= Math.max(GROWTH_MIN, DEVIATIONS_MIN * deviation)
  })
}
