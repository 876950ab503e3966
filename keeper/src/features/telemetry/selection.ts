/**
 * Chooses the kept profiles that represent a time range. No I/O. Profiles with a duration are added up. Go's heap and goroutine profiles are *states* at one
 * moment, and cannot be added. For those, each process counts with its largest one, its *peak*.
 */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { isOfIncident, type KeptProfile } from './kept-profiles.js'

/** A profile is in the range if its capture ended after `sinceMs`, and not after `untilMs`. */
export interface TimeRange {
  readonly sinceMs: number
  readonly untilMs: number
}

export const isIn = ({ wallMs }: KeptProfile, { sinceMs, untilMs }: TimeRange): boolean =>
  wallMs > sinceMs && wallMs <= untilMs

export const isState = ({ kind, durationMs }: KeptProfile): boolean =>
  kind === 'goroutine' || (kind === 'heap' && !durationMs)

const amountOf = ({ amount = 0 }: KeptProfile): number => amount
const newestFirst = (a: KeptProfile, b: KeptProfile): number => b.wallMs - a.wallMs

/** A state that has grown by less than this share has not grown. */
const GROWTH_MIN = 0.02

/** The states of one process. */
export interface Peak {
  /** Its largest in the range. */
  readonly peak: KeptProfile
  /** Its smallest other state, among those in the range and its last ordinary one before the range. */
  readonly base: KeptProfile | undefined
  /** One that was taken for a problem in the range. */
  readonly ofProblem: KeptProfile | undefined
}

/** The peak of each process that has a state in the range, largest first. */
export function peaksOf(states: readonly KeptProfile[], range: TimeRange): Peak[] {
  const peaks = [...groupBy(states.toSorted(newestFirst), ({ instance }) => instance).values()].flatMap((own) => {
    const [peak, ...others] = own.filter((one) => isIn(one, range)).sort((a, b) => amountOf(b) - amountOf(a))
    if (!peak) return []
    const earlier = own.find((one) => one.wallMs <= range.sinceMs && !isOfIncident(one))
    const known = [...others, ...(earlier ? [earlier] : [])].filter(({ amount }) => amount !== undefined)
    const [base] = known.sort((a, b) => amountOf(a) - amountOf(b))
    return { peak, base, ofProblem: [peak, ...others].find(({ problem }) => problem !== undefined) }
  })
  return peaks.sort((a, b) => amountOf(b.peak) - amountOf(a.peak))
}

/** Sorts peaks: the one that grew most, those of processes with a problem, and the others by their growth. */
export function byGrowth(peaks: readonly Peak[]): Peak[] {
  const ordinary = peaks.map(({ peak, base }) => base ?? peak).filter((one) => !isOfIncident(one))
  const usual = ordinary.map(amountOf).sort((a, b) => a - b)[Math.floor(ordinary.length / 2)] ?? 0
  const growthOf = ({ peak, base }: Peak): number =>
    base ? amountOf(peak) - amountOf(base) : isOfIncident(peak) ? amountOf(peak) - usual : 0
  const sorted = peaks.toSorted((a, b) => growthOf(b) - growthOf(a))
  return [...sorted.slice(0, 1), ...sorted.slice(1).sort((a, b) => Number(!!b.ofProblem) - Number(!!a.ofProblem))]
}

/** False if a comparison would show only noise. */
export function hasGrown(before: readonly KeptProfile[], now: readonly KeptProfile[]): boolean {
  const [earlier = 0, later = 0] = [before, now].map((some) => some.reduce((sum, one) => sum + amountOf(one), 0))
  return later - earlier > later * GROWTH_MIN
}

/** Profiles within the limits of one merge, spread evenly over the list, which is in the order of time or of size. */
export function evenSample(all: readonly KeptProfile[]): KeptProfile[] {
  const bytes = all.reduce((sum, one) => sum + one.bytes, 0)
  const count = Math.min(limits.mergedProfilesMax, Math.floor((all.length * limits.mergedBytesMax) / bytes))
  if (count >= all.length) return [...all]
  // Profiles of incidents get half of the sample, because they are few and matter most.
  const incidents = spread(all.filter(isOfIncident), Math.floor(count / 2))
  const ordinary = all.filter((one) => !isOfIncident(one))
  const chosen = new Set([...incidents, ...spread(ordinary, count - incidents.length)])
  let room = limits.mergedBytesMax
  return all.filter((one) => {
    if (!chosen.has(one) || one.bytes > room) return false
    room -= one.bytes
    return true
  })
}

const spread = <Item>(all: readonly Item[], count: number): readonly Item[] =>
  count >= all.length
    ? all
    : Array.from({ length: count }, (_, at) => all[Math.floor((at * all.length) / count)] as Item)

/** The profiles of one kind that a member offers for the selection among all members. */
export function candidatesOf(all: readonly KeptProfile[], range: TimeRange): KeptProfile[] {
  const peaks = byGrowth(peaksOf(all.filter(isState), range)).slice(0, limits.mergedProfilesMax)
  const states = peaks.flatMap(({ peak, base, ofProblem }) => [peak, base ?? peak, ofProblem ?? peak])
  // A process that has moved to another member may have left its earlier state here.
  const earlier = all.filter((one) => isState(one) && one.wallMs <= range.sinceMs && !isOfIncident(one))
  const last = Array.from(groupBy(earlier.toSorted(newestFirst), ({ instance }) => instance).values(), ([one]) => one)
  const added = evenSample(all.filter((one) => !isState(one) && isIn(one, range)))
  return [...new Set([...states, ...last.slice(0, limits.mergedProfilesMax), ...added])]
}

/** Selects the profiles for a listing: the newest, with up to half reserved for those of incidents. */
export function listed(newest: readonly KeptProfile[]): KeptProfile[] {
  const incidents = newest.filter(isOfIncident).slice(0, limits.listedProfilesMax / 2)
  const shown = new Set(
    [...new Set([...incidents, ...newest.slice(0, limits.listedProfilesMax)])].slice(0, limits.listedProfilesMax),
  )
  return newest.filter((one) => shown.has(one))
}
