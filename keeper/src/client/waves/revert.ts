/** Before the first wave: if the files revert a change in progress, all sites take that change back at once. */

import { asKeeperError, type KeeperError } from '../../base/errors.js'
import { attemptOf } from '../../model/waves.js'
import { isInProgress } from '../rollouts.js'
import { canGoBack, type SiteHistory, standingOf, subjectOf } from '../sites/history.js'
import type { SiteClient } from '../sites/sites.js'
import type { WaveChange } from './change.js'
import type { Check } from './check.js'
import { openChange } from './decision.js'

export interface Revertible extends WaveChange {
  /** Publishes only what reverts a rollout, or the change in waves with this id. Resolves with false if nothing does. */
  revert?(context: SiteClient, id: string): Promise<boolean>
}

export interface Reverted {
  /** The sites that have gone back, or in a dry run would. */
  readonly sites: readonly string[]
  /** True if a site may have changed since the check. */
  readonly isTried: boolean
  /** By site. */
  readonly errors: ReadonlyMap<string, KeeperError>
}

/** A site that fails does not stop the others. Each site decides whether the files revert the change. */
export async function revertEverywhere(change: Revertible, { seen }: Check, watchMs: number): Promise<Reverted> {
  const wave = openChange(change, seen, watchMs)
  const { revert } = change
  const isOther = ({ sets }: SiteHistory, id: string): boolean =>
    attemptOf(change.key, id) === 0 && sets.some((set) => set.id === id && subjectOf(set) === change.subject)
  const asked = seen.filter(
    ({ history }) =>
      (wave && canGoBack(standingOf(history, wave))) ||
      history.rollouts.some((one) => isInProgress(one) && isOther(history, one.changeSet)),
  )
  const errors = new Map<string, KeeperError>()
  if (!revert) return { sites: [], isTried: false, errors }
  const steps = asked.map(async ({ site, context }) => {
    try {
      return (await revert(context, wave ?? '')) ? [site] : []
    } catch (thrown) {
      errors.set(site, asKeeperError(thrown))
      return []
    }
  })
  return { sites: (await Promise.all(steps)).flat(), isTried: asked.length > 0, errors }
}
