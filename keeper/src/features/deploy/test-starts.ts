/**
 * Restarts a process where it is before a move, if only its own host has the values of its last start. If the newest ones
 * break that start, the process comes up with the earlier ones, and its refusal stops the move.
 */

import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import { currentRun, instanceOf, restartReasonOf } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import type { Wait } from '../../model/verdict/types.js'
import type { Draft, Move } from './draft.js'
import type { Placed } from './fleet.js'
import { isSettled, untriedOf } from './start-risks.js'

/**
 * As `Draft.move`, for a process that could as well serve where it is. `restart` is the request that makes the move due,
 * and so outlasts a test start.
 */
export function moveOnceTried(draft: Draft, instance: Placed, move: Move, restart?: string): void {
  const patienceMs = limits.testStartTries * draft.role.startMs + limits.testStartSettleMs
  const isInTime = instance.placement.isTestStart && draft.fleet.nowMs - startingSinceOf(draft, instance) <= patienceMs
  if (instance.stopped) draft.move(instance, move)
  else if (isInTime && !isSettled(draft.fleet, instance))
    draft.wait(instance, `it leaves ${instance.placement.host} once it has stayed up after this start`)
  else draft.move(instance, move, () => beforeMove(draft, instance, move, restart))
}

/** A process that crashes after its test start gets the time of a start again. */
function startingSinceOf({ healths }: Draft, instance: Placed): number {
  const health = healths.get(instance)
  const sinceMs = health?.state === 'unhealthy' ? health.sinceMs : currentRun(instance)?.sinceWallMs
  return Math.max(instance.placement.wallMs, sinceMs ?? 0)
}

function beforeMove(draft: Draft, instance: Placed, move: Move, restart?: string): PlacementRecord | Wait | undefined {
  const run = currentRun(instance)
  const health = draft.healths.get(instance)
  const isUp = run?.state === 'running'
  // The host may be what makes it sick, and a restart there would prove nothing.
  if (health?.state === 'unhealthy' && !(isUp && health.cause === 'crashing')) return undefined
  const isComingBack = run !== undefined && run.restarts > 0 && !instance.placement.isTestStart
  if (!isUp && !isComingBack) return undefined
  const testStart = (why: string): PlacementRecord => ({
    ...draft.nextGeneration(instance, `${move.why}: it first restarts here, as ${why}`),
    restart,
    isTestStart: true,
  })
  // An SDK that has come up with earlier values, and doubts the cause, asks for a restart and refuses nothing yet.
  if (isUp && run.restarts > 0 && instance.live && restartReasonOf(instance) !== undefined)
    return testStart('it has exited, and has yet to start with its newest values')
  const untried = untriedOf(draft.fleet, instance)
  if (!untried) return undefined
  const configs = briefList(untried.configs)
  if (!untried.triedBy) return testStart(`no start has tried ${configs}`)
  return {
    why: `${move.why}: waits for ${instanceOf(untried.triedBy.path)} to stay up with ${configs}`,
    isBlocked: false,
  }
}
