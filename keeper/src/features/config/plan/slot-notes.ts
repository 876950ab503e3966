/** Finds the changes of a role's slot count in a change set, and warns about them. */

import type { Diagnostic } from '../../../compiler/types.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { decodeRole, roleOfFile } from '../../../model/role.js'
import type { PublishView } from '../types.js'

/** The live configs of one namespace. */
type View = Pick<PublishView, 'namespace' | 'config'>

/** A change of a role's slot count. */
interface Resizing {
  /** `CLUSTER/ROLE`. */
  readonly role: string
  /** A count is undefined for a role without slots. */
  readonly from: number | undefined
  readonly to: number | undefined
}

/**
 * Returns how the new config `record` changes a slot count; undefined if it is no role file or keeps the count. Such a
 * change restarts every active process of the role. `blob` returns a config's value by its hash.
 */
function resizingBy(view: View, record: ConfigRecord, blob: PublishView['blob']): Resizing | undefined {
  // Role files take effect only in the default namespace.
  const role = view.namespace === DEFAULT_NAMESPACE ? roleOfFile(record.name) : undefined
  if (role === undefined) return undefined
  const [from, to] = [view.config(record.name)?.record, record].map((file) => decodeRole(file, blob).slots)
  return from === to ? undefined : { role, from, to }
}

/**
 * Returns a warning for each role that has slots and changes their count. In its text, "keys move" means that services
 * shard their keys by slot, and "control is paused" refers to `keeper control pause`.
 */
export function slotWarnings(view: View, records: readonly ConfigRecord[], blob: PublishView['blob']): Diagnostic[] {
  return records.flatMap((record): Diagnostic[] => {
    const resizing = resizingBy(view, record, blob)
    if (resizing?.from === undefined) return []
    const { role, from, to } = resizing
    const effect =
      to === undefined
        ? 'every holder drains and stops, and all instances start without a slot'
        : 'keys move, so every holder drains, stops and starts anew with a new epoch; this waits while control is paused'
    const message = `the slots of ${role} change from ${from} to ${to ?? 'none'}: ${effect}`
    return [{ severity: 'warning', rule: 'plan/slots', file: record.files[0]?.path ?? '', message }]
  })
}
