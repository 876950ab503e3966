/** What change sets write about rollouts: their beginning, their approval and their way back. */

import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { ACCESS_CONFIG } from '../../../model/records/access.js'
import type { Verdict } from '../../../model/records/config.js'
import { type Rollout, writeEnd, writeRollout } from '../../../model/records/rollout.js'
import { recordKey, recordRange } from '../../../model/records.js'
import { Writes } from '../../../model/writes.js'
import { digestOf } from '../records/digest.js'
import { ownersOf, prefixOf } from '../records/owners.js'
import type { ChangeSetPlan, Draft, PublishOptions, PublishView } from '../types.js'
import type { Staging } from './staging.js'

/** Writes the rollout before its first step, which the leader begins. Deletes the oldest ended ones. */
export function writeBeginning(
  writes: Writes,
  view: PublishView,
  drafts: readonly Draft[],
  { roles, isAtOnce }: Staging,
  { changeSet: id, source, author, reason, wallMs }: PublishOptions,
): void {
  const { namespace } = view
  // The access file counts at once and does not go back, or a process that refuses a config could open the cluster.
  const names = drafts.map(({ record }) => record.name).filter((name) => name !== ACCESS_CONFIG)
  writes.expectUnwritten(recordRange(namespace, 'rollout'), view.revision)
  writes.put(recordKey(namespace, 'rollout', id), 'rollout', {
    v: 1,
    id,
    source,
    author,
    reason,
    wallMs,
    names,
    roles,
    ...(isAtOnce && { ended: { as: 'done', author, reason, wallMs } }),
  })
  const ended = view.rollouts().filter(({ record }) => record.ended)
  for (const { record } of ended.slice(limits.endedRolloutsMax - 1))
    writes.delete(recordKey(namespace, 'rollout', record.id))
}

/**
 * Ends a rollout that `drafts` take back. Its source counts as not having published it. Otherwise a corrected program
 * would come without the config that went back with the bad one.
 */
export function writeWayBack(
  writes: Writes,
  view: PublishView,
  rollout: Rollout,
  drafts: readonly Draft[],
  { author, reason, wallMs }: PublishOptions,
): void {
  writeEnd(writes, rollout, { as: 'reverted', author, reason, wallMs })
  const source = view.source(rollout.record.source)
  if (!source) return
  const published = new Map(Object.entries(source.record.published))
  const { prefixes } = ownersOf(view)
  for (const { record } of drafts) {
    const owner = prefixes.get(prefixOf(record.name)) ?? rollout.record.source
    if (record.removed) published.delete(record.name)
    else if (owner === rollout.record.source) published.set(record.name, digestOf(record))
  }
  const key = recordKey(view.namespace, 'source', rollout.record.source)
  writes.expect(key, source)
  writes.put(key, 'source', { ...source.record, published: Object.fromEntries(published) })
}

/** The rollout with this revision (`r51`) or id. */
export const findRollout = (view: Pick<PublishView, 'rollouts'>, which: string): Rollout | undefined =>
  view.rollouts().find(({ revision, record }) => which === `r${revision}` || which === record.id)

/** Begins the last step in all roles, without a watch. Throws E_NOT_FOUND for a rollout that has ended. */
export function planLastStep(view: PublishView, id: string, by: Verdict): ChangeSetPlan {
  const rollout = findRollout(view, id)
  if (!rollout || rollout.record.ended) {
    const how = rollout?.record.ended?.as === 'reverted' ? 'went back' : 'is done'
    throw new KeeperError('E_NOT_FOUND', `the rollout ${id} ${how}: there is nothing to approve`)
  }
  const writes = new Writes()
  const roles = rollout.record.roles.map(({ paused: _, ...part }) => ({ ...part, step: part.turns.length, watchMs: 0 }))
  writeRollout(writes, rollout, roles, `goes to all, approved by ${by.author}`, by)
  const { puts, deletes, compares } = writes
  // No config is written, but the permission is checked for each.
  const configs = rollout.record.names.flatMap((name) => view.config(name) ?? [])
  const drafts = configs.map((before) => ({ record: before.record, before }))
  return { puts, deletes, compares, deltas: [], drafts, held: [], guards: [], blobsNeeded: [], problems: [] }
}
