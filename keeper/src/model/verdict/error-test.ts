/** Decides whether a change has raised a role's error rate. Pure. README.md has the reasons. */

import { limits } from '../../base/limits.js'
import { type ErrorPeriod, type ErrorReport, latestOf, type RequestCounts, rateOf, sumOf } from '../error-periods.js'

/** The periods of one process, the oldest first. */
export interface ProcessErrors {
  /** Its last minutes without the change. */
  readonly without: readonly ErrorPeriod[]
  /** Those since it is well with the change. Undefined if it is not. */
  readonly changed: readonly ErrorPeriod[] | undefined
}

export interface ErrorTest {
  /**
   * `raised`: that cannot be chance. `suspect`: it may be. `high`: many requests fail, and the rate without the change
   * neither explains that nor blames the change.
   */
  readonly is: 'raised' | 'suspect' | 'high' | 'fine'
  readonly changed: RequestCounts
  readonly without: RequestCounts
}

/** A rate counts as higher if it exceeds the other times `FACTOR`, plus `MARGIN`. */
const FACTOR = 2
const MARGIN = 0.005

/** Bounds of the G statistic. Chance exceeds them in about 1 of 30,000, 1 of 200 and 1 of 50 looks. */
const G = { certain: 16, suspect: 6.6, differs: 4 } as const

/** So many readings of `keeper.errors` in a row must be high, because a program's window repeats one failure. */
const READINGS_MIN = 5

/** The rate at which a process has the problem `errors`, as if from very many requests. */
const problemLevel: RequestCounts = { failed: limits.problemErrorsPercent * 1e7, all: 1e9 }

interface Rules {
  /** What remains of a process's periods without bursts. */
  steady(periods: readonly ErrorPeriod[]): RequestCounts
  /** The G statistic for `a` having a higher rate than `b`; 0 if it has not. */
  surprise(a: RequestCounts, b: RequestCounts): number
  readonly failuresMin: number
}

const rules: Readonly<Record<ErrorReport['kind'], Rules>> = {
  counts: {
    // The worst period is left out, and no other counts for much more than twice the median.
    steady(periods) {
      const sorted = periods.toSorted((a, b) => a.failed - b.failed)
      const most = 2 * (sorted[(sorted.length - 1) >> 1]?.failed ?? 0) + 1
      return sumOf(sorted.slice(0, -1).map(({ failed, all }) => ({ failed: Math.min(failed, most), all })))
    },
    surprise: gOf,
    failuresMin: limits.errorFailuresMin,
  },
  shares: {
    steady(periods) {
      const last = periods.slice(-READINGS_MIN).map(({ failed }) => failed)
      return { failed: last.length < READINGS_MIN ? 0 : Math.min(...last), all: 1 }
    },
    surprise: (a, b) => (b.all > 0 && rateOf(a) > rateOf(b) ? Infinity : 0),
    failuresMin: 0,
  },
}

/** The G-test of a table of two by two counts. */
function gOf(a: RequestCounts, b: RequestCounts): number {
  if (rateOf(a) <= rateOf(b)) return 0
  const pooled = rateOf(sumOf([a, b]))
  const term = (seen: number, expected: number): number => (seen > 0 ? seen * Math.log(seen / expected) : 0)
  const side = ({ failed, all }: RequestCounts): number =>
    term(failed, all * pooled) + term(all - failed, all * (1 - pooled))
  return 2 * (side(a) + side(b))
}

const isHigher = (a: RequestCounts, b: RequestCounts): boolean => rateOf(a) > FACTOR * rateOf(b) + MARGIN

const scaled = ({ failed, all }: RequestCounts, by: number): RequestCounts => ({ failed: failed * by, all: all * by })

const lastEndOf = (periods: readonly ErrorPeriod[]): number =>
  periods.reduce((last, { toMs }) => Math.max(last, toMs), -Infinity)

export function testErrors(kind: ErrorReport['kind'], processes: readonly ProcessErrors[], nowMs: number): ErrorTest {
  const { steady, surprise, failuresMin } = rules[kind]
  const past = processes.flatMap(({ without }) => without)
  const allPast = sumOf(past)
  const latestPast = latestOf(past, lastEndOf(past))
  const lists = processes.flatMap(({ changed }) => (changed ? [changed] : []))
  const longest = lists.reduce((most, { length }) => Math.max(most, length), 1)
  // Each process weighs as much here as it does with the change.
  const ownPast = sumOf(processes.map(({ without, changed = [] }) => scaled(sumOf(without), changed.length / longest)))
  // An outage may have begun lately, and a canary may always have been worse than the others.
  const without = [latestPast, ownPast].reduce((worst, part) => {
    const rest = { failed: allPast.failed - part.failed, all: allPast.all - part.all }
    return surprise(part, rest) >= G.differs && rateOf(part) > rateOf(worst) ? part : worst
  }, allPast)

  const changed = sumOf(lists.flat())
  const latest = latestOf(lists.flat(), nowMs)
  // The whole window finds a small rise, and its end one that has begun late.
  const windows = [lists, lists.map((periods) => periods.slice(-READINGS_MIN))].map((some) => sumOf(some.map(steady)))
  const exceeds = (reference: RequestCounts, test: typeof isHigher): boolean =>
    test(latest, reference) &&
    windows.some((one) => one.failed >= failuresMin && test(one, reference) && surprise(one, reference) >= G.certain)
  if (exceeds(without, isHigher))
    return { is: 'raised', without, changed: isHigher(changed, without) ? changed : latest }
  if (isHigher(latest, without) && surprise(latest, without) >= G.suspect)
    return { is: 'suspect', without, changed: latest }
  // From this rate on, no change could double it.
  const isUnexplained = isHigher(latest, latestPast) || rateOf(latest) >= 1 / FACTOR
  const isHigh = isUnexplained && exceeds(problemLevel, (a, b) => rateOf(a) > rateOf(b))
  return isHigh ? { is: 'high', without, changed: latest } : { is: 'fine', without, changed }
}
