import type { VNode } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Details } from '../../features/console/types.js'
import { hrefOf, hrefWith, searchOf, setQuery, type ViewProps } from '../address.js'
import { type Exact, type Loaded, type QueryOf, useDetail } from '../api.js'
import { EventLog } from '../parts/event-log.js'
import { errorLine, QueryField, searchField } from '../parts/inline.js'
import { completedTime, withZone } from '../parts/time.js'
import { t } from '../words.js'

type EventPage = Details['events']

/** A keeper may read its whole timeline to count a crash loop, so a page polls at most this often. */
const refreshMs = 2_000

/** Loads the newest events that pass a filter, and reloads them when `lastEvent` changes. */
export function useEvents<Given extends QueryOf<'events'>>(
  given: Exact<Given, QueryOf<'events'>>,
  lastEvent: number,
): Loaded<EventPage> {
  const filter: QueryOf<'events'> = { fold: 'loops', ...given }
  const [requested, setRequested] = useState({ lastEvent, atMs: 0 })
  useEffect(() => {
    if (requested.lastEvent === lastEvent) return
    const timer = setTimeout(
      () => setRequested({ lastEvent, atMs: Date.now() }),
      Math.max(0, requested.atMs + refreshMs - Date.now()),
    )
    return () => clearTimeout(timer)
  }, [lastEvent])
  // A page with `until` lies in the past, so new events do not reload it.
  return useDetail('events', filter, filter.until ? 0 : requested.lastEvent)
}

/** True if the user has scrolled down, has the focus in the list, or has selected text. */
const isReading = (): boolean =>
  scrollY > 40 || document.querySelector('.log:focus-within') !== null || getSelection()?.isCollapsed === false

export function Timeline({ name, query, data: { summary } }: ViewProps<'summary'>): VNode {
  // `name` is a revision such as `r44`, or empty. 0 means that none is chosen.
  const chosen = Number(name.replace('r', '')) || 0
  const { kind, q, process } = query
  const fold = query.every || chosen ? 'none' : 'loops'
  // A link to a revision also shows the 20 revisions after it. A filter searches the whole timeline.
  const filter = {
    kind,
    q,
    process,
    fold,
    from: withZone(query.from),
    to: withZone(query.to),
    until: query.until ?? (searchOf(query) ? 0 : chosen && chosen + 20),
  }
  const { data, error } = useEvents(filter, summary.lastEvent)
  // New events are held back while the user reads the list, so that it does not move. `shown` keeps the old list.
  const shown = useRef<{ lines: EventPage | undefined; search: string } | undefined>(undefined)
  // Forces a render after `showWaiting` has reset `shown`.
  const [, setClicks] = useState(0)
  const search = searchOf(filter)
  const isNewFilter = shown.current?.search !== search
  const hasNewEvents = (data?.events[0]?.revision ?? 0) > (shown.current?.lines?.events[0]?.revision ?? 0)
  const holdsBack = !isNewFilter && hasNewEvents && !filter.until
  if (!shown.current?.lines || !holdsBack || !isReading()) shown.current = { lines: data, search }
  const { lines } = shown.current
  const waiting = data?.events.filter(({ revision }) => revision > (lines?.events[0]?.revision ?? 0)).length ?? 0
  const showWaiting = (): void => {
    shown.current = undefined
    setClicks((clicks) => clicks + 1)
    scrollTo(0, 0)
  }
  useEffect(() => {
    document.querySelector('.log [aria-selected]')?.scrollIntoView({ block: 'center' })
  }, [lines === undefined])
  return (
    <>
      <h1>
        {t('Timeline')} <small>{t('newest first')}</small>
      </h1>
      <div class="bar sticky">
        {searchField('config, process, person', q)}
        <select
          aria-label={t('Kind')}
          value={kind ?? ''}
          onChange={(event) => setQuery({ kind: event.currentTarget.value })}
        >
          <option value="">{t('every kind')}</option>
          {data?.kinds.map((one) => (
            <option value={one}>{one}</option>
          ))}
        </select>
        <QueryField label={t('Process')} name="process" hint="room-7, push/room" value={process} />
        <QueryField label={t('Since')} name="from" hint="15m, 14:05" value={query.from} toAddress={completedTime} />
        <QueryField
          label={t('Until')}
          name="to"
          hint="5m, 14:30"
          value={query.to}
          toAddress={(to) => completedTime(to, query.from)}
        />
        <label>
          <input
            type="checkbox"
            checked={fold === 'none'}
            disabled={chosen > 0}
            onChange={() => setQuery({ every: query.every ? '' : 'line' })}
          />
          {t('every line of a crash loop')}
        </label>
        {Number(filter.until) > 0 && <span>{t('up to {0}', `r${filter.until}`)}</span>}
        {(chosen > 0 || searchOf(query)) && <a href={hrefOf('timeline')}>{t('Show all')}</a>}
        {waiting > 0 && (
          <button type="button" onClick={showWaiting}>
            {t('{0} new', waiting)}
          </button>
        )}
      </div>
      {errorLine(error)}
      {lines && <EventLog events={lines.events} chosen={chosen} />}
      {lines?.more && (
        <p class="bar">
          <a href={hrefWith({ until: (lines.events.at(-1)?.revision ?? 0) - 1 })}>{t('Earlier')}</a>
        </p>
      )}
    </>
  )
}
