/** What `--wait` promises beyond the verdict: that each process is healthy, whoever is to blame. Pure. */

import { limits } from '../../base/limits.js'
import { currentRun } from '../process.js'
import { metricVerdictSince } from '../status/expect.js'
import { metricsOf } from './outcome.js'
import { hasChange, hasVanished, type Witness } from './types.js'

export interface Settled {
  /** `healthy`: only the ledger stands between it and the goal. `unproven`: its metrics are awaited. */
  readonly is: 'healthy' | 'coming' | 'unproven' | 'refused' | 'broken' | 'skipped'
  /** As in `UnsettledProcess`. */
  readonly state: string
  readonly reason: string
  readonly witness: Witness
}

interface Circumstances {
  readonly nowMs: number
  /** When it applied the changed configs; 0 if it has not. */
  readonly appliedMs: number
  /** Why a new number of slots restarts it. Its health is `healthy` before that, and `stopped` while it drains. */
  readonly reslots: string | undefined
  readonly isChange: boolean
  /** False for a plain `--wait`. */
  readonly isWatched: boolean
  /** True if the change has lists of instances. A program reports those that it leaves out apart from its ack. */
  readonly hasLists: boolean
}

export function settledOf(witness: Witness, circumstances: Circumstances): Settled {
  const { nowMs, appliedMs, reslots, isChange, isWatched, hasLists } = circumstances
  const { health, process, presence, keys, says, finding, benchedBy } = witness
  const as = (is: Settled['is'], state: string = health.state, reason = health.reason): Settled => ({
    is,
    state,
    reason,
    witness,
  })
  if (process.placement?.job && !process.stopped) return as('skipped', 'scheduled', 'it is a job')
  if (reslots && (health.state === 'healthy' || health.state === 'stopped')) return as('coming', 'not yet', reslots)
  if (finding?.cause === 'harm') return as(says === 'against' ? 'broken' : 'coming', 'unhealthy', finding.reason)
  if (finding?.cause === 'lone-failure') return as('coming', 'not yet', finding.reason)
  // Its health is that of a standby, and no restart will show that it is well with the change.
  if (benchedBy && !isWatched && !witness.wasSick)
    return as('broken', 'unhealthy', `it stands by after a failure: ${benchedBy}`)
  if ((presence === 'crashed' || hasVanished(witness)) && says === 'against')
    return as('broken', 'unhealthy', finding?.reason)
  if (presence !== 'here' && says !== 'due' && process.placement?.host !== '')
    return as('skipped', presence === 'idle' ? health.state : 'unknown')
  const run = currentRun(process)
  const ageMs = nowMs - (run?.sinceWallMs ?? 0)
  // After a rollout has gone back, an attempt that has outlived the previous one may be the cure.
  const hasOutlived =
    health.cause === 'crashing' && run?.state === 'running' && ageMs > (run.exits.at(-1)?.ageMs ?? ageMs)
  const isFailing = says !== 'due' || (isChange ? health.cause === 'start-failed' && !witness.wasSick : !hasOutlived)
  if (health.state === 'unhealthy' && hasChange(witness) && isFailing) return as('broken')
  if (keys?.fault) return as('refused', 'rejected', keys.fault)
  if (health.state === 'unhealthy') return as('coming', 'not yet', `${whyUndecided(witness)}: ${health.reason}`)
  if (health.state !== 'healthy') return as('coming')
  if (witness.isOutdated) return as('coming', 'outdated', witness.wait?.why)
  if (keys?.isPending) return as('coming', 'outdated', 'its agent tries the new keys of its role')
  // A program with the SDK is healthy as soon as it joins, but may still exit on its first config.
  if (ageMs < limits.waitSteadyMs) return as('coming', 'starting', 'it has just come up')
  if (witness.arrival !== 'applied') return as('healthy')
  if ((process.placement || hasLists) && nowMs - appliedMs < limits.waitSteadyMs)
    return as('coming', 'not yet', 'it has just applied the change')
  const metrics = metricsOf(witness)
  if (metrics?.cause !== 'failed') return metrics ? as('unproven', 'not yet', metrics.reason) : as('healthy')
  const isUnmet = witness.expected.some((metric) => metricVerdictSince(metric, undefined) === 'unmet')
  return as('broken', isUnmet ? 'unmet' : 'no-metric', metrics.reason)
}

/** True if a fault from before the change explains why the process fails a wait. */
export const clearsChange = ({ wasSick, hasRelapsed, hasMissedBefore, says }: Witness): boolean =>
  (wasSick && !hasRelapsed) || (hasMissedBefore && says === 'well')

function whyUndecided({ health: { cause, reason }, wasSick, oldTrouble }: Witness): string {
  if (cause === 'hung') return 'it hangs, and takes the change only by a restart'
  return wasSick && reason === oldTrouble ? 'the change may still cure it; before the change' : 'it may still recover'
}
