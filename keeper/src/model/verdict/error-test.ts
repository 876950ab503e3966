/** Decides whether a change has raised a role's error rate. Pure. README.md has the reasons. */

import { limits } from '../../base/limits.js'
import {
  type ErrorPeriod,
  type ErrorReport,
  isCalm,
  latestOf,
  type RequestCounts,
  rateOf,
  sumOf,
} from '../error-periods.js'
import type { ErrorDoubt } from '../records/verdict.js'

/** The periods of one process, the oldest first. */
export interface ProcessErrors {
  /** Its periods before the change began anywhere, and its last periods without the change. */
  readonly first: readonly ErrorPeriod[]
  readonly without: readonly ErrorPeriod[]
  /** The periods since it became healthy with the change. Undefined if it is not healthy with it. */
  readonly changed: readonly ErrorPeriod[] | undefined
}

export interface ErrorTest extends ErrorDoubt {
  /**
   * `raised`: the rise is statistically significant. `suspect`: the rise may be chance. `high`: many requests fail, and
   * the rate without the change neither explains that nor blames the change.
   */
  readonly is: 'raised' | 'suspect' | 'high' | 'fine'
}

/** A rate counts as higher if it exceeds the other times `FACTOR`, plus `MARGIN`. */
const FACTOR = 2
const MARGIN = 0.005
/** A canary counts as worse than the others from this factor on. */
const WORSE_FACTOR = 1.25

/** Bounds of the G statistic. Chance exceeds them in about 1 of 30,000, 1 of 200 and 1 of 50 looks. */
const G = { certain: 16, suspect: 6.6, differs: 4 } as const

/** This many readings of `keeper.errors` in a row must be high, because one failure shows in several readings. */
const READINGS_MIN = 5

/** The rate at which a process has the problem `errors`, as if from very many requests. */
const problemLevel: RequestCounts = { failed: limits.problemErrorsPercent * 1e7, all: 1e9 }

const flawless: RequestCounts = { failed: 0, all: problemLevel.all }

interface Rules {
  /** What remains of a process's periods without bursts. */
  steady(periods: readonly ErrorPeriod[]): RequestCounts
  /** What is usual for a process, by its periods without the change. */
  usual(periods: readonly ErrorPeriod[]): RequestCounts
  /** The G statistic for `a` having a higher rate than `b`; 0 if it has not. */
  surprise(a: RequestCounts, b: RequestCounts): number
  readonly failuresMin: number
  /** What counts as usual after an outage, if no calm time is known. */
  readonly unknownCalm: RequestCounts
}

const rules: Readonly<Record<ErrorReport['kind'], Rules>> = {
  counts: {
    steady: withoutBursts,
    usual: withoutBursts,
    surprise: gOf,
    failuresMin: limits.errorFailuresMin,
    unknownCalm: flawless,
  },
  shares: {
    steady(periods) {
      const last = periods.slice(-READINGS_MIN).map(({ failed }) => failed)
      return { failed: last.length < READINGS_MIN ? 0 : Math.min(...last), all: 1 }
    },
    usual: (periods) => sumOf(periods.slice(-1)),
    surprise: (a, b) => (b.all > 0 && rateOf(a) > rateOf(b) ? Infinity : 0),
    failuresMin: 0,
    // Readings from before an outage are not kept, so the calm rate is rarely known.
    unknownCalm: sumOf([]),
  },
}

