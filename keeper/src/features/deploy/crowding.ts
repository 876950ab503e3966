/** Finds the roles whose processes are closer together than `place.apart` would place them. Pure. */

import { instanceOf } from '../../model/process.js'
import type { Crowding } from '../../model/records/problem.js'
import { type DeployedInstance, isPlaced, type PlacedInstance } from './fleet.js'
import type { Moves } from './moves.js'

/** A process that is stopped, or that may be about to move, needs no advice. */
const isSettled = (instance: PlacedInstance): boolean =>
  !instance.stopped && !instance.placement.leaving && instance.placement.restart === undefined

/** Describes one process that could be further apart from the others. One without a data folder comes first. */
export function crowdingOf(instances: readonly DeployedInstance[], moves: Moves): Crowding | undefined {
  const settled = instances.filter(isPlaced).filter((one) => isSettled(one) && moves.whyLeave(one) === undefined)
  for (const isPinned of [false, true])
    for (const instance of settled) {
      const better = moves.isPinnedHere(instance) === isPinned && moves.lessCrowdedHost(instance)
      if (!better) continue
      const { path, placement } = instance
      const reason = `${instanceOf(path)} on ${placement.host} would be further from the others on ${better}`
      return { path, reason, isPinned }
    }
  return undefined
}
