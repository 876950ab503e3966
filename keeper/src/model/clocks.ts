/** Compares clocks. Pure. */

import { limits } from '../base/limits.js'

/** Whether two clocks that are `byMs` apart count as different. */
export const differs = (byMs: number): boolean => Math.abs(byMs) > limits.clockToleranceMs

/** Whether a timestamp lies in the future, as it does after the cluster time has stepped back. */
export const isFuture = (wallMs: number, nowMs: number): boolean => wallMs - nowMs > limits.clockToleranceMs

/** The median of the clocks of a majority of `voters` that agree. Undefined if no majority agrees. */
export function majorityOf(offsetsMs: readonly number[], voters: number): number | undefined {
  const sorted = offsetsMs.toSorted((a, b) => a - b)
  const [largest = []] = sorted
    .map((firstMs, at) => sorted.slice(at).filter((ms) => !differs(ms - firstMs)))
    .sort((a, b) => b.length - a.length)
  return largest.length > voters / 2 ? largest[largest.length >> 1] : undefined
}

/** Another machine's clock minus this one's, and how far the true value may be from that. */
export interface Measurement {
  readonly aheadMs: number
  readonly errorMs: number
}

/** The other clock showed `theirsMs` at some time during a round trip that ended at `nowMs`. */
export const measure = (theirsMs: number, nowMs: number, roundTripMs: number): Measurement => ({
  aheadMs: theirsMs - (nowMs - roundTripMs / 2),
  errorMs: roundTripMs / 2 + limits.clockRoundingMs,
})

/** The value nearest to `expectedMs` that the measurement allows. So a slow answer does not shift the estimate. */
export const nearest = ({ aheadMs, errorMs }: Measurement, expectedMs: number): number =>
  Math.min(aheadMs + errorMs, Math.max(aheadMs - errorMs, expectedMs))
