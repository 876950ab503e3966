/** Decides from the sites' histories whether a run begins, continues, finishes a take-back, or stops for another change. No I/O. */

import { limits } from '../../base/limits.js'
import { KEEPER_AUTHOR } from '../../model/records/config.js'
import { attemptOf, isWaveId, waveId } from '../../model/waves.js'
import { isHalted, isInProgress } from '../rollouts.js'
import {
  type ChangeSet,
  canGoBack,
  hasFailed,
  type SiteHistory,
  type Standing,
  standingOf,
  subjectOf,
} from '../sites/history.js'
import { namesOf } from '../undoing.js'
import { type Checked, takeBackKey, type WaveChange } from './change.js'

/** A site's state before the first wave. */
export interface SiteSurvey {
  readonly site: string
  readonly history: SiteHistory
  /** The site's own time. */
  readonly nowMs: number
  readonly holds: readonly string[]
  /** The other changes whose configs the waves leave out: those that `stalledAt` finds, and those with an inconclusive verdict. */
  readonly stalled?: readonly ChangeSet[]
  /** Undefined if the site would refuse the change. */
  readonly checked: Pick<Checked, 'isLive' | 'revision'> | undefined
}

export type WavesDecision =
  | { readonly to: 'go'; readonly id: string }
  /** An earlier run has found that the change fails at `site`, and has not ended its take-back. */
  | { readonly to: 'take-back'; readonly id: string; readonly site: string; readonly standing: Standing }
  /** Another change of the same source or secret is in progress at `site`. */
  | { readonly to: 'give-way'; readonly id: string; readonly site: string; readonly standing: Standing }

interface Rules {
  readonly watchMs: number
  readonly keep: boolean
}

type Found = SiteSurvey & { readonly standing: Standing }

const foundAt = (all: readonly SiteSurvey[], id: string): Found[] =>
  all.map((one) => ({ ...one, standing: standingOf(one.history, id) }))

/** The highest attempt with this key that these histories know; 0 if there is none. */
export function lastAttempt(key: string, histories: readonly SiteHistory[]): number {
  const ids = histories.flatMap(({ sets, parked, rollouts }) => [
    ...[...sets, ...parked].map(({ id }) => id),
    ...rollouts.map(({ changeSet }) => changeSet),
  ])
  return ids.reduce((last, id) => Math.max(last, attemptOf(key, id)), 0)
}

export function decide(
  { key, subject }: Pick<WaveChange, 'key' | 'subject'>,
  all: readonly SiteSurvey[],
  rules: Rules,
): WavesDecision {
  const attempt = lastAttempt(
    key,
    all.map(({ history }) => history),
  )
  const last = waveId(key, attempt)
  const found = foundAt(all, last)
  const isDone = hasEnded(found)
  // A change that is done keeps its id for the sites that still lack it.
  const isOpen = attempt > 0 && (isDone || !isOver(found, rules)) && found.every(hasOurContent)
  const failed = found.find((one) => isKnownFailure(one, last))
  if (isOpen && !isDone && failed && !rules.keep && !isKept(found) && found.some(({ standing }) => canGoBack(standing)))
    return { to: 'take-back', id: last, site: failed.site, standing: failed.standing }
  const goesOn = isOpen && !found.some(({ standing }) => hasFailed(standing)) && !isFollowed(found, subject)
  const id = goesOn ? last : waveId(key, attempt + 1)
  return otherOnItsWay(subject, id, all, rules) ?? { to: 'go', id }
}

/** True if a later publish has come, even one that is undone. The files of a revert are then a change of their own. */
function isFollowed(found: readonly Found[], subject: string): boolean {
  const doneMs = hasEnded(found) ? Math.max(...found.map(({ standing }) => standing.movedMs)) : Number.POSITIVE_INFINITY
  return found.some(({ standing: { set }, history, checked }) => {
    const newest = history.sets.find((one) => subjectOf(one) === subject)
    return set ? newest !== set : checked?.isLive && Number(newest?.wallMs) > doneMs
  })
}

/** One site's record is enough, because another may have been silent at the end, or restored since. */
export const hasEnded = (sites: readonly Pick<Found, 'standing'>[]): boolean =>
  sites.some(({ standing }) => standing.set?.waveEnded)

/** If the change reaches a role with `takeBack: false` at one site, all sites keep the change. */
export const isKept = (sites: readonly Pick<Found, 'standing'>[]): boolean =>
  sites.some(({ standing }) => standing.set?.isKept)

