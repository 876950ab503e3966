import { ago, type Output, paint } from './output.js'

/**
 * Warns that a response may be stale, because the responding keeper has had no leader since `sinceMs`.
 * A `sinceMs` of '0' means that the response is current.
 */
export function warnIfStale(output: Output, sinceMs: string): void {
  if (sinceMs === '0') return
  const since = `${new Date(Number(sinceMs)).toISOString()} (${ago(Number(sinceMs), Date.now())})`
  output.error(paint(output, 'yellow', `old · no leader since ${since}: this keeper’s data may be outdated`))
}

/** The same for JSON: the field `oldSinceMs`, which a current response lacks. */
export const staleJson = (sinceMs: string): object => (sinceMs === '0' ? {} : { oldSinceMs: Number(sinceMs) })
