/** Compares a profile with an earlier one. The console's browser code imports this file. */

import { Functions } from './identity.js'
import {
  type Amounts,
  frameOf,
  keyOf,
  nothing,
  type RankedFunction,
  ranked,
  rankFunctions,
  type Sampled,
  type StackFrame,
} from './ranking.js'

export interface ComparedFunction extends RankedFunction {
  readonly before: Amounts
}

/**
 * Returns both profiles so that the same function has the same frame. The amounts of `before` become those of as many
 * processes, or as many seconds, as `now` has.
 */
export function comparable<One extends Sampled>(before: One, now: One): [before: One, now: One] {
  // A profile may lack columns, and then its anonymous functions of one line are one.
  const lines = new Set([...before.frames, ...now.frames].filter((frame) => !frame[3]).map(keyOf))
  const byLine = (frame: StackFrame): StackFrame => {
    const line: StackFrame = [frame[0], frame[1], frame[2]]
    return lines.has(keyOf(line)) ? line : frame
  }
  const functions = new Functions()
  const [later = [], earlier = []] = [now, before].map((one) =>
    functions.add({ stacks: one.stacks, frames: one.frames.map(byLine) }),
  )
  const framesOf = (numbers: readonly number[]): StackFrame[] =>
    numbers.map((at) => functions.frames[at] ?? ['', '', 0])
  const scale = scaleOf(before, now)
  return [
    { ...before, frames: framesOf(earlier), stacks: before.stacks.map(([stack, value]) => [stack, value * scale]) },
    { ...now, frames: framesOf(later) },
  ]
}

function scaleOf(before: Sampled, now: Sampled): number {
  // Time is a share of the duration already.
  if (!now.heap && !now.kind) return 1
  // Go's heap and goroutines are states, which have no duration.
  if (before.durationMs === 0 || now.durationMs === 0) return (now.profiles ?? 1) / (before.profiles ?? 1)
  return now.durationMs / before.durationMs
}

/** The functions of two profiles that `comparable` has returned, ranked by the growth of their cost. */
export function rankGrowth([before, now]: readonly [before: Sampled, now: Sampled]): ComparedFunction[] {
  const [earlier, later] = [before, now].map(
    (profile) => new Map(rankFunctions(profile).map((one) => [keyOf(frameOf(one)), one])),
  )
  const functions = Array.from(new Map([...(earlier ?? []), ...(later ?? [])]), ([key, one]) => {
    const { self, total, cost } = earlier?.get(key) ?? nothing
    // A function that only the earlier profile has gets zero amounts.
    return { ...one, ...(!later?.has(key) && nothing), before: { self, total, cost } }
  })
  return ranked(functions, (one) => one.cost - one.before.cost)
}

export const compareFunctions = (before: Sampled, now: Sampled): ComparedFunction[] =>
  rankGrowth(comparable(before, now))
