/** Remembers which firings of a job or a schedule have happened, so that none repeats after the clock steps back. */

import { limits } from '../base/limits.js'

/** The first and the last of consecutive firings that have come, in Unix milliseconds. */
export type FiredSpan = readonly [firstMs: number, lastMs: number]

/** Adds a firing. If the newest span, which comes last, ends at the previous firing `previousMs`, it is extended. */
export function withFired(
  spans: readonly FiredSpan[] | undefined,
  previousMs: number | undefined,
  firingMs: number,
): FiredSpan[] {
  const newest = spans?.at(-1)
  const others = spans ?? []
  if (newest && newest[1] === previousMs) return [...others.slice(0, -1), [newest[0], firingMs]]
  return [...others, [firingMs, firingMs] as const].slice(-limits.firedSpansMax)
}

export const spanWith = (spans: readonly FiredSpan[] | undefined, firingMs: number): FiredSpan | undefined =>
  spans?.find(([firstMs, lastMs]) => firstMs <= firingMs && firingMs <= lastMs)

/** The first firing after `afterMs` that has not happened yet. A result of `next` that is not a time is passed on. */
export function nextUnfired<None>(
  spans: readonly FiredSpan[] | undefined,
  afterMs: number,
  next: (afterMs: number) => number | None,
): number | None {
  const firing = next(afterMs)
  const span = typeof firing === 'number' ? spanWith(spans, firing) : undefined
  return span ? nextUnfired(spans, span[1], next) : firing
}
