/** What past change sets and revisions changed, from their records. */

import { historyAt, historyRevisions } from '../../../model/history.js'
import type { Stored } from '../../../model/read.js'
import type { ChangeSetRecord, PendingRecord } from '../../../model/records/config.js'
import { noTouches } from '../../../model/touches.js'
import type { StoreReader } from '../../../store/types.js'
import type { ConfigDelta, PublishView } from '../types.js'
import { deltaOf } from './deltas.js'

/** What a revision of a config changed; undefined when it is not in the history. */
export function deltaAt(
  store: StoreReader,
  namespace: string,
  name: string,
  revision: number,
): ConfigDelta | undefined {
  const after = historyAt(store, namespace, name, revision)
  if (!after) return undefined
  const earlier = historyRevisions(store, namespace, name).findLast((one) => one < revision) ?? 0
  const record = historyAt(store, namespace, name, earlier)?.config
  return deltaOf(record && { record, modRevision: earlier }, after.config, noTouches, {
    fresh: new Map(),
    stored: store,
  })
}

/** What a change set changed, as far as the history reaches. */
export const deltasOf = (
  store: StoreReader,
  namespace: string,
  { record, modRevision }: Stored<ChangeSetRecord>,
): ConfigDelta[] =>
  [...record.names, ...record.removed].flatMap((name) => deltaAt(store, namespace, name, modRevision) ?? [])

/** True if live configs changed after the change set was parked. */
export const isStale = (view: Pick<PublishView, 'config'>, { changes }: PendingRecord): boolean =>
  changes.some(({ name, fromRevision }) => (view.config(name)?.modRevision ?? 0) !== fromRevision)
