/** Judges the health of a role's processes for the scheduler, and decides when an unhealthy one restarts. Pure. */

import type { Explained } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import type { Health } from '../../model/health.js'
import { currentRun, instanceOf } from '../../model/process.js'
import { isFromBeforeRestore } from '../../model/records/deploy.js'
import type { RoleDraft } from './draft.js'
import { type DeployedInstance, type Fleet, healthIn, type PlacedInstance } from './fleet.js'
import type { DeployedRole } from './roles.js'

/** In a smaller role, failures of the other processes say nothing about a common cause. */
const COMPARABLE_COUNT_MIN = 3

/** As `healthIn`, but stricter after a restore, and for a role whose processes must join. */
export function healthForPlan(fleet: Fleet, role: DeployedRole, instance: DeployedInstance): Health {
  const health = healthIn(fleet, instance)
  // The snapshot's records may describe a process that is gone.
  if (instance.placement && isFromBeforeRestore(instance.placement, fleet.storeEpoch ?? 1))
    return { state: 'unknown', reason: 'its agent has not reported since the restore', sinceMs: 0 }
  if (!role.mustJoin || !health.isUnchecked) return health
  const isLate = fleet.nowMs - health.sinceMs > role.startMs
  return {
    sinceMs: health.sinceMs,
    reason: 'it has not joined',
    ...(isLate ? { state: 'unhealthy', cause: 'late' } : { state: 'starting' }),
  }
}

/** The restarts of one role for ill health. */
export class Restarts {
  readonly #draft: RoleDraft
  /** If true, nothing restarts for ill health: the cause is likely external, such as a database that is down. */
  readonly #areMostUnhealthy: boolean

  constructor(draft: RoleDraft) {
    this.#draft = draft
    const healths = [...draft.healths.values()]
    // `unknown` counts too: processes that hang together are detected one by one, and are unknown until then.
    const unhealthy = healths.filter(({ state }) => state === 'unhealthy' || state === 'unknown')
    this.#areMostUnhealthy = healths.length >= COMPARABLE_COUNT_MIN && unhealthy.length > healths.length / 2
  }

  /**
   * Why an unhealthy process should restart: a config change may fix it, or `restartAfter` has passed. If that restart
   * is not due yet, records the wait.
   */
  reasonFor(instance: PlacedInstance): Explained | undefined {
    const draft = this.#draft
    const { fleet, role } = draft
    const { restartAfterMs } = role
    const health = draft.healths.get(instance)
    const run = currentRun(instance)
    if (!health || !run || health.state === 'healthy' || health.state === 'stopped') return undefined

    // After a first exit the agent starts it again soon enough.
    const isDown = run.state === 'failed' || (run.state === 'backoff' && run.restarts > 1)
    // A program that does not come up reads no new file before its next start.
    if (isDown || (run.state === 'launching' && health.cause === 'late')) {
      draft.watch()
      // A start just after a change may still have had the old values. So only a new generation counts as a try.
      const sinceMs = Math.max(instance.placement.wallMs, run.failingSinceWallMs ?? 0)
      const isChanged = role.isChangedSince(instanceOf(instance.path), sinceMs, fleet.nowMs)
      if (isChanged) return { reason: 'its configs have changed' }
      if (isDown) return undefined
    }

    if (restartAfterMs === undefined) return undefined
    draft.watch()
    // The agent itself restarts a process that exits.
    if (health.state !== 'unhealthy' || health.cause === 'crashing' || run.pid === 0) return undefined
    const beganMs = Math.max(health.sinceMs + (health.cause === 'late' ? role.startMs : 0), run.sinceWallMs)
    const leftMs = beganMs + Math.max(restartAfterMs, this.#graceMs(instance, health)) - fleet.nowMs
    if (this.#areMostUnhealthy)
      draft.wait(instance, 'most of the role is unhealthy or unknown, so restartAfter restarts none')
    else if (leftMs > 0) draft.wait(instance, `restarts in ${Math.ceil(leftMs / 1_000)} s`)
    else {
      const reason = `unhealthy for ${restartAfterMs / 1_000} s: ${health.reason}`
      return { reason, cause: { kind: 'unhealthy', limitMs: restartAfterMs } }
    }
    return undefined
  }

  /** The least time for which an unhealthy process is left running, however short `restartAfter` is. */
  #graceMs(instance: PlacedInstance, health: Health): number {
    const { role } = this.#draft
    // A restart would erase the failure that the rollout needs to see in order to revert.
    const rolloutMs = role.isReachedByRollout(instanceOf(instance.path))
      ? Math.max(role.startMs, limits.launchMsMin) + limits.rolloutAlikeMs
      : 0
    // Wait for the probes of the other processes, which may be about to fail too.
    const othersMs = health.cause === 'probe' && role.count >= COMPARABLE_COUNT_MIN ? limits.rolloutAlikeMs : 0
    return Math.max(rolloutMs, othersMs)
  }
}
