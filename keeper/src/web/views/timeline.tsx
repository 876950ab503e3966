import type { VNode } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Details } from '../../features/console/types.js'
import { hrefOf, hrefWith, searchOf, setQuery, type ViewProps } from '../address.js'
import { type Exact, type Loaded, type QueryOf, useDetail } from '../api.js'
import { EventLog } from '../parts/event-log.js'
import { errorLine, searchField } from '../parts/inline.js'
import { t } from '../words.js'

type Lines = Details['events']

/** The newest lines that pass a filter: a page that is read once, and the lines after it. At most two pages. */
export function useEvents<Given extends QueryOf<'events'>>(
  given: Exact<Given, QueryOf<'events'>>,
  lastEvent: number,
): Loaded<Lines> {
  const filter: QueryOf<'events'> = given
  const first = useDetail('events', filter)
  const [after] = useState(lastEvent)
  const later = useDetail('events', { ...filter, after }, filter.until ? 0 : lastEvent).data
  if (!first.data || !later) return first
  if (later.more) return { data: later }
  const older = first.data.events.filter(({ revision }) => revision <= after)
  return { data: { ...first.data, events: [...later.events, ...older] } }
}

const isReading = (): boolean =>
  scrollY > 40 || document.querySelector('.log:focus-within') !== null || getSelection()?.isCollapsed === false

export function Timeline({ name, query, data: { summary } }: ViewProps<'summary'>): VNode {
  const chosen = Number(name.replace('r', '')) || 0
  const { kind, q, process } = query
  // A link to a revision also shows what came right after it.
  const filter = { kind, q, process, until: query.until ?? (chosen && chosen + 20) }
  const { data, error } = useEvents(filter, summary.lastEvent)
  // The list stands still while the reader is in it.
  const shown = useRef<{ lines: Lines | undefined; search: string }>()
  const [, setClicks] = useState(0)
  const search = searchOf(filter)
  const isOther =
    shown.current?.search !== search ||
    (shown.current.lines?.events[0]?.revision ?? 0) >= (data?.events[0]?.revision ?? 0)
  if (!shown.current?.lines || isOther || filter.until || !isReading()) shown.current = { lines: data, search }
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
        {process && (
          <a href={hrefWith({ process: '' })} title={t('remove')}>
            {process} ×
          </a>
        )}
        {search && <a href={hrefOf('timeline')}>{t('Show all')}</a>}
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
