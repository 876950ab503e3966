/** Points in time, as people write them. */

import { durationOf } from './duration-text.js'
import { invalidArgument } from './errors.js'

/** The first and the last millisecond that a time names: `14:05` is a minute, and `2026-03-01` a day. Unix time. */
export interface TimeSpan {
  readonly firstMs: number
  readonly lastMs: number
}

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
 * Reads the two ends of a time, which both belong to it. An absent one is 0 or Infinity. Throws E_INVALID_ARGUMENT,
 * naming `prefix` plus the option.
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

const DAY_MS = 86_400_000

/** Parses a sum of durations, such as `1h30m` or `2 hours ago`, into milliseconds. NaN for any other text. */
function agoOf(text: string): number {
  const parts = text.replace(/^-| ago$| (?=[a-z])/g, '').split(/(?<=[a-z]) ?(?=\d)/)
  const partOf = (part: string): number => {
    const short = part.replace(/(?<=\d)(?:sec(?:ond)?|min(?:ute)?|h(?:ou)?r|day|week)s?$/, (word) => word.charAt(0))
    return short.endsWith('w') ? 7 * durationOf(short.replace('w', 'd')) : durationOf(short)
  }
  return parts.reduce((sum, part) => sum + partOf(part), 0)
}

/** Its groups are all optional: the date, the hour, `:minutes[:seconds]`, am or pm, and the zone. */
const moment =
  /^(?:(\d{4}-\d\d-\d\d|today|yesterday)(?:[t ]|$))?(?:(\d\d?)(:\d\d(?::\d\d(?:\.\d+)?)?)? ?([ap]m)?)? ?(z|utc|[+-]\d\d(?::?\d\d)?)?$/

const dateOf = (wallMs: number): string | undefined => new Date(wallMs).toJSON()?.slice(0, 10)

function momentOf(text: string, nowMs: number, fromMs: number | undefined): TimeSpan | undefined {
  const [, date, hour, rest, half, zone = ''] = moment.exec(text) ?? []
  // A bare number is no clock time: an hour needs minutes, or am or pm. Without an hour, a date is required.
  const isClockTime = half ? Number(hour) <= 12 : Boolean(rest)
  if (hour === undefined ? !date : !isClockTime) return undefined
  const offset = /\d/.test(zone) ? `${zone.slice(0, 3)}:${zone.length > 3 ? zone.slice(-2) : '00'}` : zone && 'Z'
  const at = (day: string | undefined, time: string): number => Date.parse(`${day}T${time}${offset}`)
  const spanOn = (day: string | undefined): TimeSpan => {
    if (hour === undefined) return { firstMs: at(day, '00:00'), lastMs: at(day, '23:59:59.999') }
    const hours = half ? (Number(hour) % 12) + (half === 'pm' ? 12 : 0) : Number(hour)
    const firstMs = at(day, `${String(hours).padStart(2, '0')}${rest ?? ':00'}`)
    // The span is as long as the smallest unit that was given: a millisecond, a second, or else a minute.
    return { firstMs, lastMs: firstMs + (rest?.includes('.') ? 0 : rest?.length === 6 ? 999 : 59_999) }
  }
  // These are UTC dates. Two days each way include the wanted date in any time zone.
  const daysNear = (wallMs: number): (string | undefined)[] =>
    [-2, -1, 0, 1, 2].map((days) => dateOf(wallMs + days * DAY_MS))
  if (date === 'today' || date === 'yesterday') {
    const begun = daysNear(nowMs).filter((day) => at(day, '00:00') <= nowMs)
    return spanOn(begun.at(date === 'today' ? -1 : -2))
  }
  // Date.parse takes 30 February for a day in March.
  if (date) return dateOf(Date.parse(date)) === date ? spanOn(date) : undefined
  const near = daysNear(fromMs ?? nowMs).map(spanOn)
  return fromMs === undefined
    ? near.findLast(({ firstMs }) => firstMs <= nowMs)
    : near.find(({ lastMs }) => lastMs >= fromMs)
}
