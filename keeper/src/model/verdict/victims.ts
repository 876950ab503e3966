/** Finds the processes that ended with a change before anybody asked, as when a failed command is repeated. */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { revisionSuffix } from '../../store/keys/key-range.js'
import type { StoreReader } from '../../store/types.js'
import { roleOf } from '../process.js'
import { everything, hasRecord, readRecord } from '../read.js'
import type { ChangeSetRecord } from '../records/config.js'
import { DEPLOYED_LABEL } from '../records/deploy.js'
import type { FinalStateRecord } from '../records/process.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordPath, recordRange } from '../records.js'
import { roleFileName } from '../role.js'
import { readRollouts } from '../rollout/record.js'
import { isCrash } from '../timeline/folding.js'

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
  /** The configs of the change that it is not known to have applied. */
  readonly unapplied: readonly string[]
}

export const changeSetAt = (store: StoreReader, revision: number): ChangeSetRecord | undefined =>
  readRecord(store, DEFAULT_NAMESPACE, 'changeset', revisionSuffix(revision))?.record

/** The processes that got the change, and have ended since. */
export function endedWith(store: StoreReader, { names, revision, reads }: Change): Ended[] {
  if (revision === 0) return []
  const { kvs } = store.range('system', { ...everything, ...recordRange(DEFAULT_NAMESPACE, 'lastword') })
  const named = new Set(names)
  return kvs.flatMap(({ key, value, modRevision }) => {
    if (modRevision <= revision) return []
    const [{ path }, final] = [recordPath(key), decodeRecord('lastword', value)]
    const role = roleOf(path)
    const own = Object.entries(final.applied).filter(([name]) => named.has(name))
    const isUnseen = final.configsBefore && isLost(store, path, final)
    const unapplied = isUnseen
      ? names.filter((name) => name === role || reads(role, name))
      : own.flatMap(([name, { state }]) => (state === 'applied' ? [] : name))
    const gotIt = unapplied.length > 0 || own.some(([, one]) => one.revision >= revision)
    return gotIt || named.has(roleFileName(role)) ? { path, final, unapplied } : []
  })
}

/** It has not ended in order, is not back, and no agent brings it back. */
const isLost = (store: StoreReader, path: string, final: FinalStateRecord): boolean =>
  (final.why !== 'left' || isCrash(final)) &&
  !final.identity.labels[DEPLOYED_LABEL] &&
  !hasRecord(store, 'instance', path)

/** For a change that only repeats the live values: the processes that were lately lost while they took those. */
export function earlierVictims(store: StoreReader, change: Change, nowMs: number): (Ended & { changeMs: number })[] {
  return [...repeatedBy(store, change)].flatMap(([revision, names]) => {
    const set = changeSetAt(store, revision)
    // Waves and rollouts have had their own verdict, and done is final.
    if (!set || nowMs - set.wallMs > limits.problemLostMs || hasRecord(store, 'wave', set.id)) return []
    const rollout = readRollouts(store, DEFAULT_NAMESPACE).find((one) => one.revision === revision)
    return endedWith(store, { ...change, names, revision })
      .filter(
        ({ path, final, unapplied }) => unapplied[0] && isLost(store, path, final) && !rollout?.part(roleOf(path)),
      )
      .map((one) => ({ ...one, changeMs: set.wallMs }))
  })
}

/** The configs whose values the change repeats, by the revision that brought them. */
function repeatedBy(store: StoreReader, { names, revision }: Change): ReadonlyMap<number, readonly string[]> {
  if (revision === 0)
    return groupBy(names, (name) => readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.modRevision ?? 0)
  const first = changeSetAt(store, revision)?.secret?.repeats
  return new Map(first ? [[first, names]] : [])
}
