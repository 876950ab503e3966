import { getOrInsert } from '../../../base/maps.js'
import type { LabelledReading, ScrapedMetric } from '../../../http/metrics.js'
import { readRecords } from '../../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { LedgerEntry } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'
import type { ConfigPush } from '../push/config-push.js'

export interface ChangeMetricsOptions extends Pick<ConfigContext, 'member' | 'publisher'> {
  readonly push: Pick<ConfigPush, 'connectedRows'>
}

export function changeMetrics({ member, push, publisher }: ChangeMetricsOptions): (ScrapedMetric | LabelledReading)[] {
  const { store } = member
  return [
    {
      name: 'keeper_config_processes',
      help: 'Processes with a stream to this keeper, by config, revision and state. A refused revision counts, not the one that still runs.',
      labels: ['config', 'revision', 'state'],
      readAll: () => countRows(push.connectedRows()),
    },
    {
      name: 'keeper_publishes_refused_total',
      help: 'Change sets that were refused at this keeper.',
      type: 'counter',
      read: () => publisher.refusals,
    },
    {
      name: 'keeper_changes_pending',
      help: 'Change sets that wait for approval; the same at every keeper.',
      type: 'gauge',
      read: () => readRecords(store, DEFAULT_NAMESPACE, 'pending').filter(({ record }) => !record.rejected).length,
    },
    {
      name: 'keeper_config_holds',
      help: 'Configs that are held; the same at every keeper.',
      type: 'gauge',
      read: () => readRecords(store, DEFAULT_NAMESPACE, 'hold').length,
    },
  ]
}

type Row = Pick<LedgerEntry, 'name' | 'revision' | 'wantedRevision' | 'state'>

export function countRows(rows: readonly Row[]) {
  const counts = new Map<string, { labels: { config: string; revision: string; state: string }; value: number }>()
  for (const { name: config, state, ...row } of rows) {
    const revision = `r${state === 'rejected' || state === 'failed' ? row.wantedRevision : row.revision}`
    const key = `${config} ${revision} ${state}`
    getOrInsert(counts, key, () => ({ labels: { config, revision, state }, value: 0 })).value++
  }
  return counts.values()
}
