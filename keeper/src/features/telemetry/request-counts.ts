/** Turns the totals that a process reports for its role's `errors` into the requests of each period. */

import type { MetricReading__Output } from '@keeper/proto'
import { rateOf, sumOf, withPeriod } from '../../model/error-periods.js'
import { type ErrorSelectors, keyOfSelectors } from '../../model/role.js'
import type { MetricReadings } from '../../model/samples.js'
import { workingSince } from '../../session/stream/row.js'
import type { Session } from '../../session/stream/session.js'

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
  const { last } = requests
  requests.last = { ...totals, at }
  requests.fault = last && (totals.failed < last.failed || totals.all < last.all) ? 'a counter went down' : undefined
  if (!last || requests.fault || last.at === at || (workingSince(session) ?? at) > last.at) return
  const failed = totals.failed - last.failed
  // The two counters are not read at the same moment.
  const period = { fromMs: last.at, toMs: at, failed, all: Math.max(failed, totals.all - last.all) }
  requests.periods = withPeriod(requests.periods, period)
  requests.at = at
}

/** The metric `errors`, for `keeper ps` and `history`. Requests before the last sample may be of another revision. */
export function errorReadingOf({ requests, samples }: Session): MetricReadings {
  const counts = sumOf(requests?.periods.filter(({ fromMs }) => fromMs >= (samples?.at ?? 0)) ?? [])
  return counts.all > 0 ? { errors: { value: rateOf(counts) } } : {}
}
