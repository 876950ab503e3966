import type { VNode } from 'preact'
import type { HostRow } from '../../features/console/types.js'
import { hrefOf, type ViewProps } from '../address.js'
import { keeperCommand } from '../parts/commands.js'
import { hostState, ifKnown, mono, monoLink, pager, searchField } from '../parts/inline.js'
import { Table } from '../parts/table.js'
import { when } from '../parts/time.js'
import { versionLines } from '../parts/versions.js'
import { Action, ActionButton, useLogin } from '../repair/actions.js'
import { bytes, orDash, percent, person, stateWord, t } from '../words.js'

const noteOf = ({ labels, drainedBy, drainedReason }: HostRow): string =>
  [
    ...Object.entries(labels).map((pair) => pair.join('=')),
    drainedBy && `· ${person(drainedBy)}: ${drainedReason}`,
  ].join(' ')

export function Hosts({ data, query }: ViewProps<'hosts'>): VNode {
  const isLoggedIn = useLogin()
  if (data.total === 0)
    return (
      <>
        <h1>{ifKnown(data.summary, 'hosts', t('No host is known. A host appears when its agent joins.'))}</h1>
        {keeperCommand('agent', '--help')}
      </>
    )
  return (
    <>
      <h1>
        {t('{0} host|{0} hosts', data.total)} <small>{t('{0} without an answer from the agent', data.down)}</small>
      </h1>
      {/* The brake suspends the replacement of processes after many hosts have stopped responding. */}
      {data.brake && [
        <p class="lead wrong">{t('The brake is on: {0}', data.brake)}</p>,
        <Action name="control-resume" target="" />,
      ]}
      {data.versions.isMixed && versionLines(data.versions)}
      <div class="bar">{searchField('name, state, version, label', query.q)}</div>
      <Table
        rows={data.rows}
        keyOf={({ name }) => name}
        columns={[
          {
            title: t('Host'),
            class: 'name',
            cell: ({ name }) => monoLink(hrefOf('processes', '', { host: name }), name),
          },
          { title: t('State'), cell: hostState },
          { title: t('Since'), class: 'narrow-off', cell: ({ sinceMs }) => when(sinceMs) },
          {
            title: t('Processes up'),
            class: 'num',
            cell: ({ up, processes, unknown }) => [`${up}/${processes}`, unknown > 0 && t(', {0} unknown', unknown)],
          },
          {
            title: t('Version'),
            class: 'narrow-off',
            cell: ({ version }) => (version ? mono(version) : stateWord('unknown')),
          },
          { title: t('Their CPU'), class: 'num narrow-off', cell: ({ cpu }) => orDash(cpu, percent) },
          { title: t('Their memory'), class: 'num narrow-off', cell: ({ rssBytes }) => orDash(rssBytes, bytes) },
          {
            title: t('Host memory'),
            class: 'num narrow-off',
            cell: ({ memoryBytes }) => orDash(memoryBytes || undefined, bytes),
          },
          { title: t('Labels'), class: 'wide narrow-off', cell: noteOf },
          {
            title: '',
            class: 'acts',
            cell: ({ name, drainedBy }) =>
              isLoggedIn && (
                <ActionButton
                  name={drainedBy ? 'host-resume' : 'drain'}
                  target={name}
                  short={drainedBy ? 'Resume' : 'Drain'}
                />
              ),
          },
        ]}
      />
      {pager(data)}
    </>
  )
}
