/** Durations and points in time, as people write them. */

import { KeeperError } from './errors.js'

const units: Record<string, number> = { ms: 1, s: 1_000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 }

/** `30s`, `500ms`, `2m` → milliseconds; NaN for any other text. */
export function durationOf(text: string): number {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|min|h|d)$/.exec(text)
  return Number(match?.[1]) * (units[match?.[2] ?? ''] ?? Number.NaN)
}

/**
 * Milliseconds since the Unix epoch of `15m` or `1h30m` (ago), `14:05` (the latest such time), `2026-03-01 14:05`, an ISO time,
 * or `now`. A time without a zone is local. A clock time is the first one from `fromMs` on, if that is given.
 * Throws E_INVALID_ARGUMENT, whose message begins with `what`.
 */
export function parseTime(what: string, given: string, nowMs: number, fromMs?: number): number {
  const text = given.trim().toLowerCase()
  if (text === 'now') return nowMs
  const parts = text.replace(/^-| ago$| (?=[a-z])/g, '').split(/(?<=[a-z]) ?(?=\d)/)
  const agoMs = parts.reduce((sum, part) => sum + durationOf(part), 0)
  const wallMs = Number.isNaN(agoMs) ? momentOf(text, nowMs, fromMs) : Math.max(0, Math.round(nowMs - agoMs))
  if (!Number.isNaN(wallMs)) return wallMs
  const expected = 'a duration (15m, 1h30m), a clock time (14:05, 14:05Z) or a date (2026-03-01, 2026-03-01T14:05:00Z)'
  throw new KeeperError('E_INVALID_ARGUMENT', `${what}: expected ${expected}, got "${given}"`)
}

const moment = /^(?:(\d{4}-\d\d-\d\d)(?:[t ]|$))?(?:(\d\d?)(:\d\d(?::\d\d(?:\.\d+)?)?) ?(z|utc|[+-]\d\d(?::?\d\d)?)?)?$/

const dateOf = (wallMs: number): string | undefined => new Date(wallMs).toJSON()?.slice(0, 10)

function momentOf(text: string, nowMs: number, fromMs: number | undefined): number {
  const [found, date, hour = '0', rest = ':00', zone = ''] = moment.exec(text) ?? []
  if (!found) return Number.NaN
  const offset = /\d/.test(zone) ? `${zone.slice(0, 3)}:${zone.length > 3 ? zone.slice(-2) : '00'}` : zone && 'Z'
  const on = (day: string | undefined): number => Date.parse(`${day}T${hour.padStart(2, '0')}${rest}${offset}`)
  // Date.parse takes 30 February for a day in March.
  if (date) return dateOf(Date.parse(date)) === date ? on(date) : Number.NaN
  const near = [-2, -1, 0, 1, 2].map((days) => on(dateOf((fromMs ?? nowMs) + days * 86_400_000)))
  return (fromMs === undefined ? near.findLast((ms) => ms <= nowMs) : near.find((ms) => ms >= fromMs)) ?? Number.NaN
}
