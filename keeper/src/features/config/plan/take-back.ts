import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { type ConfigDraft, stoppingRoles } from '../../../model/rollout/staging.js'
import { sourceParts } from '../../../model/sources.js'
import { contentOf } from '../records/digest.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { type FoundChangeSet, knownChangeSets } from './find-change-set.js'
import { planIntervention } from './intervention.js'
import { draftOf, planUndo, recordBefore } from './undo.js'

/**
 * Plans one change set that undoes the newest of `ids` that can go back. If that changed only configs and had no steps,
 * older such change sets are undone with it, so that no process gets the values in between. Throws E_MOVED if later
 * changes have overwritten all of them, and otherwise as `planUndo`.
 */
export function planTakeBack(view: PublishView, ids: readonly string[], options: PublishOptions): ChangeSetPlan {
  const wanted = new Set(ids)
  const sets = knownChangeSets(view).filter(({ record, isUndone }) => wanted.has(record.id) && !isUndone)
  const isSpecial = ({ record }: FoundChangeSet): boolean =>
    record.secret !== undefined || view.rollouts().some((one) => one.record.id === record.id && !one.record.ended)
  const special = sets.find(isSpecial)
  if (special) return planUndo(view, { changeSet: special.record.id }, options).plan
  /** By config: what is live once the change sets so far are undone, and the oldest of these that changed it. */
  const after = new Map<string, { readonly record: ConfigRecord | undefined; readonly set: FoundChangeSet }>()
  const going = sets.filter((set) => {
    const kept = view.watched(set.modRevision)?.record.subject.keptNames ?? []
    const names = set.open.filter((name) => !kept.includes(name))
    const isAsLeft = (name: string): boolean => {
      const live = after.has(name) ? after.get(name)?.record : view.config(name)?.record
      const left = view.historyAt(name, set.modRevision)?.config
      return live !== undefined && left !== undefined && contentOf(live) === contentOf(left)
    }
    if (names.length === 0 || !names.every(isAsLeft)) return false
    for (const name of names) after.set(name, { record: recordBefore(view, set, name), set })
    return true
  })
  const [newest, ...older] = going
  if (!newest) throw new KeeperError('E_MOVED', 'a later change of the same config stays', { names: [] })
  const drafts = [...after]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, { record, set }]): readonly ConfigDraft[] => {
      const undo = draftOf(view, { name, old: record, revision: set.modRevision }, options.changeSet)
      return stoppingRoles(view, undo, set.modRevision)
    })
  if (drafts.length === 0) throw new KeeperError('E_MOVED', 'the values from before are live again', { names: [] })
  const intervention = {
    holds: drafts.map(({ record }) => record.name),
    undoes: newest.record.id,
    ...(newest.open.some((name) => !after.has(name)) && { isPart: true as const }),
  }
  const all = briefList(going.map(({ modRevision }) => `r${modRevision}`))
  const reason = older[0]
    ? `${options.reason} · ${all} went back together, since each was still watched`
    : options.reason
  return planIntervention(view, drafts, intervention, {
    ...options,
    reason,
    ...(options.verdict && { verdict: { ...options.verdict, reason } }),
    isTakeBack: true,
    alsoUndoes: older.map(({ record }) => record.id),
    unpublishedFrom: [...new Set(going.map(({ record }) => sourceParts(record.source).name))],
  })
}
