/** Shows a client the processes that a change touches. A process that it may not see is counted, but not named. */

import type { PlannedRollout, ProcessTouches } from '@keeper/proto'
import { limits } from '../../../base/limits.js'
import type { RoleRollout } from '../../../model/records/rollout.js'
import type { TouchGroup } from '../../../model/touches/kinds.js'
import type { Rights } from '../../../session/rights.js'

/** True if the client may learn the name of the process `cluster/role/instance`. */
export const maySee = (rights: Rights, path: string): boolean =>
  (['read', 'publish', 'deploy'] as const).some((permission) => rights.may(permission, path))

export const wireTouches = (groups: readonly TouchGroup[], rights: Rights): ProcessTouches => ({
  groups: groups.map(({ how, count, processes, startOnly }) => ({
    how,
    count,
    ...(startOnly && { startOnly: [...startOnly] }),
    processes: processes.filter((path) => maySee(rights, path)),
  })),
})

/** Returns the steps of a rollout, as `keeper plan` and `apply` show them. `turns` has the instances of each step. */
export function wireRollout({ role, turns, watchMs, restarts, hasExpect }: RoleRollout): PlannedRollout {
  const { count = 0, atOnce = 1, drainMs = 0 } = restarts ?? {}
  // The sample in progress does not count, so the second one is the first with the change.
  const stepMs = Math.max(watchMs, hasExpect ? 2 * limits.sampleIntervalMs : 0)
  return {
    role,
    steps: turns.map((instances) => ({ instances: [...instances] })),
    watchMs,
    restarts: count,
    restartsAtOnce: Math.min(count, atOnce),
    estimateMs: turns.reduce((sum, { length }) => sum + stepMs + Math.ceil(length / atOnce) * drainMs, 0),
  }
}
