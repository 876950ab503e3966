import { hashFor } from '../../../model/audience.js'
import { historyAt, historyRevisions } from '../../../model/history.js'
import { readRecord } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { labelsOf } from '../../../model/records/process.js'
import type { StoreReader } from '../../../store/types.js'
import type { Followed } from './settling.js'

const selectorsOf = ({ overlays }: ConfigRecord): string => JSON.stringify(overlays.map(({ when }) => when))

/**
 * Returns a test of whether a process keeps its values through a change of the overlays' labels. The ledger
 * cannot tell, because such a change gives a variant a new revision as soon as any process moves to it.
 */
export function keptValueTest(store: StoreReader, { namespace, names, revision }: Followed): (path: string) => boolean {
  const sides = (revision > 0 ? names : []).map((name) => {
    const earlier = historyRevisions(store, namespace, name).findLast((one) => one < revision) ?? 0
    return [earlier, revision].map((one) => historyAt(store, namespace, name, one)?.config)
  })
  if (!sides.some(([before, after]) => before && after && selectorsOf(before) !== selectorsOf(after)))
    return () => false
  return (path) => {
    const identity = readRecord(store, namespace, 'instance', path)?.record.identity
    const labels = identity && labelsOf(identity)
    return !!labels && sides.every(([before, after]) => hashFor(before, labels) === hashFor(after, labels))
  }
}
