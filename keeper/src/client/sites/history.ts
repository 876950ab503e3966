/** Reads the state of a change from a site's history. Waves store no other state. */

import type { ChangeSetView__Output, PendingSet__Output, RolloutView__Output } from '@keeper/proto'
import { hasUncommittedEdits } from '../../model/commits.js'
import { SECRET_ACTION } from '../../model/records/secret.js'
import { sourceParts } from '../../model/sources.js'
import { isInProgress } from '../rollouts.js'
import type { Asking } from '../types.js'
import type { Stage } from './overview-types.js'

export type ChangeSet = ChangeSetView__Output

export interface SiteHistory {
  /** Newest first. */
  readonly sets: readonly ChangeSet[]
  readonly parked: readonly PendingSet__Output[]
  readonly rollouts: readonly RolloutView__Output[]
}

/** Rejects at a site without a quorum, so that an old answer never counts as evidence. */
export async function readHistory({ client, namespace }: Asking, limit: number): Promise<SiteHistory> {
  // In this order, a change set that is approved meanwhile is in both lists, and never in neither.
  const { sets: parked } = await client.call('control', 'Pending', { namespace })
  const [{ sets }, { rollouts }] = await Promise.all([
    client.call('control', 'ChangeSets', { namespace, limit }),
    client.call('rollouts', 'List', { namespace }),
  ])
  return { sets, parked, rollouts }
}

/** The subject of a publish is the source or the secret that it changes. */
export const sourceSubject = (name: string): string => `source ${name}`
export const secretSubject = (name: string): string => `secret ${name}`

type Publish = Pick<ChangeSet, 'action' | 'source'> & Partial<Pick<ChangeSet, 'secret'>>

/** Undefined for an undo, a rollback and an edit. */
export function subjectOf({ action, source, secret }: Publish): string | undefined {
  if (action === SECRET_ACTION) return secretSubject(secret?.name ?? '')
  return action === 'apply' || action === 'watch' ? sourceSubject(sourceParts(source).name) : undefined
}

type Identified = Pick<ChangeSet, 'id' | 'source'>

/** Two sites have the same change if it has one id, or if each got the same commit of a source. */
export function isSameChange(a: Identified, b: Identified): boolean {
  const { commit } = sourceParts(a.source)
  return a.id === b.id || (a.source === b.source && commit !== '' && !hasUncommittedEdits(commit))
}

export interface Standing {
  readonly stage: Stage
  readonly set?: ChangeSet | undefined
  readonly parked?: PendingSet__Output | undefined
  /** The change set that undid or replaced it. */
  readonly later?: ChangeSet | undefined
  readonly hasRollout: boolean
  /** The site's time of the last step: the publish, the end of its rollout, or its undo. 0 if it is absent. */
  readonly movedMs: number
}

export function standingOf({ sets, parked: allParked, rollouts: allRollouts }: SiteHistory, id: string): Standing {
  const at = sets.findIndex((one) => one.id === id)
  const set = sets[at]
  if (!set) {
    const parked = allParked.find((one) => one.id === id)
    const stage = parked ? (parked.rejectedBy === '' ? 'parked' : 'rejected') : 'absent'
    return { stage, parked, hasRollout: false, movedMs: Number(parked?.wallMs ?? 0) }
  }
  const rollouts = allRollouts.filter(({ changeSet }) => changeSet === id)
  const undo = sets.find((one) => one.id === set.undoneBy)
  const subject = subjectOf(set)
  const successor = sets.slice(0, at).findLast((one) => subject && subjectOf(one) === subject && !one.undone)
  const times = [set.wallMs, undo?.wallMs ?? 0, ...rollouts.map(({ stateMs }) => stateMs)]
  const unchanged = rollouts.some(isInProgress) ? 'rolling-out' : 'live'
  return {
    stage: undo ? 'undone' : successor ? 'replaced' : unchanged,
    set,
    later: undo ?? successor,
    hasRollout: rollouts.length > 0,
    movedMs: Math.max(...times.map(Number)),
  }
}

export const hasFailed = ({ stage }: Pick<Standing, 'stage'>): boolean => stage === 'undone' || stage === 'rejected'

/** True if there is something to take back: the change set, a part of it, or its request for approval. */
export const canGoBack = ({ stage, set }: Standing): boolean => stage === 'parked' || (set !== undefined && !set.undone)
