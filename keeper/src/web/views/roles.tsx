import type { VNode } from 'preact'
import { hrefOf, type ViewProps } from '../address.js'
import { keeperCommand } from '../parts/commands.js'
import { breakable, ifKnown, mark, mono, pager, roleLink, searchField, shareBar, shortList } from '../parts/inline.js'
import { Table } from '../parts/table.js'
import { Action, ActionButton, useLogin } from '../repair/actions.js'
import { count, orDash, t } from '../words.js'

/** Shows a count, and marks it as wrong only if it is below `wanted` even with the unknown processes added. */
const countAgainstWanted = (have: number, wanted = 0, unknown = 0): VNode => (
  <span class={have + unknown < wanted ? 'wrong b' : ''}>
    {have + unknown < wanted && mark('wrong')}
    {count(have)}
    {unknown > 0 && t(', {0} unknown', unknown)}
  </span>
)

export function Roles({ data, query }: ViewProps<'roles'>): VNode {
  const isLoggedIn = useLogin()
  return (
    <>
      <h1>
        {ifKnown(data.summary, 'processes', t('{0} role|{0} roles', data.total))}{' '}
        <small>
          {data.summary.oldSinceMs > 0
            ? t('Without a quorum, nobody can tell how their processes are.')
            : t('{0} with fewer healthy processes or slot holders than wanted', data.short)}
        </small>
      </h1>
      <div class="bar">
        {searchField('name', query.q)}
        <span class="grow" />
        <Action name={data.paused ? 'control-resume' : 'control-pause'} target="" />
      </div>
      <Table
        rows={data.rows}
        keyOf={({ role }) => role}
        columns={[
          { title: t('Role'), class: 'wrap', cell: ({ role }) => roleLink(role, breakable(role)) },
          { title: t('Wanted'), class: 'num', cell: ({ wanted, job }) => (job ? t('job') : orDash(wanted, count)) },
          {
            title: t('Healthy'),
            class: 'num',
            cell: ({ healthy, wanted, counts }) => countAgainstWanted(healthy, wanted, counts.unknown),
          },
          {
            title: t('Slots'),
            class: 'num',
            cell: ({ slots, slotsHeld }) => (slots ? [countAgainstWanted(slotsHeld, slots), `/${slots}`] : '–'),
          },
          { title: t('Processes'), class: 'narrow-off', cell: ({ counts }) => shareBar(Object.entries(counts)) },
          { title: t('Version'), class: 'narrow-off', cell: ({ versions }) => shortList(versions, mono) },
          {
            title: t('Role file'),
            class: 'narrow-off',
            cell: ({ file, held }) =>
              file && (
                <a href={hrefOf('config', file)}>
                  {mono(file)} {held && <span class="change">{t('held')}</span>}
                </a>
              ),
          },
          {
            title: '',
            class: 'acts',
            cell: ({ role, deployed, wanted }) =>
              isLoggedIn &&
              deployed &&
              wanted !== undefined && <ActionButton name="scale" target={role} count={wanted} short="Scale" />,
          },
        ]}
      />
      {pager(data)}
      {!isLoggedIn && keeperCommand('scale', 'ROLE', 'COUNT')}
    </>
  )
}
