import type { ConfigRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { decodeRole, roleOfFile } from '../../../model/role.js'
import type { Diagnostic } from '../compile/types.js'
import type { PublishView } from '../types.js'

type View = Pick<PublishView, 'namespace' | 'config'>

export interface Resizing {
  /** `CLUSTER/ROLE`. */
  readonly role: string
  /** A count is undefined for a role without slots. */
  readonly from: number | undefined
  readonly to: number | undefined
}

/** How a role file changes its role's slot count. Such a change restarts every active process of the role. */
export function resizingBy(view: View, record: ConfigRecord, blob: PublishView['blob']): Resizing | undefined {
  const role = view.namespace === DEFAULT_NAMESPACE ? roleOfFile(record.name) : undefined
  if (role === undefined) return undefined
  const [from, to] = [view.config(record.name)?.record, record].map((file) => decodeRole(file, blob).slots)
  return from === to ? undefined : { role, from, to }
}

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
