/** Begins the watch of a restart or a drain, and shows its verdict. `features/verdicts/action-watch.ts` judges. */

import type { ActionView, PlacementView } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Moment } from '../../model/health.js'
import { currentRun, readProcess } from '../../model/process.js'
import type { WatchedAction } from '../../model/records/verdict.js'
import { StatusReader } from '../../model/status/read.js'
import { shownVerdict } from '../../model/verdict/read.js'
import { readWatched, storesVerdicts, writeWatch } from '../../model/verdict/stored.js'
import { hasObeyed } from '../../model/verdict/types.js'
import type { Tx } from '../../runtime/transact.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'

/** Returns false if the keepers store no verdicts yet. */
export function watchAction(
  tx: Tx,
  moment: Moment,
  action: Pick<WatchedAction, 'kind' | 'target' | 'paths'>,
  watchMs = 0,
): boolean {
  if (!storesVerdicts(tx.store, tx.namespace)) return false
  const statuses = new StatusReader(tx.store, moment)
  const sick = action.paths.filter((path) => {
    const process = statuses.processAt(path)
    const isSick = statuses.of(process).health.state === 'unhealthy' || currentRun(process)?.state === 'backoff'
    return isSick && !process.placement?.job
  })
  writeWatch(tx, {
    wallMs: tx.wallMs,
    watchMs: Math.min(Math.max(watchMs, limits.waitSteadyMs), limits.waveWatchMsMax),
    subject: { ...action, sick, goesBack: false },
  })
  return true
}

/** `views` are the placements that the client may read. Throws E_NOT_FOUND. */
export function actionView(
  store: StoreReader,
  revision: number,
  views: readonly PlacementView[],
  rights: Rights,
): ActionView {
  const action = readWatched(store, revision)?.record.subject
  const verdict = shownVerdict(rights, store, revision)
  if (!verdict || !action || action.kind === 'change')
    throw new KeeperError('E_NOT_FOUND', `no restart or drain of r${revision} is known`)
  const paths = new Set(action.paths)
  const wasSick = new Set(action.sick)
  const unfinished: PlacementView[] = []
  const sick: PlacementView[] = []
  for (const view of views) {
    const path = `${view.role}/${view.name}`
    if (!paths.has(path)) continue
    const process = readProcess(store, path)
    const job = process.placement?.job
    const isExcused = action.kind === 'drain' && (job || process.stopped)
    const isBack = view.up || job?.isDue === false
    if (!hasObeyed(action, process)) unfinished.push(view)
    else if (!isBack && !isExcused) (wasSick.has(path) ? sick : unfinished).push(view)
  }
  return {
    verdict,
    unfinished: unfinished.slice(0, limits.followMissingMax),
    sick: sick.slice(0, limits.followMissingMax),
  }
}
