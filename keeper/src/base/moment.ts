/** Reads a date or a clock time. The browser imports this file. */

/** The first and the last millisecond that a time names: `14:05` is a minute, and `2026-03-01` a day. Unix time. */
export interface TimeSpan {
  readonly firstMs: number
  readonly lastMs: number
}

const DAY_MS = 86_400_000

/** Its groups are all optional: the date, the hour, `:minutes[:seconds]`, am or pm, and the zone. */
const moment =
  /^(?:(\d{4}-\d\d-\d\d|today|yesterday)(?:[t ]|$))?(?:(\d\d?)(:\d\d(?::\d\d(?:\.\d+)?)?)? ?([ap]m)?)? ?(z|utc|[+-]\d\d(?::?\d\d)?)?$/

const dateOf = (wallMs: number): string | undefined => new Date(wallMs).toJSON()?.slice(0, 10)

/** `text` is in lower case. Undefined if it is no date or clock time. */
export function momentOf(text: string, nowMs: number, fromMs: number | undefined): TimeSpan | undefined {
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
