/** A process's failed requests in the last minutes, as its keeper remembers and reports them. */

import { limits } from '../base/limits.js'

export interface RequestCounts {
  readonly failed: number
  readonly all: number
}

/** The requests between two times. */
export interface ErrorPeriod extends RequestCounts {
  readonly fromMs: number
  readonly toMs: number
}

export interface ErrorReport {
  /** `counts` come from the role's `errors`. `shares` are readings of `keeper.errors`, each as a share of one request. */
  readonly kind: 'counts' | 'shares'
  /** As `keyOfSelectors`. Counts of different selectors are never compared. */
  readonly selectors?: string
  /** The oldest first. Tuples keep the many rows small. The times are ages. */
  readonly periods: readonly (readonly [fromAgoMs: number, toAgoMs: number, failed: number, all: number])[]
  /** Why the newest report had no counts. */
  readonly fault?: string | undefined
}

/** A value of `Life.errors`, and since when it holds by the monotonic clock. */
export interface Share {
  readonly at: number
  readonly encoded: number
}

/** `Life.errors` is 1 plus the rate in steps of this size; 0 means no report. */
const ERROR_STEP = 1 / 10_000

export const rateOfShare = (encoded: number | undefined): number | undefined =>
  encoded ? Math.min(1, (encoded - 1) * ERROR_STEP) : undefined

/** Keeps the last value of each period, and the one that held when the window began. */
export function withShare(shares: readonly Share[] | undefined, encoded: number, at: number): Share[] {
  const periodOf = (time: number): number => Math.floor(time / limits.errorPeriodMs)
  const earlier = (shares ?? []).filter((one) => periodOf(one.at) < periodOf(at))
  return [...earlier.slice(-limits.errorWindowMs / limits.errorPeriodMs), { at, encoded }]
}

export function reportOfShares(shares: readonly Share[], now: number): ErrorReport {
  const periods: ErrorReport['periods'][number][] = []
  for (let agoMs = limits.errorWindowMs; agoMs >= 0; agoMs -= limits.errorPeriodMs) {
    const rate = rateOfShare(shares.findLast(({ at }) => at <= now - agoMs)?.encoded)
    if (rate !== undefined) periods.push([agoMs, agoMs, rate, 1])
  }
  return { kind: 'shares', periods }
}

export function sumOf(some: readonly RequestCounts[]): RequestCounts {
  let failed = 0
  let all = 0
  for (const one of some) {
    failed += one.failed
    all += one.all
  }
  return { failed, all }
}

/** 0 without requests. */
export const rateOf = ({ failed, all }: RequestCounts): number => (all > 0 ? failed / all : 0)

/** The requests of the periods that ended in the `errorLatestMs` up to `untilMs`. */
export const latestOf = (periods: readonly ErrorPeriod[], untilMs: number): RequestCounts =>
  sumOf(periods.filter(({ toMs }) => toMs > untilMs - limits.errorLatestMs))

/** True if the error rate is too low to open a problem. */
export const isCalm = (counts: RequestCounts): boolean =>
  counts.all > 0 && rateOf(counts) <= limits.problemErrorsPercent / 100

/** Keeps the periods of the window, and the last calm ones, which say what is usual however long an outage lasts. */
export function withPeriod(periods: readonly ErrorPeriod[], period: ErrorPeriod): ErrorPeriod[] {
  const calm = periods.filter(isCalm).slice(-limits.errorLatestMs / limits.errorPeriodMs)
  const recent = periods
    .filter(({ toMs }) => toMs > period.toMs - limits.errorWindowMs)
    .slice(-limits.errorWindowMs / limits.errorPeriodMs)
  return [...calm.filter((one) => !recent.includes(one)), ...recent, period]
}
