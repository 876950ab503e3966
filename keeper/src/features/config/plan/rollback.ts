import { invalidArgument, KeeperError } from '../../../base/errors.js'
import type { Stored } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { blobsOf, contentOf } from '../records/digest.js'
import type { RollbackRequest } from '../requests.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { removedRecord } from './drafts.js'
import { planIntervention } from './intervention.js'
import { carryRevisions } from './variants.js'

type RollbackTarget = Pick<RollbackRequest, 'name' | 'toRevision' | 'stepsBack'>

/**
 * Plans a rollback: it publishes an old revision's values as a new revision, and puts a hold on the config so that its
 * source does not revert that. The plan is empty if the values are already live. Throws E_NOT_FOUND for a config or
 * revision outside the history, and E_INVALID_ARGUMENT if the target has neither a revision nor `stepsBack`.
 */
export function planRollback(view: PublishView, target: RollbackTarget, options: PublishOptions): ChangeSetPlan {
  const live = view.config(target.name)
  if (!live) throw new KeeperError('E_NOT_FOUND', `no config ${target.name}`, { name: target.name })
  const revision = revisionOf(view, target)
  const old = view.historyAt(target.name, revision)?.config
  if (!old) throw notInHistory(view, target.name, `r${revision}`)
  const record = restored(view, old, live, options.changeSet)
  const holds = [target.name]
  if (contentOf(record) === contentOf(live.record)) return planIntervention(view, [], { holds }, options)
  requireBlobs(view, record, `r${revision}`)
  return planIntervention(view, [{ record, before: live }], { holds }, options)
}

/** Throws E_NOT_FOUND if a blob of the record is deleted. */
export function requireBlobs(view: PublishView, record: ConfigRecord, which: string): void {
  const missing = blobsOf(record).filter((hash) => !view.hasBlob(hash))
  if (missing.length === 0) return
  throw new KeeperError('E_NOT_FOUND', `values of ${record.name} ${which} are gone`, { missing: missing.slice(0, 20) })
}

function revisionOf(view: PublishView, { name, toRevision, stepsBack }: RollbackTarget): number {
  if (toRevision) return toRevision
  if (!stepsBack) throw invalidArgument('give a revision to go back to, or how many steps')
  const revision = view.historyRevisions(name).at(-1 - stepsBack)
  if (revision === undefined) throw notInHistory(view, name, `~${stepsBack}`)
  return revision
}

function notInHistory(view: PublishView, name: string, what: string): KeeperError {
  const revisions = view.historyRevisions(name)
  const known = revisions.slice(-5).map((revision) => `r${revision}`)
  return new KeeperError('E_NOT_FOUND', `${name} has no ${what}; the newest are ${known.join(', ')}`, { name })
}

export const restored = (
  view: PublishView,
  { stopsRole: _, ...old }: ConfigRecord,
  live: Stored<ConfigRecord>,
  changeSet: string,
): ConfigRecord =>
  old.removed ? removedRecord(view, live.record, changeSet) : { ...old, variants: carryRevisions(old, live), changeSet }
