import type { ComponentChildren, VNode } from 'preact'
import type { KeyList, KeyReport } from '../../features/console/types.js'
import { mono } from '../parts/inline.js'
import { Table } from '../parts/table.js'
import { t } from '../words.js'

function keyList(keys: KeyList | null): ComponentChildren {
  if (!keys?.count) return '–'
  const more = keys.count - keys.first.length
  return [mono(keys.first.join(', ')), more > 0 && <span class="dim"> {t('{0} more are not shown.', more)}</span>]
}

/** Shows where the live value and the types of its processes differ. */
export function keysTable(reports: readonly KeyReport[]): VNode {
  const column = (title: string, list: 'ignored' | 'unset') => ({
    title,
    class: 'wrap',
    cell: (report: KeyReport): ComponentChildren => keyList(report[list]),
  })
  return (
    <>
      <h2>{t('Keys and fields that do not meet')}</h2>
      <Table
        rows={reports}
        keyOf={(report) => JSON.stringify(report)}
        columns={[
          { title: t('Role'), class: 'name', cell: ({ role }) => mono(role) },
          { title: t('Processes'), class: 'num narrow-off', cell: ({ processes }) => processes },
          column(t('Ignored keys'), 'ignored'),
          column(t('Fields without a key'), 'unset'),
        ]}
      />
    </>
  )
}