/** Leaves the worst period out, and lets no other count for much more than twice the median. */
function withoutBursts(periods: readonly ErrorPeriod[]): RequestCounts {
  const sorted = periods.toSorted((a, b) => a.failed - b.failed)
  const most = 2 * (sorted[(sorted.length - 1) >> 1]?.failed ?? 0) + 1
  return sumOf(sorted.slice(0, -1).map(({ failed, all }) => ({ failed: Math.min(failed, most), all })))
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

export const isHigher = (a: RequestCounts, b: RequestCounts): boolean => rateOf(a) > FACTOR * rateOf(b) + MARGIN

const scaled = ({ failed, all }: RequestCounts, by: number): RequestCounts => ({ failed: failed * by, all: all * by })

const lastEndOf = (periods: readonly ErrorPeriod[]): number =>
  periods.reduce((last, { toMs }) => Math.max(last, toMs), -Infinity)

const minus = (a: RequestCounts, b: RequestCounts): RequestCounts => ({
  failed: a.failed - b.failed,
  all: a.all - b.all,
})

interface Reference {
  readonly without: RequestCounts
  readonly usual: RequestCounts
  /** What is usual without an outage. */
  readonly calm: RequestCounts
  readonly isAfterOutage: boolean
  /** An outage began in the last period, so its size is unknown. */
  readonly isBeforeOutage: boolean
}

/** Chooses the requests with which those of the change are compared. */
function referenceOf({ usual, surprise, unknownCalm }: Rules, processes: readonly ProcessErrors[]): Reference {
  const endMs = lastEndOf(processes.flatMap(({ without }) => without))
  const past = processes.map(({ without }) => without.filter(({ toMs }) => toMs > endMs - limits.errorWindowMs))
  const whole = sumOf(past.flat())
  const latest = latestOf(past.flat(), endMs)
  const earlier = minus(whole, latest)
  const isAfterOutage = latest.all > 0 && isHigher(earlier, latest) && surprise(earlier, latest) >= G.certain
  const recent = isAfterOutage || surprise(latest, earlier) >= G.differs ? latest : whole
  const last = sumOf(past.flat().filter(({ toMs }) => toMs > endMs - limits.errorPeriodMs))
  const rest = minus(latest, last)
  // A canary may always have been worse than the others. Each process weighs as much here as it does with the change.
  const longest = processes.reduce((most, { changed = [] }) => Math.max(most, changed.length), 1)
  const own = sumOf(processes.map(({ first, changed = [] }) => scaled(usual(first), changed.length / longest)))
  const others = minus(sumOf(processes.map(({ first }) => usual(first))), own)
  const isWorse =
    rateOf(own) > Math.max(WORSE_FACTOR * rateOf(others), rateOf(recent)) && surprise(own, others) >= G.differs
  const calm = isWorse ? own : sumOf(processes.map(({ without }) => usual(without.filter(isCalm))))
  return {
    without: isWorse ? own : recent,
    usual: isWorse ? own : sumOf(past.map(usual)),
    calm: calm.all > 0 || isCalm(recent) ? calm : unknownCalm,
    isAfterOutage,
    isBeforeOutage: rateOf(last) > rateOf(problemLevel) && isHigher(last, rest) && surprise(last, rest) >= G.certain,
  }
}

export function testErrors(kind: ErrorReport['kind'], processes: readonly ProcessErrors[], nowMs: number): ErrorTest {
  const { steady, surprise, failuresMin } = rules[kind]
  const { without, usual, calm, isAfterOutage, isBeforeOutage } = referenceOf(rules[kind], processes)
  const lists = processes.flatMap(({ changed }) => (changed ? [changed] : []))
  const changed = sumOf(lists.flat())
  const latest = latestOf(lists.flat(), nowMs)
  // The whole window detects a small rise. Its last periods detect a rise that began late.
  const ends = lists.map((periods) => periods.slice(-READINGS_MIN))
  const windows = (isAfterOutage ? [ends] : [lists, ends]).map((some) => sumOf(some.map(steady)))
  const exceeds = (reference: RequestCounts, test: typeof isHigher): boolean =>
    test(latest, reference) &&
    windows.some((one) => one.failed >= failuresMin && test(one, reference) && surprise(one, reference) >= G.certain)
  if (!isBeforeOutage && exceeds(without, isHigher))
    return { is: 'raised', without, calm, changed: isHigher(changed, without) ? changed : latest }
  const isAbove: typeof isHigher = (a, b) => rateOf(a) > rateOf(b)
  // At a rate of 50 % or more, no change could double the rate.
  const isUsual = !isHigher(latest, usual) && !isHigher(usual, latest) && rateOf(latest) < 1 / FACTOR
  // A high rate during an outage does not justify a rate above the usual one afterwards.
  const isHigh =
    exceeds(problemLevel, isAbove) || ((isBeforeOutage || isHigher(without, calm)) && exceeds(calm, isHigher))
  if (!isUsual && isHigh) return { is: 'high', without, calm, changed: latest }
  const mayBeHigh = !isUsual && latest.failed >= failuresMin && isAbove(latest, problemLevel)
  // If the role was failing before, a few requests clear the change only if they show that the failures have ended.
  const isUnproven =
    changed.all < limits.errorRequestsMin &&
    isHigher(without, problemLevel) &&
    surprise(without, problemLevel) >= G.certain &&
    (changed.all * rateOf(without) < failuresMin || rateOf(latest.all > 0 ? latest : changed) >= 1 / FACTOR)
  if (isUnproven) return { is: 'suspect', without, calm, changed }
  const isSuspect = mayBeHigh || (isHigher(latest, without) && surprise(latest, without) >= G.suspect)
  return isSuspect ? { is: 'suspect', without, calm, changed: latest } : { is: 'fine', without, calm, changed }
}
