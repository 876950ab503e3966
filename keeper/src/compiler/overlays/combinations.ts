import { limits } from '../../base/limits.js'
import { allowed } from '../../model/audience.js'
import type { Selector } from '../../model/records/config.js'

export type When = Readonly<Record<string, string>>

/** The overlays that still match after some labels are decided: ascending indices. */
type Candidates = readonly number[]

/** Until all labels are decided, the number of sets may exceed the limit on combinations by this factor. */
const intermediateSetsFactor = 8

/**
 * Every set of overlays that a process in the audience `readers` can match exactly, as ascending indices, the smallest
 * first. Undefined when there are more than limits.overlayCombinationsMax.
 *
 * The function decides one label after the other. Each set splits into one set for every value that its overlays name,
 * and one for all other values, if a reader can have another. Equal sets are merged, so the work grows with the number
 * of different sets, not with the number of label assignments.
 */
export function combinations(
  overlays: readonly When[],
  readers: Pick<Selector, 'labels'>,
): readonly (readonly number[])[] | undefined {
  let sets = new Map<string, Candidates>([['', overlays.map((_, at) => at)]])
  // Sorted by name, so that the order of overlays does not decide whether the limit is reached.
  for (const label of [...new Set(overlays.flatMap((when) => Object.keys(when)))].sort()) {
    const next = new Map<string, Candidates>()
    const wanted = overlays.map((when) => (Object.hasOwn(when, label) ? when[label] : undefined))
    const has = allowed(readers, label)
    for (const candidates of sets.values())
      for (const rest of split(candidates, wanted, has)) next.set(rest.join(), rest)
    if (next.size > limits.overlayCombinationsMax * intermediateSetsFactor) return undefined
    sets = next
  }
  if (sets.size > limits.overlayCombinationsMax) return undefined
  return [...sets.values()].sort(compareSets)
}

/**
 * Splits a set of overlays by one label, into one set for each value that a reader can have. `wanted` is the value that
 * each overlay requires. `has` lists the values that readers may have; undefined means any.
 */
function split(
  candidates: Candidates,
  wanted: readonly (string | undefined)[],
  has: readonly string[] | undefined,
): readonly Candidates[] {
  // `named` maps each required value to the overlays that match it. `others` are the overlays that ignore this label.
  const named = new Map<string, number[]>()
  const others: number[] = []
  for (const at of candidates) {
    const value = wanted[at]
    if (value === undefined) others.push(at)
    else if (!named.has(value)) named.set(value, [])
  }
  if (named.size === 0) return [candidates]
  for (const at of candidates) {
    const value = wanted[at]
    if (value !== undefined) named.get(value)?.push(at)
    else for (const set of named.values()) set.push(at)
  }
  const matching = [...named].flatMap(([value, set]) => (has?.includes(value) === false ? [] : [set]))
  const hasOthers = has?.some((value) => !named.has(value)) ?? true
  return hasOthers ? [others, ...matching] : matching
}

/** Smaller sets first. */
const compareSets = (a: readonly number[], b: readonly number[]): number => a.length - b.length || compareIndices(a, b)

function compareIndices(a: readonly number[], b: readonly number[]): number {
  const differing = a.findIndex((value, at) => value !== b[at])
  return differing < 0 ? 0 : (a[differing] ?? 0) - (b[differing] ?? 0)
}
