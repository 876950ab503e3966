import type { Assignment__Output } from '@keeper/proto/wire'
import { limits } from '../limits.js'
import type { SessionLease } from './hold.js'

/** The lifecycle settings from a role file. The last-good file keeps them for a start without keepers. */
export type RolePolicy = Pick<Assignment__Output, 'hasSlots' | 'keepWhenCutOff' | 'startMs' | 'drainMs' | 'stopMs'>

export const defaultPolicy: RolePolicy = {
  hasSlots: false,
  keepWhenCutOff: false,
  startMs: limits.startTimeoutMs,
  drainMs: limits.drainTimeoutMs,
  stopMs: limits.stopTimeoutMs,
}

/** Copies the policy from an assignment, and replaces each timeout of 0 with its default. */
export const policyOf = ({ hasSlots, keepWhenCutOff, startMs, drainMs, stopMs }: RolePolicy): RolePolicy => ({
  hasSlots,
  keepWhenCutOff,
  startMs: startMs || defaultPolicy.startMs,
  drainMs: drainMs || defaultPolicy.drainMs,
  stopMs: stopMs || defaultPolicy.stopMs,
})

/** Returns the deadline for `stop` in a slot holder that reaches no keeper. The keepers may then name a successor. */
export const stopEndsAtMs = ({ aliveUntilMs, ttlMs }: SessionLease): number =>
  aliveUntilMs + ttlMs * limits.cutOffStopShareMin

/**
 * Returns when a holder that reaches no keeper gives up its slot. If the stop timeout is short, that is early enough
 * for `stop` to use the whole timeout. Otherwise it is the end of the lease, because an earlier time would stop the
 * holder at every leader election.
 */
export function slotEndsAtMs(lease: SessionLease, { keepWhenCutOff, stopMs }: RolePolicy): number {
  const fits = !keepWhenCutOff && stopMs <= lease.ttlMs * limits.cutOffStopShareMax
  return fits ? Math.min(lease.aliveUntilMs, stopEndsAtMs(lease) - stopMs) : lease.aliveUntilMs
}
