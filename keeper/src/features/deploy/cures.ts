/** Finds the changes that the scheduler speeds up: those that may fix a crashing process, and reverts. */

import { limits } from '../../base/limits.js'
import { within } from '../../model/audience.js'
import { isFuture } from '../../model/clocks.js'
import { newestChangeSets } from '../../model/history.js'
import { readRecord } from '../../model/read.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import type { ChangeSetRecord } from '../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { roleFileName } from '../../model/role.js'
import type { readRunningRollout } from '../../model/rollout/record.js'
import { secretUses } from '../../model/secret-uses.js'
import { labelsOfPath } from '../../model/selector.js'
import type { StoreReader } from '../../store/types.js'

/** Returns `DeployedRole.isChangedSince`. */
export function changesReaching(
  store: StoreReader,
  role: string,
  running: ReturnType<typeof readRunningRollout>,
): (instance: string, wallMs: number, nowMs: number) => boolean {
  // Cached by revision, because each crashing process asks in each round, and a secret needs a scan of all configs.
  let known = new Map<number, boolean>()
  return (instance, wallMs, nowMs) => {
    const isSince = (changeMs: number): boolean => changeMs > wallMs && !isFuture(changeMs, nowMs)
    if (isSince(reachedWallMs(running, instance))) return true
    const sets = newestChangeSets(store, DEFAULT_NAMESPACE, limits.curingChangesMax)
    known = new Map(
      sets.map(({ record, modRevision }) => [modRevision, known.get(modRevision) ?? concerns(store, role, record)]),
    )
    return sets.some(
      ({ record, modRevision }) =>
        modRevision !== running?.rollout.revision && isSince(record.wallMs) && known.get(modRevision),
    )
  }
}

/** When the newest undo, rollback or revert of the role's file, configs or secrets was published; 0 if there is none. */
export function wentBackWallMs(store: StoreReader, role: string): number {
  const found = newestChangeSets(store, DEFAULT_NAMESPACE, limits.wayBackChangesMax).find(
    ({ record }) =>
      (record.undoes !== undefined || record.action === 'rollback') &&
      (record.names.includes(roleFileName(role)) || concerns(store, role, record)),
  )
  return found?.record.wallMs ?? 0
}

/** When the rollout reached the instance; 0 if it has not. For an earlier step only the rollout's start is known. */
function reachedWallMs(running: ReturnType<typeof readRunningRollout>, instance: string): number {
  if (!running?.rollout.hasReached(running.part.role, instance)) return 0
  const { turns, step, stepWallMs = 0 } = running.part
  const isEarlier = turns.slice(0, step - 1).some((turn) => turn.includes(instance))
  return isEarlier ? running.rollout.record.wallMs : stepWallMs
}

function concerns(store: StoreReader, role: string, { names, removed, secret }: ChangeSetRecord): boolean {
  const isForRole = (name: string): boolean => {
    const config = readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.record
    return config !== undefined && !within(config.audience, labelsOfPath(role)).nobody
  }
  if (!secret) return [...names, ...removed].some((name) => name === ACCESS_CONFIG || isForRole(name))
  // A role file names a secret in `deploy.env`, or as the login of its artefact.
  const users = secretUses(store, DEFAULT_NAMESPACE).get(secret.name) ?? []
  return users.some((name) => name === roleFileName(role) || isForRole(name))
}
