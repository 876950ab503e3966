/** Decides which compiles may run at once, so that a long compile does not delay a short one. */

import { limits } from '../../base/limits.js'
import type { CompileClaim } from '../types.js'

/** A compile that is not urgent starts as `quick`, and is `long` after limits.compileQuickMs. */
export type Lane = 'urgent' | 'quick' | 'long'

export interface InLane extends Pick<CompileClaim, 'source'> {
  readonly lane: Lane
}

const widths: Readonly<Record<Lane, number>> = {
  urgent: 1,
  quick: limits.quickCompilesMax,
  long: limits.longCompilesMax,
}

/**
 * A second long compile of a source waits for the first. That leaves room for other sources, and lets the second compile use the
 * cached results of the first.
 */
export function hasRoom({ lane, source }: InLane, running: Iterable<InLane>): boolean {
  const others = [...running].filter((one) => one.lane === lane)
  return others.length < widths[lane] && !(lane === 'long' && others.some((one) => one.source === source))
}
