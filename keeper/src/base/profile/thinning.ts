/** Bounds the stacks of a merge by sampling them, as a profiler does. Every function keeps its expected amounts. */

import { limits } from '../limits.js'
import type { PprofFile } from './pprof-file.js'
import type { AddedProfile } from './profile.js'
import { ownersOf } from './ranking.js'

/**
 * Returns about `max` items, each with the factor for its weight. A heavy one stays as it is. The light ones are laid
 * end to end, and one is taken at even distances, beginning at `offset` (0 to 1) of a distance. The sum stays the same.
 */
function thinned<Item>(
  all: readonly Item[],
  weightOf: (one: Item) => number,
  max: number,
  offset: number,
): [Item, number][] {
  const sumOf = (some: readonly Item[]): number => some.reduce((sum, one) => sum + weightOf(one), 0)
  const least = sumOf(all) / max
  const light = all.filter((one) => weightOf(one) < least)
  const distance = sumOf(light) / Math.ceil(sumOf(light) / least)
  const kept = all.filter((one) => weightOf(one) >= least && weightOf(one) > 0).map((one): [Item, number] => [one, 1])
  let ahead = offset * distance
  for (const one of light) {
    let count = 0
    for (ahead -= weightOf(one); ahead < 0; ahead += distance) count++
    if (count > 0) kept.push([one, (count * distance) / weightOf(one)])
  }
  return kept
}

/** Its multiples spread evenly between 0 and 1, so that like files do not all lose the same stacks. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2

/** The file number `at` of `count`, with no more than its share of the stacks that a merge reads. */
export function thinnedFile(file: PprofFile, at: number, count: number): PprofFile {
  const max = limits.mergeReadStacksMax / count
  if (file.samples.length <= max) return file
  const kept = thinned(
    file.samples,
    ({ values }) => Math.max(0, values.at(-1) ?? 0),
    max,
    ((at + 1) * GOLDEN_RATIO) % 1,
  )
  return {
    ...file,
    samples: kept.map(([{ stack, values }, factor]) => ({ stack, values: values.map((value) => value * factor) })),
  }
}

/** The stacks of each function lie side by side, so its cost changes by less than one distance. */
export function thinnedSum(profile: AddedProfile): AddedProfile {
  if (profile.stacks.length <= limits.mergedStacksMax) return profile
  const ownerOf = ownersOf(profile)
  const sorted = profile.stacks
    .map(([stack, value]) => ({ stack, value, owner: ownerOf(stack) ?? 0 }))
    .sort((a, b) => a.owner - b.owner || (a.stack[0] ?? 0) - (b.stack[0] ?? 0))
  const kept = thinned(sorted, ({ value }) => value, limits.mergedStacksMax, 0.5)
  return { ...profile, stacks: kept.map(([{ stack, value }, factor]) => [stack, Math.round(value * factor)]) }
}
