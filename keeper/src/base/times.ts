/** Points in time, as people write them. */

import { durationOf } from './duration-text.js'
import { invalidArgument } from './errors.js'
import { momentOf, type TimeSpan } from './moment.js'

/**
 * Reads `15m`, `1h30m` or `2 hours ago`; `14:05` or `2pm` (the latest such time); `2026-03-01 14:05`, `yesterday` or an
 * ISO time; and `now`. A time without a zone is local. A clock time is the first one from `fromMs` on, if that is
 * given. Throws E_INVALID_ARGUMENT, whose message begins with `what`.
 */
export function parseTime(what: string, given: string, nowMs: number, fromMs?: number): TimeSpan {
  const text = given.trim().toLowerCase()
  const agoMs = text === 'now' ? 0 : agoOf(text)
  const wallMs = Math.max(0, Math.round(nowMs - agoMs))
  const span = Number.isNaN(agoMs) ? momentOf(text, nowMs, fromMs) : { firstMs: wallMs, lastMs: wallMs }
  if (span && !Number.isNaN(span.firstMs)) return span
  const expected =
    'a duration (15m, 1h30m), a clock time (14:05, 14:05Z) or a date (yesterday, 2026-03-01, 2026-03-01T14:05:00Z)'
  throw invalidArgument(`${what}: expected ${expected}, got "${given}"`)
}

/**
 * Parses a time range, whose ends are both inclusive. An absent end is 0 or Infinity. Throws E_INVALID_ARGUMENT, naming `prefix` plus
 * the option.
 */
export function parseTimeRange(
  { since, until }: { readonly since?: string | undefined; readonly until?: string | undefined },
  nowMs: number,
  prefix = '',
): { sinceMs: number; untilMs: number } {
  const sinceMs = since === undefined ? 0 : parseTime(`${prefix}since`, since, nowMs).firstMs
  const untilMs =
    until === undefined ? Infinity : parseTime(`${prefix}until`, until, nowMs, sinceMs || undefined).lastMs
  if (untilMs < sinceMs) throw invalidArgument(`${prefix}until "${until}" is earlier than ${prefix}since "${since}"`)
  return { sinceMs, untilMs }
}

/** Parses a sum of durations, such as `1h30m` or `2 hours ago`, into milliseconds. NaN for any other text. */
function agoOf(text: string): number {
  const parts = text.replace(/^-| ago$| (?=[a-z])/g, '').split(/(?<=[a-z]) ?(?=\d)/)
  const partOf = (part: string): number => {
    const short = part.replace(/(?<=\d)(?:sec(?:ond)?|min(?:ute)?|h(?:ou)?r|day|week)s?$/, (word) => word.charAt(0))
    return short.endsWith('w') ? 7 * durationOf(short.replace('w', 'd')) : durationOf(short)
  }
  return parts.reduce((sum, part) => sum + partOf(part), 0)
}
