import type { VNode } from 'preact'
import type { Counts, LiveViews, MapCell, ProcessRow } from '../../features/console/types.js'
import { hrefOf, hrefWith, type ViewProps } from '../address.js'
import {
  breakable,
  ifKnown,
  instanceOf,
  mark,
  mono,
  pager,
  processLink,
  processState,
  searchField,
  shareBar,
} from '../parts/inline.js'
import { type Column, Table } from '../parts/table.js'
import { when } from '../parts/time.js'
import { bytes, count, milliseconds, orDash, percent, stateWord, t } from '../words.js'

const total = (counts: Counts): number => Object.values(counts).reduce((sum, count) => sum + count, 0)

const filters = [
  ['wrong', 'Wrong'],
  ['unknown', 'Unknown'],
  ['change', 'Changing'],
  ['idle', 'Idle'],
  ['fine', 'Fine'],
] as const

const columns = (): Column<ProcessRow>[] => [
  { title: t('Process'), sort: 'name', class: 'name', cell: ({ path }) => processLink(path) },
  { title: t('State'), sort: 'state', cell: processState },
  { title: t('Slot'), class: 'num narrow-off', cell: ({ slot }) => slot?.number ?? '–' },
  {
    title: t('Configs'),
    sort: 'configs',
    class: 'num narrow-off',
    cell: ({ health, configs, configsCurrent }) =>
      health === 'unknown' ? (
        '–'
      ) : (
        <span class={configsCurrent < configs ? health : ''}>
          {configsCurrent}/{configs}
        </span>
      ),
  },
  { title: 'CPU', sort: 'cpu', class: 'num', cell: ({ cpu }) => orDash(cpu, percent) },
  {
    title: t('Lag p99'),
    sort: 'lag',
    class: 'num',
    cell: ({ lagMs, condition }) => (
      <span class={condition === 'slow' ? 'wrong' : ''}>{orDash(lagMs || undefined, milliseconds)}</span>
    ),
  },
  { title: t('Memory'), sort: 'memory', class: 'num narrow-off', cell: ({ rssBytes }) => orDash(rssBytes, bytes) },
  { title: t('Version'), sort: 'version', class: 'narrow-off', cell: ({ version }) => version ?? '–' },
  { title: t('Since'), sort: 'since', class: 'narrow-off', cell: ({ startedUnixMs }) => when(startedUnixMs) },
  { title: t('Host'), class: 'narrow-off', cell: ({ host }) => mono(host) },
]

/** One role in one zone: a count, and a square for each process. Only the count is a keyboard-accessible link. */
const mapCell = (role: string, zone: string | undefined, { counts, squares }: MapCell): VNode => (
  <>
    <a href={hrefOf('processes', '', { role, zone })} aria-label={`${role} ${zone}: ${total(counts)}`}>
      {count(total(counts))}
    </a>
    {squares.length === 0 ? (
      shareBar(Object.entries(counts))
    ) : (
      <div class="units" aria-hidden="true">
        {squares.map(({ path, health }) => (
          <a class={health} href={hrefOf('process', path)} title={instanceOf(path)} tabIndex={-1}>
            <span hidden>{path}</span>
          </a>
        ))}
      </div>
    )}
  </>
)

/** A table of roles by zones. The zone `*` is one column for all zones, and `-` has the processes without a zone. */
const processMap = ({ zones, map }: LiveViews['processes']): VNode => (
  <table class="map">
    <thead>
      <tr>
        <th>{t('Role')}</th>
        {zones.map((zone) => (
          <th>
            <a href={hrefWith({ zone })}>{zone === '*' ? t('All') : zone === '-' ? t('no zone') : zone}</a>
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {map.map(({ role, cells }) => (
        <tr key={role}>
          <th scope="row">
            <a href={hrefWith({ role })}>{breakable(role)}</a>
          </th>
          {cells.map((cell, at) => (
            <td>{total(cell.counts) > 0 && mapCell(role, zones[at], cell)}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
)

export function Processes({ data, query }: ViewProps<'processes'>): VNode {
  const { counts, matching, rows, summary } = data
  return (
    <>
      <h1>
        {ifKnown(summary, 'processes', [
          t('{0} process|{0} processes', total(counts)),
          ' ',
          <small>{t('{0} wrong, {1} unknown, {2} changing', counts.wrong, counts.unknown, counts.change)}</small>,
        ])}
      </h1>
      <p class="legend">
        <span class="dim">{t('Keepers')}</span>
        {data.keepers.map(({ name, role, active }) =>
          active ? (
            <span>
              {name} {stateWord(role)}
            </span>
          ) : (
            <span class="wrong">
              {mark('wrong')}
              {name} {t('does not answer')}
            </span>
          ),
        )}
      </p>
      {data.map.length > 0 && processMap(data)}
      <div class="bar">
        {searchField('name, host, version, label', query.q)}
        <a href={hrefWith({ health: '' })} aria-current={!query.health || undefined}>
          {t('All')} {count(total(matching))}
        </a>
        {filters.map(([health, title]) => (
          <a href={hrefWith({ health })} aria-current={query.health === health || undefined}>
            {health !== 'fine' && mark(health)}
            {t(title)} {count(matching[health])}
          </a>
        ))}
        <span class="grow" />
        {['role', 'zone', 'host'].map(
          (name) =>
            query[name] && (
              <a href={hrefWith({ [name]: '' })} title={t('remove')}>
                {name}={query[name]} ×
              </a>
            ),
        )}
      </div>
      {rows.length > 0 ? (
        <Table columns={columns()} rows={rows} keyOf={({ path }) => path} sortedBy={query.sort ?? 'state'} />
      ) : (
        <p>
          {ifKnown(summary, 'processes', t('No process matches.'))} <a href={hrefOf('processes')}>{t('Show all')}</a>
        </p>
      )}
      {pager(data)}
    </>
  )
}
