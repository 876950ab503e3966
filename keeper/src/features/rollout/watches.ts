/** Lists the changes that the keepers watch without steps, and accepts one whose verdict is not good. */

import type { WatchView } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { changeSetAt } from '../../model/history.js'
import { readRecords } from '../../model/read.js'
import type { Decision } from '../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { namesReachedBy } from '../../model/verdict/concerned.js'
import { type LeaderProgress, shownVerdict } from '../../model/verdict/read.js'
import { isOpen, readWatched, writeVerdict } from '../../model/verdict/stored.js'
import type { Tx } from '../../runtime/transact.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'

export type WatchProgressOf = (revisions: readonly number[]) => Promise<LeaderProgress>

/**
 * The open watches and the last others that the client may read, newest first. `target` is a role, a revision or an id,
 * or empty for all.
 */
export async function listWatches(
  store: StoreReader,
  rights: Rights,
  target: string,
  progressOf: WatchProgressOf,
): Promise<WatchView[]> {
  const views: (WatchView & { readonly revision: number })[] = []
  const room: Record<'open' | 'ended', number> = { open: limits.watchesListedMax, ended: limits.endedRolloutsMax }
  for (const { path, record } of readRecords(store, DEFAULT_NAMESPACE, 'verdict').toReversed()) {
    const revision = Number(path)
    const state = isOpen(record) ? 'open' : 'ended'
    const isNamed = target === `r${revision}`
    const isIdle = state === 'ended' && record.result?.cause === 'untried' && !isNamed
    const set = room[state] > 0 && !isIdle ? changeSetAt(store, revision) : undefined
    if (!set) continue
    const names = namesReachedBy(store, set).filter((name) => rights.may('read', name))
    const isMeant = isNamed || ['', set.id, record.result?.role, ...names].includes(target)
    if (!isMeant || names.length === 0) continue
    room[state]--
    const { id: changeSet, author, wallMs } = set
    views.push({ revision, changeSet, author, wallMs, names: names.slice(0, limits.eventNamesMax) })
  }
  const leader = views.length > 0 ? await progressOf(views.map(({ revision }) => revision)) : undefined
  return views.map((view) => ({ ...view, verdict: shownVerdict(rights, store, view.revision, leader) }))
}

/** True if the change has a verdict that is not good, and nothing has ended it. */
export function isAcceptable(store: StoreReader, revision: number): boolean {
  const record = readWatched(store, revision)?.record
  return record?.result !== undefined && isOpen(record)
}

/** Lets a change stay that `isAcceptable`. Throws E_NOT_FOUND, E_PERMISSION. */
export function writeAccepted(tx: Tx, revision: number, by: Decision, rights?: Rights): void {
  const watched = readWatched(tx.store, revision)
  const set = changeSetAt(tx.store, revision)
  if (!watched || !set) throw new KeeperError('E_NOT_FOUND', `r${revision} is no change that the keepers watch`)
  const names = namesReachedBy(tx.store, set)
  for (const name of names) if (!rights?.may('undo', name)) rights?.require('publish', name)
  writeVerdict(tx, watched, { end: { ...by, as: 'accepted' } })
  const { author, reason, wallMs } = by
  const text = `r${revision} is accepted by ${author}`
  const entry = { kind: 'verdict', code: 'accepted', text, author, reason, names, changeSet: set.id } as const
  tx.addToTimeline(DEFAULT_NAMESPACE, wallMs, entry)
}
