/** Whether `--wait` counts a process as having the change and being well. Only the verdict blames a change. Pure. */

import { limits } from '../../base/limits.js'
import { currentRun } from '../process.js'
import { metricStateSince } from '../status/expect.js'
import type { Sight } from './look.js'
import { metricsOf } from './outcome.js'

export interface Settled {
  /**
   * `healthy`: it counts once the ledger has its ack. `unproven`: its metrics are awaited. `failing`: it is not
   * well, and the verdict is pending. `broken`: it is not well, and the verdict has not cleared the change.
   */
  readonly is: 'healthy' | 'coming' | 'unproven' | 'failing' | 'broken' | 'skipped'
  /** As in `UnsettledProcess`. */
  readonly state: string
  readonly reason: string
  readonly wasSick: boolean
  readonly sight: Sight
  /** The Unix time at which it has been steady for long enough, if that is what it waits for. */
  readonly steadyMs?: number
}

/**
 * What the verdict says of a process's faults. `open`: nothing yet. `failing`: it has failed with the change, even if
 * it looks well. `sick`: they predate the change. `gone`: it ended for another reason. `blamed`: the verdict is not good.
 */
export type FaultStanding = 'open' | 'failing' | 'sick' | 'gone' | 'blamed'

interface Circumstances {
  readonly nowMs: number
  readonly standing: FaultStanding
  /** When it applied the changed configs; 0 if it has not. */
  readonly appliedMs: number
  /** Why a new number of slots restarts it. Its health is `healthy` before that, and `stopped` while it drains. */
  readonly reslots: string | undefined
  /** True if the change has lists of instances. A program reports those that it leaves out apart from its ack. */
  readonly hasLists: boolean
}

function faultOf(sight: Sight): Pick<Settled, 'state' | 'reason'> | undefined {
  const { health, presence, keys, harms, delivery, process, expected } = sight
  if (keys?.fault) return { state: 'rejected', reason: keys.fault }
  const hasEnded = presence === 'crashed' || (presence === 'silent' && !process.placement && !process.live)
  if (hasEnded) return { state: presence === 'crashed' ? 'unhealthy' : 'unknown', reason: health.reason }
  if (presence !== 'here') return undefined
  if (health.state === 'unhealthy') return health
  const unlisted = harms.find(({ kind }) => kind === 'unlisted')
  if (unlisted) return { state: 'unhealthy', reason: unlisted.text ?? unlisted.reason }
  if (delivery?.hasFailed) return { state: 'failed', reason: delivery.refusal ?? '' }
  const metrics = health.state === 'healthy' && sight.arrival === 'applied' ? metricsOf(sight) : undefined
  if (metrics?.cause !== 'failed') return undefined
  const isUnmet = expected.some((metric) => metricStateSince(metric, undefined) === 'unmet')
  return { state: isUnmet ? 'unmet' : 'no-metric', reason: metrics.reason }
}

const byStanding: Readonly<Record<FaultStanding, Settled['is']>> = {
  open: 'failing',
  failing: 'failing',
  blamed: 'broken',
  sick: 'skipped',
  gone: 'skipped',
}

export function settledOf(sight: Sight, { nowMs, standing, appliedMs, reslots, hasLists }: Circumstances): Settled {
  const { health, process, presence, keys } = sight
  const wasSick = standing === 'sick'
  const as = (is: Settled['is'], state: string = health.state, reason = health.reason): Settled => ({
    is,
    state,
    reason,
    wasSick,
    sight,
  })
  if (process.placement?.job && !process.stopped) return as('skipped', 'scheduled', 'it is a job')
  if (reslots && (health.state === 'healthy' || health.state === 'stopped')) return as('coming', 'not yet', reslots)
  const fault = faultOf(sight)
  if (fault) return as(byStanding[standing], fault.state, fault.reason)
  if (standing === 'failing') return as('failing', 'not yet', 'it has failed with the change')
  if (presence !== 'here' && process.placement?.host !== '')
    return as('skipped', presence === 'idle' ? health.state : 'unknown')
  if (health.state !== 'healthy') return as('coming')
  if (sight.isOutdated) return as('coming', 'outdated', 'it waits for its restart; keeper ps says for what')
  if (keys?.isPending) return as('coming', 'outdated', 'its agent tries the new keys of its role')
  // A program with the SDK is healthy as soon as it joins, but may still exit on its first config.
  const upMs = (currentRun(process)?.sinceWallMs ?? 0) + limits.waitSteadyMs
  if (nowMs < upMs) return { ...as('coming', 'starting', 'it has just come up'), steadyMs: upMs }
  if (sight.arrival !== 'applied') return as('healthy')
  const steadyMs = appliedMs + limits.waitSteadyMs
  if ((process.placement || hasLists) && nowMs < steadyMs)
    return { ...as('coming', 'not yet', 'it has just applied the change'), steadyMs }
  const metrics = metricsOf(sight)
  return metrics ? as('unproven', 'not yet', metrics.reason) : as('healthy')
}
