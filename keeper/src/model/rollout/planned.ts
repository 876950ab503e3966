import type { PlannedRollout } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import type { RoleRollout } from '../records/rollout.js'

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