/** The id of the newest other change in waves that is not done. */
export function openChange(
  { key, subject }: Pick<WaveChange, 'key' | 'subject'>,
  all: readonly SiteSurvey[],
  watchMs: number,
): string | undefined {
  return newestIds(subject, all).find((id) => {
    const found = foundAt(all, id)
    const isReplaced = found.some(({ standing }) => standing.stage === 'replaced')
    return (
      attemptOf(key, id) === 0 &&
      !isReplaced &&
      !hasEnded(found) &&
      !isOver(found, { watchMs }) &&
      found.some(({ standing }) => canGoBack(standing))
    )
  })
}

/** True if a change without a recorded end is too old to resume. It was abandoned, or a release before 0.14.0 has stored it. */
function isOver(found: readonly Found[], { watchMs }: Pick<Rules, 'watchMs'>): boolean {
  if (found.some(({ standing }) => standing.stage === 'parked' || standing.stage === 'rolling-out')) return false
  const ageMs = Math.min(...found.map(({ nowMs, standing }) => nowMs - standing.movedMs))
  return ageMs > watchMs + limits.waveResumeMs
}

/** False if the live change set of this id has other content. The id of a secret does not depend on its value. */
function hasOurContent({ standing: { stage, set }, checked }: Found): boolean {
  if (!set || !checked || (stage !== 'live' && stage !== 'rolling-out')) return true
  // A change set that came after the check may be ours. Its publish finds that out.
  return checked.isLive || Number(set.revision) > checked.revision
}

/**
 * True if the keepers or an earlier run took the change back, and nobody has released it since. An operator's undo is
 * for that site alone.
 */
function isKnownFailure({ standing: { stage, set, later }, holds }: Found, id: string): boolean {
  if (stage === 'rejected') return true
  if (stage !== 'undone' || !set || !later) return false
  const isAutomatic = later.author === KEEPER_AUTHOR || attemptOf(takeBackKey(id), later.id) > 0
  const held = new Set(holds)
  // The undo of a secret sets no hold.
  return isAutomatic && (set.secret !== null || namesOf(later).some((name) => held.has(name)))
}

/** The changes in waves that are parked, or are the newest of the subject, at some site. */
function newestIds(subject: string, all: readonly SiteSurvey[]): string[] {
  const newest = all.flatMap(({ history: { sets, parked } }) => [
    ...parked.filter((one) => subjectOf(one) === subject),
    ...sets.filter((one) => subjectOf(one) === subject).slice(0, 1),
  ])
  return [...new Set(newest.map(({ id }) => id).filter(isWaveId))]
}

/** The other changes whose rollout has halted or is paused at a site. They block only the changes of their own roles. */
export function stalledAt(
  { key, subject }: Pick<WaveChange, 'key' | 'subject'>,
  { sets, rollouts }: SiteHistory,
): ChangeSet[] {
  const ids = rollouts.flatMap((one) =>
    one.state === 'paused' || (isInProgress(one) && isHalted(one.verdict)) ? one.changeSet : [],
  )
  return sets.filter(
    (set) =>
      ids.includes(set.id) &&
      subjectOf(set) === subject &&
      attemptOf(key, set.id) === 0 &&
      !set.secret &&
      !set.rolloutRestored,
  )
}

/** Finds another change in waves whose command may still run. */
function otherOnItsWay(
  subject: string,
  own: string,
  all: readonly SiteSurvey[],
  { watchMs }: Rules,
): WavesDecision | undefined {
  for (const id of newestIds(subject, all).filter((one) => one !== own)) {
    if (all.some(({ stalled }) => stalled?.some((set) => set.id === id))) continue
    const found = foundAt(all, id)
    const stages = found.map(({ standing }) => standing.stage)
    if (found.some(({ standing }) => hasFailed(standing) || standing.stage === 'replaced')) continue
    // The command of a change with an inconclusive or bad verdict has stopped.
    if (found.some(({ standing }) => standing.stage === 'live' && standing.set?.isDoubted)) continue
    const busy = found.find(
      ({ standing: { stage, movedMs, set }, nowMs }) =>
        stage === 'parked' ||
        (stage === 'rolling-out' && !set?.rolloutRestored) ||
        (stage === 'live' && !hasEnded(found) && stages.includes('absent') && nowMs - movedMs < watchMs),
    )
    if (busy) return { to: 'give-way', id, site: busy.site, standing: busy.standing }
  }
  return undefined
}
