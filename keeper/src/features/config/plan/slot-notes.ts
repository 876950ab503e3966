import type { ConfigRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { decodeRole, roleOfFile } from '../../../model/role.js'
import type { Diagnostic } from '../compile/types.js'
import type { PublishView } from '../types.js'

/** A warning for each role whose number of slots these records change: every holder starts anew. */
export function slotWarnings(
  view: Pick<PublishView, 'namespace' | 'config'>,
  records: readonly ConfigRecord[],
  blob: PublishView['blob'],
): Diagnostic[] {
  return records.flatMap((record): Diagnostic[] => {
    const role = view.namespace === DEFAULT_NAMESPACE ? roleOfFile(record.name) : undefined
    if (role === undefined) return []
    const [from, to] = [view.config(record.name)?.record, record].map((file) => decodeRole(file, blob).slots)
    if (from === undefined || from === to) return []
    const effect =
      to === undefined
        ? 'every holder drains and stops, and all instances start without a slot'
        : 'keys move, so every holder drains, stops and starts anew with a new epoch; this waits while control is paused'
    const message = `the slots of ${role} change from ${from} to ${to ?? 'none'}: ${effect}`
    return [{ severity: 'warning', rule: 'plan/slots', file: record.files[0]?.path ?? '', message }]
  })
}
