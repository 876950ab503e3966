/** Turns the totals that a process reports for its role's `errors` into the requests of each period. */

import type { MetricReading__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { keyOfSelectors, latestOf, rateOf } from '../../model/error-periods.js'
import type { ErrorSelectors } from '../../model/role.js'
import type { Readings } from '../../model/samples.js'
import { type RowRequests, workingSince } from '../../session/stream/row.js'
import type { Session } from '../../session/stream/session.js'

/** Workers that answer in turn make a counter jump both ways, so the rises after a fall are no evidence either. */
const DOUBTED_REPORTS = 3

const WENT_DOWN =
  'a counter went down. If the program has workers, let them share their metrics, as by a multiprocess mode'

export interface Totals {
  readonly selectors: ErrorSelectors
  /** The input is untrusted. */
  readonly readings: readonly MetricReading__Output[]
  /** By selector, masked. */
  readonly faults: ReadonlyMap<string, string>
  readonly at: number
}

export function countRequests(session: Session, { selectors, readings, faults, at }: Totals): void {
  const key = keyOfSelectors(selectors)
  if (session.requests?.key !== key) session.requests = { key, at, periods: [] }
  const { requests } = session
  const totalOf = (name: string): number => readings.find((one) => one.name === name)?.value ?? Number.NaN
  const totals = { failed: totalOf(selectors.failed), all: totalOf(selectors.all) }
  if (!Number.isFinite(totals.failed + totals.all)) {
    requests.fault = faults.get(selectors.all) ?? faults.get(selectors.failed) ?? 'a counter is NaN or infinite'
    return
  }
  const { last = { ...totals, at, doubts: 0 } } = requests
  const hasFallen = totals.failed < last.failed || totals.all < last.all
  requests.last = { ...totals, at, doubts: hasFallen ? DOUBTED_REPORTS : Math.max(0, last.doubts - 1) }
  const isDoubted = hasFallen || last.doubts > 0
  const unmatched = totals.all === 0 ? selectors.all : totals.failed === 0 ? selectors.failed : undefined
  requests.fault = isDoubted ? WENT_DOWN : unmatched && `no request has matched ${unmatched} yet`
  if (isDoubted || last.at === at || (workingSince(session) ?? at) > last.at) return
  const failed = totals.failed - last.failed
  // Two counters are not read at one moment.
  const period = { fromMs: last.at, toMs: at, failed, all: Math.max(failed, totals.all - last.all) }
  const kept = requests.periods.filter(({ toMs }) => toMs > at - limits.errorWindowMs)
  requests.periods = [...kept.slice(-limits.errorWindowMs / limits.errorPeriodMs), period]
  requests.at = at
}

/** The metric `errors`, for `keeper ps` and `history`. */
export function errorReadingOf(requests: RowRequests | undefined, now: number): Readings {
  const latest = latestOf(requests?.periods ?? [], now)
  return latest.all > 0 ? { errors: { value: rateOf(latest) } } : {}
}
