import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { waveId } from '../../model/waves.js'
import { awaitChange } from '../following.js'
import { type ChangeSet, canGoBack } from '../sites/history.js'
import { within } from '../sites/link.js'
import { takeBackKey } from './change.js'
import { lastAttempt } from './decision.js'
import { allProcesses, type WaveSite } from './site.js'

interface Why {
  readonly author: string
  readonly reason: string
}

/**
 * Undoes the change at one site, or rejects it while it is parked. It then waits until the processes have the values
 * from before, and says so if some have not. Rejects if the change stays.
 */
export async function takeBack(site: WaveSite, by: Why): Promise<void> {
  const { client, namespace } = site.context
  if ((await site.read()).stage === 'parked')
    await unlessDone(site, () => client.call('control', 'Reject', { namespace, id: site.id, ...by }), true)
  if (site.standing.set && !site.standing.set.undone) await undo(site, by)
  // Also wait for an undo by an earlier run, the keepers or an operator, because nobody has checked that it reached the processes.
  const { stage, later } = site.standing
  if (stage === 'undone' && later) await waitForUndo(site, later)
}

async function undo(site: WaveSite, by: Why): Promise<void> {
  const { client, namespace } = site.context
  const { id } = site
  const key = takeBackKey(id)
  const takeBackId = waveId(key, lastAttempt(key, [site.history]) + 1)
  const undone = await unlessDone(site, () =>
    client.call('changes', 'Undo', { namespace, changeSet: id, takeBackId, ...by }),
  )
  if (undone?.parked)
    throw new KeeperError('E_PARKED', `its undo is parked: keeper approve ${undone.parked.id} --site ${site.name}`)
}

async function waitForUndo(site: WaveSite, undone: ChangeSet): Promise<void> {
  const names = await site.changedNames()
  if (names.length === 0) return
  const hasRollout = site.history.rollouts.some(({ changeSet }) => changeSet === undone.id)
  const wait = { ...allProcesses, share: site.sickShare < 1 ? 1 - site.sickShare : 1 }
  const waiting = awaitChange(site.context, { names, revision: undone.revision, hasRollout }, wait)
  const { view } = await within(allProcesses.timeoutMs + limits.waveSilentMs, waiting)
  site.hasStragglers = !view?.enough
  if (site.hasStragglers) site.notify({ kind: 'stragglers', view })
}

/**
 * Runs `step`, and reads the site's history again. A refusal is ignored if somebody else has taken the change back meanwhile. With
 * `mayBePublished` it is also ignored if somebody has approved the change.
 */
async function unlessDone<Result>(
  site: WaveSite,
  step: () => Promise<Result>,
  mayBePublished = false,
): Promise<Result | undefined> {
  const result = await site.retrying(step).catch(asKeeperError)
  if (site.isSilent) throw result
  const standing = await site.read()
  if (!(result instanceof KeeperError)) return result
  if (canGoBack(standing) && !(mayBePublished && standing.set)) throw result
  return undefined
}
