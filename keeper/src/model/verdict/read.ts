/** What the stored records say of a change, for each reader of a verdict. This file decides no verdict. */

import type { ChangeVerdict } from '@keeper/proto'
import type { StoreReader } from '../../store/types.js'
import { changeSetAt } from '../history.js'
import { readRecord } from '../read.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { HIDDEN_REASON, type ReadRights } from '../revert-reasons.js'
import { type Rollout, readRollouts } from '../rollout/record.js'
import { type Judged, stepOver, type VerdictView, verdictOnWire, worseOf } from './examination.js'
import { isOpen, judgedRevisionOf, readOpenVerdicts, readWatched, type Watched } from './stored.js'

/** The result of the leader's last check of a watch. The lists hold process paths. */
export interface WatchProgress {
  readonly judged: Judged
  /** They were sick before, and have not failed in a new way. */
  readonly sick: readonly string[]
  /** They have failed with the change, or fell silent in a way that raises a doubt. */
  readonly failing: readonly string[]
  /** They have ended for a reason that does not count against the change. */
  readonly gone: readonly string[]
}

/** What only the leader knows. It is empty if the leader does not answer. */
export interface LeaderProgress {
  /** By revision. */
  readonly watches: Readonly<Record<number, WatchProgress | undefined>>
  /** By `ROLLOUT_ID ROLE`. */
  readonly steps: Readonly<Record<string, { readonly judged?: Judged } | undefined>>
}

export const noProgress: LeaderProgress = { watches: {}, steps: {} }

export const rolloutAt = (store: StoreReader, revision: number): Rollout | undefined =>
  readRollouts(store, DEFAULT_NAMESPACE).find((one) => one.revision === revision)

/** The revisions of the change sets that brought these live configs, and whose verdict is not `good` yet. */
export function unprovenRevisions(store: StoreReader, names: readonly string[]): Map<string, number> {
  const open = new Set(readOpenVerdicts(store).map(({ revision }) => revision))
  return new Map(
    (open.size > 0 ? names : []).flatMap((name): [string, number][] => {
      const revision = readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.modRevision ?? 0
      return open.has(revision) ? [[name, revision]] : []
    }),
  )
}

const unseen = { is: 'pending', cause: 'arriving', reason: 'waits for reports', role: '' } as const

function ofWatch({ record, revision }: Watched, leader: LeaderProgress): VerdictView {
  const { result, end, watchMs } = record
  const { judged } = leader.watches[revision] ?? {}
  // The processes have recovered, so the stored doubt describes none of them.
  const isWatchedAgain = result?.is === 'inconclusive' && isOpen(record) && judged?.cause === 'watching'
  if (result && !isWatchedAgain)
    return isOpen(record) || !end || end.as === 'went-back' ? result : { ...result, ...cleared }
  // Only a stored verdict counts.
  return { ...(judged ?? unseen), is: 'pending', watchLeftMs: Math.max(0, watchMs - (judged?.goodMs ?? 0)) }
}

/** The verdict was not `good`, but no evidence against the live values remains. */
const cleared = { is: 'good', cause: 'cleared', reason: '' } as const

function ofSteps({ record: { id, roles, ended } }: Rollout, leader: LeaderProgress): VerdictView[] {
  if (ended?.as === 'reverted') return [{ is: 'bad', cause: 'went-back', reason: 'it went back', role: '' }]
  return roles.map(({ role, tally }): VerdictView => {
    if (ended) return { is: 'good', cause: tally?.changedWell ? 'proven' : 'untried', reason: '', role, tally }
    const judged = leader.steps[`${id} ${role}`]?.judged
    return judged?.is === 'inconclusive' ? judged : { ...unseen, role, ...judged, ...stepOver }
  })
}

/**
 * The verdict on the change set of a revision: the worst of its watch and its rollout. Undefined if it has neither, like
 * a change from before the upgrade. With `ignoresSteps`, a rollout counts only once it has ended.
 */
export function verdictAt(
  store: StoreReader,
  revision: number,
  leader: LeaderProgress,
  ignoresSteps = false,
): VerdictView | undefined {
  const watched = readWatched(store, judgedRevisionOf(store, revision))
  const rollout = rolloutAt(store, revision)
  const steps = rollout && (!ignoresSteps || rollout.record.ended) ? ofSteps(rollout, leader) : []
  const [first, ...others] = [...(watched ? [ofWatch(watched, leader)] : []), ...steps]
  if (!first) return undefined
  const view = others.reduce(worseOf, first)
  const hasGoneBack = watched?.record.end?.as === 'went-back' || rollout?.record.ended?.as === 'reverted'
  const isRollingOut = rollout !== undefined && !rollout.record.ended
  const mayGoBack = isRollingOut
    ? !rollout.record.neverGoesBack
    : watched?.record.subject.goesBack && !watched.record.result && view.is === 'pending'
  const stays = changeSetAt(store, revision)?.undoes === undefined ? 'stays' : 'is-undo'
  return { ...view, revision, fate: hasGoneBack ? 'went-back' : mayGoBack ? 'may-go-back' : stays }
}

/** Null for a change without a verdict. The evidence of a role needs the permission to read that role. */
export function shownVerdict(
  reader: ReadRights,
  store: StoreReader,
  revision: number,
  leader: LeaderProgress = noProgress,
): ChangeVerdict | null {
  const view = verdictAt(store, revision, leader)
  if (!view) return null
  if (view.role === '' || reader.may('read', view.role)) return verdictOnWire(view)
  return verdictOnWire({ ...view, role: '', reason: view.reason && HIDDEN_REASON, doubted: [], tally: undefined })
}
