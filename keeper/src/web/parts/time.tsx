import type { VNode } from 'preact'
import { momentOf } from '../../base/moment.js'
import type { ProcessRow } from '../../features/console/types.js'
import { now } from '../api.js'
import { settings } from '../settings.js'
import { duration, t } from '../words.js'

const offsetMinutes = (ms: number): number => (settings.time === 'local' ? -new Date(ms).getTimezoneOffset() : 0)

/** `2026-12-24 19:04:12` in the chosen zone. */
export const dateTime = (ms: number): string =>
  new Date(ms + offsetMinutes(ms) * 60_000).toISOString().slice(0, 19).replace('T', ' ')

export function zoneName(ms: number): string {
  const hours = offsetMinutes(ms) / 60
  return settings.time === 'local' ? `UTC${hours < 0 ? '−' : '+'}${Math.abs(hours)}` : 'UTC'
}

/** `19:04:12`, or `12-18 06:10` on another day. */
export function clock(ms: number): VNode {
  const whole = dateTime(ms)
  const isToday = whole.slice(0, 10) === dateTime(now()).slice(0, 10)
  return (
    <time dateTime={new Date(ms).toISOString()} title={`${whole} ${zoneName(ms)}`}>
      {isToday ? whole.slice(11) : whole.slice(5, 16)}
    </time>
  )
}

export const ago = (ms: number): VNode => <span class="dim ago">{t('{0} ago', duration(now() - ms))}</span>

/** Shows a time and its age. 0 means that the time is unknown. */
export const when = (ms: number): VNode =>
  ms ? (
    <>
      {clock(ms)}&ensp;{ago(ms)}
    </>
  ) : (
    <span class="dim">{t('not recorded')}</span>
  )

/**
 * Shows when a process started. If it has no session and is not running, it shows the last state change instead.
 * `member` names the keeper that has the session, so it is empty without a session.
 */
export const startOf = ({ member, state, startedUnixMs }: ProcessRow): VNode => (
  <>
    {t(member || state === 'running' ? 'started' : 'last change')} {when(startedUnixMs)}
  </>
)

/** Matches a time without a zone (`14:05`, `3 pm`) at the end of a text, or a date, `today` or `yesterday`. */
const lacksZone = /(?:(?:^|[T\s])\d\d?:\d\d[:.\d]*|\d ?[ap]m|^\d{4}-\d\d-\d\d|^today|^yesterday)$/i

/** Appends a zone to a time that has none, so that the keeper does not use its own. */
export function withZone(text = '', minutes = 0): string {
  if (!lacksZone.test(text)) return text
  return `${text} ${minutes < 0 ? '-' : '+'}${new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16)}`
}

/**
 * Completes a typed time with its date and the page's zone, so that the address means the same to everyone. A duration
 * stays as it is, and so does a mistyped text, which the keeper explains. `since` is the start of the range, if this is its end.
 */
export function completedTime(text: string, since?: string): string {
  const read = (time: string, fromMs?: number): ReturnType<typeof momentOf> =>
    momentOf(time.toLowerCase(), now(), fromMs)
  const minutes = offsetMinutes(now())
  const span = lacksZone.test(text) ? read(withZone(text, minutes), read(withZone(since))?.firstMs) : undefined
  if (!span?.firstMs) return text
  const spanMs = span.lastMs - span.firstMs
  const form = spanMs > 60_000 ? 'YYYY-MM-DD' : spanMs > 1_000 ? 'YYYY-MM-DD hh:mm' : 'YYYY-MM-DD hh:mm:ss'
  const typed = new Date(span.firstMs + minutes * 60_000).toISOString().replace('T', ' ')
  return withZone(typed.slice(0, form.length), offsetMinutes(span.firstMs))
}
