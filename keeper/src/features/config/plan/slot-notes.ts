import type { Diagnostic } from '../../../compiler/types.js'
import type { ConfigRecord, Guard } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { decodeRole, roleOfFile } from '../../../model/role.js'
import type { StagedChange } from '../../../model/rollout/staging.js'
import type { PublishView } from '../types.js'

/** The live configs of one namespace. */
type View = Pick<PublishView, 'namespace' | 'config'>

/** What the new `record` does to a role that has slots; undefined if it is no such role's file, or leaves them alone. */
function effectOf(
  view: View,
  record: ConfigRecord,
  blob: PublishView['blob'],
): { text: string; isLoss: boolean } | undefined {
  // Role files take effect only in the default namespace.
  const role = view.namespace === DEFAULT_NAMESPACE ? roleOfFile(record.name) : undefined
  if (role === undefined) return undefined
  const [from, to] = [view.config(record.name)?.record, record].map((file) => decodeRole(file, blob).slots)
  if (from === undefined || (from === to && !record.removed)) return undefined
  const text = record.removed
    ? `${role} loses its file, and keeps \`slots: ${from}\`: to let all instances work, publish the file without that key`
    : `the slots of ${role} change from ${from} to ${to ?? 'none'}: ${to === undefined ? ALL_START : KEYS_MOVE}`
  return { text, isLoss: record.removed === true || to === undefined }
}

const ALL_START = 'every holder drains and stops, and all instances start without a slot'
/** Services shard their keys by slot. */
const KEYS_MOVE =
  'keys move, so every holder drains, stops and starts anew with a new epoch; this waits while control is paused'

export const slotWarnings = (view: View, records: readonly ConfigRecord[], blob: PublishView['blob']): Diagnostic[] =>
  records.flatMap((record): Diagnostic[] => {
    const message = effectOf(view, record, blob)?.text
    return message ? [{ severity: 'warning', rule: 'plan/slots', file: record.files[0]?.path ?? '', message }] : []
  })

/** Parks files that drop a role's `slots` or a job's `at`, because a lost overlay or a misplaced file may be the cause. */
export function runOnceGuards(view: PublishView, { drafts, blobs }: Pick<StagedChange, 'drafts' | 'blobs'>): Guard[] {
  const blob: PublishView['blob'] = (hash) => blobs.get(hash) ?? view.blob(hash)
  return drafts.flatMap(({ record, before }): Guard[] => {
    const effect = effectOf(view, record, blob)
    if (effect?.isLoss) return [{ kind: 'removes', message: effect.text }]
    const role = roleOfFile(record.name)
    const [from, to] = role ? [before?.record, record].map((file) => decodeRole(file, blob).deploy) : []
    const message = `${role} loses \`at\`, so it starts at once, and again whenever it ends: to pause a job, run \`keeper stop ${role}\``
    return from?.schedule && to && !to.schedule ? [{ kind: 'removes', message }] : []
  })
}
