/** Finds the processes that ended with a change before anybody asked, as when a failed command is repeated. */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import type { StoreReader } from '../../store/types.js'
import { changeSetAt } from '../history.js'
import { roleOf } from '../process.js'
import { everything, hasRecord, readRecord } from '../read.js'
import { DEPLOYED_LABEL } from '../records/deploy.js'
import type { FinalStateRecord } from '../records/process.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordPath, recordRange } from '../records.js'
import { roleFileName } from '../role.js'
import { readRollouts } from '../rollout/record.js'
import { isLoss } from '../timeline/folding.js'
import { type Bystander, OldProblems } from './harm.js'

export interface Change {
  readonly names: readonly string[]
  /** 0 if nothing has changed. */
  readonly revision: number
  /** True if other processes of the role read it. A dead keeper has not recorded what its processes read. */
  reads(role: string, name: string): boolean
}

export interface Ended {
  readonly path: string
  readonly final: FinalStateRecord
  /** The configs of the change that it is not known to have applied, or with which its instance was lost twice. */
  readonly suspects: readonly string[]
}

/** The processes that got the change, and have ended since. */
export function endedWith(store: StoreReader, { names, revision, reads }: Change): Ended[] {
  if (revision === 0) return []
  const { kvs } = store.range('system', { ...everything, ...recordRange(DEFAULT_NAMESPACE, 'lastword') })
  const named = new Set(names)
  const changeMs = changeSetAt(store, revision)?.wallMs ?? Number.POSITIVE_INFINITY
  return kvs.flatMap(({ key, value, modRevision }) => {
    if (modRevision <= revision) return []
    const [{ path }, final] = [recordPath(key), decodeRecord('lastword', value)]
    const role = roleOf(path)
    const own = Object.entries(final.applied).filter(([name]) => named.has(name))
    const isUnseen = final.configsBefore && isLostAlone(final) && !hasRecord(store, 'instance', path)
    const isLostAgain = (final.lostBeforeWallMs ?? 0) > changeMs
    const suspects = isUnseen
      ? names.filter((name) => name === role || reads(role, name))
      : own.flatMap(([name, { state }]) => (state === 'applied' && !isLostAgain ? [] : name))
    const gotIt = suspects.length > 0 || own.some(([, one]) => one.revision >= revision)
    return gotIt || named.has(roleFileName(role)) ? { path, final, suspects } : []
  })
}

/** No agent reports on it. */
const isLostAlone = (final: FinalStateRecord): boolean => isLoss(final) && !final.identity.labels[DEPLOYED_LABEL]

/** A publish that a change repeats. */
export interface Repeated extends Pick<Change, 'names' | 'revision'> {
  readonly changeMs: number
}

/** For a change that only repeats the live values: the recent publishes that brought those. */
export function recentlyRepeated(store: StoreReader, change: Omit<Change, 'reads'>, nowMs: number): Repeated[] {
  return [...repeatedBy(store, change)].flatMap(([revision, names]) => {
    const set = changeSetAt(store, revision)
    // Waves have had their own verdict, and done is final.
    if (!set || nowMs - set.wallMs > limits.verdictRerunMs || hasRecord(store, 'wave', set.id)) return []
    return { names, revision, changeMs: set.wallMs }
  })
}

/** The processes that were lost with such a publish, outside the roles that its rollout has judged. */
export function earlierVictims(store: StoreReader, change: Change, nowMs: number): (Ended & { changeMs: number })[] {
  return recentlyRepeated(store, change, nowMs).flatMap(({ names, revision, changeMs }) => {
    const rollout = readRollouts(store, DEFAULT_NAMESPACE).find((one) => one.revision === revision)
    return endedWith(store, { ...change, names, revision })
      .filter(({ path, final, suspects }) => suspects[0] && isLostAlone(final) && !rollout?.part(roleOf(path)))
      .map((one) => ({ ...one, changeMs }))
  })
}

/** The processes that these publishes harm, though they do not get them. */
export const bystandersOf = (store: StoreReader, publishes: readonly Repeated[], nowMs: number): Bystander[] =>
  publishes.flatMap(({ names, changeMs }) => new OldProblems(store, changeMs).bystandersOf(store, names, nowMs))

/** The configs whose values the change repeats, by the revision that brought them. */
function repeatedBy(store: StoreReader, { names, revision }: Omit<Change, 'reads'>): Map<number, readonly string[]> {
  if (revision === 0)
    return groupBy(names, (name) => readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.modRevision ?? 0)
  const secret = changeSetAt(store, revision)?.secret
  const first = secret?.repeats ?? secret?.adopts
  return new Map(first ? [[first, names]] : [])
}
