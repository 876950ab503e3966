import type { PlannedRollout } from '@keeper/proto'
import type { RoleRollout } from '../records/rollout.js'

/** Returns the steps of a rollout, as `keeper plan` and `apply` show them. `turns` has the instances of each step. */
export function wireRollout({ role, turns, watchMs, restarts }: RoleRollout): PlannedRollout {
  const { count = 0, atOnce = 1, drainMs = 0 } = restarts ?? {}
  return {
    role,
    steps: turns.map((instances) => ({ instances: [...instances] })),
    watchMs,
    restarts: count,
    restartsAtOnce: Math.min(count, atOnce),
    estimateMs: turns.reduce((sum, { length }) => sum + watchMs + Math.ceil(length / atOnce) * drainMs, 0),
  }
}
