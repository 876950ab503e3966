/**
 * Detects whether the workers of a program share their counters. If they do not, each scrape gets the totals of another worker, and their differences are
 * meaningless. A reset lowers a counter too, but not repeatedly in consecutive scrapes.
 */

import { limits } from '../limits.js'
import type { Reading } from './metrics.js'

type Totals = Record<string, Reading>

const UNSHARED = 'its workers answer with different counters: let them share their metrics, as by a multiprocess mode'

const numberOf = (reading: Reading | undefined): number => (reading && 'value' in reading ? reading.value : Number.NaN)

const hasFallen = (before: Totals, now: Totals): boolean =>
  Object.keys(now).some((text) => numberOf(now[text]) < numberOf(before[text]))

const hasCounts = (totals: Totals): boolean => Object.values(totals).some((one) => numberOf(one) > 0)

/** Wraps `read` to read several times in a row, when the first counts appear and after each decrease. */
export function rereading(read: () => Promise<Totals>): () => Promise<Totals> {
  let last: Totals = {}
  let roundsLeft: number = limits.rereadRounds
  let isUnshared = false
  const next = async (): Promise<boolean> => {
    const totals = await read()
    const isLower = hasFallen(last, totals)
    last = totals
    if (isLower) roundsLeft = limits.rereadRounds
    return isLower
  }
  return async () => {
    await next()
    if (roundsLeft === 0) isUnshared = false
    else if (hasCounts(last)) {
      roundsLeft--
      let isLower = false
      for (let time = 0; time < limits.rereads && !isLower && hasCounts(last); time++) isLower = await next()
      isUnshared ||= isLower
    }
    return isUnshared ? Object.fromEntries(Object.keys(last).map((text) => [text, { fault: UNSHARED }])) : last
  }
}
